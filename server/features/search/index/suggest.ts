import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { parseQuery, SHORTEST_PREFIX } from "../text/query.ts";
import { type Word, wordsOf } from "../text/words.ts";
import type { QueryRequest } from "./calls.ts";
import type { Matcher } from "./engine.ts";

/** Number of matches whose words are counted, and the length of their texts. */
const MAX_DOCUMENTS = 200;
const MAX_LENGTH = 300_000;
const MAX_WORD_LENGTH = 40;
/** Number of documents that are read at a time. */
const PAGE = 25;

/** Created at its first use, which loads the data of all locales. */
let segmenter: Intl.Segmenter | undefined;

/** Completes the last word of a query. Takes the words from matches and not from the vocabulary, which ignores permissions. */
export async function suggest(matcher: Matcher, { text, limit }: QueryRequest): Promise<string[]> {
  const last = wordsOf(text).at(-1);
  if (last === undefined || last.start + last.text.length < text.length || [...last.folded].length < SHORTEST_PREFIX) return [];
  const expression = parseQuery(text).conditions.map(({ loose }) => loose);
  const counts = new Map<string, { spelling: string; count: number }>();
  for await (const found of documentTexts(matcher, await matcher.newest("words", expression, MAX_DOCUMENTS))) {
    for (const [folded, spelling] of completionsIn(found, last)) {
      const entry = counts.get(folded) ?? { spelling, count: 0 };
      entry.count++;
      counts.set(folded, entry);
    }
  }
  return [...counts.values()]
    .sort((one, other) => other.count - one.count || one.spelling.length - other.spelling.length)
    .map(({ spelling }) => text.slice(0, last.start) + spelling)
    .filter((query) => query.length <= SCALARS.SearchQuery.maxLength)
    .slice(0, limit);
}

/** Yields the texts of documents until they exceed `MAX_LENGTH`. */
async function* documentTexts(matcher: Matcher, ids: readonly number[]): AsyncGenerator<string> {
  let length = 0;
  for (let at = 0; at < ids.length; at += PAGE) {
    for (const { type, title, text } of await matcher.read(ids.slice(at, at + PAGE), ["type", "title", "text"])) {
      const found = type === "entry" || type === "session" ? title : `${title} ${text}`;
      yield found;
      length += found.length;
      if (length > MAX_LENGTH) return;
    }
  }
}

/** Returns the words of a text that begin with a word, by their folded form. */
function completionsIn(text: string, begun: Word): Map<string, string> {
  const completions = new Map<string, string>();
  for (const word of wordsOf(text)) {
    if (!begun.isUnspaced) {
      if (word.folded.startsWith(begun.folded) && word.text.length <= MAX_WORD_LENGTH) completions.set(word.folded, word.text);
      continue;
    }
    const start = word.text.indexOf(begun.text);
    if (start < 0) continue;
    const rest = word.text.slice(start, start + begun.text.length + MAX_WORD_LENGTH);
    segmenter ??= new Intl.Segmenter(undefined, { granularity: "word" });
    const end = segmenter.segment(rest).containing(begun.text.length - 1);
    const completed = rest.slice(0, (end?.index ?? 0) + (end?.segment.length ?? 0));
    completions.set(completed, completed);
  }
  return completions;
}
