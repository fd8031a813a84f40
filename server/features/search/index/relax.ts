import { type Condition, type Expression, exactly, OMISSION, parseQuery, replaceWords } from "../text/query.ts";
import { neighboursOf } from "../text/word-forms.ts";
import { termsOfDocument } from "./document.ts";
import type { Matcher } from "./engine.ts";

/** Maximum number of words that are corrected together, or changed one at a time. */
const MAX_TRIED_WORDS = 6;
/** Number of the newest matches among whose spellings the most frequent is chosen. */
const MAX_COMPARED = 10;

/** A way to relax a query. */
interface Attempt {
  readonly omitted?: readonly Condition[];
  readonly corrected?: readonly Condition[];
}

/**
 * Returns a similar query that has matches; null if there is none. Every choice rests on documents that pass the filter, so the result
 * reveals nothing about the others.
 *
 * @param widest all phrases that meet each condition of the query; null to change only its positions and typos
 */
export async function relax(matcher: Matcher, text: string, widest: Expression | null): Promise<string | null> {
  const all = parseQuery(text).conditions.map((condition, at): Condition => ({ ...condition, loose: widest?.[at] ?? condition.loose }));
  const textCount = (conditions: readonly Condition[]) => conditions.filter((one) => !hasDigit(one)).length;
  for await (const { omitted = [], corrected = [] } of attempts(matcher, text, all, widest !== null)) {
    const kept = all.filter((one) => !omitted.includes(one));
    // With half of its words or fewer, a query means something else.
    if (omitted.length + corrected.length === 0 || textCount(kept) <= textCount(all) / 2) continue;
    const replacements = await correct(matcher, kept, corrected);
    if (replacements === null) continue;
    for (const { word } of omitted) replacements.set(word, OMISSION);
    return replaceWords(text, replacements);
  }
  return null;
}

/** Returns the numbers of lines and columns in a query: `:12`, `(12,3)`, `line 12`. Pure. */
export function positionsIn(text: string): Set<string> {
  return new Set(text.match(/(?<=[:(,]|\b(?:line|col|column) )\d+/gi));
}

/** Yields the ways to relax a query, the mildest first. */
async function* attempts(matcher: Matcher, text: string, conditions: readonly Condition[], mayOmit: boolean): AsyncGenerator<Attempt> {
  const words = conditions.filter(({ word }) => word !== "");
  const [numbers, others] = [words.filter(hasDigit), words.filter((one) => !hasDigit(one))];
  const positions = positionsIn(text);
  yield { omitted: numbers.filter(({ word }) => positions.has(word)) };
  if (mayOmit) yield { omitted: numbers.filter(({ word }) => /^\d/.test(word)) };
  const unknown: Condition[] = [];
  for (const one of words) if ((await matcher.newest("words", [one.loose], 1)).length === 0) unknown.push(one);
  // A typo can also be a word that occurs elsewhere.
  const suspects = unknown.length > 0 ? [unknown] : others.length > MAX_TRIED_WORDS ? [] : others.map((one) => [one]);
  for (const corrected of suspects) if (corrected.length <= MAX_TRIED_WORDS) yield { corrected };
  if (!mayOmit) return;
  yield { omitted: unknown };
  yield { omitted: numbers };
  for (const omitted of suspects.toReversed()) yield { omitted: [...numbers, ...omitted] };
}

/** Returns the spellings of some conditions with which all of them hold; null if nothing matches. */
async function correct(matcher: Matcher, all: readonly Condition[], corrected: readonly Condition[]): Promise<Map<string, string> | null> {
  const spellings = new Map<Condition, string[]>();
  for (const one of corrected) spellings.set(one, await matcher.known(neighboursOf(one.inner ?? "")));
  const expression = all.map((one) => spellings.get(one)?.map((term) => exactly(term)) ?? one.loose);
  const ids = expression.some(({ length }) => length === 0) ? [] : await matcher.newest("words", expression, MAX_COMPARED);
  if (ids.length === 0) return null;
  // The vocabulary of the index ignores permissions, so the matches decide among its words.
  const documents = corrected.length === 0 ? [] : await matcher.read(ids, ["type", "title", "text"]);
  let texts = documents.map((document) => termsOfDocument(document).vocabulary);
  const chosen = new Map<string, string>();
  for (const [{ word }, terms] of spellings) {
    const having = (term: string) => texts.filter((vocabulary) => vocabulary.has(term));
    const best = terms.sort().reduce((one, other) => (having(other).length > having(one).length ? other : one));
    texts = having(best);
    if (texts.length === 0) return null;
    chosen.set(word, best);
  }
  return chosen;
}

function hasDigit({ word }: Condition): boolean {
  return /\d/.test(word);
}
