import type { SqlValue } from "../../core/storage/requests.ts";
import type { Meaning, QueryRequest } from "../../features/search/index/calls.ts";
import { type DocumentFilter, filterExpression, type StoredDocument } from "../../features/search/index/document.ts";
import {
  EXAMINED_PREFIXES,
  EXAMINED_WORDS,
  LAST_CHARACTER,
  MAX_CONTAINING,
  MAX_PREFIX,
  type Matcher,
  SESSION_PATH_LENGTH,
} from "../../features/search/index/engine.ts";
import { type Expression, exactly } from "../../features/search/text/query.ts";
import type { Database, Query } from "../database/database.ts";
import { fromStoredRow } from "../registries/dialect.ts";
import type { LastIds } from "./document-writer.ts";
import { inTenant } from "./index-tables.ts";
import { blockGroups, blocksOf, gramsOf, PostingReader } from "./postings.ts";
import { findNearest } from "./vectors.ts";

/** The IDs that can match: of documents from `first` to `last`, and of the words of the vocabulary. */
interface Bounds {
  readonly first: number;
  readonly last: number;
  readonly lastWord: number;
}

/** Number of documents whose rows are checked at a time. */
const CHECKED = 2000;
const PERIOD = "SELECT min(id + 0) AS first, max(id + 0) AS last FROM tenant_search_documents WHERE time >= $1 AND time < $2";
/** The additions keep the planner from reading the whole period by its index. */
const CHECK = `
  SELECT id FROM tenant_search_documents
  WHERE id = ANY ($1) AND time + 0 >= $2 AND time + 0 < $3 AND left(subject, ${SESSION_PATH_LENGTH}) <> ALL ($4)`;
const WITH_PREFIX = `
  SELECT term FROM (SELECT term, uses FROM tenant_search_vocabulary WHERE term BETWEEN $1 AND $2 ORDER BY term LIMIT ${EXAMINED_PREFIXES}) AS words
  WHERE length(term) <= $3 ORDER BY uses DESC, term LIMIT ${MAX_PREFIX}`;
const KNOWN = "SELECT term FROM tenant_search_vocabulary WHERE term = ANY ($1)";
const CONTAINING = "SELECT term, uses FROM tenant_search_vocabulary WHERE id = ANY ($1) AND strpos(term, $2) > 0 ORDER BY id LIMIT $3";

/** Searches a snapshot of a tenant's index. Returns null if there is no index yet. */
export function withMatcher<T>(
  database: Database,
  { tenantId, filter }: QueryRequest,
  search: (matcher: Matcher) => Promise<T>,
): Promise<T | null> {
  const read = async (query: Query) => {
    const [ids] = await query<LastIds>("SELECT last_document, last_word FROM tenant_search_progress");
    if (ids === undefined) return null;
    const all = { first: 0, last: ids.last_document };
    const [range] = hasPeriod(filter) ? await query<{ first: number | null; last: number | null }>(PERIOD, periodOf(filter)) : [all];
    return search(new PostgresMatcher(query, filter, { first: range?.first ?? 0, last: range?.last ?? 0, lastWord: ids.last_word }));
  };
  return inTenant(database, tenantId, read, { mode: "ISOLATION LEVEL REPEATABLE READ READ ONLY" });
}

/** Finds candidates by their postings. Reads their rows only for phrases, times and hidden sessions. */
class PostgresMatcher implements Matcher {
  readonly #query: Query;
  readonly #filter: DocumentFilter;
  readonly #tags: Expression;
  readonly #bounds: Bounds;
  readonly #postings: Readonly<Record<"words" | "names", PostingReader>>;

  constructor(query: Query, filter: DocumentFilter, bounds: Bounds) {
    this.#query = query;
    this.#filter = filter;
    this.#tags = filterExpression(filter);
    this.#bounds = bounds;
    this.#postings = { words: new PostingReader(query, "words"), names: new PostingReader(query, "names") };
  }

  async newest(place: "words" | "names", expression: Expression, limit: number, lowest = 0): Promise<number[]> {
    const [first, last] = [Math.max(lowest, this.#bounds.first), this.#bounds.last];
    // The tags of fields come first, because one such as that of a session rules out most blocks.
    const filtered = [...this.#tags.slice(0, -1), ...expression, ...this.#tags.slice(-1)];
    const ids: number[] = [];
    for (const blocks of blockGroups(last, first)) {
      const candidates = (await this.#postings[place].match(filtered, blocks)).filter((id) => id >= first && id <= last).reverse();
      while (candidates.length > 0) {
        ids.push(...(await this.#check(candidates.splice(0, CHECKED), place, expression)));
        if (ids.length >= limit) return ids.slice(0, limit);
      }
    }
    return ids;
  }

  async containing(text: string): Promise<string[]> {
    const grams = new PostingReader(this.#query, "grams");
    const words: { term: string; uses: number }[] = [];
    for (const blocks of blockGroups(0, this.#bounds.lastWord)) {
      const ids = await grams.match([[exactly(...gramsOf(text))]], blocks);
      if (ids.length > 0)
        words.push(...(await this.#query<(typeof words)[number]>(CONTAINING, [ids, text, EXAMINED_WORDS - words.length])));
      if (words.length === EXAMINED_WORDS) break;
    }
    return words
      .filter(({ term }) => !term.startsWith(text))
      .sort((one, other) => other.uses - one.uses)
      .slice(0, MAX_CONTAINING)
      .map(({ term }) => term);
  }

  async withPrefix(prefix: string, maxLength: number): Promise<string[]> {
    return (await this.#query<{ term: string }>(WITH_PREFIX, [prefix, prefix + LAST_CHARACTER, maxLength])).map(({ term }) => term);
  }

  async known(terms: readonly string[]): Promise<string[]> {
    return (await this.#query<{ term: string }>(KNOWN, [terms])).map(({ term }) => term);
  }

  async similar(meaning: Meaning, limit: number): Promise<number[]> {
    const nearest = await this.#check(await findNearest(this.#query, meaning), "words", []);
    const ids: number[] = [];
    while (nearest.length > 0 && ids.length < limit) {
      const next = nearest.splice(0, limit);
      const tagged = await this.#postings.words.match(this.#tags, blocksOf(next));
      ids.push(...next.filter((id) => tagged.includes(id)));
    }
    return ids.slice(0, limit);
  }

  async read<Column extends keyof StoredDocument>(
    ids: readonly number[],
    columns: readonly Column[],
  ): Promise<Pick<StoredDocument, Column>[]> {
    if (ids.length === 0) return [];
    const sql = `SELECT id, ${columns.map((column) => `"${column}"`).join(", ")} FROM tenant_search_documents WHERE id = ANY ($1)`;
    const rows = (await this.#query<Record<string, SqlValue>>(sql, [ids])).map(
      (row) => fromStoredRow(row, "") as unknown as StoredDocument,
    );
    const byId = new Map(rows.map((row) => [row.id, row]));
    return ids.flatMap((id) => byId.get(id) ?? []);
  }

  /** Keeps the candidates that also meet the conditions which postings cannot decide. */
  async #check(ids: number[], place: "words" | "names", expression: Expression): Promise<number[]> {
    const { hidden = [] } = this.#filter;
    const ordered = expression.filter((phrases) => phrases.some(({ terms }) => terms.length > 1));
    if (ordered.length === 0 && hidden.length === 0 && !hasPeriod(this.#filter)) return ids;
    const params: unknown[] = [ids, ...periodOf(this.#filter), hidden];
    const conditions = ordered.map((phrases) => {
      const texts = phrases.map(({ terms, isPrefix }) => ` ${terms.join(" ")}${isPrefix ? "" : " "}`);
      return `(${texts.map((text) => `strpos(${place}, $${params.push(text)}) > 0`).join(" OR ")})`;
    });
    const passed = new Set((await this.#query<{ id: number }>([CHECK, ...conditions].join(" AND "), params)).map(({ id }) => id));
    return ids.filter((id) => passed.has(id));
  }
}

function hasPeriod({ from, to }: DocumentFilter): boolean {
  return from !== undefined || to !== undefined;
}

function periodOf({ from = 0, to = Number.MAX_SAFE_INTEGER }: DocumentFilter): [from: number, to: number] {
  return [from, to];
}
