import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { ClusterConfig } from "../../core/config/cluster.ts";
import { showAllScopes } from "../database/all-scopes.ts";
import { Database, type Query } from "../database/database.ts";
import { explainFailure } from "../database/explain-failure.ts";
import { PLATFORM_SCOPE, SCOPE_SETTING } from "../database/tables/scopes.ts";

const UNDEFINED_TABLE = "42P01";
const TENANTS = `SELECT tenant_id AS id FROM registries WHERE NOT is_purged AND tenant_id <> '${PLATFORM_SCOPE}'`;

type Target = Pick<ClusterConfig, "databaseUrl">;

/**
 * Connects a command to PostgreSQL for the time of a function. No statement is repeated.
 *
 * @param run gets `explain`, which rethrows an error of the database as a StorageError with a message for the operator
 */
export async function withConnection<T>(
  { databaseUrl }: Target,
  run: (database: Database, explain: (error: Error) => never) => Promise<T>,
): Promise<T> {
  const database = new Database({ url: databaseUrl, name: "diminuendo command", connections: 1 });
  try {
    return await run(database, (error) => explained(error, databaseUrl));
  } finally {
    database.close();
  }
}

/** Like `withConnection`, for single statements. @throws StorageError with a message for the operator if a statement fails */
export function withDatabase<T>(target: Target, run: (query: Query) => Promise<T>): Promise<T> {
  return withConnection(target, (database, explain) => run((sql, params) => database.once<never>(sql, params).catch(explain)));
}

/** Returns the rows of a query in the registry of each tenant. Otherwise like `withDatabase`. */
export function queryEachTenant<Row>(target: Target, sql: string): Promise<Map<string, Row[]>> {
  const read = async (query: Query) => {
    await showAllScopes(query);
    const rows = new Map<string, Row[]>();
    for (const { id } of await query<{ id: string }>(TENANTS)) {
      await query("SELECT set_config($1, $2, true)", [SCOPE_SETTING, id]);
      rows.set(id, await query<never>(sql));
    }
    return rows;
  };
  return withConnection(target, (database, explain) => database.transaction(read).catch(explain));
}

function explained(error: NodeJS.ErrnoException, databaseUrl: string): never {
  if (error.code === UNDEFINED_TABLE)
    throw new StorageError("failed", "No gateway has used this database. Check DATABASE_URL and DATABASE_SCHEMA.");
  throw new StorageError("away", explainFailure(error, databaseUrl));
}
