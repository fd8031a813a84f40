import { setTimeout as sleep } from "node:timers/promises";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { Database, Query } from "./database.ts";
import { CHANGES_AS_NEWS, COMMIT_FUNCTIONS, COMMIT_TABLES } from "./tables/commits.ts";
import { CONFIGURATION_TABLES } from "./tables/configuration.ts";
import { CORE_TABLES, LINEAGE_COLUMN } from "./tables/core.ts";
import { COUNTER_TABLES } from "./tables/counters.ts";
import { PLATFORM_TABLES } from "./tables/platform.ts";
import { REGISTRY_TABLES } from "./tables/registries.ts";
import { REGISTRY_TRIGGERS } from "./tables/registry-triggers.ts";
import { ROOM_TABLES } from "./tables/rooms.ts";
import { SQLITE_FUNCTIONS } from "./tables/sqlite-functions.ts";

/**
 * Migrations of the database in PostgreSQL. Never change a released one. Gateways of the version before must work with each, because
 * they are replaced one by one.
 */
export const MIGRATIONS: readonly string[] = [
  [CORE_TABLES, CONFIGURATION_TABLES, ROOM_TABLES].join("\n"),
  [LINEAGE_COLUMN, COUNTER_TABLES].join("\n"),
  // Two steps, because gateways that keep copies of the registries must reject the database.
  [SQLITE_FUNCTIONS, COMMIT_TABLES, REGISTRY_TABLES, PLATFORM_TABLES].join("\n"),
  [REGISTRY_TRIGGERS, COMMIT_FUNCTIONS, CHANGES_AS_NEWS].join("\n"),
];

/** Key of the advisory lock that gateways take while they migrate. */
const MIGRATION_LOCK = 0x64696d69;
/** The oldest version of PostgreSQL that is supported, as `server_version_num`. */
export const OLDEST_SERVER = 150_000;

/** Time for which a migration waits for a table, in ms. The statements of running gateways queue behind it meanwhile. */
const LOCK_MS = 250;
/** Number of attempts to get the tables, and the pause between them in ms. */
const ATTEMPTS = 20;
const PAUSE_MS = 750;
const LOCK_NOT_AVAILABLE = "55P03";

/**
 * Creates the tables, or applies the missing migrations.
 *
 * @throws StorageError if PostgreSQL is too old, the database is more than one migration ahead, or its tables stay in use
 */
export async function migrate(database: Database, { migrations = MIGRATIONS, attempts = ATTEMPTS } = {}): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await database.transaction((query) => applyMissing(query, migrations));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== LOCK_NOT_AVAILABLE) throw error;
    }
    if (attempt >= attempts) {
      throw new StorageError(
        "failed",
        "The database cannot be migrated while a program such as pg_dump uses its tables. Start again later.",
      );
    }
    await sleep(PAUSE_MS);
  }
}

async function applyMissing(query: Query, migrations: readonly string[]): Promise<void> {
  const sql = "SELECT current_setting('server_version_num')::integer AS version, pg_advisory_xact_lock($1)";
  const [server] = await query<{ version: number }>(sql, [MIGRATION_LOCK]);
  if ((server?.version ?? 0) < OLDEST_SERVER) throw new StorageError("failed", "PostgreSQL is too old. Use version 15 or newer.");
  await query("CREATE TABLE IF NOT EXISTS cluster (version integer NOT NULL)");
  await query("INSERT INTO cluster (version) SELECT 0 WHERE NOT EXISTS (SELECT FROM cluster)");
  const [{ version } = { version: 0 }] = await query<{ version: number }>("SELECT version FROM cluster");
  if (version > migrations.length + 1) {
    const found = `The database has version ${version}, but this program supports only ${migrations.length + 1}.`;
    throw new StorageError("corrupt", `${found} Use the newer version of the program.`);
  }
  if (version >= migrations.length) return;
  await query(`SET LOCAL lock_timeout = ${LOCK_MS}`);
  for (const step of migrations.slice(version)) await query(step);
  await query("UPDATE cluster SET version = $1", [migrations.length]);
}
