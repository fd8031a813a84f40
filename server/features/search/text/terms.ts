import { languageNameOf, nameParts, textPrefix, type Word, wordsOf } from "./words.ts";

/** The entries of the index for a text. */
export interface Terms {
  /** Terms in the order of the text, followed by those that only help to find it. */
  readonly all: string[];
  /** Words that can be found by their inner parts and their other forms. */
  readonly vocabulary: Set<string>;
}

/** Minimum length of a query word that is looked for inside other words. */
export const SHORTEST_INNER = 3;
/** Longer words are found by this many characters. */
const MAX_TERM_LENGTH = 64;
/** Separates terms that must not form a phrase. No query contains it. */
const GAP = "_";

/**
 * Returns the terms of a text. Pure. Removing a document from the index requires the same terms as adding it, so raise `INDEX_VERSION` with
 * every change of the result.
 */
export function termsOf(text: string): Terms {
  const all: string[] = [];
  const further: string[] = [];
  const vocabulary = new Set<string>();
  for (const word of wordsOf(text)) {
    if (word.isUnspaced) {
      for (const pair of pairsOf(word)) all.push(pair);
      continue;
    }
    const term = termOf(word.folded);
    all.push(term);
    if (term.length >= SHORTEST_INNER) vocabulary.add(term);
    const parts = nameParts(word);
    if (parts.length > 0) further.push(GAP);
    for (const part of parts) {
      further.push(termOf(part));
      if (part.length >= SHORTEST_INNER) vocabulary.add(termOf(part));
    }
    const language = languageNameOf(word, text);
    if (language !== null) further.push(GAP, language);
  }
  return { all: all.concat(further), vocabulary };
}

/** Returns the term of a folded word. Pure. */
export function termOf(folded: string): string {
  return textPrefix(folded, MAX_TERM_LENGTH);
}

/** Returns each character of a word together with the next one, so that words of any length are found without a dictionary. Pure. */
export function pairsOf({ folded }: Word): string[] {
  const characters = [...folded];
  return characters.map((character, index) => character + (characters[index + 1] ?? ""));
}

/** Returns one term for each two neighbours in a path. The words of a path are common, but their pairs are rare and quick to find. Pure. */
export function linksOf(terms: readonly string[]): string[] {
  return terms.slice(1).map((term, at) => `___${terms[at]}_${term}`);
}
