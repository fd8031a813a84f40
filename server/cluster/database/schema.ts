import { StorageError } from "../../../log/storage-error.ts";
import type { Database } from "./database.ts";
import { CONFIGURATION_TABLES } from "./tables/configuration.ts";
import { CORE_TABLES } from "./tables/core.ts";
import { ROOM_TABLES } from "./tables/rooms.ts";

/**
 * Migrations of the database in PostgreSQL. Never change a released one. Gateways of the version before must work with each, because
 * they are replaced one by one.
 */
const MIGRATIONS: readonly string[] = [[CORE_TABLES, CONFIGURATION_TABLES, ROOM_TABLES].join("\n")];

/** Key of the advisory lock that gateways take while they migrate. */
const MIGRATION_LOCK = 0x64696d69;
/** The oldest version of PostgreSQL that is supported, as `server_version_num`. */
export const OLDEST_SERVER = 150_000;

/**
 * Creates the tables, or applies the missing migrations.
 *
 * @throws StorageError if PostgreSQL is too old, or the database is more than one migration ahead
 */
export function migrate(database: Database): Promise<void> {
  return database.transaction(async (query) => {
    const sql = "SELECT current_setting('server_version_num')::integer AS version, pg_advisory_xact_lock($1)";
    const [server] = await query<{ version: number }>(sql, [MIGRATION_LOCK]);
    if ((server?.version ?? 0) < OLDEST_SERVER) throw new StorageError("failed", "PostgreSQL is too old. Use version 15 or newer.");
    await query("CREATE TABLE IF NOT EXISTS cluster (version integer NOT NULL)");
    await query("INSERT INTO cluster (version) SELECT 0 WHERE NOT EXISTS (SELECT FROM cluster)");
    const [{ version } = { version: 0 }] = await query<{ version: number }>("SELECT version FROM cluster");
    if (version > MIGRATIONS.length + 1) {
      const found = `The database has version ${version}, but this program supports only ${MIGRATIONS.length + 1}.`;
      throw new StorageError("corrupt", `${found} Use the newer version of the program.`);
    }
    if (version >= MIGRATIONS.length) return;
    for (const step of MIGRATIONS.slice(version)) await query(step);
    await query("UPDATE cluster SET version = $1", [MIGRATIONS.length]);
  });
}
