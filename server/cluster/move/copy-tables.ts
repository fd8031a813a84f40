import { existsSync } from "node:fs";
import pg from "pg";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { findDamage } from "../../core/storage/sqlite/database-files.ts";
import { DatabasePool, databaseLabel, type OpenDatabase } from "../../core/storage/sqlite/database-pool.ts";
import { MIGRATIONS } from "../../features/migrations.ts";
import type { Query } from "../database/database.ts";
import { PLATFORM_SCOPE } from "../database/tables/scopes.ts";
import { fromStoredText, toStoredText } from "../registries/dialect.ts";
import { columnList, scopeDatabase, type TablePair, TablePairs, totalsInFile } from "./table-pairs.ts";

const UNLOADED_PAGE_ROWS = 500;
const SQLITE_TRIGGERS = "SELECT name, sql FROM sqlite_schema WHERE type = 'trigger' ORDER BY rowid";

export interface LoadOptions {
  /** The folder with the files, which are closed. They get the migrations that they lack. */
  readonly layout: Layout;
  /** Tenants that have a registry in it. */
  readonly tenantIds: readonly string[];
  /** Tenants that were purged, beside those that the platform lists. */
  readonly purged?: readonly string[];
  /** Called after each page, with the numbers so far. */
  readonly onProgress?: (loaded: { tenants: number; rows: number }) => void;
}

/** Number of characters from which rows are sent to PostgreSQL. */
const LOADED_PAGE_LENGTH = 1024 * 1024;
/** Number of rows from which a table is analyzed, as by autovacuum. Fewer lead to worse plans than `firstStatistics`. */
const ANALYZED_ROWS = 50;
/** SQLSTATEs of a value that PostgreSQL rejects. */
const REJECTED_VALUE = /^(22|23|54)/;

/**
 * Returns the statements that precede and follow a load. The files have the rows that triggers would add again. Foreign keys are checked
 * once at the end, so the tables can be loaded in any order.
 */
const AROUND_LOAD = `
  WITH tables AS (SELECT oid::regclass AS name FROM pg_class WHERE relkind = 'r' AND starts_with(relname, 'registry_')
    AND relnamespace = (SELECT relnamespace FROM pg_class WHERE oid = 'registries'::regclass))
  SELECT format('ALTER TABLE %s DISABLE TRIGGER %I', name, tgname) AS before, format('ALTER TABLE %s ENABLE TRIGGER %I', name, tgname) AS after
  FROM tables JOIN pg_trigger ON tgrelid = name WHERE NOT tgisinternal
  UNION ALL
  SELECT format('ALTER TABLE %s DROP CONSTRAINT %I', name, conname),
    format('ALTER TABLE %s ADD CONSTRAINT %I %s', name, conname, pg_get_constraintdef(pg_constraint.oid))
  FROM tables JOIN pg_constraint ON conrelid = name WHERE contype = 'f'`;

/**
 * Queries that replace tables of the files. Earlier versions stored whole refs, which may not fit into an index; they are shortened as by
 * `recordPush`. Of those that become equal, SQLite returns the latest push.
 */
const SOURCES: Readonly<Record<string, string>> = {
  session_pushes:
    "(SELECT commit_id, substr(ref, 1, 600) AS ref, session_id, max(pushed_at) AS pushed_at FROM session_pushes GROUP BY 1, 2)",
};

/** Parameters: the tenants with a registry, and purged ones. A registry is as old as its first member. */
const REGISTER = `
  INSERT INTO registries (tenant_id, is_purged, created_at)
  SELECT id, id <> ALL ($1), coalesce((SELECT to_timestamp(min(created_at) / 1000.0) FROM registry_members WHERE tenant_id = id), now())
  FROM (SELECT unnest($1::text[] || $2::text[]) AS id UNION SELECT id FROM tenants WHERE state = 'purged') AS known`;

/**
 * Loads the platform and the registries from their files into tables that no gateway has used, within a transaction of the tables' owner.
 * Returns the number of rows.
 *
 * @throws StorageError if a file is damaged, PostgreSQL rejects a value, or numbers of rows or balances differ afterwards
 */
export async function loadTables(query: Query, { layout, tenantIds, purged = [], onProgress }: LoadOptions): Promise<number> {
  const pairs = await TablePairs.open(query);
  const around = await query<{ before: string; after: string }>(AROUND_LOAD);
  await query(around.map(({ before }) => before).join(";"));
  const pool = new DatabasePool({ layout, migrations: MIGRATIONS, capacity: 1, readonly: false });
  const loaded: { scope: string; table: TablePair; totals: string | null }[] = [];
  const sizes = new Map<string, number>();
  let rows = 0;
  try {
    for (const [tenants, scope] of [...tenantIds, ...(existsSync(layout.platform) ? [PLATFORM_SCOPE] : [])].entries()) {
      const file = openChecked(pool, layout, scope);
      for (const table of await pairs.of(scope, file)) {
        // Removes the defaults of a new platform.
        if (scope === PLATFORM_SCOPE && !table.isShared) await query(`DELETE FROM ${table.target}`);
        const source = { ...table, name: SOURCES[table.name] ?? table.name };
        for (const page of readPages(file, source)) {
          await insertPage(query, scope, table, page);
          sizes.set(table.target, (sizes.get(table.target) ?? 0) + page.length);
          rows += page.length;
          onProgress?.({ tenants, rows });
        }
        loaded.push({ scope, table, totals: totalsInFile(file, source) });
      }
    }
  } finally {
    pool.close();
  }
  for (const [target, size] of sizes) if (size >= ANALYZED_ROWS) await query(`ANALYZE ${target}`);
  await query(around.map(({ after }) => after).join(";"));
  await query(REGISTER, [tenantIds, purged]);
  for (const { scope, table, totals } of loaded) await pairs.verify(scope, table, totals);
  return rows;
}

function openChecked(pool: DatabasePool, layout: Layout, scope: string): OpenDatabase {
  const name = scopeDatabase(scope);
  const damage = findDamage(scope === PLATFORM_SCOPE ? layout.platform : layout.registry(scope));
  if (damage !== null)
    throw new StorageError("corrupt", `Cannot import ${databaseLabel(name)}, which is damaged: ${damage}. Restore a backup.`);
  try {
    return pool.get(name);
  } catch (error) {
    throw new StorageError("failed", `This version cannot migrate ${databaseLabel(name)}: ${(error as Error).message}`);
  }
}

/** Yields the rows of a table as JSON. Integers are texts, which keep all 64 bits. */
function* readPages(file: OpenDatabase, { name, columns }: TablePair): Generator<string[]> {
  const page: string[] = [];
  let length = 0;
  for (const row of file
    .statement(`SELECT ${columnList(columns)} FROM ${name}`)
    .safeIntegers()
    .iterate()) {
    const json = JSON.stringify(row, (_, value) => (typeof value === "object" ? value : toStoredText(String(value))));
    page.push(json);
    length += json.length;
    if (length < LOADED_PAGE_LENGTH) continue;
    yield page.splice(0);
    length = 0;
  }
  if (page.length > 0) yield page;
}

async function insertPage(query: Query, scope: string, { name, target, isShared, columns }: TablePair, page: string[]): Promise<void> {
  const list = columnList(columns);
  const [into, values] = isShared ? [`${list}, tenant_id`, `${list}, ${pg.escapeLiteral(scope)}`] : [list, list];
  try {
    await query(`INSERT INTO ${target} (${into}) SELECT ${values} FROM json_populate_recordset(NULL::${target}, $1)`, [`[${page.join()}]`]);
  } catch (error) {
    if (!(error instanceof pg.DatabaseError && REJECTED_VALUE.test(error.code ?? ""))) throw error;
    throw new StorageError(
      "failed",
      `PostgreSQL rejects a row in the table ${name} of ${databaseLabel(scopeDatabase(scope))}: ${error.message}.`,
    );
  }
}

/**
 * Writes the platform and the registries to new files, within a transaction during which they do not change.
 *
 * @throws StorageError if numbers of rows or balances differ afterwards
 */
export async function unloadTables(query: Query, layout: Layout): Promise<void> {
  const pairs = await TablePairs.open(query);
  const pool = new DatabasePool({ layout, migrations: MIGRATIONS, capacity: 1, readonly: false });
  try {
    for (const { scope } of await query<{ scope: string }>("SELECT tenant_id AS scope FROM registries WHERE NOT is_purged")) {
      const file = pool.get(scopeDatabase(scope));
      // The tables have the rows that triggers would add again.
      const triggers = file.statement(SQLITE_TRIGGERS).all() as { name: string; sql: string }[];
      file.execute(`PRAGMA foreign_keys = OFF; BEGIN; ${triggers.map(({ name }) => `DROP TRIGGER ${name};`).join("")}`);
      for (const table of await pairs.of(scope, file)) {
        file.execute(`DELETE FROM ${table.name}`);
        if ((await pairs.storedTotals(scope, table)) !== null) await unloadRows(query, scope, table, file);
        await pairs.verify(scope, table, totalsInFile(file, table));
      }
      file.execute(`${triggers.map(({ sql }) => `${sql};`).join("")} COMMIT`);
    }
  } finally {
    pool.close();
  }
}

/** Reads all values as texts, which keep the 64 bits of an integer. SQLite converts them to the types of its columns. */
async function unloadRows(query: Query, scope: string, { name, target, isShared, columns }: TablePair, file: OpenDatabase): Promise<void> {
  const insert = file.statement(`INSERT INTO ${name} (${columnList(columns)}) VALUES (${columns.map(() => "?").join()})`);
  const source = isShared ? `${target} WHERE tenant_id = ${pg.escapeLiteral(scope)}` : target;
  await query(`DECLARE unloaded NO SCROLL CURSOR FOR SELECT ${columns.map((column) => `"${column}"::text`).join()} FROM ${source}`);
  for (let count = UNLOADED_PAGE_ROWS; count === UNLOADED_PAGE_ROWS;) {
    const rows = await query<Record<string, string | null>>(`FETCH ${UNLOADED_PAGE_ROWS} FROM unloaded`);
    for (const row of rows) insert.run(Object.values(row).map((value) => value && fromStoredText(value)));
    count = rows.length;
  }
  await query("CLOSE unloaded");
}
