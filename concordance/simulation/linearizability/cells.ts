import type { Deleted, Json, Operation, Write } from "./history.ts";

/** Represents all values that no read returned, because they cannot be distinguished. */
const NEVER_READ = 0;

/** Content of the store for a key. */
export interface Cell {
  /** Version of the last write, including deletes. 0 before the first one. */
  readonly version: number;
  /** Number of the value in `Values`. Null if no entry exists. */
  readonly value: number | null;
}

/** Cells of a part of the history, always in the same order. */
export type Cells = ReadonlyMap<string, Cell>;

export const UNTOUCHED: Cell = { version: 0, value: null };

/** Returns the name of a cell. Namespaces contain no line breaks. */
export function cellOf({ namespace, key }: { readonly namespace: string; readonly key: string }): string {
  return `${namespace}\n${key}`;
}

/** Returns the version that `cas` is compared with: 0 if no entry exists. */
export function currentVersion({ version, value }: Cell): number {
  return value === null ? 0 : version;
}

/** Result of a batch. It applies completely, or not at all if a `cas` does not match. */
export type Applied =
  | { readonly cells: Cells; readonly results: readonly Required<Deleted>[] }
  /** Current version of the first cell whose `cas` did not match. */
  | { readonly conflict: number };

/** Applies writes in order. Each sees the effect of the ones before it. */
export function apply(cells: Cells, writes: readonly Write[], values: Values): Applied {
  const next = new Map(cells);
  const results: Required<Deleted>[] = [];
  for (const write of writes) {
    const id = cellOf(write);
    const cell = next.get(id) ?? UNTOUCHED;
    if (write.cas !== undefined && write.cas !== currentVersion(cell)) return { conflict: currentVersion(cell) };
    const after = write.op === "check" ? cell : written(cell, write.op === "set" ? values.id(write.value) : null);
    next.set(id, after);
    results.push({ deleted: cell.value !== null && after.value === null, version: after.version });
  }
  return { cells: next, results };
}

/** Returns the cell after a write. Deleting a missing entry changes nothing; every other write increases the version. */
function written(cell: Cell, value: number | null): Cell {
  if (value === null && cell.value === null) return cell;
  return { version: cell.version + 1, value };
}

/** Assigns numbers to values, so that states are small and quick to compare. Equal JSON has equal numbers. */
export class Values {
  readonly #ids = new Map<string, number>();
  readonly #texts = ["(a value that nobody read)"];
  readonly #known = new Map<Json, number>();

  /** Collects the values returned by the reads of a history. */
  constructor(operations: readonly Operation[]) {
    for (const { op, result } of operations) {
      if (result === "unknown" || "error" in result) continue;
      if (op === "get") this.#add(result.value);
      else if (op === "list") for (const { value } of result.items) this.#add(value);
    }
  }

  id(value: Json): number {
    let id = this.#known.get(value);
    if (id === undefined) {
      id = this.#ids.get(canonicalJson(value)) ?? NEVER_READ;
      this.#known.set(value, id);
    }
    return id;
  }

  text(id: number): string {
    return this.#texts[id] ?? "";
  }

  #add(value: Json): void {
    const text = canonicalJson(value);
    if (this.#ids.has(text)) return;
    this.#ids.set(text, this.#texts.length);
    this.#texts.push(text);
  }
}

/** Serializes JSON with sorted object keys. */
function canonicalJson(value: Json): string {
  return JSON.stringify(value, (_name, member: unknown) =>
    typeof member === "object" && member !== null && !Array.isArray(member)
      ? Object.fromEntries(Object.entries(member).sort(([a], [b]) => (a < b ? -1 : 1)))
      : member,
  );
}
