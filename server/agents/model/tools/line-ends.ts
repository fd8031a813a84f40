/** The line end that most lines of a text have; `\n` for a text of one line. Pure. */
export function lineEndOf(text: string): "\n" | "\r\n" {
  let [plain, windows] = [0, 0];
  for (let at = text.indexOf("\n"); at !== -1; at = text.indexOf("\n", at + 1)) {
    if (text[at - 1] === "\r") windows++;
    else plain++;
  }
  return windows > plain ? "\r\n" : "\n";
}

/** Gives all lines of a text the same line end. Pure. */
export function withLineEnds(text: string, lineEnd: "\n" | "\r\n"): string {
  const plain = text.replaceAll("\r\n", "\n");
  return lineEnd === "\n" ? plain : plain.replaceAll("\n", lineEnd);
}
