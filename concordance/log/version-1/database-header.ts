import { closeSync, openSync, readSync } from "node:fs";
import { damaged, LogError } from "../log-error.ts";
import { FILES } from "../log-folder.ts";
import { APPLICATION_ID } from "./schema.ts";

const SQLITE_MAGIC = "SQLite format 3\0";
const SQLITE_HEADER_BYTES = 100;

/**
 * Reads the generation from the header of the database file, without its write-ahead log. Call it only while nothing in this
 * process has the file open: closing a file releases SQLite's locks on it.
 *
 * @throws {LogError} if it is not a log file
 */
export function readGeneration(path: string): number {
  const header = Buffer.alloc(SQLITE_HEADER_BYTES);
  const file = openSync(path, "r");
  try {
    if (readSync(file, header, 0, SQLITE_HEADER_BYTES, 0) < SQLITE_HEADER_BYTES) throw damaged(`${FILES.database} is truncated`);
  } finally {
    closeSync(file);
  }
  if (header.toString("latin1", 0, 16) !== SQLITE_MAGIC) throw damaged(`${FILES.database} is not a SQLite file, or its header is damaged`);
  const application = header.readUInt32BE(68);
  if (application !== APPLICATION_ID) {
    throw new LogError("format", `${FILES.database} is not a Concordance log: its application ID is ${application}.`);
  }
  return header.readUInt32BE(60);
}
