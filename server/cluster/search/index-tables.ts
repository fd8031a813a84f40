import type { SqlValue } from "../../core/storage/requests.ts";
import type { RunSql } from "../../features/search/index/engine.ts";
import { type Database, DELETE_MS, type Query } from "../database/database.ts";
import { SCOPE, SCOPE_SETTING } from "../database/tables/scopes.ts";
import { fromStoredRow, toPostgres, toStoredText } from "../registries/dialect.ts";
import { RegistryReader } from "../registries/registry-reader.ts";

/** Arguments of the advisory lock that a transaction takes before it changes the index of its tenant. */
export const INDEX_LOCK = `'search_progress'::regclass::oid::integer, hashtext(${SCOPE})`;

/** Time for which a transaction is repeated while PostgreSQL is unreachable, in ms. */
const REPEAT_MS = 3000;
/** Statistics lag far behind while an index is built, so the planner must not take tables for small. */
const ENTER = `
  SELECT set_config('${SCOPE_SETTING}', $1, true), set_config('enable_seqscan', 'off', true), set_config('jit', 'off', true)`;

/** Runs a function in a transaction of a tenant. @throws StorageError `away` */
export function inTenant<T>(
  database: Database,
  tenantId: string,
  run: (query: Query, isRepeated: boolean) => Promise<T>,
  options: Parameters<Database["transaction"]>[1] = {},
): Promise<T> {
  const attempt = (_: Query, isRepeated: boolean) =>
    database.transaction(async (query) => {
      await query(ENTER, [tenantId]);
      return run(query, isRepeated);
    }, options);
  return database.persist(attempt, REPEAT_MS);
}

/** Returns the function that runs the statements which an index shares with SQLite, in a transaction of `inTenant`. */
export function indexSql(query: Query, tenantId: string): RunSql {
  return async <Row>(sql: string, ...params: SqlValue[]) => {
    const { text } = toPostgres(sql.replace(/\b(FROM|INTO|UPDATE) (?=[a-z])/g, "$1 tenant_search_"), true);
    // These statements do not use the first parameter of a translation.
    const numbered = text.replace(/\$(\d+)/g, (_, number: string) => `$${Number(number) - 1}`);
    return (await query<Record<string, SqlValue>>(numbered, params.map(toStored))).map((row) => fromStoredRow(row, tenantId) as Row);
  };
}

/** Returns the function that reads the registry of a tenant within a transaction. */
export function registrySql(query: Query, tenantId: string): RunSql {
  const reader = new RegistryReader({ persist: (attempt) => attempt(query, false) });
  return (sql, ...params) => reader.read(tenantId, { sql, params });
}

/** Escapes the characters that PostgreSQL cannot store. */
export function toStored(value: SqlValue): SqlValue {
  return typeof value === "string" ? toStoredText(value) : value;
}

/** Locks the index of the transaction's tenant, and removes everything except its progress and its vectors. */
export async function emptyIndex(query: Query): Promise<void> {
  await query(`SELECT pg_advisory_xact_lock(${INDEX_LOCK})`);
  for (const name of ["pending", "sessions", "documents", "vocabulary", "postings"]) await query(`DELETE FROM tenant_search_${name}`);
}

/** Removes the index and the vectors of a tenant. Drop its registry first, so that no step builds them again. */
export async function purgeIndex(database: Database, tenantId: string): Promise<void> {
  const purge = async (query: Query) => {
    await emptyIndex(query);
    for (const name of ["progress", "vectors"]) await query(`DELETE FROM tenant_search_${name}`);
  };
  await inTenant(database, tenantId, purge, { answerMs: DELETE_MS });
}
