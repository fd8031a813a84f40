import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { type DatabaseName, databaseLabel, type OpenDatabase } from "../../core/storage/sqlite/database-pool.ts";
import { showAllScopes } from "../database/all-scopes.ts";
import type { Query } from "../database/database.ts";
import { PLATFORM_SCOPE } from "../database/tables/scopes.ts";

/** A table of SQLite, and the one that has its rows in PostgreSQL. */
export interface TablePair {
  readonly name: string;
  /** Its name in PostgreSQL. */
  readonly target: string;
  /** Whether the table in PostgreSQL has the rows of all scopes, and not only those of the platform. */
  readonly isShared: boolean;
  readonly columns: readonly string[];
}

const TABLES = "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite%'";
const COLUMNS = "SELECT name FROM pragma_table_info(?)";
const SHARED = "SELECT name FROM unnest($1::text[]) AS name WHERE to_regclass('registry_' || name) IS NOT NULL";

/** The credits that are compared beside the number of rows, by table. */
const CREDITS: Readonly<Record<string, string>> = {
  credit_ledger: "amount",
  credit_holds: "amount",
  credit_sums: "CASE WHEN period = '' THEN amount END",
};

/** Pairs the tables of both engines, and compares their contents. */
export class TablePairs {
  readonly #query: Query;
  readonly #pairs = new Map<DatabaseName["kind"], TablePair[]>();
  readonly #totals = new Map<string, Map<string, string>>();

  private constructor(query: Query) {
    this.#query = query;
  }

  /** Makes the rows of all scopes visible for the rest of a transaction. */
  static async open(query: Query): Promise<TablePairs> {
    await showAllScopes(query);
    return new TablePairs(query);
  }

  /** Returns the tables of a file that has all migrations. */
  async of(scope: string, file: OpenDatabase): Promise<TablePair[]> {
    const { kind } = scopeDatabase(scope);
    const known = this.#pairs.get(kind);
    if (known !== undefined) return known;
    const names = file.statement(TABLES).pluck().all() as string[];
    const shared = await this.#query<{ name: string }>(SHARED, [names]);
    const pairs = names.map((name) => {
      const isShared = shared.some((table) => table.name === name);
      return {
        name,
        target: isShared ? `registry_${name}` : name,
        isShared,
        columns: file.statement(COLUMNS).pluck().all(name) as string[],
      };
    });
    this.#pairs.set(kind, pairs);
    return pairs;
  }

  /** Returns the totals that PostgreSQL has of a scope; null without rows. Each table is read once, so it must no longer change. */
  async storedTotals(scope: string, { name, target, isShared }: TablePair): Promise<string | null> {
    if (!this.#totals.has(target)) {
      const sql = `SELECT ${isShared ? "tenant_id" : `'${PLATFORM_SCOPE}'`} AS scope, ${totalsOf(name)} AS totals FROM ${target} GROUP BY 1`;
      const rows = await this.#query<{ scope: string; totals: string }>(sql);
      this.#totals.set(target, new Map(rows.map((row) => [row.scope, row.totals])));
    }
    return this.#totals.get(target)?.get(scope) ?? null;
  }

  /** @throws StorageError if the totals of a table in PostgreSQL differ from those of `totalsInFile` */
  async verify(scope: string, table: TablePair, inFile: string | null): Promise<void> {
    const stored = await this.storedTotals(scope, table);
    if (stored === inFile) return;
    const difference = `${inFile ?? "no rows"} in SQLite, but ${stored ?? "no rows"} in PostgreSQL`;
    throw new StorageError("failed", `The table ${table.name} of ${databaseLabel(scopeDatabase(scope))} has ${difference}.`);
  }
}

/** Returns the number of rows and their credits, as a text; null without rows. */
export function totalsInFile(file: OpenDatabase, { name }: TablePair): string | null {
  return (
    (file
      .statement(`SELECT ${totalsOf(name)} FROM ${name} HAVING count(*) > 0`)
      .pluck()
      .get() as string | undefined) ?? null
  );
}

export function scopeDatabase(scope: string): DatabaseName {
  return scope === PLATFORM_SCOPE ? { kind: "platform" } : { kind: "registry", tenantId: scope };
}

export function columnList(columns: readonly string[]): string {
  return columns.map((column) => `"${column}"`).join(", ");
}

function totalsOf(table: string): string {
  const credits = CREDITS[table];
  return `count(*) || ' rows'${credits === undefined ? "" : ` || ' with a balance of ' || coalesce(sum(${credits}), 0)`}`;
}
