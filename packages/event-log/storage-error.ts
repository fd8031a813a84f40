/** Reason of a `StorageError`. */
export type StorageFailure =
  /** The disk is full. The request may succeed later. */
  | "full"
  /** The disk is full. The request was accepted, and takes effect when there is space. */
  | "delayed"
  /** PostgreSQL does not respond, or the gateway has left its cluster. A change may have taken effect. */
  | "away"
  /** A database or the write-ahead log is corrupt. */
  | "corrupt"
  /** A database was missing, or older than the other data. Work continues with what is there. */
  | "lost"
  /** The writer has to check and migrate the database before it can be read. */
  | "outdated"
  /** A condition of the request was not met. */
  | "condition"
  /** Any other error. */
  | "failed";

/** A storage operation failed. Nothing was changed, except in case of `delayed` and `away`. */
export class StorageError extends Error {
  override readonly name = "StorageError";
  readonly failure: StorageFailure;

  constructor(failure: StorageFailure, message: string) {
    super(message);
    this.failure = failure;
  }
}

/** The gateway has left its cluster while an operation was under way. */
export class LeftClusterError extends StorageError {
  constructor() {
    super("away", "The gateway has left its cluster.");
  }
}

/** Whether an operation was accepted but is delayed because the disk is full. */
export function isDelayed(error: unknown): error is StorageError {
  return error instanceof StorageError && error.failure === "delayed";
}

/** Whether a transaction was rolled back because one of its conditions was not met. */
export function isConditionFailure(error: unknown): boolean {
  return error instanceof StorageError && error.failure === "condition";
}

const FULL = new Set([
  "SQLITE_FULL",
  "SQLITE_IOERR_WRITE",
  // The shared-memory index of the write-ahead log cannot be created.
  "SQLITE_IOERR_SHMOPEN",
  "SQLITE_IOERR_SHMSIZE",
  "ENOSPC",
  "EDQUOT",
  "EFBIG",
]);

/** Converts any error to a `StorageError`. */
export function toStorageError(error: unknown): StorageError {
  if (error instanceof StorageError) return error;
  const code = String((error as { code?: unknown }).code ?? "");
  const message = error instanceof Error ? error.message : String(error);
  if (FULL.has(code)) return new StorageError("full", message);
  if (code.startsWith("SQLITE_CORRUPT") || code === "SQLITE_NOTADB") return new StorageError("corrupt", message);
  return new StorageError("failed", message.startsWith(code) ? message : `${code}: ${message}`);
}
