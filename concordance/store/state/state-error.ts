import { diskProblem } from "../../disk/data-folder.ts";

/** SQLite error codes that indicate a damaged file. */
const SQLITE_DAMAGE_CODES = ["SQLITE_NOTADB", "SQLITE_CORRUPT", "SQLITE_ERROR", "SQLITE_FORMAT", "SQLITE_MISMATCH", "SQLITE_SCHEMA"];

/**
 * - `missing`: a required file does not exist.
 * - `damaged`: the content is not what was written.
 * - `format`: written by another version of this program, or by another program.
 * - `exists`: the target already exists and would be overwritten.
 */
export type StateErrorCode = "missing" | "damaged" | "format" | "exists";

/** The state cannot be used. The message names the problem and the file, without its path. */
export class StateError extends Error {
  readonly code: StateErrorCode;

  constructor(code: StateErrorCode, message: string) {
    super(message);
    this.name = "StateError";
    this.code = code;
  }
}

export function damaged(file: string, what: string): StateError {
  return new StateError("damaged", `${file} is damaged: ${what}.`);
}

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

/** Describes a write error for operators, with the original code and without paths. */
export function describeWriteError(error: unknown): Error {
  if (error instanceof StateError) return error;
  const { code, message } = error as { code?: unknown; message?: unknown };
  const name = typeof code === "string" ? code : "";
  return Object.assign(new Error(writeErrorMessage(name, String(message ?? error)), { cause: error }), { code: name });
}

function writeErrorMessage(code: string, message: string): string {
  const problem = diskProblem(code);
  if (problem !== null) return `The state could not be written, because ${problem}`;
  if (code.startsWith("SQLITE")) return `The state could not be written: ${message} (${code}).`;
  return code === "" ? message : `The state could not be written (${code}).`;
}
