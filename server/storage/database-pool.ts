import { closeSync, existsSync, mkdirSync, openSync, readdirSync, renameSync, statSync, writeFileSync, writeSync } from "node:fs";
import { dirname } from "node:path";
import Database, { type Statement as PreparedStatement } from "better-sqlite3";
import { StorageError } from "../../log/storage-error.ts";
import { CONTAINS_WORDS, containsWords } from "./fold-text.ts";
import type { Layout } from "./layout.ts";
import { PLATFORM_MIGRATIONS, REGISTRY_MIGRATIONS, SESSION_MIGRATIONS } from "./schema.ts";
import { ROOMS_MIGRATIONS } from "./tables/rooms.ts";

/** Identifies a database. */
export type DatabaseName =
  | { kind: "platform" }
  | { kind: "registry"; tenantId: string }
  | { kind: "rooms"; tenantId: string }
  | { kind: "session"; sessionId: string };

const MIGRATIONS: Readonly<Record<DatabaseName["kind"], readonly string[]>> = {
  platform: PLATFORM_MIGRATIONS,
  registry: REGISTRY_MIGRATIONS,
  rooms: ROOMS_MIGRATIONS,
  session: SESSION_MIGRATIONS,
};

/** Migrations of the databases that all gateways of a cluster have a copy of. */
export type SchemaSteps = Readonly<Record<"platform" | "registry", readonly string[]>>;

export const OWN_SCHEMA: SchemaSteps = { platform: PLATFORM_MIGRATIONS, registry: REGISTRY_MIGRATIONS };

/** Size of a page of a database. */
const PAGE_BYTES = 4096;
/** Estimate of what the change of a row adds to the write-ahead log: a page of the table and those of its indexes. */
const ROW_BYTES = 4 * PAGE_BYTES;
/** Size of a write-ahead log from which a checkpoint runs even if the writer is busy. */
const LOG_BYTES: Readonly<Record<DatabaseName["kind"], number>> = {
  platform: 16 * 1024 * 1024,
  registry: 16 * 1024 * 1024,
  rooms: 64 * 1024 * 1024,
  session: 64 * 1024 * 1024,
};
/** Size to which the file of a write-ahead log shrinks with the first commit after a checkpoint. */
const EMPTY_LOG_BYTES = 256 * 1024;

/** A database with its prepared statements. */
export class OpenDatabase {
  readonly path: string;
  /** Size of the write-ahead log from which a checkpoint runs even if the writer is busy. */
  readonly largestLog: number;
  readonly #database: Database.Database;
  readonly #statements = new Map<string, PreparedStatement<unknown[]>>();
  /** Estimated number of bytes written since the last checkpoint. Measuring them takes a third of the time of a small change. */
  bytesToCheckpoint = 0;
  #isRehearsing = false;

  constructor(path: string, database: Database.Database, largestLog = Number.POSITIVE_INFINITY) {
    this.path = path;
    this.#database = database;
    this.largestLog = largestLog;
  }

  /** Returns a prepared statement, which is cached. */
  statement(sql: string): PreparedStatement<unknown[]> {
    let statement = this.#statements.get(sql);
    if (statement === undefined) {
      statement = this.#database.prepare(sql);
      this.#statements.set(sql, statement);
    }
    return statement;
  }

  /**
   * Runs a function in a transaction, which is rolled back if the function throws. Within `runAndRollBack` it starts no transaction of
   * its own.
   */
  transaction<T>(run: () => T): T {
    if (this.#isRehearsing) return run();
    this.statement("BEGIN IMMEDIATE").run();
    try {
      const result = run();
      this.statement("COMMIT").run();
      return result;
    } catch (error) {
      if (this.isInTransaction) this.statement("ROLLBACK").run();
      throw error;
    }
  }

  /** Runs a function within a transaction. Rolls back only its own changes if it throws. */
  savepoint<T>(run: () => T): T {
    this.statement("SAVEPOINT change").run();
    try {
      const result = run();
      this.statement("RELEASE change").run();
      return result;
    } catch (error) {
      if (this.isInTransaction) {
        this.statement("ROLLBACK TO change").run();
        this.statement("RELEASE change").run();
      }
      throw error;
    }
  }

  /** Whether a transaction is open. After some errors, such as a full disk, SQLite rolls back the whole transaction. */
  get isInTransaction(): boolean {
    return this.#database.inTransaction;
  }

  /** Runs a function and rolls back its changes. No other connection sees them, and nothing is written to disk. */
  runAndRollBack<T>(run: () => T): T {
    this.#database.pragma("cache_spill = 0");
    this.statement("BEGIN IMMEDIATE").run();
    this.#isRehearsing = true;
    try {
      return run();
    } finally {
      this.#isRehearsing = false;
      if (this.isInTransaction) this.statement("ROLLBACK").run();
      this.#database.pragma("cache_spill = 1");
    }
  }

  /** Counts changed rows and the texts in them towards the next checkpoint. */
  countRows(rows: number, textLength = 0): void {
    this.bytesToCheckpoint += rows * ROW_BYTES + textLength;
  }

  /** Whether the write-ahead log has reached a size since the last checkpoint. */
  hasLogOf(bytes: number): boolean {
    if (this.bytesToCheckpoint < bytes) return false;
    // Until the checkpoint, and after one that fails, only further changes count.
    this.bytesToCheckpoint = 0;
    const { log, checkpointed } = this.statement("PRAGMA wal_checkpoint(NOOP)").get() as { log: number; checkpointed: number };
    const exact = (log - checkpointed) * PAGE_BYTES;
    if (exact >= bytes) return true;
    this.bytesToCheckpoint = exact;
    return false;
  }

  /**
   * Writes the write-ahead log to the database file, as far as open readers permit. Does nothing if the database was closed.
   *
   * @throws an error of SQLite, for example if the disk is full. What was committed stays in the log.
   */
  checkpoint(): void {
    if (this.#database.open) this.#database.pragma("wal_checkpoint(PASSIVE)");
  }

  /** Rewrites the database and empties its write-ahead log, so that neither holds deleted rows. */
  vacuum(): void {
    this.#database.exec("VACUUM");
    const { busy } = this.statement("PRAGMA wal_checkpoint(TRUNCATE)").get() as { busy: number };
    if (busy !== 0) throw new StorageError("failed", "Another program is reading the database.");
  }

  /** Returns the content of the database, including its write-ahead log. */
  serialize(): Buffer {
    return this.#database.serialize();
  }

  close(): void {
    this.#database.close();
  }
}

/** Options of a `DatabasePool`. */
export interface PoolOptions {
  layout: Layout;
  /** Maximum number of open databases. */
  capacity: number;
  readonly: boolean;
}

/** Open databases. When there are too many, the least recently used one is closed. */
export class DatabasePool {
  readonly #options: PoolOptions;
  readonly #open = new Map<string, OpenDatabase>();
  /** Tenants whose journals have new entries that were not announced yet. */
  readonly recorded = new Set<string>();
  #migrations = MIGRATIONS;

  constructor(options: PoolOptions) {
    this.#options = options;
  }

  /** Maximum number of open databases. */
  get capacity(): number {
    return this.#options.capacity;
  }

  /** Whether the registries are copies, which only the cluster's log of changes may change. */
  get hasCopies(): boolean {
    return this.#options.layout.hasCopies;
  }

  /** Uses other migrations than those of this version, and applies them to the platform and all registries. */
  useSchema(steps: SchemaSteps): void {
    const { tenants } = this.#options.layout;
    this.#migrations = { ...MIGRATIONS, ...steps };
    const registries = (existsSync(tenants) ? readdirSync(tenants) : []).map((tenantId) => ({ kind: "registry", tenantId }) as const);
    for (const name of [{ kind: "platform" } as const, ...registries]) {
      this.release(name);
      this.find(name);
    }
  }

  /**
   * Opens a database. A writable pool creates it if it is missing, and migrates its schema.
   *
   * @throws StorageError `corrupt` if the file is empty or was written by a newer version of this program
   */
  get(name: DatabaseName): OpenDatabase {
    const path = pathOf(this.#options.layout, name);
    const known = this.#open.get(path);
    if (known !== undefined) {
      this.#open.delete(path);
      this.#open.set(path, known);
      return known;
    }
    const opened = this.#options.readonly ? openForReading(path, name.kind) : openForWriting(path, name.kind, this.#migrations[name.kind]);
    this.#open.set(path, opened);
    if (this.#open.size > this.#options.capacity) this.#closeOldest();
    return opened;
  }

  /** Opens a database like `get`, but never creates it. Returns undefined if it is missing. */
  find(name: DatabaseName): OpenDatabase | undefined {
    const path = pathOf(this.#options.layout, name);
    return this.#open.has(path) || existsSync(path) ? this.get(name) : undefined;
  }

  /** Closes a database if it is open. */
  release(name: DatabaseName): void {
    const path = pathOf(this.#options.layout, name);
    this.#open.get(path)?.close();
    this.#open.delete(path);
  }

  /** Every open database. */
  values(): Iterable<OpenDatabase> {
    return this.#open.values();
  }

  close(): void {
    for (const database of this.#open.values()) database.close();
    this.#open.clear();
  }

  #closeOldest(): void {
    for (const [path, database] of this.#open) {
      this.#open.delete(path);
      database.close();
      return;
    }
  }
}

function pathOf(layout: Layout, name: DatabaseName): string {
  if (name.kind === "platform") return layout.platform;
  if (name.kind === "rooms") return layout.rooms(name.tenantId);
  return name.kind === "registry" ? layout.registry(name.tenantId) : layout.sessionDatabase(name.sessionId);
}

/** Creates the database of a session in memory, because the disk is full. */
export function openInMemory(path: string): OpenDatabase {
  const database = new Database(":memory:");
  migrate(database, MIGRATIONS.session);
  return new OpenDatabase(path, database);
}

/**
 * Opens the database of a session without the shared-memory file, which cannot be created while the disk is full. Blocks all other
 * connections, so close it soon.
 */
export function openExclusively(path: string): OpenDatabase {
  const database = new Database(path);
  database.pragma("locking_mode = EXCLUSIVE");
  keepTemporaryInMemory(database);
  return new OpenDatabase(path, database);
}

/** Creates the database of a session that nothing else opens before `shareDatabase`. It is filled without a log and without locks. */
export function createUnshared(path: string): OpenDatabase {
  const content = Buffer.from(emptyDatabase(MIGRATIONS.session));
  for (const offset of FORMAT_VERSIONS) content[offset] = WITHOUT_WAL;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content, { flag: "wx" });
  const database = new Database(path);
  database.exec("PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = MEMORY; PRAGMA synchronous = OFF");
  return new OpenDatabase(path, database);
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

function openForReading(path: string, kind: DatabaseName["kind"]): OpenDatabase {
  const database = new Database(path, { readonly: true, fileMustExist: true });
  try {
    const version = Number(database.pragma("user_version", { simple: true }));
    if (version < MIGRATIONS[kind].length) throw new StorageError("outdated", "The database was not migrated yet.");
  } catch (error) {
    // On a full disk the writer reads the database, and requires that it is closed here.
    database.close();
    throw error;
  }
  keepTemporaryInMemory(database);
  const contains = (text: unknown, words: unknown) => (containsWords(String(text), String(words)) ? 1 : 0);
  database.function(CONTAINS_WORDS, { deterministic: true }, contains);
  return new OpenDatabase(path, database);
}

function openForWriting(path: string, kind: DatabaseName["kind"], migrations: readonly string[]): OpenDatabase {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found === undefined) createFrom(path, emptyDatabase(migrations));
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
    keepTemporaryInMemory(database);
    migrate(database, migrations);
  } catch (error) {
    database.close();
    throw error;
  }
  return new OpenDatabase(path, database, LOG_BYTES[kind]);
}

/** Allows sorting and rolling back while the disk is full. */
function keepTemporaryInMemory(database: Database.Database): void {
  database.pragma("temp_store = MEMORY");
}

/** Creates a file atomically. */
function createFrom(path: string, content: Buffer): void {
  mkdirSync(dirname(path), { recursive: true });
  const unfinished = `${path}.new`;
  writeFileSync(unfinished, content);
  renameSync(unfinished, path);
}

const emptyDatabases = new WeakMap<readonly string[], Buffer>();
/** Offsets of the header fields that enable the write-ahead log (https://sqlite.org/fileformat.html, 1.3.3). */
const FORMAT_VERSIONS = [18, 19];
const WITH_WAL = 2;
const WITHOUT_WAL = 1;

/** Returns the content of an empty database with its schema. Copying it takes a quarter of the time of creating the schema. */
function emptyDatabase(migrations: readonly string[]): Buffer {
  const known = emptyDatabases.get(migrations);
  if (known !== undefined) return known;
  const database = new Database(":memory:");
  migrate(database, migrations);
  const content = database.serialize();
  database.close();
  for (const offset of FORMAT_VERSIONS) content[offset] = WITH_WAL;
  emptyDatabases.set(migrations, content);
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
