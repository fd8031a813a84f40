/* Finds the cases and assertions that a change of test files has removed, without knowing how their language declares tests. Pure. */
import { countEach, differsOnce, keptLiterals, keptShare, keyOf, labelOf, wordsOf } from "./entry-likeness.ts";
import { headOf, isElement, isSkipped, type Role, roleOf } from "./entry-roles.ts";
import { type FileChange, subtract } from "./file-change.ts";
import { type Entry, textEntries } from "./text-entries.ts";

const DATA_FILE = /\.(?:[ct]sv|txt|dat|json[c5l]?|ndjson|ya?ml|toml|ini|xml|md|feature|snap|golden)$/i;
/** The share of an entry that another one in its place must keep to count as its edited version. */
const KEPT_IN_PLACE = 0.5;
/** The same for an entry anywhere else, which is more likely to be similar by chance. */
const KEPT_ELSEWHERE = 0.8;
/** The share of its literals that such an entry must keep too. A row of fewer than ten has to keep all. */
const KEPT_LITERALS = 0.9;

/** Returns `path:line` in the old texts for each case that is skipped, or that has neither moved within these files nor been edited. */
export function removedCases(changes: readonly FileChange[]): string[] {
  const files = changes.map(({ path, oldText, newText }) => ({
    path,
    before: textEntries(oldText ?? ""),
    after: textEntries(newText ?? ""),
  }));
  const uses = countEach(files.flatMap(({ before }) => before.flatMap(({ values }) => values)));
  const data = new Set(files.flatMap(({ path, before }) => (DATA_FILE.test(path) ? withDescendants(before) : [])));
  const pairing = new Pairing((entry) => roleOf(entry, { isData: data.has(entry), uses }));
  for (const { before, after } of files) pairing.compare(before, after);
  const removed = pairing.finish();
  const places = files.flatMap(({ path, before }) =>
    withDescendants(before).flatMap((entry) => (removed.has(entry) ? `${path}:${entry.line}` : [])),
  );
  return [...new Set(places)];
}

/** Pairs old entries with new ones, from the outside in. A new entry stands for one old entry at most. */
class Pairing {
  readonly #roleOf: (entry: Entry) => Role;
  readonly #removed = new Set<Entry>();
  /** Old entries without a counterpart in their own list, and whether other code has taken their place. */
  readonly #missing = new Map<Entry, boolean>();
  /** New entries without a counterpart, and their descendants. */
  readonly #added = new Set<Entry>();

  constructor(roleOf: (entry: Entry) => Role) {
    this.#roleOf = roleOf;
  }

  compare(before: readonly Entry[], after: readonly Entry[]): void {
    const [gone, fresh] = differing(before, after);
    const places = new Map([...placesOf(before, gone), ...placesOf(after, fresh)]);
    const [byPlace, byLabel] = [Map.groupBy(fresh, (entry) => places.get(entry)), Map.groupBy(fresh, labelOf)];
    const near = (entry: Entry) => (byPlace.get(places.get(entry)) ?? []).filter((other) => fresh.has(other));
    const pairs = [...gone].flatMap((entry) => {
      const namesakes = new Set(labelOf(entry) === "" ? [] : byLabel.get(labelOf(entry)));
      return [...namesakes, ...near(entry)]
        .map((other) => ({
          entry,
          other,
          score: keptShare(entry, other) + (namesakes.has(other) || differsOnce(entry, other) ? KEPT_IN_PLACE : 0),
        }))
        .filter(({ score }) => score >= KEPT_IN_PLACE);
    });
    for (const { entry, other } of pairs.sort((one, other) => other.score - one.score)) {
      if (!gone.has(entry) || !fresh.delete(other)) continue;
      gone.delete(entry);
      this.#pair(entry, other);
    }
    for (const entry of withDescendants([...fresh])) this.#added.add(entry);
    for (const entry of gone) {
      const [role, others] = [this.#roleOf(entry), near(entry)];
      const successor = others.find((other) => role === "value" || headOf(entry) === headOf(other));
      // One statement can do the work of several, but not one of the same form, and not one element of a list.
      if (successor !== undefined) fresh.delete(successor);
      if (successor !== undefined && role === "part") this.#pair(entry, successor);
      else this.#missing.set(entry, others.length > 0);
    }
  }

  /** Looks for the missing entries in all files, and returns those that are lost. */
  finish(): ReadonlySet<Entry> {
    // The loop also reaches the entries that it adds.
    for (const [entry, isReplaced] of this.#missing) {
      const role = this.#roleOf(entry);
      if (role === "preamble") continue;
      const moved = this.#movedVersion(entry);
      if (moved !== undefined) {
        for (const taken of withDescendants([moved])) this.#added.delete(taken);
        this.#pair(entry, moved);
      } else if (role === "helper" || (isReplaced && (role === "check" || role === "value"))) continue;
      else if (role === "part" || (!isElement(entry) && this.#movedSize(entry) * 2 > entry.values.length))
        for (const child of entry.children) this.#missing.set(child, isReplaced && role === "part");
      else this.#removed.add(entry);
    }
    return this.#removed;
  }

  #pair(entry: Entry, other: Entry): void {
    const role = this.#roleOf(entry);
    if ((role === "case" || role === "value") && isSkipped(other) && !isSkipped(entry)) this.#removed.add(entry);
    else if (role !== "preamble") this.compare(entry.children, other.children);
  }

  /** Returns the most similar new entry that is not much larger. */
  #movedVersion(entry: Entry): Entry | undefined {
    const { size } = wordsOf(entry);
    // A short value can occur anywhere by chance.
    if (keyOf(entry).length < 5) return undefined;
    const distance = (other: Entry) => 1 - keptShare(entry, other) + Math.abs(wordsOf(other).size - size) / 1000;
    return [...this.#added]
      .filter((other) => wordsOf(other).size <= 2 * size + 2 && keptShare(entry, other) >= KEPT_ELSEWHERE)
      .filter((other) => keptLiterals(entry, other) >= KEPT_LITERALS)
      .sort((one, other) => distance(one) - distance(other))[0];
  }

  /** Returns how many values of an entry have moved in pieces, as when a group of tests is split. */
  #movedSize({ children }: Entry): number {
    return children
      .filter(({ values }) => values.length > 3)
      .reduce((sum, child) => sum + (this.#movedVersion(child) === undefined ? this.#movedSize(child) : child.values.length), 0);
  }
}

/** Returns the entries that only one of the lists has. Of equal entries, those with the same predecessor belong together. */
function differing(before: readonly Entry[], after: readonly Entry[]): [Set<Entry>, Set<Entry>] {
  const previous = new Map([before, after].flatMap((list) => list.map((entry, index) => [entry, list[index - 1]] as const)));
  const keyInPlace = (entry: Entry) => `${keyOf(previous.get(entry) ?? entry)}\n${keyOf(entry)}`;
  const [left, arrived] = [subtract(before, after, keyInPlace), subtract(after, before, keyInPlace)];
  return [new Set(subtract(left, arrived, keyOf)), new Set(subtract(arrived, left, keyOf))];
}

function withDescendants(entries: readonly Entry[]): Entry[] {
  return entries.flatMap((entry) => [entry, ...withDescendants(entry.children)]);
}

/** Returns for each changed entry the key of the last unchanged one before it. */
function placesOf(entries: readonly Entry[], changed: ReadonlySet<Entry>): Map<Entry, string> {
  const places = new Map<Entry, string>();
  let previous = "";
  for (const entry of entries) {
    if (changed.has(entry)) places.set(entry, previous);
    else previous = keyOf(entry);
  }
  return places;
}
