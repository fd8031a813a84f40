import { statfs } from "node:fs/promises";

/** Free space below which a write may have failed just before, in bytes. A program that fails often removes its partial files. */
export const SPARE_BYTES = 16 * 1024 ** 2;
/** Replaces `SPARE_BYTES` if a program has reported a full disk. With more space, the report is only text, such as that of a test. */
const REPORTED_BYTES = 1024 ** 3;
/** Space that one free inode counts as. */
const BYTES_PER_INODE = 64 * 1024;
const REPORT = /no space left on device|dis[ck] quota exceeded|database or disk is full|\bENOSPC\b(?!: System limit)|\bEDQUOT\b/i;

/** Whether a message or an output reports that a disk was full. Pure. */
export function reportsFullDisk(text: string): boolean {
  return REPORT.test(text);
}

/** Returns the free bytes of a folder's disk; infinity if the folder is gone, or its file system reports no size. */
export async function freeBytes(folder: string): Promise<number> {
  const space = await statfs(folder).catch(() => null);
  if (space === null || space.blocks === 0) return Number.POSITIVE_INFINITY;
  // Some file systems have no limit of inodes, and report 0.
  return Math.min(space.bavail * space.bsize, space.files === 0 ? Number.POSITIVE_INFINITY : space.ffree * BYTES_PER_INODE);
}

/** Whether work that has just ended in a folder may have met a full disk. @param output the messages of that work */
export async function hasMetFullDisk(folder: string, output = ""): Promise<boolean> {
  return (await freeBytes(folder)) < (reportsFullDisk(output) ? REPORTED_BYTES : SPARE_BYTES);
}
