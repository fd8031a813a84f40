import Database from "better-sqlite3";
import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import { SYNC_EACH_COMMIT } from "../../util/durable-files.ts";
import type { Layout } from "../data-folder/layout.ts";
import type { Migrations } from "../schema/schema.ts";
import { addFunctions } from "./database-files.ts";
import { OpenDatabase } from "./open-database.ts";

/**
 * Opens `platform.db` in another process than the gateway, which may be running and use it at the same time.
 *
 * @throws StorageError `outdated` if this version of the gateway has not used the data folder yet, as only the gateway creates and
 * migrates databases
 */
export function openSharedPlatform({ platform }: Layout, migrations: Migrations): OpenDatabase {
  return openShared(platform, migrations.platform.length);
}

/** Opens the registry of a tenant. Otherwise like `openSharedPlatform`. */
export function openSharedRegistry(layout: Layout, tenantId: string, migrations: Migrations): OpenDatabase {
  return openShared(layout.registry(tenantId), migrations.registry.length);
}

function openShared(path: string, expected: number): OpenDatabase {
  const database = new Database(path, { fileMustExist: true });
  try {
    const version = Number(database.pragma("user_version", { simple: true }));
    if (version !== expected) throw new StorageError("outdated", "The database has another version than this program.");
    // The gateway syncs only after its own commits.
    database.exec(SYNC_EACH_COMMIT);
    addFunctions(database);
  } catch (error) {
    database.close();
    throw error;
  }
  return new OpenDatabase(path, database);
}
