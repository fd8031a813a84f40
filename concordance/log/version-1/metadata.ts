import { closeSync, openSync, readSync } from "node:fs";
import type { Database } from "better-sqlite3";
import { printable, readMetaRows } from "../../disk/meta-rows.ts";
import type { HardState } from "../../raft/entry.ts";
import { metaChecksum } from "../checksums.ts";
import type { Base, Identity } from "../contract.ts";
import { damaged, LogError } from "../log-error.ts";
import { FILES } from "../log-folder.ts";

const SQLITE_MAGIC = "SQLite format 3\0";
const SQLITE_HEADER_BYTES = 100;

/** Format version. Increase it when old and new versions cannot read each other's files. */
export const FORMAT = "1";

/** SQLite application ID of a log file: "CoRL". */
export const APPLICATION_ID = 0x436f524c;

/** Content of the log besides the entries. */
export interface Meta {
  readonly identity: Identity;
  readonly hardState: HardState;
  readonly base: Base;
}

const META_KEYS = ["format", "cluster", "node", "hard_state", "base"] as const;
type MetaKey = (typeof META_KEYS)[number];

/** @throws {LogError} if the format is another one, or the data is damaged */
export function readMeta(database: Database): Meta {
  const get = readMetaRows<MetaKey>(database, metaChecksum, (problem) => damaged(`${FILES.database}: ${problem}`));
  // Check the format first: another one may have other rows.
  const format = get("format");
  if (format !== FORMAT) {
    throw new LogError(
      "format",
      `${FILES.database} has format ${printable(format)}, but this version reads format ${FORMAT}. Start the node with the version that wrote it.`,
    );
  }
  return {
    identity: { cluster: get("cluster"), node: get("node") },
    hardState: JSON.parse(get("hard_state")) as HardState,
    base: JSON.parse(get("base")) as Base,
  };
}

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
