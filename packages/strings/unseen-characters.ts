/** Characters that are not seen or change the order of others. Not line ends and tabs, nor the joiner and the style of an emoji. */
const UNSEEN =
  /((?!\r(?:\n|$))(?!(?<=[\p{Extended_Pictographic}\p{Emoji_Modifier}\ufe0f])\u200d)[[\p{Cc}\p{Cf}\p{DI}\u2028\u2029]--[\n\t\ufe0e\ufe0f]])/v;

/** Replaces the characters that would not be seen, by default with marks such as `[U+202E]`, so that what is read is what runs. Pure. */
export function markUnseen(text: string, mark = (character: string) => `[${codePointLabel(character)}]`): string {
  return splitAtUnseen(text, mark).join("");
}

/** Like `markUnseen`, but returns the marks and the texts between them. Pure. */
export function splitAtUnseen<Mark>(text: string, mark: (character: string) => Mark): (string | Mark)[] {
  return text.split(UNSEEN).map((part, index) => (index % 2 === 1 ? mark(part) : part));
}

/** Returns the number of a character, such as `U+202E`. Pure. */
export function codePointLabel(character: string): string {
  return `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
}
