import { mkdirSync, truncateSync } from "node:fs";
import { join } from "node:path";
import Database from "better-sqlite3";
import { StorageError, toStorageError } from "../../../../packages/event-log/storage-error.ts";

/** Time for which a lock waits for `isFolderLocked` of another process, in ms. */
const CHECK_MS = 100;

/**
 * Locks the data folder for this process. SQLite's file lock is released when the process exits, even after a crash. The lock file has
 * no data, so a damaged one is emptied.
 *
 * @returns a function that releases the lock
 * @throws StorageError if another process holds the lock
 */
export function lockFolder(root: string): () => void {
  mkdirSync(root, { recursive: true });
  const file = join(root, "gateway.lock");
  try {
    return lockFile(file);
  } catch (error) {
    if (toStorageError(error).failure !== "corrupt") throw error;
    // Nobody holds the lock: SQLite checks that before it reads. The file is kept, because gateways that start now must lock the same one.
    truncateSync(file);
    return lockFile(file);
  }
}

function lockFile(file: string): () => void {
  const database = new Database(file, { timeout: CHECK_MS });
  try {
    // Never committed, so that the lock is held: two gateways would overwrite each other's journal.
    database.exec("BEGIN EXCLUSIVE");
  } catch (error) {
    database.close();
    if ((error as { code?: string }).code !== "SQLITE_BUSY") throw error;
    throw new StorageError("failed", "Another gateway is using this data folder. Stop it, or set DATA_DIR to another folder.");
  }
  held.push(database);
  return () => void database.close();
}

/** Whether a gateway uses the data folder. */
export function isFolderLocked(root: string): boolean {
  const database = new Database(join(root, "gateway.lock"), { timeout: 0 });
  try {
    // Only a read, so that two commands that check at the same time do not take each other for a gateway.
    database.pragma("schema_version");
    return false;
  } catch (error) {
    return toStorageError(error).failure !== "corrupt";
  } finally {
    database.close();
  }
}

/** Prevents garbage collection of the locks. */
const held: Database.Database[] = [];
