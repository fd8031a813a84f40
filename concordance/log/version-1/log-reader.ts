import { crc32 } from "node:zlib";
import Database from "better-sqlite3";
import type { Entry } from "../../raft/entry.ts";
import type { LogContents } from "../contract.ts";
import { inUse } from "../folder-lock.ts";
import { damaged, LogError } from "../log-error.ts";
import { FILES, type LogFolder } from "../log-folder.ts";
import { decodeEntry, KIND } from "../payloads.ts";
import { readMeta } from "./metadata.ts";

const ENTRY_KINDS: readonly number[] = Object.values(KIND);

/** SQLite error codes that concern the disk, permissions or memory, not the content of the file. */
const ENVIRONMENT_ERRORS = /^SQLITE_(IOERR|CANTOPEN|PERM|AUTH|READONLY|NOMEM|FULL)/;

type EntryRow = [idx: number, term: number, kind: number, payload: string | null, checksum: number];

/**
 * Reads and verifies the complete log at startup. Opens it read-only, so that a damaged log stays unchanged for analysis: a
 * writable connection would copy the write-ahead log into the database on closing.
 */
export class LogReader {
  readonly #folder: LogFolder;
  readonly #hadWal: boolean;
  readonly #database: Database.Database;
  /** Index and term of the last entry read, or of the base. */
  #index = 0;
  #term = 0;

  constructor(folder: LogFolder) {
    this.#folder = folder;
    this.#hadWal = folder.has("wal");
    this.#database = convertSqliteErrors(() => new Database(folder.of("database"), { readonly: true, fileMustExist: true, timeout: 0 }));
  }

  /** Generation of the database including its write-ahead log. */
  generation(): number {
    return convertSqliteErrors(() => this.#database.pragma("user_version", { simple: true }) as number);
  }

  /** @throws {LogError} if the database or an entry is damaged */
  read(): LogContents {
    return convertSqliteErrors(() => {
      const meta = readMeta(this.#database);
      const faults = this.#database.pragma("quick_check(1)", { simple: true }) as string;
      if (faults !== "ok") throw damaged(`${FILES.database} is damaged: ${faults.replaceAll("\n", " ")}`);
      this.#index = meta.base.index;
      this.#term = meta.base.term;
      const rows = this.#database.prepare<[number], EntryRow>(
        "SELECT idx, term, kind, payload, checksum FROM entries WHERE idx > ? ORDER BY idx",
      );
      const entries: Entry[] = [];
      for (const row of rows.raw().iterate(this.#index)) {
        this.#verify(row);
        const [index, term, kind, payload] = row;
        entries.push(decodeEntry(index, term, kind, payload ?? ""));
      }
      if (meta.hardState.term < this.#term) {
        throw damaged(`${FILES.database}: the node's term is ${meta.hardState.term}, but entry ${this.#index} has term ${this.#term}`);
      }
      return { ...meta, entries };
    });
  }

  /** Closes the database and removes files that reading has created. */
  close(): void {
    this.#database.close();
    this.#folder.remove("sharedMemory");
    if (!this.#hadWal) this.#folder.remove("wal");
  }

  #verify([index, term, kind, payload, checksum]: EntryRow): void {
    if (index !== this.#index + 1) throw damaged(`${FILES.database}: entry ${this.#index + 1} is missing; the next one is ${index}`);
    if (!ENTRY_KINDS.includes(kind)) throw damaged(`${FILES.database}: entry ${index} has the unknown kind ${kind}`);
    if (checksum !== entryChecksum(index, term, kind, payload)) throw damaged(`${FILES.database}: entry ${index} fails its checksum`);
    if (term < this.#term) {
      throw damaged(`${FILES.database}: entry ${index} has term ${term}, but the entry before it has term ${this.#term}`);
    }
    this.#index = index;
    this.#term = term;
  }
}

/** Converts SQLite errors that indicate damage. */
function convertSqliteErrors<Result>(read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    if (error instanceof LogError) throw error;
    const { code = "no code", message } = error as { code?: string; message: string };
    if (code === "SQLITE_BUSY") throw inUse();
    const what = `${FILES.database} cannot be read: ${message} (${code})`;
    if (!ENVIRONMENT_ERRORS.test(code)) throw damaged(what);
    throw Object.assign(new Error(`${what}. Check the disk, its free space, and the permissions of the folder.`, { cause: error }), {
      code,
    });
  }
}

/** CRC-32 of an entry's payload, seeded with its index, term and kind, so that an entry in the wrong place has a wrong checksum. */
export function entryChecksum(index: number, term: number, kind: number, payload: string | null): number {
  // Odd factors make the seed unique for all indexes within 2^32 of each other, and likewise for terms.
  return crc32(payload ?? "", (Math.imul(index, 0x9e3779b1) + Math.imul(term, 0x85ebca6b) + kind) >>> 0);
}
