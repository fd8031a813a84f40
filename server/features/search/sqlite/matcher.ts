import type { OpenDatabase } from "../../../core/storage/sqlite/database-pool.ts";
import { DAY_MS } from "../../../core/util/durations.ts";
import { yieldIfBusy } from "../../../core/util/time-slice.ts";
import type { Meaning } from "../index/calls.ts";
import { type DocumentFilter, filterExpression, type StoredDocument } from "../index/document.ts";
import {
  EXAMINED_PREFIXES,
  EXAMINED_WORDS,
  LAST_CHARACTER,
  MAX_CONTAINING,
  MAX_PREFIX,
  type Matcher,
  SESSION_PATH_LENGTH,
} from "../index/engine.ts";
import { type Expression, exactly, type Phrase } from "../text/query.ts";
import { decodeRow } from "./stored-document.ts";
import { findNearest } from "./vectors.ts";
import { wordTableOf, wordTablesOf } from "./word-tables.ts";

const WITH_PREFIX = `
  SELECT term FROM (SELECT term, uses FROM vocabulary WHERE term BETWEEN ? AND ? ORDER BY term LIMIT ${EXAMINED_PREFIXES}) AS words
  WHERE length(term) <= ? ORDER BY uses DESC, term LIMIT ${MAX_PREFIX}`;
const CONTAINING = `
  SELECT term FROM (SELECT rowid AS id FROM grams WHERE grams MATCH ? LIMIT ${EXAMINED_WORDS}) JOIN vocabulary USING (id)
  WHERE instr(term, ?) > 1 ORDER BY uses DESC, id LIMIT ${MAX_CONTAINING}`;
const KNOWN = "SELECT term FROM vocabulary WHERE term IN (SELECT value FROM json_each(?))";
/** Length of the prefixes that the tables of words index, and the number of words that may replace a longer one. */
const INDEXED_PREFIX = 3;
const MAX_EXPANDED = 16;
const EXPANDED = `SELECT term FROM vocabulary WHERE term BETWEEN ? AND ? LIMIT ${MAX_EXPANDED + 1}`;
/** Time after which a search reads only the newest table, in ms. The thread that writes indexes waits for its snapshot to close. */
const DURATION_MS = 3000;
const LATEST = Number.MAX_SAFE_INTEGER;

/** Finds the documents that match expressions and a filter, with FTS5. */
export class SqliteMatcher implements Matcher {
  isCutShort = false;
  readonly #deadline: number;
  readonly #index: OpenDatabase;
  readonly #filter: string;
  /** JSON array of the subjects that are left out; null if there are none. */
  readonly #hidden: string | null;
  /** Null if the filter has no time. */
  readonly #period: { from: number; to: number } | null;
  /** Range of the IDs that can match. */
  readonly #range = { first: 0, last: LATEST };

  constructor(index: OpenDatabase, filter: DocumentFilter, durationMs = DURATION_MS) {
    const { from = 0, to = LATEST } = filter;
    this.#deadline = performance.now() + durationMs;
    this.#index = index;
    this.#filter = toFts(filterExpression(filter));
    this.#hidden = filter.hidden?.length ? JSON.stringify(filter.hidden) : null;
    this.#period = filter.from === undefined && filter.to === undefined ? null : { from, to };
    if (this.#period === null) return;
    const sql = "SELECT coalesce(min(first), 0) AS first, coalesce(max(last), 0) AS last FROM days WHERE day BETWEEN ? AND ?";
    this.#range = index.statement(sql).get(Math.floor(from / DAY_MS), Math.floor(to / DAY_MS)) as { first: number; last: number };
  }

  async newest(place: "words" | "names", expression: Expression, limit: number, lowest = 0): Promise<number[]> {
    const [first, last] = [Math.max(lowest, this.#range.first), this.#range.last];
    const words = toFts(expression.map((phrases) => phrases.flatMap((phrase) => this.#expand(phrase))));
    const ids: number[] = [];
    const tables = place === "names" ? [place] : wordTablesOf(this.#index, first, last);
    for (const table of tables) {
      if (table !== tables[0] && performance.now() > this.#deadline) {
        this.isCutShort = true;
        break;
      }
      await yieldIfBusy();
      ids.push(...this.#match(table, `${words} AND ${this.#filter}`, first, last, limit - ids.length));
      if (ids.length === limit) break;
    }
    return ids;
  }

  containing(text: string): string[] {
    return this.#index.statement(CONTAINING).pluck().all(`"${text}"`, text) as string[];
  }

  withPrefix(prefix: string, maxLength: number): string[] {
    return this.#index
      .statement(WITH_PREFIX)
      .pluck()
      .all(prefix, prefix + LAST_CHARACTER, maxLength) as string[];
  }

  known(terms: readonly string[]): string[] {
    return this.#index.statement(KNOWN).pluck().all(JSON.stringify(terms)) as string[];
  }

  similar(meaning: Meaning, limit: number): number[] {
    return Iterator.from(findNearest(this.#index, meaning))
      .filter((id) => this.#match(wordTableOf(id), this.#filter, id, id, 1).length > 0)
      .take(limit)
      .toArray();
  }

  read<Column extends keyof StoredDocument>(ids: readonly number[], columns: readonly Column[]): Pick<StoredDocument, Column>[] {
    const sql = `SELECT ${columns.map((column) => `documents.${column}`).join(", ")} FROM json_each(?) CROSS JOIN documents ON documents.id = value`;
    return this.#index.statement(sql).all(JSON.stringify(ids)).map(decodeRow) as StoredDocument[];
  }

  /** Replaces a long prefix with its words, if they are few. FTS5 reads all matches of such a prefix, but skips through those of a word. */
  #expand(phrase: Phrase): Phrase[] {
    const [prefix = ""] = phrase.terms;
    if (!phrase.isPrefix || phrase.terms.length > 1 || [...prefix].length <= INDEXED_PREFIX) return [phrase];
    const terms = this.#index
      .statement(EXPANDED)
      .pluck()
      .all(prefix, prefix + LAST_CHARACTER) as string[];
    return terms.length > MAX_EXPANDED ? [phrase] : [...new Set([prefix, ...terms])].map((term) => exactly(term));
  }

  #match(table: string, expression: string, first: number, last: number, limit: number): number[] {
    const period = this.#period;
    const inPeriod = `AND EXISTS (SELECT 1 FROM documents WHERE id = ${table}.rowid AND time >= ? AND time < ?)`;
    const hidden = this.#hidden;
    const isShown = `AND (SELECT substr(subject, 1, ${SESSION_PATH_LENGTH}) FROM documents WHERE id = ${table}.rowid) NOT IN (SELECT value FROM json_each(?))`;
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

/** Terms contain no quotes, so none reaches FTS5 as an operator. */
function toFts(expression: Expression): string {
  const quoted = ({ terms, isPrefix }: Phrase) => `"${terms.join(" ")}"${isPrefix ? "*" : ""}`;
  return expression.map((phrases) => `(${phrases.map(quoted).join(" OR ")})`).join(" AND ");
}
