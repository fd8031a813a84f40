import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { ClusterConfig } from "../../core/config/cluster.ts";
import { Database, type Query } from "../database/database.ts";
import { explainFailure } from "../database/explain-failure.ts";

const UNDEFINED_TABLE = "42P01";

/**
 * Connects a command to PostgreSQL for the time of a function. No statement is repeated.
 *
 * @throws StorageError with a message for the operator if a statement fails
 */
export async function withDatabase<T>({ databaseUrl }: Pick<ClusterConfig, "databaseUrl">, run: (query: Query) => Promise<T>): Promise<T> {
  const database = new Database({ url: databaseUrl, name: "diminuendo command", connections: 1 });
  const query: Query = (sql, params) => database.once<never>(sql, params).catch((error: Error) => explained(error, databaseUrl));
  try {
    return await run(query);
  } finally {
    database.close();
  }
}

function explained(error: NodeJS.ErrnoException, databaseUrl: string): never {
  if (error.code === UNDEFINED_TABLE)
    throw new StorageError("failed", "No gateway has used this database. Check DATABASE_URL and DATABASE_SCHEMA.");
  throw new StorageError("away", explainFailure(error, databaseUrl));
}
