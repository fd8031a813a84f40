import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { ClusterConfig } from "../../core/config/cluster.ts";
import { showAllScopes } from "../database/all-scopes.ts";
import { Database, type Query } from "../database/database.ts";
import { explainFailure } from "../database/explain-failure.ts";

const UNDEFINED_TABLE = "42P01";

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

/** Runs a query on the rows of all tenants. Otherwise like `withDatabase`. */
export function queryAllTenants<Row extends object>(target: Target, sql: string): Promise<Row[]> {
  const read = (query: Query) => showAllScopes(query).then(() => query<never>(sql));
  return withConnection(target, (database, explain) => database.transaction(read).catch(explain));
}

function explained(error: NodeJS.ErrnoException, databaseUrl: string): never {
  if (error.code === UNDEFINED_TABLE)
    throw new StorageError("failed", "No gateway has used this database. Check DATABASE_URL and DATABASE_SCHEMA.");
  throw new StorageError("away", explainFailure(error, databaseUrl));
}
