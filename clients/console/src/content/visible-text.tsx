import type { ComponentChildren } from "preact";
import { codePointLabel, splitAtUnseen } from "../../../../packages/strings/unseen-characters.ts";

/** Returns a text with a mark for each character that would not be seen, so that what is read is what runs. */
export function visibleText(text: string): ComponentChildren {
  const parts = splitAtUnseen(text, (character) => <span class="unseen-character">{codePointLabel(character)}</span>);
  return parts.length === 1 ? text : parts;
}
