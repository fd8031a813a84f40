import { isDeepStrictEqual } from "node:util";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { SearchHit } from "../../../../generated/gateway/types.ts";
import { yieldIfBusy } from "../../../core/util/time-slice.ts";
import { type Expression, exactly, type Needle, type Phrase, parseQuery, type Query } from "../text/query.ts";
import { markText, snippetOf } from "../text/snippet.ts";
import { stemsOf } from "../text/word-forms.ts";
import type { FindRequest, ResultPage } from "./calls.ts";
import { agentIdTag, COLUMNS, changeExpression, kindOf, type StoredDocument, searchedText, sessionOf } from "./document.ts";
import type { Matcher } from "./engine.ts";
import { type Candidate, facetsOf, fuse, keyOf, newestFirst, remaining } from "./ranking.ts";
import { positionsIn, relax } from "./relax.ts";

/** One more than is ranked, which shows that there are more. */
const MAX_MATCHES = LIMITS.searchMatches + 1;
/** Number of results that are found by their meaning. */
export const MAX_SIMILAR = 10;
/** Outweighs the lists that an old change is missing from, because many newer texts have the words of its path. */
const CHANGE_WEIGHT = 6;
const NAME_WEIGHT = 2;
const PHRASE_WEIGHT = 2;
/** Puts a session before the texts that mention its agent's ID. */
const AGENT_ID_WEIGHT = 10;
/** Lets the results of a query compete with those of its relaxed form, which are in several lists. */
const UNRELAXED_WEIGHT = 5;
/** Prefix of a relaxed query among the keys of a page. Later pages reuse that query, because new documents could lead to another. */
const RELAXED_KEY = "relaxed ";

/** Number of other forms of a word that are searched for. */
const MAX_FORMS = 12;
/** Maximum length of the ending that follows a stem. */
const MAX_ENDING = 8;

/** Line and column after a path, as in stack traces, messages of compilers and links. */
const PATH_POSITION = /(?:(?::\d+){1,2}:?|\(\d+,\d+\):?|#L\d+(?:-L?\d+)?)$/;
const ABSOLUTE_PATH = /^(?:~|[a-z]:|file:)?\//i;
/** Maximum number of names in a relative path that is tried. */
const MAX_PATH_DEPTH = 12;
/** Number of documents whose paths are compared with each relative path. */
const MAX_COMPARED_PATHS = 100;

interface Matches {
  readonly lists: readonly { ids: number[]; weight: number }[];
  readonly needles: readonly Needle[];
  readonly widest: Expression;
  /** Whether a document has the words in their order. */
  readonly isInOrder?: boolean;
  /** Whether all matches can be accidents: a typo inside another word, or a line number somewhere else in a long output. */
  readonly isWeak?: boolean;
  readonly relaxedQuery?: string;
}

/** Searches an index. */
export async function find(matcher: Matcher, request: FindRequest): Promise<ResultPage> {
  const { text, offset, earlier, limit, meaning } = request;
  const { lists, needles, relaxedQuery } = await matchOrRelax(matcher, request);
  const firstList = new Map(lists.flatMap(({ ids }, at) => ids.map((id) => [id, at] as const)).reverse());
  const closestFirst = (one: Candidate, other: Candidate) =>
    (firstList.get(one.id) ?? 0) - (firstList.get(other.id) ?? 0) || newestFirst(one, other);
  const byWords = new Set(lists.flatMap(({ ids }) => ids));
  const similar = meaning === null ? [] : await matcher.similar(meaning, MAX_SIMILAR);
  const found = [...new Set([...byWords, ...similar])];
  const rows = await matcher.read(found, ["id", "type", "subject", "seq", "time", "agentType", "projectId", "userId", "turnId"]);
  const byId = new Map(rows.map((row) => [row.id, row]));
  const candidatesOf = (ids: readonly number[]) => ids.flatMap((id) => byId.get(id) ?? []);
  const fused = fuse([
    ...lists.map(({ ids, weight }) => ({ candidates: candidatesOf(ids).sort(closestFirst), weight })),
    { candidates: candidatesOf(similar), weight: relaxedQuery === undefined ? 1 : UNRELAXED_WEIGHT },
  ]);
  const ranked = fused.slice(0, LIMITS.searchMatches);
  const rest = (earlier === undefined ? ranked : remaining(ranked, earlier)).slice(offset);
  const page = rest.slice(0, limit);
  const shown = page.map(({ id }) => id);
  const items: SearchHit[] = [];
  for (const document of await matcher.read(shown, ["id", ...COLUMNS])) {
    await yieldIfBusy();
    const agentId = document.type === "session" ? document.text.split("\n").find((id) => agentIdTag(id) === agentIdTag(text)) : undefined;
    items.push(hitOf({ ...document, text: agentId ?? searchedText(document) }, needles, byWords.has(document.id) ? "words" : "meaning"));
  }
  const keys = [...page.map(keyOf), ...(relaxedQuery === undefined ? [] : [RELAXED_KEY + relaxedQuery])];
  return {
    items,
    total: ranked.length,
    truncated: matcher.isCutShort === true || fused.length > ranked.length || lists.some(({ ids }) => ids.length === MAX_MATCHES),
    facets: facetsOf(ranked),
    ...(relaxedQuery !== undefined && earlier === undefined && { relaxedQuery }),
    ...(rest.length > limit && { next: { keys, newest: Math.max(...ranked.map(({ time }) => time)) } }),
  };
}

/** Relaxes a query that has no matches. One with weak matches keeps them, and gains those of a mild change that occurs word for word. */
async function matchOrRelax(matcher: Matcher, { text, earlier, relax: isWanted }: FindRequest): Promise<Matches> {
  const asked = await matchWords(matcher, text);
  const own = new Set(asked.lists.flatMap(({ ids }) => ids));
  const continued = earlier?.keys.find((key) => key.startsWith(RELAXED_KEY))?.slice(RELAXED_KEY.length) ?? null;
  const isTried = isWanted && earlier === undefined && asked.isWeak && !matcher.isCutShort;
  const relaxedQuery = isTried ? await relax(matcher, text, own.size === 0 ? asked.widest : null) : continued;
  if (relaxedQuery === null) return asked;
  const { lists, needles, widest, isInOrder } = await matchWords(matcher, relaxedQuery);
  if (isTried && own.size > 0 && !isInOrder) return asked;
  const kept = { ids: [...own.difference(new Set(lists.flatMap(({ ids }) => ids)))], weight: UNRELAXED_WEIGHT };
  return { lists: [...lists, kept], needles: kept.ids.length === 0 ? needles : [...needles, ...asked.needles], widest, relaxedQuery };
}

/** Returns the matches of ever looser forms of a query. The closer a document matches, the more lists it is in. */
async function matchWords(matcher: Matcher, text: string): Promise<Matches> {
  const query = parseQuery(text);
  const { conditions, ordered, paths, needles } = query;
  if (conditions.length === 0) return { lists: [], needles, widest: [] };
  const [exact, loose] = [conditions.map(({ exact }) => [exact]), conditions.map(({ loose }) => loose)];
  const newest = (expression: Expression, lowest?: number) => matcher.newest("words", expression, MAX_MATCHES, lowest);
  const whole = await newest(exact);
  const adjacent = ordered.length === 0 || whole.length === 0 ? [] : await newest(ordered, whole.at(-1));
  // Prefixes are the slowest to find, and would rank far behind a text that fills the results word for word.
  const begun = adjacent.length === MAX_MATCHES || isDeepStrictEqual(loose, exact) ? whole : await newest(loose);
  const { widest, forms } = begun.length === MAX_MATCHES ? { widest: loose, forms: [] } : await widen(matcher, query);
  const changing = [...paths.flatMap(changeExpression), ...exact];
  const isWhole = new Set(whole);
  const pasted = await changesOfPastedPath(matcher, text);
  const lists = [
    { ids: paths.length === 0 || whole.length === 0 ? [] : await newest(changing), weight: CHANGE_WEIGHT },
    { ids: await matcher.newest("names", loose, MAX_MATCHES), weight: NAME_WEIGHT },
    { ids: adjacent.filter((id) => isWhole.has(id)), weight: PHRASE_WEIGHT },
    { ids: whole, weight: 1 },
    { ids: begun, weight: 1 },
    { ids: isDeepStrictEqual(widest, loose) ? begun : await newest(widest), weight: 1 },
    { ids: pasted, weight: CHANGE_WEIGHT },
    { ids: /\s/.test(text.trim()) ? [] : await newest([[exactly(agentIdTag(text))]]), weight: AGENT_ID_WEIGHT },
  ];
  const isInOrder = adjacent.length > 0;
  const isWeak = pasted.length === 0 && (begun.length === 0 || (!isInOrder && positionsIn(text).size > 0));
  return { lists, widest, isInOrder, isWeak, needles: [...needles, ...forms.map((form): Needle => ({ text: form, place: "whole" }))] };
}

/** Returns the expression that also matches the words of a query in other forms and inside other words, and those forms. */
async function widen(matcher: Matcher, { conditions }: Query): Promise<{ widest: Expression; forms: string[] }> {
  const widest: Phrase[][] = [];
  const forms: string[] = [];
  for (const { loose, inner, isProse } of conditions) {
    await yieldIfBusy();
    const own = inner !== null && isProse ? await otherForms(matcher, inner) : [];
    const containing = inner === null ? [] : await matcher.containing(inner);
    widest.push([...loose, ...[...own, ...containing].map((term) => exactly(term))]);
    forms.push(...own);
  }
  return { widest, forms };
}

function hitOf(document: StoredDocument, needles: readonly Needle[], matchedBy: SearchHit["matchedBy"]): SearchHit {
  const { type, activity } = kindOf(document);
  const { subject, time, seq, title, text, turnId, role, agentType, projectId, userId } = document;
  const optional = { sessionId: sessionOf(document), turnId, seq: seq === 0 ? null : seq, role, activity, agentType, projectId, userId };
  return {
    type,
    subject,
    title: markText(title, needles),
    snippet: snippetOf(text, needles),
    matchedBy,
    time: new Date(time).toISOString(),
    ...Object.fromEntries(Object.entries(optional).filter(([, value]) => value !== null)),
  };
}

/** Returns the words of an index that have the stem of a folded word. Omits those that begin with the word, which it matches anyway. */
async function otherForms(matcher: Pick<Matcher, "withPrefix">, word: string): Promise<string[]> {
  const forms = new Set<string>();
  for (const [prefix, stems] of Map.groupBy(stemsOf(word), (stem) => stem.prefix)) {
    if (prefix === word) continue;
    for (const term of await matcher.withPrefix(prefix, prefix.length + MAX_ENDING)) {
      if (!term.startsWith(word) && stems.some(({ isStemOf }) => isStemOf(term))) forms.add(term);
    }
  }
  return [...forms].slice(0, MAX_FORMS);
}

/**
 * Returns the changes of a file, if the query is its absolute path or has a position in it. Changes have neither, so they lack some of the
 * query's words. The folder of the project is unknown: the longest end of the path that was changed counts as the relative path.
 */
async function changesOfPastedPath(matcher: Matcher, query: string): Promise<number[]> {
  const pasted = query.trim().replaceAll("\\", "/");
  if (/\s/.test(pasted)) return [];
  const path = pasted.replace(PATH_POSITION, "");
  if (!ABSOLUTE_PATH.test(path)) return path === pasted ? [] : changesOfPath(matcher, path);
  const names = path.split("/").slice(-MAX_PATH_DEPTH);
  for (const end of names.map((_, at) => names.slice(at).join("/"))) {
    const ids = await changesOfPath(matcher, `./${end}`);
    const documents = ids.length === 0 ? [] : await matcher.read(ids, ["id", "text"]);
    const changes = documents.filter(({ text }) => text.split("\n").includes(end));
    if (changes.length > 0) return changes.map(({ id }) => id);
  }
  return [];
}

async function changesOfPath(matcher: Matcher, path: string): Promise<number[]> {
  const { paths } = parseQuery(path);
  return paths.length === 0 ? [] : matcher.newest("words", paths.flatMap(changeExpression), MAX_COMPARED_PATHS);
}
