import { damaged, StateError } from "./state-error.ts";

/** SQLite error codes that indicate a damaged file. */
const SQLITE_DAMAGE_CODES = ["SQLITE_NOTADB", "SQLITE_CORRUPT", "SQLITE_ERROR", "SQLITE_FORMAT", "SQLITE_MISMATCH", "SQLITE_SCHEMA"];

/** Reads from a state file. @throws {StateError} also if SQLite reports damage */
export function convertSqliteErrors<T>(file: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    const { code, message } = error as { code?: unknown; message?: unknown };
    if (error instanceof StateError || typeof code !== "string" || !SQLITE_DAMAGE_CODES.some((known) => code.startsWith(known)))
      throw error;
    throw damaged(file, `SQLite cannot read it: ${message} (${code})`);
  }
}
