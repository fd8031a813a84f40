import type { OpenDatabase } from "../../../core/storage/database-pool.ts";
import type { Query } from "../text/query.ts";
import { type DocumentFilter, filterExpression } from "./document.ts";
import { DAY_MS } from "./document-writer.ts";
import { wordTableOf, wordTablesOf } from "./word-tables.ts";

/** Number of words that contain a word of the query and are searched for: the most frequent among the first that are found. */
const MAX_CONTAINING = 24;
const EXAMINED_WORDS = 1000;
const CONTAINING = `
  SELECT term FROM (SELECT rowid AS id FROM grams WHERE grams MATCH ? LIMIT ${EXAMINED_WORDS}) JOIN vocabulary USING (id)
  WHERE instr(term, ?) > 1 ORDER BY uses DESC LIMIT ${MAX_CONTAINING}`;
const LATEST = Number.MAX_SAFE_INTEGER;

/** Finds the documents that match expressions of FTS5 and a filter. */
export class Matcher {
  readonly #index: OpenDatabase;
  readonly #filter: string;
  /** JSON array of the subjects that are left out; null if there are none. */
  readonly #hidden: string | null;
  /** Null if the filter has no time. */
  readonly #period: { from: number; to: number } | null;
  /** Range of the IDs that can match. */
  readonly #range = { first: 0, last: LATEST };

  constructor(index: OpenDatabase, filter: DocumentFilter) {
    const { from = 0, to = LATEST } = filter;
    this.#index = index;
    this.#filter = filterExpression(filter);
    this.#hidden = filter.hidden?.length ? JSON.stringify(filter.hidden) : null;
    this.#period = filter.from === undefined && filter.to === undefined ? null : { from, to };
    if (this.#period === null) return;
    const sql = "SELECT coalesce(min(first), 0) AS first, coalesce(max(last), 0) AS last FROM days WHERE day BETWEEN ? AND ?";
    this.#range = index.statement(sql).get(Math.floor(from / DAY_MS), Math.floor(to / DAY_MS)) as { first: number; last: number };
  }

  /**
   * Returns the IDs of the matches that were added last. Ranking all matches would take time in proportion to the size of the index.
   *
   * @param lowest lowest ID to look at
   */
  newest(place: "words" | "names", expression: string, limit: number, lowest = 0): number[] {
    const [first, last] = [Math.max(lowest, this.#range.first), this.#range.last];
    const ids: number[] = [];
    for (const table of place === "names" ? [place] : wordTablesOf(this.#index, first, last)) {
      ids.push(...this.#match(table, `(${expression}) AND ${this.#filter}`, first, last, limit - ids.length));
      if (ids.length === limit) break;
    }
    return ids;
  }

  /** Whether a document passes the filter. */
  accepts(id: number): boolean {
    return this.#match(wordTableOf(id), this.#filter, id, id, 1).length > 0;
  }

  /** Returns the expression that also matches the words of a query inside other words; null if no word contains one. */
  withInnerMatches({ conditions }: Query): string | null {
    const containing = conditions.map(({ inner }) =>
      inner === null ? [] : (this.#index.statement(CONTAINING).pluck().all(`"${inner}"`, inner) as string[]),
    );
    if (containing.every((terms) => terms.length === 0)) return null;
    return allOf(conditions.map(({ loose }, at) => [loose, ...(containing[at] ?? []).map((term) => `"${term}"`)].join(" OR ")));
  }

  #match(table: string, expression: string, first: number, last: number, limit: number): number[] {
    const period = this.#period;
    const inPeriod = `AND EXISTS (SELECT 1 FROM documents WHERE id = ${table}.rowid AND time >= ? AND time < ?)`;
    const hidden = this.#hidden;
    // The first 45 characters are the path of a session, also in an entry about one of its keys.
    const isShown = `AND (SELECT substr(subject, 1, 45) FROM documents WHERE id = ${table}.rowid) NOT IN (SELECT value FROM json_each(?))`;
    const sql = `SELECT rowid FROM ${table} WHERE ${table} MATCH ? AND rowid BETWEEN ? AND ? ${period === null ? "" : inPeriod}
      ${hidden === null ? "" : isShown} ORDER BY rowid DESC LIMIT ?`;
    // FTS5 ignores bounds that are not integers, and numbers are bound as floating-point values.
    const params = [
      expression,
      BigInt(first),
      BigInt(last),
      ...(period === null ? [] : [period.from, period.to]),
      ...(hidden === null ? [] : [hidden]),
      limit,
    ];
    return this.#index
      .statement(sql)
      .pluck()
      .all(...params) as number[];
  }
}

/** Joins expressions that all have to match. */
export function allOf(expressions: readonly string[]): string {
  return expressions.map((expression) => `(${expression})`).join(" AND ");
}
