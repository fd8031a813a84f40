import { existsSync } from "node:fs";
import Database from "better-sqlite3";
import { OpenDatabase } from "./open-database.ts";

/** Opens a snapshot of a database, which the caller has to close. Returns null if the database is missing. */
export function openSnapshot(path: string): Database.Database | null {
  if (!existsSync(path)) return null;
  // A read-only connection would leave the files of the write-ahead log behind.
  const database = new Database(path, { fileMustExist: true });
  try {
    return database.exec("PRAGMA query_only = ON; PRAGMA temp_store = MEMORY; BEGIN");
  } catch (error) {
    database.close();
    throw error;
  }
}

/** Reads a snapshot of a database. Returns null if it is missing. */
export function readDatabase<T>(path: string, read: (opened: OpenDatabase, database: Database.Database) => T): T | null {
  const database = openSnapshot(path);
  try {
    return database === null ? null : read(new OpenDatabase(path, database), database);
  } finally {
    database?.close();
  }
}
