import { hash } from "node:crypto";

/** Positions of the fields of an entry, in versions 2 and 3 with SHA-1. See gitformat-index(5). */
const ENTRY = { first: 12, mode: 24, user: 28, object: 40, flags: 60, path: 62 };
const EXTENDED = 0x4000;
const CHECKSUM_BYTES = 20;

/**
 * Returns an index without the times, inodes and sizes of its files, as after `git read-tree`. They are wrong on any other disk, and their
 * refresh would change every chunk. Returns an index of another format as it is. Pure.
 */
export function withoutFileFacts(index: Buffer): Buffer {
  const entries = entriesOf(index);
  if (entries === null) return index;
  const body = Buffer.from(index.subarray(0, -CHECKSUM_BYTES));
  for (const { at } of entries) body.fill(0, at, at + ENTRY.mode).fill(0, at + ENTRY.user, at + ENTRY.object);
  return Buffer.concat([body, hash("sha1", body, "buffer")]);
}

/** Returns those of some folders in which an index has no file; none for an index of another format. Pure. */
export function untrackedFolders(index: Buffer, folders: readonly string[]): string[] {
  const paths = entriesOf(index)?.map(({ start, end }) => index.toString("utf8", start, end));
  return folders.filter((folder) => paths?.every((path) => !path.startsWith(folder) || path[folder.length] !== "/"));
}

/** Returns the position of each entry, and those of its path. */
function entriesOf(index: Buffer): { at: number; start: number; end: number }[] | null {
  const body = index.subarray(0, -CHECKSUM_BYTES);
  if (body.length < ENTRY.first || ![2, 3].includes(body.readUInt32BE(4))) return null;
  if (!hash("sha1", body, "buffer").equals(index.subarray(body.length))) return null;
  const entries = [];
  for (let left = body.readUInt32BE(8), at = ENTRY.first; left > 0; left--) {
    if (at + ENTRY.path > body.length) return null;
    const start = at + ENTRY.path + (body.readUInt16BE(at + ENTRY.flags) & EXTENDED ? 2 : 0);
    const end = body.indexOf(0, start);
    if (end < 0) return null;
    entries.push({ at, start, end });
    at += (end - at + 8) & ~7;
  }
  return entries;
}
