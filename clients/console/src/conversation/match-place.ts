/* Finds the words of a search result in the text of its turn. Pure. */

/** The words that have matched, and others beside them that distinguish this place from similar ones. */
export interface Sought {
  readonly words: readonly string[];
  readonly context: readonly string[];
}

export interface MatchPlace {
  /** Start and end of each matched word at the place, in their order. */
  readonly spans: readonly (readonly [number, number])[];
  /** Higher for a better match. */
  readonly score: number;
  /** Whether it has all words, and at least half of the context. */
  readonly isSure: boolean;
}

/** Number of characters on each side of a word in which the others count. */
const REACH = 200;
/** Maximum number of the occurrences of one word that are compared. */
const MAX_PLACES = 2000;

/** Returns the first of the places that have most of the words; null if the text has none. */
export function findPlace(text: string, { words, context }: Sought): MatchPlace | null {
  const [patterns, others] = [words.map(patternOf), context.map(patternOf)];
  let best: { start: number; near: string; score: number; isSure: boolean } | undefined;
  for (const { index } of patterns.flatMap((pattern) => [...text.matchAll(pattern)].slice(0, MAX_PLACES))) {
    const start = Math.max(0, index - REACH);
    const near = text.slice(start, index + REACH);
    const [found, beside] = [patterns, others].map((all) => all.filter((pattern) => near.search(pattern) >= 0).length) as [number, number];
    const score = found * (others.length + 1) + beside;
    if (score > (best?.score ?? 0)) best = { start, near, score, isSure: found === patterns.length && 2 * beside >= others.length };
  }
  if (best === undefined) return null;
  const { start, near, score, isSure } = best;
  const matches = patterns.flatMap((pattern) => [...near.matchAll(pattern)]).sort((one, other) => one.index - other.index);
  return { spans: matches.map(({ index, 0: word }) => [start + index, start + index + word.length]), score, isSure };
}

function patternOf(word: string): RegExp {
  return new RegExp(word.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"), "giu");
}
