/** A file that differs between the base and an attempt. Both texts of a binary or oversized file are empty. */
export interface FileChange {
  readonly path: string;
  /** The path before a rename. */
  readonly oldPath?: string | undefined;
  /** Null if the file was created. */
  readonly oldText: string | null;
  /** Null if the file was deleted. */
  readonly newText: string | null;
}

/** Patterns read only this many characters of a line, which keeps their time linear in the size of a text. */
export const MAX_LINE_LENGTH = 500;

/** Returns the lines of a source file, without empty ones and those that are comments. */
export function codeLines(text: string | null): string[] {
  const lines: string[] = [];
  let closer: string | null = null;
  for (const line of (text ?? "").replace(/^\ufeff/, "").split(/\r\n?|\n/)) {
    let rest = line.trim();
    if (closer === null && rest.startsWith("/*")) closer = "*/";
    if (closer !== null) {
      const end = rest.indexOf(closer);
      if (end === -1) continue;
      rest = rest.slice(end + closer.length);
      closer = null;
      if (rest !== "") lines.push(rest);
    } else if (!/^(?:$|\/\/(?!go:build)|#(?!!?\[|if|define|include))/.test(rest)) lines.push(line.trimEnd());
  }
  return lines;
}

/** Returns the items that remain after each of `others` has cancelled one with the same key. */
export function subtract<Item>(items: readonly Item[], others: readonly Item[], keyOf: (item: Item) => string): Item[] {
  const byKey = Map.groupBy(others, keyOf);
  return items.filter((item) => byKey.get(keyOf(item))?.pop() === undefined);
}
