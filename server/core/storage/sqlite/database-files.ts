import { hash, randomUUID } from "node:crypto";
import { closeSync, existsSync, mkdirSync, openSync, renameSync, statSync, writeFileSync, writeSync } from "node:fs";
import { dirname } from "node:path";
import Database from "better-sqlite3";
import { StorageError, toStorageError } from "../../../../packages/event-log/storage-error.ts";
import { syncUpToBlocking } from "../../util/files.ts";
import { CONTAINS_WORDS, containsWords } from "../fold-text.ts";
import { nameTerms, termSuffixes } from "../name-terms.ts";
import { type DatabaseKind, SESSION_MIGRATIONS } from "../schema/schema.ts";
import { type DatabaseHooks, OpenDatabase } from "./open-database.ts";

/* Creates, opens and migrates the files of databases. */

/** Size of a write-ahead log from which a checkpoint runs even if the writer is busy. */
const LOG_BYTES: Readonly<Record<DatabaseKind, number>> = {
  platform: 16 * 1024 * 1024,
  registry: 16 * 1024 * 1024,
  rooms: 64 * 1024 * 1024,
  session: 64 * 1024 * 1024,
};
/** Size of the page cache of a connection. Logs are appended to and read in order, and the operating system caches the files, too. */
const CACHE_KIB: Readonly<Record<DatabaseKind, number>> = { platform: 1024, registry: 2048, rooms: 1024, session: 96 };
/** Page size of a new registry. It has over a hundred tables and indexes, mostly small, and a turn rewrites a page in many of them. */
const REGISTRY_PAGE_BYTES = 2048;
/** Size to which the file of a write-ahead log shrinks with the first commit after a checkpoint. */
export const EMPTY_LOG_BYTES = 256 * 1024;

/** Creates the database of a session in memory. */
export function openInMemory(path: string): OpenDatabase {
  const database = new Database(":memory:");
  migrate(database, SESSION_MIGRATIONS);
  return new OpenDatabase(path, database);
}

/** Runs SQLite's `quick_check` on a file that is closed. Returns the first problem; null if there is none. */
export function findDamage(path: string): string | null {
  let database: Database.Database | undefined;
  try {
    database = new Database(path, { fileMustExist: true });
    const result = String(database.pragma("quick_check(1)", { simple: true }));
    // The first line may be a heading with the name of the schema.
    return result === "ok" ? null : (result.split("\n").at(-1) ?? result);
  } catch (error) {
    const { failure, message } = toStorageError(error);
    if (failure !== "corrupt") throw error;
    return message;
  } finally {
    database?.close();
  }
}

/**
 * Opens a database without the shared-memory file, which cannot be created while the disk is full. Blocks all other
 * connections, so close it soon.
 */
export function openExclusively(path: string): OpenDatabase {
  const database = new Database(path);
  database.pragma("locking_mode = EXCLUSIVE");
  addFunctions(database);
  keepTemporaryInMemory(database);
  return new OpenDatabase(path, database);
}

/** Applies the missing migrations to a session database of `openExclusively`. Call it within `runAndRollBack`. */
export function migrateTemporarily(database: OpenDatabase): void {
  const version = Number(database.statement("PRAGMA user_version").pluck().get());
  for (const step of SESSION_MIGRATIONS.slice(version)) database.execute(step);
}

/** Writes a database from memory to an empty file, and enables its write-ahead log. */
export function writeShared(path: string, source: OpenDatabase): void {
  writeWithFormat(path, source, WITH_WAL);
}

/** Writes a database from memory to an empty file that nothing else opens before `shareDatabase`. It has no log and no locks. */
export function createUnshared(path: string, source: OpenDatabase): OpenDatabase {
  writeWithFormat(path, source, WITHOUT_WAL);
  const database = new Database(path);
  database.exec("PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = MEMORY; PRAGMA synchronous = OFF");
  return new OpenDatabase(path, database);
}

/** An empty session database in memory. Its schema is parsed and its statements are prepared once for all sessions. */
let template: OpenDatabase | undefined;

/**
 * Creates the database of a session with its first content, atomically. That takes one write and one sync, instead of a connection, a
 * write-ahead log and a checkpoint. The caller has to sync the folder.
 *
 * @param fill gets a database in memory, and the file that will hold it
 */
export function createFilled<T>(path: string, fill: (database: OpenDatabase, file: string) => T): T {
  const unfinished = `${path}.new`;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(unfinished, "");
  template ??= openInMemory("");
  const database = template;
  return database.runAndRollBack(() => {
    const result = fill(database, unfinished);
    writeWithFormat(unfinished, database, WITH_WAL, true);
    renameSync(unfinished, path);
    return result;
  });
}

function writeWithFormat(path: string, source: OpenDatabase, version: number, flush = false): void {
  const content = source.serialize();
  for (const offset of FORMAT_VERSIONS) content[offset] = version;
  // Truncating the file would make ext4 flush it when it is closed.
  writeFileSync(path, content, { flag: "r+", flush });
}

/** Closes a database of `createUnshared`, and enables its write-ahead log. */
export function shareDatabase(database: OpenDatabase): void {
  database.close();
  const file = openSync(database.path, "r+");
  try {
    for (const offset of FORMAT_VERSIONS) writeSync(file, Uint8Array.of(WITH_WAL), 0, 1, offset);
  } finally {
    closeSync(file);
  }
}

export function openForReading(path: string, kind: DatabaseKind, migrations: readonly string[]): OpenDatabase {
  const database = new Database(path, { readonly: true, fileMustExist: true });
  try {
    const version = Number(database.pragma("user_version", { simple: true }));
    // All versions of a session database are read alike.
    if (version < (kind === "session" ? 1 : migrations.length)) throw new StorageError("outdated", "The database was not migrated yet.");
    database.pragma(`cache_size = -${CACHE_KIB[kind]}`);
  } catch (error) {
    // On a full disk the writer reads the database, and requires that it is closed here.
    database.close();
    throw error;
  }
  keepTemporaryInMemory(database);
  if (kind !== "session") addFunctions(database);
  return new OpenDatabase(path, database);
}

export function openForWriting(path: string, kind: DatabaseKind, migrations: readonly string[], hooks?: DatabaseHooks): OpenDatabase {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found === undefined) createFrom(path, emptyDatabase(kind, migrations));
  // SQLite treats an empty file as a new database. The tenant would then appear to have no owner.
  else if (found.size === 0) throw new StorageError("corrupt", "The database file is empty. Restore it from a backup.");
  const database = new Database(path);
  try {
    database.pragma("journal_mode = WAL");
    // Commits survive a crash of the process. A power failure can lose the last ones, but does not corrupt the database.
    database.pragma("synchronous = NORMAL");
    // Automatic checkpoints delay commits. The writer runs them when it is idle.
    database.pragma("wal_autocheckpoint = 0");
    database.pragma(`journal_size_limit = ${EMPTY_LOG_BYTES}`);
    database.pragma("foreign_keys = ON");
    database.pragma(`cache_size = -${CACHE_KIB[kind]}`);
    // The address of an erased member must not stay in the free space of the file.
    if (kind === "registry") database.pragma("secure_delete = ON");
    keepTemporaryInMemory(database);
    if (kind === "registry") addFunctions(database);
    migrate(database, migrations);
  } catch (error) {
    database.close();
    throw error;
  }
  return new OpenDatabase(path, database, LOG_BYTES[kind], hooks);
}

/** Adds the functions that the statements, triggers and migrations of a registry call. */
export function addFunctions(database: Database.Database): void {
  const contains = (text: unknown, words: unknown) => (containsWords(String(text), String(words)) ? 1 : 0);
  database.function(CONTAINS_WORDS, { deterministic: true }, contains);
  database.function("name_terms", { deterministic: true }, (name) => JSON.stringify(nameTerms(String(name))));
  database.function("suffixes_of", { deterministic: true }, (term) => JSON.stringify(termSuffixes(String(term))));
  database.function("sha256_hex", { deterministic: true }, (text) => hash("sha256", String(text)));
  database.function("random_uuid", () => randomUUID());
}

/** Allows sorting and rolling back while the disk is full. */
function keepTemporaryInMemory(database: Database.Database): void {
  database.pragma("temp_store = MEMORY");
}

/** Creates a missing database in such a way that a power cut leaves no incomplete file. */
export function createSynced(path: string, kind: DatabaseKind, migrations: readonly string[], root: string): void {
  if (existsSync(path)) return;
  createFrom(path, emptyDatabase(kind, migrations), true);
  // The write-ahead log can create that of a session again.
  if (kind !== "session") syncUpToBlocking(dirname(path), root);
}

/** Creates a file atomically. */
function createFrom(path: string, content: Buffer, flush = false): void {
  mkdirSync(dirname(path), { recursive: true });
  const unfinished = `${path}.new`;
  writeFileSync(unfinished, content, { flush });
  renameSync(unfinished, path);
}

/** Contents of empty databases, by the SQL of their migrations. */
const emptyDatabases = new Map<string, Buffer>();
/** Offsets of the header fields that enable the write-ahead log (https://sqlite.org/fileformat.html, 1.3.3). */
const FORMAT_VERSIONS = [18, 19];
const WITH_WAL = 2;
const WITHOUT_WAL = 1;

/** Returns the content of an empty database with its schema. Copying it takes a quarter of the time of creating the schema. */
function emptyDatabase(kind: DatabaseKind, migrations: readonly string[]): Buffer {
  const sql = migrations.join("\n");
  const known = emptyDatabases.get(sql);
  if (known !== undefined) return known;
  const database = new Database(":memory:");
  addFunctions(database);
  if (kind === "registry") database.pragma(`page_size = ${REGISTRY_PAGE_BYTES}`);
  migrate(database, migrations);
  const content = database.serialize();
  database.close();
  for (const offset of FORMAT_VERSIONS) content[offset] = WITH_WAL;
  emptyDatabases.set(sql, content);
  return content;
}

function migrate(database: Database.Database, migrations: readonly string[]): void {
  const version = Number(database.pragma("user_version", { simple: true }));
  if (version > migrations.length) {
    throw new StorageError(
      "corrupt",
      `The database has schema version ${version}, but this program supports only ${migrations.length}. Use the newer version of the program.`,
    );
  }
  if (version === migrations.length) return;
  database.transaction(() => {
    for (const step of migrations.slice(version)) database.exec(step);
    database.pragma(`user_version = ${migrations.length}`);
  })();
}
