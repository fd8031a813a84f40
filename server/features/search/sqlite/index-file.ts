import { rmSync } from "node:fs";
import Database from "better-sqlite3";
import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import type { SqlValue } from "../../../core/storage/requests.ts";
import { OpenDatabase, openSnapshot } from "../../../core/storage/sqlite/open-database.ts";
import { FORMAT, type RunSql } from "../index/engine.ts";
import { decodeRow, USUAL_AUDIENCE } from "./stored-document.ts";
import { secureDelete, termTable } from "./word-tables.ts";

const SCHEMA = `
  -- One row.
  CREATE TABLE progress (
    -- The last entry of the journal that was read. The ID is null before the resources of the tenant were listed.
    sequence INTEGER NOT NULL,
    entry_id TEXT,
    -- The embedding model, and the last document that it has received; -1 if none since a rebuild.
    model TEXT NOT NULL,
    embedded INTEGER NOT NULL
  ) STRICT;
  INSERT INTO progress VALUES (0, NULL, '', 0);

  -- Sources whose documents may be outdated. A source is the path of a resource, or "skills" or "settings".
  CREATE TABLE pending (source TEXT PRIMARY KEY, position INTEGER NOT NULL) STRICT, WITHOUT ROWID;
  CREATE INDEX pending_in_order ON pending (position);

  -- The last message that was read of each session, and the properties of the session that its documents depend on.
  CREATE TABLE sessions (source TEXT PRIMARY KEY, seq INTEGER NOT NULL, stamp TEXT NOT NULL) STRICT, WITHOUT ROWID;

  -- The sources that have documents. A path is longer than many messages, so each is stored once.
  CREATE TABLE sources (number INTEGER PRIMARY KEY, path TEXT NOT NULL UNIQUE) STRICT;

  CREATE TABLE stored_documents (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    source INTEGER NOT NULL,
    type TEXT NOT NULL,
    -- Null if it is the path of the source.
    subject TEXT,
    seq INTEGER NOT NULL,
    time INTEGER NOT NULL,
    -- Null for the usual one.
    audience TEXT,
    agentType TEXT,
    projectId TEXT,
    userId TEXT,
    -- A UUID is stored as its bytes.
    turnId ANY,
    role TEXT,
    title TEXT NOT NULL,
    -- See stored-document.ts.
    text ANY NOT NULL
  ) STRICT;
  CREATE INDEX documents_by_source ON stored_documents (source, seq);
  CREATE VIEW documents AS SELECT id, path AS source, type, coalesce(subject, path) AS subject, seq, time,
    coalesce(audience, '${USUAL_AUDIENCE}') AS audience, agentType, projectId, userId, turnId, role, title, text
  FROM stored_documents LEFT JOIN sources ON number = stored_documents.source;

  -- The range of documents of each day, which limits a search by time.
  CREATE TABLE days (day INTEGER PRIMARY KEY, first INTEGER NOT NULL, last INTEGER NOT NULL) STRICT;

  -- Titles. The tables with all words are created as they are needed.
  ${termTable("names").join(";")};

  -- Each word once, with the number of its documents. Its trigrams find the words that contain a text.
  CREATE TABLE vocabulary (id INTEGER PRIMARY KEY, term TEXT NOT NULL UNIQUE, uses INTEGER NOT NULL) STRICT;
  CREATE VIRTUAL TABLE grams USING fts5(term, content = '', columnsize = 0, tokenize = 'trigram case_sensitive 1');
  ${secureDelete("grams")};

  -- One bit for each dimension, which a search scans, and one byte, by which it orders the nearest.
  CREATE TABLE signs (id INTEGER PRIMARY KEY REFERENCES stored_documents ON DELETE CASCADE, bits BLOB NOT NULL) STRICT;
  CREATE TABLE vectors (id INTEGER PRIMARY KEY REFERENCES stored_documents ON DELETE CASCADE, bytes BLOB NOT NULL) STRICT;
  CREATE TABLE kept_vectors (hash BLOB PRIMARY KEY, bits BLOB NOT NULL, bytes BLOB NOT NULL) STRICT;

  PRAGMA user_version = ${FORMAT};`;

/** Damage that SQLite reports as an ordinary error. */
const DAMAGE = /^(no such table|invalid fts5 file format|vtable constructor failed|unsupported file format)/;

/*
 * Every call opens the databases that it needs and closes them again. That takes about a millisecond, and in return no file of a tenant
 * stays open when it is removed or replaced. Changes wait for nothing but microtasks, so they never overlap.
 */

/**
 * Changes an index in one transaction. Creates the index if it is missing.
 *
 * @throws StorageError `corrupt` if it has another format
 */
export async function changeIndex<T>(path: string, change: (index: OpenDatabase) => T | Promise<T>): Promise<T> {
  const database = new Database(path);
  try {
    // Merging the segments of a full-text table frees as many pages as it writes.
    if (database.pragma("page_count", { simple: true }) === 0) database.pragma("auto_vacuum = FULL");
    database.pragma("journal_mode = WAL");
    database.exec("PRAGMA synchronous = NORMAL; PRAGMA secure_delete = ON; PRAGMA foreign_keys = ON; PRAGMA temp_store = MEMORY");
    const index = new OpenDatabase(path, database);
    if (!hasSchema(database)) index.transaction(() => database.exec(SCHEMA));
    // Closing the database rolls back.
    database.exec("BEGIN IMMEDIATE");
    const result = await change(index);
    database.exec("COMMIT");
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
export async function readIndex<T>(
  path: string,
  read: (index: OpenDatabase, database: Database.Database) => Promise<T>,
): Promise<T | null> {
  let database: Database.Database | null = null;
  try {
    database = openSnapshot(path);
    return database !== null && hasSchema(database) ? await read(new OpenDatabase(path, database), database) : null;
  } catch (error) {
    throw withDamage(error);
  } finally {
    database?.close();
  }
}

/** Returns the function that runs statements in a database. */
export function sqlOf(database: OpenDatabase): RunSql {
  return <Row>(sql: string, ...params: SqlValue[]) => {
    const statement = database.statement(sql);
    if (statement.reader) return statement.all(params).map(decodeRow) as Row[];
    statement.run(params);
    return [];
  };
}

/** Removes the files of an index. */
export function removeIndex(path: string, suffixes: readonly string[] = ["-wal", "-shm", ""]): void {
  for (const suffix of suffixes) rmSync(`${path}${suffix}`, { force: true });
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
