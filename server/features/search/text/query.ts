import { pairsOf, SHORTEST_INNER, termOf } from "./terms.ts";
import { languageNameOf, nameParts, type Word, wordsOf } from "./words.ts";

/** Consecutive terms; at least one. */
export interface Phrase {
  readonly terms: readonly string[];
  /** Whether the last term also matches those that begin with it. */
  readonly isPrefix: boolean;
}

/** Lists of alternatives. A document matches if it has a phrase of every list. */
export type Expression = readonly (readonly Phrase[])[];

/** A condition of a query. */
export interface Condition {
  /** The folded word; empty for words in quotes. */
  readonly word: string;
  /** Matches the word as it was typed. */
  readonly exact: Phrase;
  /** Also matches words that begin with it, and other spellings of a name in code. */
  readonly loose: readonly Phrase[];
  /** Text to look for inside other words; null if it is too short or in quotes. */
  readonly inner: string | null;
  /** Whether other forms of the word match. Those of a path or a name in code mean something else. */
  readonly isProse: boolean;
}

/** A parsed query. */
export interface Query {
  /** All have to hold. Empty if the query has no words. */
  readonly conditions: readonly Condition[];
  /** Matches the words in the order of the query, as one phrase between each two omissions; empty if there is only one word. */
  readonly ordered: Expression;
  /** Parts of the query that look like the path or name of a file. */
  readonly paths: readonly Phrase[];
  /** Folded words to mark in results. */
  readonly needles: readonly Needle[];
}

/** A folded word, and where in the words of a text it counts as a match. */
export interface Needle {
  readonly text: string;
  readonly place: "whole" | "start" | "anywhere";
}

/** Keyboards of phones replace straight quotes. */
const QUOTES = /["“”„«»]/;
/** Stands for words that are left out. */
export const OMISSION = "…";
const PATH = /[./\\][\p{L}\p{N}]/u;
/** Punctuation that joins a word with its neighbour in code. */
const JOINED = { before: /[./\\_]$/, after: /^([/\\_(]|\.[\p{L}\p{N}])/u };
/** Minimum length of a word that matches the prefixes of others. A single letter would match most texts. */
export const SHORTEST_PREFIX = 2;

/** Parses what a user has typed. Every text is valid. Pure. */
export function parseQuery(text: string): Query {
  const conditions: Condition[] = [];
  const needles: Needle[] = [];
  const pieces = text.split(QUOTES);
  for (const [index, piece] of pieces.entries()) {
    const words = wordsOf(piece);
    const isQuoted = isInQuotes(index, pieces);
    if (isQuoted && words.length > 0) conditions.push(only(phraseOf(words)));
    for (const word of words) {
      if (!isQuoted) conditions.push(conditionOf(word, piece));
      needles.push(...needlesOf(word, isQuoted));
    }
  }
  const distinct = distinctBy(conditions, ({ loose }) => loose);
  const paths = text
    .split(/\s+/)
    .map((part) => (PATH.test(part) ? wordsOf(part) : []))
    .filter((words) => words.length > 0)
    .map(phraseOf);
  const runs = distinct.length > 1 ? text.split(OMISSION).map(wordsOf) : [];
  return {
    conditions: distinct,
    paths,
    ordered: runs.filter((words) => words.length > 0).map((words) => [phraseOf(words)]),
    needles: distinctBy(needles, (needle) => needle),
  };
}

/** Replaces the words of a query that are not in quotes, by their folded form. Pure. */
export function replaceWords(text: string, replacements: ReadonlyMap<string, string>): string {
  const replace = (piece: string, word: Word) =>
    piece.slice(0, word.start) + (replacements.get(word.folded) ?? word.text) + piece.slice(word.start + word.text.length);
  const pieces = text.split(QUOTES);
  return pieces.map((piece, index) => (isInQuotes(index, pieces) ? piece : wordsOf(piece).reduceRight(replace, piece))).join('"');
}

/** While the closing quote is not typed yet, the words count as ordinary ones. */
function isInQuotes(index: number, pieces: readonly string[]): boolean {
  return index % 2 === 1 && index < pieces.length - 1;
}

function distinctBy<T>(items: readonly T[], keyOf: (item: T) => unknown): T[] {
  return [...new Map(items.map((item) => [JSON.stringify(keyOf(item)), item])).values()];
}

function conditionOf(word: Word, text: string): Condition {
  if (word.isUnspaced) return only(phraseOf([word]), word.folded);
  const term = termOf(word.folded);
  const exact = exactly(languageNameOf(word, text) ?? term);
  if ([...term].length < SHORTEST_PREFIX) return only(exact, word.folded);
  const parts = nameParts(word);
  const loose = [{ ...exact, isPrefix: true }, ...(parts.length === 0 ? [] : [exactly(...parts.map(termOf))])];
  const isJoined = JOINED.before.test(text.slice(0, word.start)) || JOINED.after.test(text.slice(word.start + word.text.length));
  return {
    word: word.folded,
    exact,
    loose,
    isProse: parts.length === 0 && !isJoined,
    inner: [...term].length < SHORTEST_INNER ? null : term,
  };
}

/** Returns the phrase of whole terms. */
export function exactly(...terms: string[]): Phrase {
  return { terms, isPrefix: false };
}

function only(phrase: Phrase, word = ""): Condition {
  return { word, exact: phrase, loose: [phrase], inner: null, isProse: false };
}

function phraseOf(words: readonly Word[]): Phrase {
  const terms = words.flatMap((word) => (word.isUnspaced ? pairsOf(word) : [termOf(word.folded)]));
  const last = words.at(-1);
  if (last?.isUnspaced !== true) return exactly(...terms);
  // The text may continue after the last character, which is then the start of a pair.
  return [...last.folded].length === 1 ? { terms, isPrefix: true } : exactly(...terms.slice(0, -1));
}

function needlesOf(word: Word, isQuoted: boolean): Needle[] {
  const { folded: text, isUnspaced } = word;
  if (isUnspaced) return [{ text, place: "anywhere" }];
  const { length } = [...text];
  if (isQuoted || length < SHORTEST_PREFIX) return [{ text, place: "whole" }];
  const parts = nameParts(word).map((part): Needle => ({ text: part, place: "whole" }));
  return [{ text: termOf(text), place: length < SHORTEST_INNER ? "start" : "anywhere" }, ...parts];
}
