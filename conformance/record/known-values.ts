/** Minimum length of a value that is recognized inside other texts. Shorter ones could be ordinary words. */
const MIN_VALUE_LENGTH = 16;

/** Values that have become variables, and the names in use. */
export class KnownValues {
  /** Names by value and kind. */
  readonly #names = new Map<string, string>();
  readonly #long = new Map<string, string>();
  readonly #taken = new Map<string, number>();

  /** Returns an unused name: `session`, `session2`, … */
  name(wanted: string): string {
    const count = (this.#taken.get(wanted) ?? 0) + 1;
    this.#taken.set(wanted, count);
    return count === 1 ? wanted : `${wanted}${count}`;
  }

  /** Creates a variable for a value of a kind, such as a type of the spec. */
  add(kind: string, value: string, name: string): string {
    this.#names.set(valueKey(kind, value), name);
    if (value.length >= MIN_VALUE_LENGTH) this.#long.set(value, name);
    return name;
  }

  /** Returns the variable for a value of a kind. */
  get(kind: string, value: string): string | undefined {
    return this.#long.get(value) ?? this.#names.get(valueKey(kind, value));
  }

  /** Finds long known values inside a text, sorted by position; at the same position, the longest first. */
  within(text: string): { at: number; value: string; name: string }[] {
    const found = [...this.#long].flatMap(([value, name]) => {
      const places: { at: number; value: string; name: string }[] = [];
      for (let at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + value.length)) places.push({ at, value, name });
      return places;
    });
    return found.toSorted((a, b) => a.at - b.at || b.value.length - a.value.length);
  }
}

function valueKey(kind: string, value: string): string {
  return `${kind}|${value}`;
}
