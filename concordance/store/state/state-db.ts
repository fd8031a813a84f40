import Database from "better-sqlite3";
import type { SnapshotMeta } from "../../raft/entry.ts";
import type { MachineMeta } from "../kv-machine.ts";
import { addChecksum, subtractChecksum } from "./checksums.ts";
import { writeHead } from "./meta-table.ts";
import { FIELDS, type Field, type Row, rowOf } from "./record-row.ts";
import { SCHEMA, WRITER_PRAGMAS } from "./schema.ts";
import { INSERT, writeCopy } from "./state-copy.ts";
import { convertSqliteErrors } from "./state-error.ts";
import { FILES, type StateFolder } from "./state-folder.ts";
import type { StateHead } from "./state-head.ts";
import { StateReader } from "./state-reader.ts";

/**
 * Time that a checkpoint waits for other processes that read the file. After that it completes without truncating the write-ahead
 * log.
 */
const BUSY_MS = 200;

/**
 * The state file, open for writing. Changes are written as they arrive, in a transaction that the next checkpoint commits. So the
 * file is always at the index of a checkpoint, and changes do not accumulate in memory.
 */
export class StateDb {
  readonly #folder: StateFolder;
  readonly #database: Database.Database;
  #statements: { readonly insert: Database.Statement<Row>; readonly remove: Database.Statement<[number, number], number> } | null = null;
  #head: StateHead | null = null;
  #count = 0;
  #sum = 0;

  /** Opens or creates the file. @throws {StateError} if it is not a database */
  constructor(folder: StateFolder) {
    this.#folder = folder;
    this.#database = new Database(folder.of("state"), { timeout: BUSY_MS });
    try {
      convertSqliteErrors(FILES.state, () => {
        for (const pragma of WRITER_PRAGMAS) this.#database.pragma(pragma);
      });
    } catch (error) {
      this.#database.close();
      throw error;
    }
  }

  /** Head of the last checkpoint, or null before the first one. */
  get head(): StateHead | null {
    return this.#head;
  }

  /**
   * Call this first, and read all pages of the result.
   *
   * @returns null if there is no checkpoint yet
   * @throws {StateError} if the file is damaged or not a state file
   */
  read(): StateReader | null {
    const reader = convertSqliteErrors(FILES.state, () => {
      return this.#isEmpty() ? null : new StateReader(this.#database, FILES.state);
    });
    if (reader === null) return null;
    this.#head = reader.head;
    this.#count = reader.head.count;
    this.#sum = reader.head.sum;
    return reader;
  }

  insert(records: Field[]): void {
    const { insert } = this.#begin();
    for (let at = 0; at < records.length; at += FIELDS) {
      const row = rowOf(records, at);
      insert.run(...row);
      this.#count += 1;
      this.#sum = addChecksum(this.#sum, row[10]);
    }
  }

  /** @param ids revision and position of each record, in a flat array */
  remove(ids: readonly number[]): void {
    const { remove } = this.#begin();
    for (let at = 0; at < ids.length; at += 2) {
      const [revision = 0, position = 0] = ids.slice(at, at + 2);
      const checksum = remove.get(revision, position);
      if (checksum === undefined) throw new Error(`${FILES.state} has no record at revision ${revision}, position ${position}.`);
      this.#count -= 1;
      this.#sum = subtractChecksum(this.#sum, checksum);
    }
  }

  /** Makes all changes so far durable, as the state at a log position. */
  checkpoint(at: SnapshotMeta, machine: MachineMeta): void {
    this.#begin();
    const head = { at, machine, count: this.#count, sum: this.#sum };
    writeHead(this.#database, head);
    this.#database.exec("COMMIT");
    this.#head = head;
    // Truncates the write-ahead log to limit its size. Processes that read the file at the moment may prevent that.
    this.#database.pragma("wal_checkpoint(TRUNCATE)");
  }

  /** Copies the state of the last checkpoint, which has the given head. */
  copyCommitted(path: string, head: StateHead): void {
    const committed = new Database(this.#folder.of("state"), { readonly: true, fileMustExist: true });
    try {
      writeCopy(path, head, allRows(committed));
    } finally {
      committed.close();
    }
  }

  /** Copies the current state, including changes since the last checkpoint. */
  copyAll(path: string, at: SnapshotMeta, machine: MachineMeta): void {
    this.#begin();
    writeCopy(path, { at, machine, count: this.#count, sum: this.#sum }, allRows(this.#database));
  }

  /** Discards changes since the last checkpoint and closes the file. */
  close(): void {
    if (this.#database.inTransaction) this.#database.exec("ROLLBACK");
    this.#database.close();
  }

  /**
   * Whether the file is new, or the process ended during the first checkpoint. A file with an application ID or a version is not
   * empty.
   */
  #isEmpty(): boolean {
    const value = (pragma: string) => this.#database.pragma(pragma, { simple: true }) as number;
    return value("page_count") <= 1 && value("application_id") === 0 && value("user_version") === 0 && value("schema_version") === 0;
  }

  #begin() {
    if (!this.#database.inTransaction) {
      this.#database.exec("BEGIN IMMEDIATE");
      if (this.#head === null && this.#statements === null) this.#database.exec(SCHEMA);
    }
    this.#statements ??= {
      insert: this.#database.prepare<Row>(INSERT),
      remove: this.#database
        .prepare<[number, number], number>("DELETE FROM records WHERE revision = ? AND position = ? RETURNING checksum")
        .pluck(),
    };
    return this.#statements;
  }
}

function allRows(database: Database.Database): Iterable<Row> {
  return database.prepare<[], Row>("SELECT * FROM records ORDER BY revision, position").raw().iterate();
}
