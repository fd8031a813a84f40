import { WITHOUT_CONTENT } from "../../../generated/gateway/entry-types.ts";
import type { EntryOrder } from "../../../generated/gateway/types.ts";
import type { AuditName } from "../../core/modules/module.ts";
import { CONTAINS_WORDS, foldText } from "../../core/storage/fold-text.ts";
import type { StoredEntry } from "../../core/storage/journal-entry.ts";
import type { SqlValue } from "../../core/storage/requests.ts";
import { entryVisibleTo } from "../../core/storage/session-visibility.ts";
import type { Storage } from "../../core/storage/storage.ts";

/** Tables with the names of originators. */
// @reads members, api_keys: names are searched in the query that pages through the journal.
const ACTOR_NAMES: readonly AuditName[] = [
  { prefix: "user:", table: "members", id: "user_id", name: "email" },
  { prefix: "key:", table: "api_keys", id: "id", name: "name" },
];

/** An entry, with names that people know. */
export interface JournalRow extends StoredEntry {
  /** Current names of the originator and the resource; null if there are none. Only in the scope `audit`. */
  actor_name?: string | null;
  subject_name?: string | null;
}

/** Conditions that entries have to meet. */
export interface EntryFilter {
  /** Prefixes of types, separated by commas. */
  type?: string;
  subject?: string;
  actor?: string;
  from?: string;
  to?: string;
  /** Words that the entry or its names contain. */
  search?: string;
}

/** Entries that a caller may read: all, those of the audit, or those about sessions. */
export interface EntryScope {
  readonly kind: "all" | "audit" | "sessions";
  /** The caller. Of a session that is hidden from them, auditors get the entries of `WITHOUT_CONTENT`, and others none. */
  readonly userId: string;
}

export interface ReadOptions extends EntryFilter {
  scope: EntryScope;
  order: EntryOrder;
  /** Position beside the first entry; undefined for the end of the journal at which the order begins. */
  start: number | undefined;
  limit: number;
}

/** Part of a journal. */
export interface EntryRun {
  rows: JournalRow[];
  /** Position from which to continue. */
  reached: number;
  /** Whether the end of the journal was reached. */
  isComplete: boolean;
}

/** Maximum number of entries that one query examines, so that a filter that matches few of them does not block other reads. */
const EXAMINED = 100_000;
/** Maximum number of queries for a page. */
const QUERIES = 5;

/** Reads the journal of a tenant. */
export class JournalReader {
  readonly #storage: Pick<Storage, "applyWal" | "query">;
  readonly #subjects: () => readonly AuditName[];

  /** @param subjects returns the tables with the names of resources. The scope `audit` and searches need at least one. */
  constructor(storage: Pick<Storage, "applyWal" | "query">, subjects: () => readonly AuditName[] = () => []) {
    this.#storage = storage;
    this.#subjects = subjects;
  }

  /** Returns the ID of the entry with a number; null if there is none. */
  async idOf(tenantId: string, sequence: number): Promise<string | null> {
    const [entry] = await this.#query<{ id: string }>(tenantId, "SELECT id FROM journal WHERE sequence = ?", [sequence]);
    return entry?.id ?? null;
  }

  /** Returns the entry with a number; null if there is none. */
  async find(tenantId: string, sequence: number): Promise<JournalRow | null> {
    const [entry] = await this.#query<JournalRow>(tenantId, "SELECT * FROM journal WHERE sequence = ?", [sequence]);
    return entry ?? null;
  }

  /** Returns the numbers of the oldest and the newest entry; 0 if the journal is empty. */
  async ends(tenantId: string): Promise<{ oldest: number; newest: number }> {
    const [ends] = await this.#query<{ oldest: number | null; newest: number | null }>(
      tenantId,
      "SELECT (SELECT min(sequence) FROM journal) AS oldest, (SELECT max(sequence) FROM journal) AS newest",
    );
    return { oldest: ends?.oldest ?? 0, newest: ends?.newest ?? 0 };
  }

  /** Reads entries in one direction. A read without `start` includes those of all committed events. */
  async read(tenantId: string, { scope, order, start, limit, ...filter }: ReadOptions): Promise<EntryRun> {
    if (start === undefined) await this.#storage.applyWal({ tenantId });
    const { oldest, newest } = await this.ends(tenantId);
    const isForward = order === "oldest";
    // A cursor may point before the entries that still exist, or behind those of a journal that was restored from a backup.
    let position = isForward ? Math.max(start ?? 0, oldest - 1) : Math.min(start ?? newest + 1, newest + 1);
    const subjects = this.#subjects();
    const { conditions, params } = conditionsOf(scope, filter, subjects);
    const rows: JournalRow[] = [];
    for (let query = 0; query < QUERIES; query++) {
      if (isForward ? position >= newest : position <= oldest) return { rows, reached: position, isComplete: true };
      const [low, high] = isForward ? [position + 1, position + EXAMINED] : [position - EXAMINED, position - 1];
      const columns = scope.kind === "audit" ? `*, ${nameColumns(subjects)}` : "*";
      // @reads sessions, deleted_private_sessions: entries are filtered in the query that pages through them.
      const sql = `SELECT ${columns} FROM journal WHERE sequence BETWEEN ? AND ? AND ${conditions.join(" AND ")}
        ORDER BY sequence ${isForward ? "ASC" : "DESC"} LIMIT ?`;
      rows.push(...(await this.#query<JournalRow>(tenantId, sql, [low, high, ...params, limit - rows.length])));
      const last = rows.at(-1);
      if (rows.length === limit && last !== undefined) return { rows, reached: last.sequence, isComplete: false };
      position = isForward ? Math.min(high, newest) : Math.max(low, oldest);
    }
    return { rows, reached: position, isComplete: false };
  }

  #query<Row>(tenantId: string, sql: string, params: SqlValue[] = []): Promise<Row[]> {
    return this.#storage.query<Row>({ kind: "registry", tenantId }, sql, params);
  }
}

function conditionsOf(
  scope: EntryScope,
  { type, subject, actor, from, to, search }: EntryFilter,
  subjects: readonly AuditName[],
): { conditions: string[]; params: SqlValue[] } {
  const types = type?.split(",").filter((name) => name !== "") ?? [];
  const parts: [condition: string, ...SqlValue[]][] = [];
  const [isVisible, ...user] = entryVisibleTo(scope.userId);
  if (scope.kind === "audit") parts.push(["change IS NOT NULL"]);
  if (scope.kind === "sessions") parts.push([`substr(subject, 1, 9) = 'sessions/' AND ${isVisible}`, ...user]);
  else parts.push([`(type IN (SELECT value FROM json_each(?)) OR ${isVisible})`, JSON.stringify(WITHOUT_CONTENT), ...user]);
  if (types.length > 0)
    parts.push([`(${types.map(() => "substr(type, 1, length(?)) = ?").join(" OR ")})`, ...types.flatMap((name) => [name, name])]);
  if (subject !== undefined) parts.push(["subject = ?", subject]);
  if (actor !== undefined) parts.push(["actor = ?", actor]);
  if (from !== undefined) parts.push(["time >= ?", Date.parse(from)]);
  if (to !== undefined) parts.push(["time < ?", Date.parse(to)]);
  const words = search === undefined ? [] : foldText(search).split(/\s+/);
  parts.push(...words.filter((word) => word !== "").map((word) => containsWord(word, subjects)));
  return { conditions: parts.map(([condition]) => condition), params: parts.flatMap(([, ...params]) => params) };
}

/** Returns columns with the current names of an entry's originator and resource, which the journal itself does not contain. */
function nameColumns(subjects: readonly AuditName[]): string {
  return `${nameExpression("actor", ACTOR_NAMES)} AS actor_name, ${nameExpression("subject", subjects)} AS subject_name`;
}

function nameExpression(column: string, sources: readonly AuditName[]): string {
  const cases = sources.map(({ prefix, table, id, name }) => {
    const rest = `substr(${column}, ${prefix.length + 1})`;
    return `WHEN substr(${column}, 1, ${prefix.length}) = '${prefix}' THEN (SELECT nullif(${name}, '') FROM ${table} WHERE ${id} = ${rest})`;
  });
  return `CASE ${cases.join(" ")} END`;
}

/**
 * Returns the condition that an entry contains a word, in itself or in the names. The names are searched once for all entries.
 *
 * @param word a result of `foldText`
 */
function containsWord(word: string, subjects: readonly AuditName[]): [condition: string, ...SqlValue[]] {
  const columns = ["type", "subject", "actor"].map((column) => `${column} LIKE ? ESCAPE '\\'`);
  const pattern = `%${word.replace(/[\\%_]/g, "\\$&")}%`;
  const named = (column: string, sources: readonly AuditName[]) => {
    const found = sources.map(
      ({ prefix, table, id, name }) => `SELECT '${prefix}' || ${id} FROM ${table} WHERE ${CONTAINS_WORDS}(${name}, ?)`,
    );
    return `${column} IN (${found.join(" UNION ALL ")})`;
  };
  const conditions = [...columns, named("actor", ACTOR_NAMES), named("subject", subjects)];
  const words = Array<string>(ACTOR_NAMES.length + subjects.length).fill(word);
  return [`(${conditions.join(" OR ")})`, ...columns.map(() => pattern), ...words];
}
