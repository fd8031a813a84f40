/* Describes the resolutions of a conflict that have the edits of both sides, and nothing else. Pure. */
import { diffArrays } from "diff";
import { anyOf, insertedLines, insertedWords, linesOf, literal, type Matcher, sequence } from "./insertions.ts";

/** The three versions of the lines that git could not merge. */
export interface Conflict {
  readonly ours: string;
  readonly ancestor: string;
  readonly theirs: string;
}

/** The edits of one side, by the index of the ancestor's line or word. */
interface Edits {
  /** The text that each has become; empty if it is deleted. */
  readonly replaced: string[];
  /** The new text before each, and after the last. */
  readonly inserted: string[];
}

type Unit = "line" | "word";

/** Maximum number of differing lines or words. The time for a diff grows with its square. */
const MAX_EDITS = 1000;
/** Spaces that align a column. */
const PADDING = /(?<=\S) {2,}(?=\S)/g;
/** Maximum factor by which such spaces lengthen a conflict. */
const MAX_PADDED = 4;
const NOTHING = anyOf([]);

/** Matches nothing if the sides have changed the same word in different ways, because every resolution then overrules one of them. */
export function resolutionsOf({ ours, ancestor, theirs }: Conflict, unit: Unit = "line"): Matcher {
  const split = (text: string) => (unit === "line" ? linesOf(text) : (text.match(/[ \t]*(?:[\w\x80-\xff]+|.)/gs) ?? []));
  const original = split(ancestor);
  const [a, b] = [ours, theirs].map((side) => editsOf(original, split(side), unit));
  if (a === undefined || b === undefined) return NOTHING;
  const isRemoved = ({ replaced }: Edits, index: number) =>
    index in original && (unit === "line" ? replaced[index] === "" : replaced[index] !== original[index]);
  const insertion = (index: number): Matcher => {
    const [one = "", other = ""] = [a.inserted[index], b.inserted[index]];
    const hasLostPlace = (text: string, edits: Edits) => text !== "" && isRemoved(edits, index - 1) && isRemoved(edits, index);
    if (hasLostPlace(one, b) || hasLostPlace(other, a)) return NOTHING;
    if (one === "" || other === "" || one === other) return literal(one || other);
    return unit === "word" ? insertedWords(one, other) : insertedLines(one, other, a.replaced[index - 1]?.trimEnd().endsWith(",") === true);
  };
  const replacement = (before: string, index: number): Matcher => {
    const [one = "", other = ""] = [a.replaced[index], b.replaced[index]];
    if (one === before || other === before || one === other) return literal(one === before ? other : one);
    return unit === "word" || one === "" || other === "" ? NOTHING : resolutionsOf({ ours: one, ancestor: before, theirs: other }, "word");
  };
  return sequence([...original.flatMap((before, index) => [insertion(index), replacement(before, index)]), insertion(original.length)]);
}

/** Matches resolutions with other spaces between columns, if a side has aligned those again, as gofmt does for a longer name. */
export function alignedResolutionsOf({ ours, ancestor, theirs }: Conflict): Matcher {
  const unaligned = (text: string) => text.replace(/^[^"'`\n]*./gm, (code) => code.replace(PADDING, " "));
  const [original, plain] = [new Set(linesOf(ancestor)), new Set(linesOf(unaligned(ancestor)))];
  if (!linesOf(ours + theirs).some((line) => !original.has(line) && plain.has(unaligned(line)))) return NOTHING;
  const matcher = resolutionsOf({ ours: unaligned(ours), ancestor: unaligned(ancestor), theirs: unaligned(theirs) });
  return (repaired, at) => {
    const lines = linesOf(repaired.slice(at, at + MAX_PADDED * (ours + theirs).length));
    const text = unaligned(lines.join(""));
    return matcher(text, 0).map((end) => at + lines.slice(0, linesOf(text.slice(0, end)).length).join("").length);
  };
}

/** Returns undefined if there are too many. */
function editsOf(original: string[], side: string[], unit: Unit): Edits | undefined {
  if (original.length === 0) return { replaced: [], inserted: [side.join("")] };
  const changes = diffArrays(original, side, { maxEditLength: MAX_EDITS });
  if (changes === undefined) return undefined;
  const edits: Edits = { replaced: [], inserted: [] };
  let [removed, added]: [string[], string[]] = [[], []];
  for (const change of [...changes, { value: [], added: false, removed: false }]) {
    if (change.removed) removed = change.value;
    else if (change.added) added = change.value;
    else {
      addEdit(edits, removed, unit === "word" ? [added.join("")] : added);
      for (const kept of change.value) edits.replaced.push(kept);
      [removed, added] = [[], []];
    }
  }
  return edits;
}

/** Pairs the removed lines with the first added ones, or with the last ones if those are more alike. The rest is inserted or deleted. */
function addEdit({ replaced, inserted }: Edits, removed: readonly string[], added: readonly string[]): void {
  const pairsLast = likeness(removed.at(-1), added.at(-1)) > likeness(removed[0], added[0]);
  const shift = pairsLast ? added.length - removed.length : 0;
  if (shift > 0) inserted[replaced.length] = added.slice(0, shift).join("");
  for (const index of removed.keys()) replaced.push(added[index + shift] ?? "");
  if (!pairsLast) inserted[replaced.length] = added.slice(removed.length).join("");
}

/** Returns the number of words that two lines share. */
function likeness(one = "", other = ""): number {
  return new Set(one.match(/\w+/g)).intersection(new Set(other.match(/\w+/g))).size;
}
