import { findNodeAtLocation, parseTree, visit } from "jsonc-parser";

/** Describes an offset in a file as `a.json, line 3, column 7`. Without an offset, returns only the file's name. Pure. */
export function describePosition(path: string, text: string, offset: number | undefined): string {
  if (offset === undefined) return path;
  const lines = text.slice(0, offset).split(/\r\n?|\n/);
  return `${path}, line ${lines.length}, column ${(lines.at(-1)?.length ?? 0) + 1}`;
}

/** Returns the offset of the first invalid token in a text that is not JSON; undefined if it is nested too deeply. Pure. */
export function syntaxErrorOffset(text: string): number | undefined {
  let first: number | undefined;
  unlessTooDeep(() => visit(text, { onError: (_code, offset) => (first ??= offset) }, { disallowComments: true }));
  return first;
}

/** Returns the offset of a field's name or of an item in a JSON text; undefined if it is missing or nested too deeply. Pure. */
export function fieldOffset(text: string, path: readonly (string | number)[]): number | undefined {
  const tree = unlessTooDeep(() => parseTree(text));
  const node = tree && findNodeAtLocation(tree, [...path]);
  return (node?.parent?.type === "property" ? node.parent : node)?.offset;
}

/** The library is recursive, so some thousand brackets overflow the stack. */
function unlessTooDeep<Result>(parse: () => Result): Result | undefined {
  try {
    return parse();
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}
