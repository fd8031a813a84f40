import { existsSync } from "node:fs";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { identityFolder } from "../../core/storage/data-folder/layout.ts";
import type { DatabasePool } from "../../core/storage/sqlite/database-pool.ts";
import { ConnectError } from "../../core/util/postgres/open-connection.ts";
import { READ_EPOCHS } from "../../sessions/session-store.ts";
import { CONFIGURATION_PART } from "../configuration/move-configuration.ts";
import { prepareDatabase } from "../database/checks/check-database.ts";
import type { DataPart } from "../database/data-part.ts";
import { Database, type Query } from "../database/database.ts";
import { explainFailure } from "../database/explain-failure.ts";
import { MIGRATIONS, type MigrateOptions, migrate, pendingMigrations } from "../database/schema.ts";
import { checkFileStore, isUsed } from "../files-folder.ts";
import { ACCOUNTS_PART } from "../identity/move-accounts.ts";
import { ROOMS_PART } from "../rooms/rooms-part.ts";
import type { BucketTransfer } from "./bucket-transfer.ts";

/** Parts that are moved after the platform, the registries, the sessions and the files, in this order. */
export const DATA_PARTS: readonly DataPart[] = [CONFIGURATION_PART, ACCOUNTS_PART, ROOMS_PART];

export interface MoveOptions {
  readonly dataDir: string;
  /** The shared folder. With `transfer`, the same as `dataDir`. */
  readonly filesDir: string;
  /** Set if the files of the cluster are in a bucket. */
  readonly transfer?: BucketTransfer | undefined;
  readonly databaseUrl: string;
  /** Whether an export may leave out the changes that are only on the disks of workers. */
  readonly acceptsLoss?: boolean | undefined;
  /** Prints a line for the operator. */
  readonly report: (line: string) => void;
}

/** Numbers of what was moved. */
export interface MovedCounts {
  readonly tenants: number;
  readonly sessions: number;
}

/** Maximum number of open databases. */
export const OPEN_DATABASES = 16;
/** Maximum duration of a statement, in ms. */
export const STATEMENT_MS = 600_000;

/** Runs a move in one transaction, during which no gateway can join. */
export function inMove<T>(options: MoveOptions & MigrateOptions, move: (query: Query) => Promise<T>): Promise<T> {
  return whileStopped(options, async (query) => {
    await checkStoreOf(query, options);
    return move(query);
  });
}

/** See `checkFileStore`. */
export function checkStoreOf(query: Query, { filesDir, transfer }: Pick<MoveOptions, "filesDir" | "transfer">): Promise<void> {
  return checkFileStore(query, transfer === undefined ? filesDir : null, transfer?.bucket);
}

/** @throws StorageError */
export async function checkIsUsed(query: Query): Promise<void> {
  if (!(await isUsed(query))) throw new StorageError("failed", "No cluster has used this database.");
}

/** Like `inMove`, but does not check the shared folder. @throws StorageError if gateways are running */
export async function whileStopped<T>(
  { databaseUrl, dataDir, ...migration }: Pick<MoveOptions, "databaseUrl" | "dataDir"> & MigrateOptions,
  move: (query: Query) => Promise<T>,
): Promise<T> {
  const database = new Database({ url: databaseUrl, name: "diminuendo move", connections: 1 });
  const locked = async (query: Query) => {
    // Copying the files may take hours.
    await query("SET LOCAL idle_in_transaction_session_timeout = 0");
    await query("LOCK gateways IN EXCLUSIVE MODE");
    await checkIsStopped(query);
    return move(query);
  };
  try {
    await prepareDatabase(database, { databaseUrl, hasAccounts: existsSync(identityFolder(dataDir)) });
    // A rejected command must not migrate the database of older gateways.
    if ((await pendingMigrations(database.query)) > 0) await checkIsStopped(database.query);
    await migrate(database, migration);
    return await database.transaction(locked, { answerMs: STATEMENT_MS });
  } catch (error) {
    throw error instanceof ConnectError ? new StorageError("away", explainFailure(error, databaseUrl)) : error;
  } finally {
    database.close();
  }
}

async function checkIsStopped(query: Query): Promise<void> {
  const running = await query("SELECT FROM beats JOIN gateways ON id = gateway WHERE at > now() - takeover_ms * interval '1 ms'");
  if (running.length > 0) throw new StorageError("failed", `Gateways are using the database (${running.length}). Stop them first.`);
}

/** @throws StorageError unless the database has exactly the tables that this program knows */
export async function checkSameVersion(query: Query, remedy: string): Promise<void> {
  const [{ version } = { version: 0 }] = await query<{ version: number }>("SELECT version FROM cluster");
  if (version === MIGRATIONS.length) return;
  throw new StorageError("failed", `The database has version ${version}, but this program has ${MIGRATIONS.length}. ${remedy}`);
}

/** Returns a `Query` that fails once a signal is aborted. */
export function abortable(query: Query, signal: AbortSignal): Query {
  return async (sql, params) => {
    signal.throwIfAborted();
    return query(sql, params);
  };
}

export function sessionsOf(pool: DatabasePool, tenantId: string): { id: string; epoch: string }[] {
  return pool.get({ kind: "registry", tenantId }).statement(READ_EPOCHS).all() as { id: string; epoch: string }[];
}
