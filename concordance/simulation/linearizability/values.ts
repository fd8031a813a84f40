import type { Json, Operation } from "./types.ts";

/** Represents all values that no read returned, because they cannot be distinguished. */
export const NEVER_READ = 0;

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
