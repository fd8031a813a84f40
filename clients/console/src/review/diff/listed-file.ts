import type { ChangedFile } from "#sdk";
import { foldersOf, type Row } from "../../page/tree-rows.ts";

/** A changed file, as far as a review knows it before its diff is loaded. */
export type ListedFile = Pick<ChangedFile, "path" | "change" | "fingerprint" | "generated"> &
  Partial<Pick<ChangedFile, "additions" | "deletions">>;

/** A row of the tree of changed files. The path of a folder ends with a slash, because a folder can replace a file. */
export interface ChangedRow extends Row {
  /** The file, or all files in the folder. */
  readonly files: readonly ListedFile[];
}

/** Number of rows around the changed lines of a small diff. */
const CONTEXT_ROWS = 7;
const MAX_EXPECTED_ROWS = 200;

/** Estimates the number of rows of a file's diff. Pure. */
export function expectedRows({ additions = 0, deletions = 0, change }: ListedFile): number {
  return Math.min(MAX_EXPECTED_ROWS, Math.max(2, additions + deletions + (change === "modified" ? CONTEXT_ROWS : 0)));
}

/** Returns the visible rows below a folder, in the order of the files. A folder that has only a folder shares its row. Pure. */
export function changedRows(all: readonly ListedFile[], closed: ReadonlySet<string>, folder = "", level = 1): ChangedRow[] {
  const entries = Map.groupBy(all, ({ path }) => path.slice(0, path.indexOf("/", folder.length) + 1) || path);
  return [...entries].flatMap(([entry, files], index): ChangedRow[] => {
    const place = { level, position: index + 1, siblings: entries.size, files };
    if (!entry.endsWith("/")) return [{ ...place, path: entry, name: entry.slice(folder.length), type: "file", isOpen: false }];
    const path = `${foldersOf(files[0]?.path ?? "").findLast((inner) => files.every((file) => file.path.startsWith(`${inner}/`)))}/`;
    const row = { ...place, path, name: path.slice(folder.length, -1), type: "directory", isOpen: !closed.has(path) } as const;
    return row.isOpen ? [row, ...changedRows(files, closed, path, level + 1)] : [row];
  });
}
