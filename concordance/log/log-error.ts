import { diskProblem } from "../disk/data-folder.ts";

/**
 * - `in_use`: another process uses the folder.
 * - `missing`: a required file does not exist.
 * - `damaged`: the content is not what was written.
 * - `format`: written by another version of this program, or by another program.
 */
export type LogErrorCode = "in_use" | "missing" | "damaged" | "format";

/** The log cannot be opened. The message explains what is wrong, where, and what to do. Nothing was changed. */
export class LogError extends Error {
  readonly code: LogErrorCode;

  constructor(code: LogErrorCode, message: string) {
    super(message);
    this.name = "LogError";
    this.code = code;
  }
}

const DAMAGE_REMEDY =
  "Acknowledged writes may be lost, so this node must not rejoin the cluster with this folder. Remove it from the cluster and let it join again with an empty folder, or start a new cluster from a backup.";

export function damaged(what: string): LogError {
  return new LogError("damaged", `${what}. ${DAMAGE_REMEDY}`);
}

export function missing(what: string): LogError {
  return new LogError("missing", `${what}. ${DAMAGE_REMEDY}`);
}

/** Describes a write error for operators, with the original code. */
export function describeWriteError(error: unknown): Error {
  const { code, message } = error as { code?: unknown; message?: unknown };
  const name = typeof code === "string" ? code : "";
  return Object.assign(new Error(writeErrorMessage(name, String(message ?? error)), { cause: error }), { code: name });
}

function writeErrorMessage(code: string, message: string): string {
  const problem = diskProblem(code, `${code}: ${message}`);
  if (problem !== null) return `The log could not be written, because ${problem}`;
  return `The log could not be written: ${message}${code === "" ? "" : ` (${code}).`}`;
}
