import pg from "pg";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { DatabasePool, type OpenDatabase } from "../../core/storage/sqlite/database-pool.ts";
import { MIGRATIONS } from "../../features/migrations.ts";
import type { Query } from "../database/database.ts";
import { fromStoredText } from "../registries/values.ts";
import { columnList, scopeDatabase, type TablePair, TablePairs, totalsInFile } from "./table-pairs.ts";

const UNLOADED_PAGE_ROWS = 500;
const SQLITE_TRIGGERS = "SELECT name, sql FROM sqlite_schema WHERE type = 'trigger' ORDER BY rowid";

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
  for (let count = UNLOADED_PAGE_ROWS; count === UNLOADED_PAGE_ROWS; ) {
    const rows = await query<Record<string, string | null>>(`FETCH ${UNLOADED_PAGE_ROWS} FROM unloaded`);
    for (const row of rows) insert.run(Object.values(row).map((value) => value && fromStoredText(value)));
    count = rows.length;
  }
  await query("CLOSE unloaded");
}
