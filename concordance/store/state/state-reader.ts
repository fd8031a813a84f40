import { closeSync, existsSync, fstatSync, openSync, readSync } from "node:fs";
import { basename } from "node:path";
import Database from "better-sqlite3";
import type { Change } from "../change.ts";
import { NUMBERS, type PackedRecords, RecordCursor, TEXT } from "../packed-records.ts";
import { Verifier } from "./checksums.ts";
import { otherFormat, readHead } from "./meta-table.ts";
import { APPLICATION_ID, FORMAT } from "./schema.ts";
import { convertSqliteErrors, damaged, StateError } from "./state-error.ts";
import type { StateHead } from "./state-head.ts";

/**
 * Limits of a page. A longer value has its own page. The buffers of usual pages are so small that the allocator reuses their
 * memory, instead of getting it from the system each time.
 */
const PAGE_RECORDS = 500;
const PAGE_VALUE_BYTES = 262_144;
const VALUE_BYTES = NUMBERS.indexOf("coalesce(octet_length(value), -1)");
/** End of a query for the next records. */
const NEXT = "FROM records WHERE (revision, position) > (?, ?) ORDER BY revision, position LIMIT ?";

/** Reads a state from its first record to its last. */
export class StateReader {
  readonly head: StateHead;
  readonly #file: string;
  readonly #database: Database.Database;
  readonly #numbers: Database.Statement<[number, number, number], number[]>;
  readonly #texts: Database.Statement<[number, number, number], Buffer | null>;
  /** Numbers of the next records. Long values do not all fit in one page. */
  #rows: number[][] = [];
  /** Number of records in the last page. Finding the length of a value reads it, so only a few times as many are looked at next. */
  #lastLength = 10;
  #after: readonly [revision: number, position: number] = [-1, -1];

  /**
   * @param database stays open
   * @throws {StateError} if it is not a state file, or its head is damaged
   */
  constructor(database: Database.Database, file: string) {
    this.#file = file;
    this.#database = database;
    [this.head, this.#numbers, this.#texts] = convertSqliteErrors(file, () => {
      checkFormat(database, file);
      return [
        readHead(database, file),
        database.prepare<[number, number, number], number[]>(`SELECT ${NUMBERS.join()} ${NEXT}`).raw(),
        database
          .prepare<[number, number, number], Buffer | null>(
            `SELECT CAST(group_concat(text, '') AS BLOB) FROM (SELECT ${TEXT} AS text ${NEXT})`,
          )
          .pluck(),
      ];
    });
  }

  /**
   * Returns the next records, which are not verified yet (see `Verifier`). Returns null after the last record if SQLite finds no
   * damage in the file.
   *
   * @throws {StateError} if they cannot be read
   */
  page(): PackedRecords | null {
    return convertSqliteErrors(this.#file, () => {
      if (this.#rows.length === 0) this.#rows = this.#numbers.all(...this.#after, Math.min(PAGE_RECORDS, this.#lastLength * 4));
      const rows = this.#rows.splice(0, pageLength(this.#rows));
      this.#lastLength = rows.length;
      const last = rows.at(-1);
      if (last === undefined) {
        checkPages(this.#database, this.#file);
        return null;
      }
      const texts = this.#texts.get(...this.#after, rows.length) ?? Buffer.alloc(0);
      this.#after = [last[0] as number, last[1] as number];
      return { numbers: flatten(rows), texts };
    });
  }

  /** Returns all records, verified. @throws {StateError} if the file is damaged */
  *changes(): Generator<Change> {
    for (const record of this.#verified()) yield record.read();
  }

  /** Verifies the complete file. @throws {StateError} if it is damaged */
  verify(): void {
    for (const _ of this.#verified());
  }

  *#verified(): Generator<RecordCursor> {
    const verifier = new Verifier(this.#file);
    for (let page = this.page(); page !== null; page = this.page()) {
      for (const record = new RecordCursor(page); record.next();) {
        verifier.verifyCursor(record);
        yield record;
      }
    }
    verifier.finish(this.head);
  }
}

/** Calling `set` or `flat` for each row would take twice the time. */
function flatten(rows: readonly (readonly number[])[]): Float64Array {
  const numbers = new Float64Array(rows.length * NUMBERS.length);
  let at = 0;
  for (const row of rows) {
    for (let column = 0; column < NUMBERS.length; column += 1) numbers[at + column] = row[column] as number;
    at += NUMBERS.length;
  }
  return numbers;
}

/** Returns how many of the records fit in a page: at least one, if there is one. */
function pageLength(rows: readonly (readonly number[])[]): number {
  let bytes = 0;
  const next = rows.findIndex((row, index) => {
    bytes += row[VALUE_BYTES] as number;
    return index > 0 && bytes > PAGE_VALUE_BYTES;
  });
  return next === -1 ? rows.length : next;
}

/**
 * Opens a state file that is not written to: a backup or a received snapshot. Also checks its size.
 *
 * @throws {StateError} if it is not a state file, or if damage is found before reading the records
 */
export function openReadOnly(path: string): { readonly reader: StateReader; readonly close: () => void } {
  const file = basename(path);
  checkFileSize(path, file);
  return convertSqliteErrors(file, () => {
    const database = new Database(path, { readonly: true, fileMustExist: true });
    try {
      database.pragma("cell_size_check = ON");
      return { reader: new StateReader(database, file), close: () => database.close() };
    } catch (error) {
      database.close();
      throw error;
    }
  });
}

/** Checks all pages, including those without records, because later writes rely on them. @throws {StateError} */
function checkPages(database: Database.Database, file: string): void {
  const [found] = database.pragma("quick_check(1)") as { quick_check: string }[];
  if (found?.quick_check !== "ok") throw damaged(file, `SQLite found: ${(found?.quick_check ?? "nothing").replaceAll("\n", " ")}`);
}

function checkFormat(database: Database.Database, file: string): void {
  if (database.pragma("application_id", { simple: true }) !== APPLICATION_ID) {
    throw new StateError("format", `${file} is not a Concordance state file.`);
  }
  const version = database.pragma("user_version", { simple: true }) as number;
  if (version !== FORMAT) throw otherFormat(file, version);
}

/** Checks the file size. For a truncated file SQLite would only report that it is malformed. */
function checkFileSize(path: string, file: string): void {
  if (!existsSync(path)) throw new StateError("missing", `${file} does not exist.`);
  const descriptor = openSync(path, "r");
  try {
    const header = Buffer.alloc(100);
    const { size } = fstatSync(descriptor);
    if (readSync(descriptor, header) < header.length || !header.toString("latin1").startsWith("SQLite format 3\0")) {
      throw new StateError("format", `${file} is not a SQLite file.`);
    }
    const expected = header.readUInt32BE(28) * (header.readUInt16BE(16) === 1 ? 65_536 : header.readUInt16BE(16));
    if (size !== expected) throw damaged(file, `it has ${size} bytes instead of ${expected}`);
  } finally {
    closeSync(descriptor);
  }
}
