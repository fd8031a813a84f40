/** A run of blanks, a text in single or in double quotes, an escaped character, or other characters. */
const SHELL_TOKEN = /(\s+)|'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)|([^\s'"\\]+)/gsy;

/** Splits a command line into words, with the quotes and backslashes of a shell. Expands nothing. Null if a quote is not closed. */
export function shellWords(line: string): string[] | null {
  const words: string[] = [];
  let word: string | null = null;
  let length = 0;
  for (const [piece, blanks, single, double, escaped, plain] of line.matchAll(SHELL_TOKEN)) {
    length += piece.length;
    if (escaped === "\n") continue;
    if (blanks !== undefined && word !== null) words.push(word);
    word = blanks === undefined ? (word ?? "") + (single ?? double?.replace(/\\(["\\$`])/g, "$1") ?? escaped ?? plain) : null;
  }
  if (length < line.length) return null;
  return word === null ? words : [...words, word];
}
