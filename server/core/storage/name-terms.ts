import { foldText } from "./fold-text.ts";

/*
 * The index of session names has the terms of each name, and the suffixes of each distinct term. A text is part of a term if a suffix begins
 * with it. Stored rows depend on these functions, and PostgreSQL has the same ones, so a change needs a migration.
 */

/** Number of characters that are stored of a suffix. */
const SUFFIX_LENGTH = 8;
/** White space, and the characters that PostgreSQL stores as others. */
const SEPARATORS = /[\s\0\ufdd0\ufdd1\ufffd]+/;

/** Returns the folded words of a name. Long ones are cut into overlapping terms, so that each stored suffix lies within one. Pure. */
export function nameTerms(name: string): string[] {
  return [...new Set(wordsOf(foldText(name)).flatMap((word) => windows(word, 2 * SUFFIX_LENGTH)))];
}

/** Returns the suffixes that are stored of a term. Pure. */
export function termSuffixes(term: string): string[] {
  return [...new Set([...term].map((_, at, characters) => characters.slice(at, at + SUFFIX_LENGTH).join("")))];
}

/** Returns ranges of suffixes, the narrowest first. A name that contains all words of a folded query has a suffix in each. Pure. */
export function suffixRanges(query: string): [first: string, last: string][] {
  const prefixes = [...new Set(wordsOf(query).flatMap((word) => windows(word, SUFFIX_LENGTH)))];
  return prefixes.sort((one, other) => other.length - one.length).map((prefix) => [prefix, prefix + "\u{10ffff}".repeat(SUFFIX_LENGTH)]);
}

function wordsOf(text: string): string[] {
  return text
    .toWellFormed()
    .split(SEPARATORS)
    .filter((word) => word !== "");
}

/** Covers a word with parts of a length, which start `SUFFIX_LENGTH` characters apart. */
function windows(word: string, length: number): string[] {
  const characters = [...word];
  const count = 1 + Math.ceil(Math.max(0, characters.length - length) / SUFFIX_LENGTH);
  return Array.from({ length: count }, (_, at) => characters.slice(at * SUFFIX_LENGTH, at * SUFFIX_LENGTH + length).join(""));
}
