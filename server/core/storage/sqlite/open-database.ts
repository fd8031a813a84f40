import { existsSync } from "node:fs";
import Database from "better-sqlite3";
import { StorageError } from "../../../../packages/event-log/storage-error.ts";

type PreparedStatement = Database.Statement<unknown[]>;

/** Estimate of what the change of a row adds to the write-ahead log: a page of the table and those of its indexes. */
const ROW_BYTES = 16 * 1024;

/** Calls to the pool that has opened a database. */
export interface DatabaseHooks {
  /** Runs each checkpoint, so that the pool can distinguish these changes of the file from those of other programs. */
  readonly aroundCheckpoint: <T>(run: () => T) => T;
  /** Called after each transaction. */
  readonly onCommit: () => void;
}

const NO_HOOKS: DatabaseHooks = { aroundCheckpoint: (run) => run(), onCommit: () => undefined };

/** A database with its prepared statements. */
export class OpenDatabase {
  readonly path: string;
  /** Size of the write-ahead log from which a checkpoint runs even if the writer is busy. */
  readonly largestLog: number;
  readonly #database: Database.Database;
  readonly #statements = new Map<string, PreparedStatement>();
  /** Estimated number of bytes written since the last checkpoint. Measuring them takes a third of the time of a small change. */
  bytesToCheckpoint = 0;
  readonly #hooks: DatabaseHooks;
  #isRehearsing = false;

  constructor(path: string, database: Database.Database, largestLog = Number.POSITIVE_INFINITY, hooks = NO_HOOKS) {
    this.path = path;
    this.#database = database;
    this.largestLog = largestLog;
    this.#hooks = hooks;
  }

  /** Returns a prepared statement, which is cached. */
  statement(sql: string): PreparedStatement {
    let statement = this.#statements.get(sql);
    if (statement === undefined) {
      statement = this.#database.prepare(sql);
      this.#statements.set(sql, statement);
    }
    return statement;
  }

  /** Runs several statements. */
  execute(sql: string): void {
    this.#database.exec(sql);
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
      this.#hooks.onCommit();
      return result;
    } catch (error) {
      if (this.isInTransaction) this.statement("ROLLBACK").run();
      throw error;
    }
  }

  /** Like `transaction`, and never waits for the disk. Only for changes that the gateway's write-ahead log repeats after a power cut. */
  repeatableTransaction<T>(run: () => T): T {
    const level = this.#database.pragma("synchronous", { simple: true });
    this.execute("PRAGMA synchronous = NORMAL");
    try {
      return this.transaction(run);
    } finally {
      this.execute(`PRAGMA synchronous = ${level}`);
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

  /** Frees the cached pages. The operating system still caches the files. */
  releaseCache(): void {
    this.#database.exec("PRAGMA shrink_memory");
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
    const exact = (log - checkpointed) * Number(this.#database.pragma("page_size", { simple: true }));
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
    if (this.#database.open) this.#hooks.aroundCheckpoint(() => this.#database.pragma("wal_checkpoint(PASSIVE)"));
  }

  /** Like `checkpoint`, and truncates the log. Does not wait for readers: returns false if one is in the way. */
  truncateLog(): boolean {
    const timeout = this.#database.pragma("busy_timeout", { simple: true });
    this.#database.pragma("busy_timeout = 0");
    try {
      return this.#truncateLog();
    } finally {
      this.#database.pragma(`busy_timeout = ${timeout}`);
    }
  }

  /** Rewrites the database and empties its write-ahead log, so that neither holds deleted rows. */
  vacuum(): void {
    this.#database.exec("VACUUM");
    if (!this.#truncateLog()) throw new StorageError("failed", "Another program is reading the database.");
  }

  /** Returns the content as that of a file, including the changes of an open transaction. */
  serialize(): Buffer {
    return this.#database.serialize();
  }

  close(): void {
    this.#database.close();
  }

  #truncateLog(): boolean {
    const { busy } = this.#hooks.aroundCheckpoint(() => this.statement("PRAGMA wal_checkpoint(TRUNCATE)").get() as { busy: number });
    return busy === 0;
  }
}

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
