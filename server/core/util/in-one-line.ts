/** Line ends, and characters that are invisible or change the direction of text. */
const INVISIBLE_CHARACTERS = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu;

/** Returns text that people wrote as a single line, in which every character can be seen. */
export function inOneLine(text: string): string {
  return text.toWellFormed().replace(INVISIBLE_CHARACTERS, " ").trim();
}
