import type { Stats } from "node:fs";
import { lstat, opendir, stat, statfs } from "node:fs/promises";
import { join } from "node:path";
import { setImmediate as nextTick } from "node:timers/promises";
import { OpenFolder } from "../../../core/util/open-folder.ts";
import { CLOCK_LAG_MS } from "../../../files/workspace/open-file.ts";
import { numberAfter, readProc, statFields, unlinkedFiles } from "../../process/process-table.ts";
import { ALLOWANCE, type ProcessCounters, reaches, type Sample, type Space, TICK_ACTIVITY } from "./disk-account.ts";
import type { TreeProcess } from "./process-tree.ts";

/** Bytes of the reserve for which one inode is reserved, as in ext4, and the largest share of all inodes. */
const INODE_RESERVE = { bytes: 16 * 1024, share: 0.1 };
/** Maximum number of entries that a search reads. */
const MAX_ENTRIES = 200_000;
/** Positions in `statFields` of the page faults and CPU times of a process and of its reaped children. */
const FAULTS = [7, 8];
const TIMES = [11, 12, 13, 14];

/** Returns the space that a file system has left; null if the folder is gone. */
export function freeSpace(folder: string): Promise<Space | null> {
  return statfs(folder).then(
    ({ bavail, bsize, ffree }) => ({ bytes: bavail * bsize, inodes: ffree }),
    () => null,
  );
}

/** Returns the reserve of a file system, with the inodes that belong to it. Some file systems have no limit of inodes, and report 0. */
export async function reserveOf(folder: string, bytes: number): Promise<Space> {
  const { files } = await statfs(folder);
  return { bytes, inodes: Math.floor(Math.min(bytes / INODE_RESERVE.bytes, files * INODE_RESERVE.share)) };
}

export function sampleOf(tree: readonly TreeProcess[]): Sample {
  const sample = new Map<number, ProcessCounters>();
  for (const { pid, parent, isZombie } of tree) {
    const io = isZombie ? "" : readProc(`${pid}/io`);
    const fields = statFields(readProc(`${pid}/stat`));
    if (fields.length === 1 || fields[0] === "X" || (io === "" && fields[0] === "Z")) continue;
    const total = (positions: number[]) => positions.reduce((sum, position) => sum + Number(fields[position]), 0);
    const written = numberAfter(io, "write_bytes:");
    sample.set(pid, {
      parent,
      // Without accounting in the kernel, nobody hides the counter.
      written: written === undefined ? (readProc("self/io") === "" ? 0 : null) : written - (numberAfter(io, "cancelled_write_bytes:") ?? 0),
      activity: total(FAULTS) + total(TIMES) * TICK_ACTIVITY,
    });
  }
  return sample;
}

/** Returns the processes that keep more than the allowance in deleted files of a device, which have changed since a time. */
export async function holdersOfDeletedFiles(tree: readonly TreeProcess[], device: number, since: number): Promise<TreeProcess[]> {
  const holders: TreeProcess[] = [];
  for (const process of tree) {
    const files = unlinkedFiles(process.path).filter((file) => file.dev === device && file.ctimeMs >= since - CLOCK_LAG_MS);
    if (files.reduce((sum, { blocks }) => sum + blocks * 512, 0) >= ALLOWANCE.bytes) holders.push(process);
    // All descriptors of a sandbox can take seconds.
    await nextTick();
  }
  return holders;
}

/** Returns whether more than the allowance was created in folders since a time. Follows no symlinks, and reads no file. */
export async function hasGrown(folders: readonly string[], since: number): Promise<boolean> {
  const created = { bytes: 0, inodes: 0 };
  // The entries of a folder share its path, which can have 4 KiB.
  const pending = folders.map((path): [parent: string, name: string] => [path, ""]);
  let entries = 0;
  for (const [parent, name] of pending) {
    const path = join(parent, name);
    let folder: OpenFolder | undefined;
    try {
      folder = await OpenFolder.openUnlessLink(path);
      // A symlink has taken the place of a folder above it.
      if (folder.path !== path && name !== "") continue;
      const hasChanged = (await stat(folder.location)).ctimeMs >= since - CLOCK_LAG_MS;
      for await (const entry of await opendir(folder.location, { bufferSize: 512 })) {
        if (entry.isDirectory()) pending.push([folder.path, entry.name]);
        const stats = hasChanged ? await lstat(folder.entry(entry.name)).catch(() => null) : null;
        if (stats !== null && isCreatedSince(stats, since)) {
          created.bytes += stats.blocks * 512;
          created.inodes++;
        }
        if (reaches(created, ALLOWANCE)) return true;
        if (++entries >= MAX_ENTRIES) return false;
      }
    } catch {
      // The folder was deleted meanwhile, or cannot be read.
    } finally {
      folder?.close();
    }
  }
  return false;
}

function isCreatedSince({ birthtimeMs, ctimeMs }: Stats, since: number): boolean {
  return (birthtimeMs || ctimeMs) >= since - CLOCK_LAG_MS;
}
