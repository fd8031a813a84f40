import { isDeepStrictEqual } from "node:util";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { SearchHit } from "../../../../generated/gateway/types.ts";
import { type Expression, exactly, parseQuery, type Query } from "../text/query.ts";
import { markText, snippetOf } from "../text/snippet.ts";
import type { FindRequest, ResultPage } from "./calls.ts";
import { COLUMNS, type StoredDocument, sessionOf } from "./document.ts";
import type { Matcher } from "./engine.ts";
import { facetsOf, fuse, newestFirst } from "./ranking.ts";

/** One more than is ranked, which shows that there are more. */
const MAX_MATCHES = LIMITS.searchMatches + 1;
/** Number of results that are found by their meaning. */
const MAX_SIMILAR = 10;
const NAME_WEIGHT = 2;
const PHRASE_WEIGHT = 2;

/** Searches an index. */
export async function find(matcher: Matcher, { text, offset, limit, meaning }: FindRequest): Promise<ResultPage> {
  const query = parseQuery(text);
  const lists = await matchWords(matcher, query);
  const byWords = new Set(lists.flatMap(({ ids }) => ids));
  const similar = meaning === null ? [] : await matcher.similar(meaning, MAX_SIMILAR);
  const found = [...new Set([...byWords, ...similar])];
  const rows = await matcher.read(found, ["id", "type", "seq", "time", "agentType", "projectId", "userId", "turnId"]);
  const byId = new Map(rows.map((row) => [row.id, row]));
  const candidatesOf = (ids: readonly number[]) => ids.flatMap((id) => byId.get(id) ?? []);
  const fused = fuse([
    ...lists.map(({ ids, weight }) => ({ candidates: candidatesOf(ids).sort(newestFirst), weight })),
    { candidates: candidatesOf(similar), weight: 1 },
  ]);
  const ranked = fused.slice(0, LIMITS.searchMatches);
  const shown = ranked.slice(offset, offset + limit).map(({ id }) => id);
  const documents = await matcher.read(shown, ["id", ...COLUMNS]);
  return {
    items: documents.map((document) => hitOf(document, query, byWords.has(document.id) ? "words" : "meaning")),
    total: ranked.length,
    truncated: fused.length > ranked.length || lists.some(({ ids }) => ids.length === MAX_MATCHES),
    facets: facetsOf(ranked),
  };
}

/** Returns the matches of ever looser forms of a query. The closer a document matches, the more lists it is in. */
async function matchWords(matcher: Matcher, query: Query): Promise<{ ids: number[]; weight: number }[]> {
  const { conditions, phrase } = query;
  if (conditions.length === 0) return [];
  const [exact, loose] = [conditions.map(({ exact }) => [exact]), conditions.map(({ loose }) => loose)];
  const whole = await matcher.newest("words", exact, MAX_MATCHES);
  const begun = isDeepStrictEqual(loose, exact) ? whole : await matcher.newest("words", loose, MAX_MATCHES);
  const inner = begun.length === MAX_MATCHES ? null : await withInnerMatches(matcher, query);
  const adjacent = phrase === null || whole.length === 0 ? [] : await matcher.newest("words", [[phrase]], MAX_MATCHES, whole.at(-1));
  const isWhole = new Set(whole);
  return [
    { ids: await matcher.newest("names", loose, MAX_MATCHES), weight: NAME_WEIGHT },
    { ids: adjacent.filter((id) => isWhole.has(id)), weight: PHRASE_WEIGHT },
    { ids: whole, weight: 1 },
    { ids: begun, weight: 1 },
    { ids: inner === null ? begun : await matcher.newest("words", inner, MAX_MATCHES), weight: 1 },
  ];
}

/** Returns the expression that also matches the words of a query inside other words; null if no word contains one. */
async function withInnerMatches(matcher: Matcher, { conditions }: Query): Promise<Expression | null> {
  const containing: string[][] = [];
  for (const { inner } of conditions) containing.push(inner === null ? [] : await matcher.containing(inner));
  if (containing.every((terms) => terms.length === 0)) return null;
  return conditions.map(({ loose }, at) => [...loose, ...(containing[at] ?? []).map((term) => exactly(term))]);
}

function hitOf(document: StoredDocument, { needles }: Query, matchedBy: SearchHit["matchedBy"]): SearchHit {
  const { type, subject, time, seq, title, text, turnId, role, agentType, projectId, userId } = document;
  const optional = { sessionId: sessionOf(document), turnId, seq: seq === 0 ? null : seq, role, agentType, projectId, userId };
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
