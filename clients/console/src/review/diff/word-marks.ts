import { diffArrays } from "diff";

/** Offsets of the first character and after the last one. */
export type Range = readonly [start: number, end: number];

/** A word, white space, or another character. Scripts without spaces are compared by character. */
const WORD = /[[\p{L}\p{N}\p{M}_]--[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]]+|[ \t]+|\p{RGI_Emoji}|./gsv;
/** Maximum length of a line that is compared. */
const MAX_LENGTH = 2000;
/** Maximum number of words that differ between two lines with marks. */
const MAX_EDITS = 100;
/** Share of common text below which two lines count as unrelated. */
const MIN_SIMILARITY = 0.4;
/** Maximum number of pairs that are tried in a block of changes. Larger blocks are paired in order. */
const MAX_CANDIDATES = 400;

const wordsOf = (text: string): string[] => (text.length > MAX_LENGTH ? [] : (text.match(WORD) ?? []));

/** Returns the share of characters that two lines have in common words, from 0 to 1. Indentation does not count. */
function similarity(one: readonly string[], other: readonly string[]): number {
  const size = (words: readonly string[]) => words.reduce((sum, word) => sum + word.trim().length, 0);
  const [inOne, inOther] = [new Set(one), new Set(other)];
  const common = size(one.filter((word) => inOther.has(word))) + size(other.filter((word) => inOne.has(word)));
  return common / (size(one) + size(other) || 1);
}

/** Returns the parts of a removed and an added line that differ; none if the lines are unrelated. Pure. */
export function marksOf(removed: string, added: string): { removed: Range[]; added: Range[] } {
  const marks = { removed: [] as Range[], added: [] as Range[] };
  const [before, after] = [wordsOf(removed), wordsOf(added)];
  if (similarity(before, after) < MIN_SIMILARITY) return marks;
  const texts = { removed, added };
  const offsets = { removed: 0, added: 0 };
  for (const change of diffArrays(before, after, { maxEditLength: MAX_EDITS }) ?? []) {
    for (const side of ["removed", "added"] as const) {
      if (change[side === "added" ? "removed" : "added"]) continue;
      const start = offsets[side];
      offsets[side] += change.value.join("").length;
      if (!change[side]) continue;
      const last = marks[side].at(-1);
      // Marks that only a space separates read better as one.
      const isJoined = last !== undefined && texts[side].slice(last[1], start).trim() === "";
      if (isJoined) marks[side].pop();
      marks[side].push([isJoined ? last[0] : start, offsets[side]]);
    }
  }
  return marks;
}

type Pair<Line> = readonly [removed: Line | undefined, added: Line | undefined];

/** Puts each removed line of a block beside the added line that most likely replaces it. Keeps the order of both. Pure. */
export function pairLines<Line extends { readonly text: string }>(removed: readonly Line[], added: readonly Line[]): Pair<Line>[] {
  const candidates = removed.length * added.length;
  const matches = candidates > 1 && candidates <= MAX_CANDIDATES && removed.length !== added.length ? bestMatches(removed, added) : [];
  const pairs: Pair<Line>[] = [];
  let [left, right] = [0, 0];
  for (const [nextLeft, nextRight] of [...matches, [removed.length, added.length] as const]) {
    while (left < nextLeft || right < nextRight)
      pairs.push([left < nextLeft ? removed[left++] : undefined, right < nextRight ? added[right++] : undefined]);
    if (left < removed.length) pairs.push([removed[left++], added[right++]]);
  }
  return pairs;
}

interface Alignment {
  readonly score: number;
  readonly matches: readonly (readonly [number, number])[];
}

/** Returns the ascending pairs of indexes with the highest sum of similarities. */
function bestMatches(removed: readonly { text: string }[], added: readonly { text: string }[]): Alignment["matches"] {
  const none: Alignment = { score: 0, matches: [] };
  const addedWords = added.map(({ text }) => wordsOf(text));
  let above: Alignment[] = [];
  for (const [left, { text }] of removed.entries()) {
    const words = wordsOf(text);
    const row: Alignment[] = [];
    for (const [right, other] of addedWords.entries()) {
      const gain = similarity(words, other);
      const { score, matches } = above[right - 1] ?? none;
      const matched: Alignment = gain < MIN_SIMILARITY ? none : { score: score + gain, matches: [...matches, [left, right]] };
      row.push([above[right] ?? none, row[right - 1] ?? none, matched].reduce((best, next) => (next.score > best.score ? next : best)));
    }
    above = row;
  }
  return (above.at(-1) ?? none).matches;
}
