import { open, rm, statfs } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";

/** Space that a node needs to start: twice the size that its log allocates. */
const NEEDED_BYTES = 8 * 1024 * 1024;
const CHUNK = Buffer.alloc(1024 * 1024);
const INTERVAL_MS = 2_000;
const PROBE = "room.tmp";

/** Resolves when a folder has enough space for a node to start. */
export async function waitForDiskSpace(folder: string, stopped: AbortSignal): Promise<void> {
  while (!stopped.aborted && !(await hasDiskSpace(folder))) await delay(INTERVAL_MS, undefined, { signal: stopped }).catch(() => undefined);
}

/** Quotas and limits are visible only to a write. */
async function hasDiskSpace(folder: string): Promise<boolean> {
  const path = join(folder, PROBE);
  try {
    const { bavail, bsize } = await statfs(folder);
    if (bavail * bsize < NEEDED_BYTES) return false;
    const file = await open(path, "w");
    try {
      for (let written = 0; written < NEEDED_BYTES; written += CHUNK.length) await file.write(CHUNK);
      await file.sync();
    } finally {
      await file.close();
    }
    return true;
  } catch {
    return false;
  } finally {
    await rm(path, { force: true }).catch(() => undefined);
  }
}
