/** A string, a bracket, a comma, or another value. The end of a string is optional, so that nothing backtracks. */
const TOKEN = /"(?:[^"\\]|\\.)*"?|[{}[\],]|[^\s{}[\],:"]+/g;

/** Describes an offset in a text as `line 3, column 7`. Pure. */
export function lineAndColumn(text: string, offset: number): string {
  const lines = text.slice(0, offset).split(/\r\n?|\n/);
  return `line ${lines.length}, column ${(lines.at(-1)?.length ?? 0) + 1}`;
}

/** Returns the offset of the first error in a text that is not JSON. Pure. */
export function syntaxErrorOffset(text: string): number {
  // The parser names no position for an unexpected token, so search for the longest prefix that is only incomplete.
  let [valid, invalid] = [0, text.length + 1];
  while (invalid - valid > 1) {
    const length = Math.floor((valid + invalid) / 2);
    if (canContinue(text.slice(0, length))) valid = length;
    else invalid = length;
  }
  return valid;
}

function canContinue(prefix: string): boolean {
  try {
    JSON.parse(prefix);
    return true;
  } catch (error) {
    const { message } = error as SyntaxError;
    return message.startsWith("Unexpected end") || Number(/ at position (\d+)/.exec(message)?.[1]) >= prefix.length;
  }
}

/** Returns the offsets of the fields of a valid JSON object and of their items, by paths such as `/files` and `/files/0`. Pure. */
export function fieldOffsets(text: string): Map<string, number> {
  const offsets = new Map<string, number>();
  let [depth, field, item, previous] = [0, "", 0, ""];
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    if (token === "}" || token === "]") depth -= 1;
    else if (["{", "[", ","].includes(previous)) {
      if (depth === 1) [field, item] = [`/${JSON.parse(token)}`, 0];
      if (depth <= 2) offsets.set(depth === 1 ? field : `${field}/${item++}`, index);
    }
    if (token === "{" || token === "[") depth += 1;
    previous = token;
  }
  return offsets;
}
