import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { SearchHit } from "../../../../generated/gateway/types.ts";
import type { OpenDatabase } from "../../../core/storage/database-pool.ts";
import { parseQuery, type Query } from "../text/query.ts";
import { markText, snippetOf } from "../text/snippet.ts";
import type { FindRequest, ResultPage } from "./calls.ts";
import { sessionOf } from "./document.ts";
import type { StoredDocument } from "./document-writer.ts";
import { allOf, Matcher } from "./matcher.ts";
import { type Candidate, facetsOf, fuse, newestFirst } from "./ranking.ts";
import { findNearest } from "./vectors.ts";

/** One more than is ranked, which shows that there are more. */
const MAX_MATCHES = LIMITS.searchMatches + 1;
/** Number of results that are found by their meaning. */
const MAX_SIMILAR = 10;
const NAME_WEIGHT = 2;
const PHRASE_WEIGHT = 2;

const CANDIDATES = `
  SELECT documents.id, documents.type, seq, time, agentType, projectId, userId, turnId FROM json_each(?) JOIN documents ON documents.id = value`;

/** Searches an index. */
export function find(index: OpenDatabase, { text, filter, offset, limit, meaning }: FindRequest): ResultPage {
  const query = parseQuery(text);
  const matcher = new Matcher(index, filter);
  const lists = matchWords(matcher, query);
  const byWords = new Set(lists.flatMap(({ ids }) => ids));
  const nearest = meaning === null ? [] : findNearest(index, meaning);
  const similar = Iterator.from(nearest)
    .filter((id) => matcher.accepts(id))
    .take(MAX_SIMILAR)
    .toArray();
  const rows = index.statement(CANDIDATES).all(JSON.stringify([...new Set([...byWords, ...similar])])) as Candidate[];
  const byId = new Map(rows.map((row) => [row.id, row]));
  const candidatesOf = (ids: readonly number[]) => ids.flatMap((id) => byId.get(id) ?? []);
  const fused = fuse([
    ...lists.map(({ ids, weight }) => ({ candidates: candidatesOf(ids).sort(newestFirst), weight })),
    { candidates: candidatesOf(similar), weight: 1 },
  ]);
  const ranked = fused.slice(0, LIMITS.searchMatches);
  return {
    items: ranked.slice(offset, offset + limit).map(({ id }) => hitOf(index, id, query, byWords.has(id) ? "words" : "meaning")),
    total: ranked.length,
    truncated: fused.length > ranked.length || lists.some(({ ids }) => ids.length === MAX_MATCHES),
    facets: facetsOf(ranked),
  };
}

/** Returns the matches of ever looser forms of a query. The closer a document matches, the more lists it is in. */
function matchWords(matcher: Matcher, query: Query): { ids: number[]; weight: number }[] {
  const { conditions, phrase } = query;
  if (conditions.length === 0) return [];
  const [exact, loose] = [allOf(conditions.map(({ exact }) => exact)), allOf(conditions.map(({ loose }) => loose))];
  const whole = matcher.newest("words", exact, MAX_MATCHES);
  const begun = loose === exact ? whole : matcher.newest("words", loose, MAX_MATCHES);
  const inner = begun.length === MAX_MATCHES ? null : matcher.withInnerMatches(query);
  const adjacent = phrase === null || whole.length === 0 ? [] : matcher.newest("words", phrase, MAX_MATCHES, whole.at(-1));
  const isWhole = new Set(whole);
  return [
    { ids: matcher.newest("names", loose, MAX_MATCHES), weight: NAME_WEIGHT },
    { ids: adjacent.filter((id) => isWhole.has(id)), weight: PHRASE_WEIGHT },
    { ids: whole, weight: 1 },
    { ids: begun, weight: 1 },
    { ids: inner === null ? begun : matcher.newest("words", inner, MAX_MATCHES), weight: 1 },
  ];
}

function hitOf(index: OpenDatabase, id: number, { needles }: Query, matchedBy: SearchHit["matchedBy"]): SearchHit {
  const document = index.statement("SELECT * FROM documents WHERE id = ?").get(id) as StoredDocument;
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
