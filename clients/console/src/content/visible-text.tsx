import type { ComponentChildren } from "preact";

/**
 * Characters that are not seen or change the order of others. Not line ends and tabs, nor the joiner and the style of an emoji.
 */
const UNSEEN =
  /(?!\r(?:\n|$))(?!(?<=[\p{Extended_Pictographic}\p{Emoji_Modifier}\ufe0f])\u200d)[[\p{Cc}\p{Cf}\p{DI}\u2028\u2029]--[\n\t\ufe0e\ufe0f]]/v;

/** Returns a text with a mark for each character that would not be seen, so that what is read is what runs. */
export function visibleText(text: string): ComponentChildren {
  if (!UNSEEN.test(text)) return text;
  return text
    .split(new RegExp(`(${UNSEEN.source})`, "v"))
    .map((part, index) => (index % 2 === 1 ? <span class="unseen-character">{codePointLabel(part)}</span> : part));
}

function codePointLabel(character: string): string {
  return `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
}
