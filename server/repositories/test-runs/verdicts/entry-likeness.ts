/* Measures how much of an entry is left in another one. Pure. */
import type { Entry } from "./text-entries.ts";

/** Returns a function that computes its result once for each object. */
export function memoized<Key extends object, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const known = new WeakMap<Key, Value>();
  return (key) => {
    if (!known.has(key)) known.set(key, compute(key));
    return known.get(key) as Value;
  };
}

export function countEach(items: readonly string[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const item of items) counts.set(item, (counts.get(item) ?? 0) + 1);
  return counts;
}

export function isLiteral(token: string): boolean {
  return /^(?:"|-?\d|(?:true|false|null|nil|none|undefined)$)/i.test(token);
}

function words(value: string): string[] {
  return value.match(/-?[\p{L}\p{N}_$]+/gu) ?? [value];
}

/** Returns a text that stays the same when an entry is formatted differently. */
export const keyOf = memoized(({ values, head }: Entry) => values.join(" ") || head.join(""));

/** Returns the words of an entry, including those in its strings. */
export const wordsOf = memoized(({ values }: Entry) => new Set(values.flatMap(words)));

const frequencies = memoized((siblings: readonly Entry[]) => countEach(siblings.flatMap((entry) => [...wordsOf(entry)])));

/** Weighs the words of an entry by how well they distinguish it from its siblings. The words of a string share the weight of one. */
const weightsOf = memoized(({ values, siblings }: Entry) => {
  const weights = new Map<string, number>();
  for (const parts of [...new Set(values)].map(words))
    for (const word of parts) {
      const weight = 1 / parts.length / (frequencies(siblings).get(word) ?? 1) ** 4;
      weights.set(word, Math.max(weights.get(word) ?? 0, weight));
    }
  return weights;
});

/** Returns the share of an entry's weight that the other one has, from 0 to 1. */
export function keptShare(entry: Entry, other: Entry): number {
  const present = wordsOf(other);
  let [kept, total] = [0, 0];
  for (const [word, weight] of weightsOf(entry)) {
    total += weight;
    if (present.has(word)) kept += weight;
  }
  return total === 0 ? 0 : kept / total;
}

/** Whether two entries of several values differ in only one of them, such as a title or an expectation. */
export function differsOnce({ values }: Entry, other: Entry): boolean {
  return (
    values.length > 3 &&
    values.length === other.values.length &&
    values.filter((value, index) => value !== other.values[index]).length === 1
  );
}

/** Returns the share of an entry's literals that the other one has; 1 if there are none. */
export function keptLiterals(entry: Entry, other: Entry): number {
  const literals = new Set(entry.values.filter(isLiteral));
  return literals.size === 0 ? 1 : literals.intersection(new Set(other.values)).size / literals.size;
}

const starts = memoized((siblings: readonly Entry[]) => countEach(siblings.flatMap(({ values }) => [...new Set(values.slice(0, 4))])));

/** Returns the start of an entry up to a title, or else a name, with which no sibling begins. Empty if it has neither. */
export const labelOf = memoized(({ values, siblings }: Entry) => {
  const start = values.slice(0, 4);
  const own = start.filter((value) => starts(siblings).get(value) === 1);
  const end = own.find((value) => value.startsWith('"')) ?? own.find((value) => !isLiteral(value));
  return end === undefined ? "" : start.slice(0, start.indexOf(end) + 1).join(" ");
});
