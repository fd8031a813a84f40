/** Line ends, and characters that are invisible or change the direction of text. */
const NOT_IN_A_LINE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+/gu;

/** Returns text that people wrote as a single line, in which every character can be seen. */
export function inOneLine(text: string): string {
  return text.toWellFormed().replace(NOT_IN_A_LINE, " ").trim();
}
