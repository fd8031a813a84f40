import { type Stats, statSync } from "node:fs";
import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import type { TransferredError } from "../fault.ts";
import { EMPTY_LOG_BYTES } from "./database-files.ts";

/** The files of a copy as the writer thread has left them. */
interface Expected {
  readonly label: string;
  file: Stats;
  /** The write-ahead log while the copy is open. Null while it is closed: the log is empty or missing then. */
  log: Stats | null;
}

const OF_WATCH = "The local copy of ";
const OF_SQLITE = /^(database disk image is malformed|malformed database schema|file is not a database|SQLITE_IOERR_(SHORT_)?READ)/;

/** Whether an error is caused by the bytes of a file, as opposed to the rows that were stored in it. */
export function isDamage({ message }: TransferredError): boolean {
  return message.startsWith(OF_WATCH) || OF_SQLITE.test(message);
}

/** Returns the error for a copy that cannot be used. @param problem for example `is missing` */
export function damagedCopy(label: string, problem: string): StorageError {
  return new StorageError("corrupt", `${OF_WATCH}${label} ${problem}.`);
}

/**
 * Notices when another program removes, replaces or changes the copy of a database in a cluster. SQLite does not: it takes a missing
 * file for a new database, and an older file or one without its write-ahead log for the current one.
 *
 * The file of a database changes only in a checkpoint. Other connections run one only if they are the last to close a database whose
 * log is not empty, so the writer must empty the log before it closes a copy.
 */
export class CopyWatch {
  /** By path. */
  readonly #expected = new Map<string, Expected>();

  has(path: string): boolean {
    return this.#expected.has(path);
  }

  delete(path: string): void {
    this.#expected.delete(path);
  }

  /** Notes that the writer has opened a copy, and so its log. */
  opened(path: string, label: string): void {
    const { file = statSync(path) } = this.#expected.get(path) ?? {};
    this.#expected.set(path, { label, file, log: statSync(`${path}-wal`) });
  }

  /** Notes that the writer has closed a copy whose log is empty. */
  closed(path: string): void {
    const expected = this.#expected.get(path);
    if (expected !== undefined) expected.log = null;
  }

  /** Runs a checkpoint of the writer, and accepts what it changes. @throws StorageError like `verify` */
  checkpoint<T>(path: string, run: () => T): T {
    this.verify(path);
    try {
      return run();
    } finally {
      const expected = this.#expected.get(path);
      const [file, log] = statFiles(path);
      if (expected !== undefined && file?.ino === expected.file.ino) expected.file = file;
      if (expected?.log && log?.ino === expected.log.ino) expected.log = log;
    }
  }

  /** Checks the files of a copy, if it is watched. @throws StorageError `corrupt` if they are not as the writer has left them */
  verify(path: string): void {
    const expected = this.#expected.get(path);
    if (expected === undefined) return;
    const [file, log] = statFiles(path);
    const problem = findProblem(expected, file, log);
    if (problem !== null) throw damagedCopy(expected.label, problem);
    if (expected.log !== null && log !== undefined) expected.log = log;
  }
}

function statFiles(path: string): [file: Stats | undefined, log: Stats | undefined] {
  return [statSync(path, { throwIfNoEntry: false }), statSync(`${path}-wal`, { throwIfNoEntry: false })];
}

function findProblem(expected: Expected, file: Stats | undefined, log: Stats | undefined): string | null {
  if (file === undefined) return "is missing";
  const { ino, size, mtimeMs } = expected.file;
  if (file.ino !== ino || file.size !== size || file.mtimeMs !== mtimeMs) return "was changed by another program";
  if (expected.log === null) return (log?.size ?? 0) === 0 ? null : "has a write-ahead log that the gateway has not written";
  const isKept = log?.ino === expected.log.ino && log.size >= Math.min(expected.log.size, EMPTY_LOG_BYTES);
  return isKept ? null : "has lost its write-ahead log";
}
