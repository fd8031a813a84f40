import { existsSync, rmSync } from "node:fs";
import Database from "better-sqlite3";
import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import { OpenDatabase } from "../../../core/storage/open-database.ts";
import { secureDelete, termTable } from "./word-tables.ts";

/** Raise it with every change of the schema, of the terms or of the documents. An index of another version is rebuilt. */
const INDEX_VERSION = 3;
/** The terms of a text also depend on the version of Unicode that Node has. */
const FORMAT = INDEX_VERSION * 10_000 + Math.round(Number.parseFloat(process.versions["unicode"] ?? "0") * 10);

const SCHEMA = `
  -- One row.
  CREATE TABLE progress (
    -- The last entry of the journal that was read. The ID is null before the resources of the tenant were listed.
    sequence INTEGER NOT NULL,
    entry_id TEXT,
    -- The embedding model, and the last document that it has received.
    model TEXT NOT NULL,
    embedded INTEGER NOT NULL
  ) STRICT;
  INSERT INTO progress VALUES (0, NULL, '', 0);

  -- Sources whose documents may be outdated. A source is the path of a resource, or "skills" or "settings".
  CREATE TABLE pending (source TEXT PRIMARY KEY, position INTEGER NOT NULL) STRICT, WITHOUT ROWID;
  CREATE INDEX pending_in_order ON pending (position);

  -- The last message that was read of each session, and the properties of the session that its documents depend on.
  CREATE TABLE sessions (source TEXT PRIMARY KEY, seq INTEGER NOT NULL, stamp TEXT NOT NULL) STRICT, WITHOUT ROWID;

  CREATE TABLE documents (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    source TEXT NOT NULL,
    type TEXT NOT NULL,
    subject TEXT NOT NULL,
    seq INTEGER NOT NULL,
    time INTEGER NOT NULL,
    audience TEXT NOT NULL,
    agentType TEXT,
    projectId TEXT,
    userId TEXT,
    turnId TEXT,
    role TEXT,
    title TEXT NOT NULL,
    text TEXT NOT NULL
  ) STRICT;
  CREATE INDEX documents_by_source ON documents (source, seq);

  -- The range of documents of each day, which limits a search by time.
  CREATE TABLE days (day INTEGER PRIMARY KEY, first INTEGER NOT NULL, last INTEGER NOT NULL) STRICT;

  -- Titles. The tables with all words are created as they are needed.
  ${termTable("names").join(";")};

  -- Each word once, with the number of its documents. Its trigrams find the words that contain a text.
  CREATE TABLE vocabulary (id INTEGER PRIMARY KEY, term TEXT NOT NULL UNIQUE, uses INTEGER NOT NULL) STRICT;
  CREATE VIRTUAL TABLE grams USING fts5(term, content = '', columnsize = 0, tokenize = 'trigram case_sensitive 1');
  ${secureDelete("grams")};

  -- One bit for each dimension, which a search scans, and one byte, by which it orders the nearest.
  CREATE TABLE signs (id INTEGER PRIMARY KEY REFERENCES documents ON DELETE CASCADE, bits BLOB NOT NULL) STRICT;
  CREATE TABLE vectors (id INTEGER PRIMARY KEY REFERENCES documents ON DELETE CASCADE, bytes BLOB NOT NULL) STRICT;

  PRAGMA user_version = ${FORMAT};`;

/** Damage that SQLite reports as an ordinary error. */
const DAMAGE = /^(no such table|invalid fts5 file format|vtable constructor failed|unsupported file format)/;

/*
 * Every call opens the databases that it needs and closes them again. That takes about a millisecond, and in return no file of a tenant
 * stays open when it is removed or replaced.
 */

/**
 * Changes an index in one transaction. Creates the index if it is missing.
 *
 * @throws StorageError `corrupt` if it has another format
 */
export function changeIndex<T>(path: string, change: (index: OpenDatabase) => T): T {
  const database = new Database(path);
  try {
    database.pragma("journal_mode = WAL");
    database.exec("PRAGMA synchronous = NORMAL; PRAGMA secure_delete = ON; PRAGMA foreign_keys = ON; PRAGMA temp_store = MEMORY");
    const index = new OpenDatabase(path, database);
    if (!hasSchema(database)) index.transaction(() => database.exec(SCHEMA));
    const result = index.transaction(() => change(index));
    // Until the write-ahead log is emptied, both files hold deleted words.
    database.pragma("wal_checkpoint(TRUNCATE)");
    return result;
  } catch (error) {
    throw withDamage(error);
  } finally {
    database.close();
  }
}

/**
 * Reads a snapshot of an index. Returns null if there is no index yet.
 *
 * @throws StorageError `corrupt` if it has another format
 */
export function readIndex<T>(path: string, read: (index: OpenDatabase, database: Database.Database) => T): T | null {
  try {
    return readDatabase(path, (index, database) => (hasSchema(database) ? read(index, database) : null));
  } catch (error) {
    throw withDamage(error);
  }
}

/** Reads a snapshot of any database. Returns null if it is missing. */
export function readDatabase<T>(path: string, read: (opened: OpenDatabase, database: Database.Database) => T): T | null {
  if (!existsSync(path)) return null;
  // A read-only connection would leave the files of the write-ahead log behind.
  const database = new Database(path, { fileMustExist: true });
  try {
    database.exec("PRAGMA query_only = ON; PRAGMA temp_store = MEMORY; BEGIN");
    return read(new OpenDatabase(path, database), database);
  } finally {
    database.close();
  }
}

/** Removes the files of an index. */
export function removeIndex(path: string): void {
  for (const suffix of ["-wal", "-shm", ""]) rmSync(`${path}${suffix}`, { force: true });
}

function withDamage(error: unknown): unknown {
  return error instanceof Error && DAMAGE.test(error.message) ? new StorageError("corrupt", error.message) : error;
}

function hasSchema(database: Database.Database): boolean {
  const format = database.pragma("user_version", { simple: true });
  if (format === FORMAT) return true;
  if (database.prepare("SELECT 1 FROM sqlite_schema").get() === undefined) return false;
  throw new StorageError("corrupt", `The search index has the format ${format}, but this program uses ${FORMAT}.`);
}
