import { crc32 } from "node:zlib";
import type { Database } from "better-sqlite3";
import { readMetaRows } from "../../disk/meta-rows.ts";
import type { Membership } from "../../raft/entry.ts";
import { FORMAT } from "./schema.ts";
import { damaged, StateError } from "./state-error.ts";
import { canonicalMembership, type StateHead } from "./state-head.ts";

/** Writes the head of a state file within the current transaction. */
export function writeHead(database: Database, { at, machine, count, sum }: StateHead): void {
  const put = database.prepare("INSERT OR REPLACE INTO meta (key, value, checksum) VALUES (?, ?, ?)");
  const rows = {
    format: FORMAT,
    index: at.index,
    term: at.term,
    membership: canonicalMembership(at.membership),
    revision: machine.revision,
    clock: machine.clock,
    compacted_to: machine.compactedTo,
    count,
    sum,
  };
  for (const [key, value] of Object.entries(rows)) put.run(key, String(value), metaRowChecksum(key, String(value)));
}

/** @throws {StateError} if the format is another one, or the data is damaged */
export function readHead(database: Database, file: string): StateHead {
  const get = readMetaRows(database, metaRowChecksum, (problem) => damaged(file, problem));
  const format = Number(get("format"));
  if (format !== FORMAT) throw otherFormat(file, format);
  const membership = JSON.parse(get("membership")) as Membership;
  return {
    at: { index: Number(get("index")), term: Number(get("term")), membership },
    machine: { revision: Number(get("revision")), clock: Number(get("clock")), compactedTo: Number(get("compacted_to")) },
    count: Number(get("count")),
    sum: Number(get("sum")),
  };
}

export function otherFormat(file: string, format: number): StateError {
  return new StateError(
    "format",
    `${file} has format ${format}, but this version reads format ${FORMAT}. Use the version that wrote it, or a newer one.`,
  );
}

function metaRowChecksum(key: string, value: string): number {
  return crc32(`${key}\n${value}`);
}
