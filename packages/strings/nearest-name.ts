// Every command loads this module, and the whole package takes 15 ms.
import { diffChars } from "diff/lib/diff/character.js";

/** Number of characters of a name that are compared. */
const MAX_COMPARED_LENGTH = 64;
const MIN_SIMILARITY = 0.6;
/** Length from which a name is similar to every name that contains it, as `repo` is to `repositoryId`. */
const MIN_PART_LENGTH = 4;

/** Returns the known name of which a name is most likely a misspelling; undefined if none is similar. Ignores case, `_` and `-`. Pure. */
export function nearestName(name: string, known: readonly string[]): string | undefined {
  const given = simplified(name);
  const scored = known.map((candidate) => ({ candidate, score: similarity(given, simplified(candidate)) }));
  return scored.filter(({ score }) => score >= MIN_SIMILARITY).sort((left, right) => right.score - left.score)[0]?.candidate;
}

function simplified(name: string): string {
  return name.slice(0, MAX_COMPARED_LENGTH).toLowerCase().replace(/[_-]/g, "");
}

/** Returns the share of characters that two names have in the same order, from 0 to 1. */
function similarity(given: string, known: string): number {
  const common = diffChars(given, known).filter(({ added, removed }) => !added && !removed);
  const share = (2 * common.reduce((sum, { value }) => sum + value.length, 0)) / (given.length + known.length);
  return given.length >= MIN_PART_LENGTH && known.includes(given) ? Math.max(share, MIN_SIMILARITY) : share;
}
