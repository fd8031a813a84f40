import { crc32 } from "node:zlib";
import type { Change } from "../change.ts";
import type { RecordCursor } from "../packed-records.ts";

/*
 * A record has four forms: a `Change`; a row of the table `records`, which is an array; on the way to the thread, many rows without
 * checksums in one flat array, which is copied twice as fast as objects; and on the way back `PackedRecords`.
 */

export type Row = [
  revision: number,
  position: number,
  op: Change["op"],
  namespace: string,
  key: string,
  value: string | null,
  version: number,
  updatedBy: string,
  updatedAt: number,
  expiresAt: number | null,
  checksum: number,
];
export type Field = Row[number];

/** Number of fields without the checksum, which is the last one. */
export const FIELDS = 10;
export const CHECKSUM = 10;

export function pushRecord(flat: Field[], change: Change): void {
  const { revision, position, op, namespace, key, value, version, updatedBy, updatedAt, expiresAt } = change;
  flat.push(revision, position, op, namespace, key, value, version, updatedBy, updatedAt, expiresAt);
}

/** Returns the row of the record at offset `at`, with its checksum. */
export function rowOf(flat: readonly Field[], at: number): Row {
  const row = flat.slice(at, at + FIELDS);
  row.push(recordChecksum(flat, at));
  return row as Row;
}

/**
 * CRC-32 of the texts of a record, seeded with a hash of its numbers. Formatting the numbers as text would take as long as
 * everything else. Any change in one half of a number changes the hash.
 */
export function recordChecksum(flat: readonly Field[], at: number): number {
  const seed = seedOf(
    flat[at] as number,
    flat[at + 1] as number,
    flat[at + 6] as number,
    flat[at + 8] as number,
    (flat[at + 9] ?? -1) as number,
  );
  return crc32(`${flat[at + 2]}\n${flat[at + 3]}\n${flat[at + 4]}\n${flat[at + 7]}\n${flat[at + 5]}`, seed);
}

/** Like `recordChecksum`, for the current record of a cursor. */
export function cursorChecksum(record: RecordCursor): number {
  return crc32(record.text, seedOf(record.revision, record.position, record.version, record.updatedAt, record.expiresAt));
}

/** @param expiresAt -1 if the entry does not expire */
function seedOf(revision: number, position: number, version: number, updatedAt: number, expiresAt: number): number {
  return mix(mix(mix(mix(mix(0, revision), position), version), updatedAt), expiresAt) >>> 0;
}

/** Mixes the upper and then the lower half of an integer into a 32-bit hash. */
function mix(mixture: number, number: number): number {
  return Math.imul(Math.imul(mixture ^ Math.floor(number / 2 ** 32), 0x9e3779b1) ^ (number | 0), 0x85ebca6b);
}
