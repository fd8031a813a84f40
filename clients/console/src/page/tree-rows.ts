import type { FileEntry } from "#sdk";

/** A visible entry of the tree. */
export interface Row {
  readonly path: string;
  readonly name: string;
  /** 1 for the entries of the workspace itself. */
  readonly level: number;
  /** Position among the entries of its folder, from 1. */
  readonly position: number;
  readonly siblings: number;
  /** A link counts as a folder once it was listed. */
  readonly type: FileEntry["type"];
  readonly isOpen: boolean;
}

/** Effect of a key in the tree. */
export interface TreeAction<Shown extends Row> {
  readonly kind: "focus" | "activate";
  readonly row: Shown;
}

const BY_NAME = new Intl.Collator(undefined, { numeric: true });

export function baseName(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}

/** Returns the folders of a path, outermost first, without the workspace itself. */
export function foldersOf(path: string): string[] {
  return [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index));
}

/** Returns the entries of a folder as the tree shows them: folders first, and without `.git`. Pure. */
export function sorted(entries: readonly FileEntry[]): FileEntry[] {
  const rank = ({ type }: FileEntry) => (type === "directory" ? 0 : 1);
  const shown = entries.filter(({ path }) => baseName(path) !== ".git");
  return shown.sort((one, other) => rank(one) - rank(other) || BY_NAME.compare(one.path, other.path));
}

/** Returns the visible rows below a folder. Pure. */
export function treeRows(listings: ReadonlyMap<string, readonly FileEntry[]>, open: ReadonlySet<string>, folder = "", level = 1): Row[] {
  return (listings.get(folder) ?? []).flatMap(({ path, type: listed }, index, { length: siblings }) => {
    const type = listed === "link" && listings.has(path) ? "directory" : listed;
    const row = { path, name: baseName(path), level, position: index + 1, siblings, type, isOpen: type === "directory" && open.has(path) };
    return row.isOpen ? [row, ...treeRows(listings, open, path, level + 1)] : [row];
  });
}

/** Returns the effect of a key on the row at an index, as in the tree pattern of WAI-ARIA; null if it has none. Pure. */
export function treeAction<Shown extends Row>(rows: readonly Shown[], index: number, key: string): TreeAction<Shown> | null {
  const [row, next] = [rows[index], rows[index + 1]];
  if (row === undefined) return null;
  const focus = (target: Shown | undefined) => ({ kind: "focus", row: target ?? row }) as const;
  const activate = { kind: "activate", row } as const;
  switch (key) {
    case "ArrowDown":
      return focus(next);
    case "ArrowUp":
      return focus(rows[index - 1]);
    case "Home":
      return focus(rows[0]);
    case "End":
      return focus(rows.at(-1));
    case "ArrowRight":
      return row.type === "directory" && !row.isOpen ? activate : focus(next !== undefined && next.level > row.level ? next : row);
    case "ArrowLeft":
      return row.isOpen ? activate : focus(rows.slice(0, index).findLast(({ level }) => level < row.level));
    case "Enter":
    case " ":
      return activate;
    default:
      return null;
  }
}

/** Returns the next row whose name begins with the typed letters. A single letter moves on to the next such row. Pure. */
export function rowStartingWith(rows: readonly Row[], index: number, typed: string): Row | undefined {
  const from = typed.length === 1 ? index + 1 : index;
  return [...rows.slice(from), ...rows.slice(0, from)].find(({ name }) => name.toLowerCase().startsWith(typed.toLowerCase()));
}
