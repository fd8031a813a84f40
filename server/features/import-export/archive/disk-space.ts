import { existsSync, lstatSync, readdirSync, statfsSync } from "node:fs";
import { join } from "node:path";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";

/** Space and number of files that exports and imports leave free for the sessions that run meanwhile. */
const [RESERVE_BYTES, RESERVE_FILES] = [256 * 1024 * 1024, 20_000];

/** Whether the disk of a folder has room for further bytes beside the reserve. */
export function hasDiskSpace(folder: string, bytes = 0): boolean {
  const { bavail, bsize, files, ffree } = statfsSync(folder);
  // Some file systems have no limit on the number of files, and report 0.
  return bytes + RESERVE_BYTES <= bavail * bsize && (files === 0 || ffree >= RESERVE_FILES);
}

/** Returns the size of the files of a session that waits to be added; 0 if it has none. Does not follow symlinks. */
export function stagedBytes(staging: Layout, sessionId: string): number {
  const folders = staging.foldersOf(sessionId).filter((folder) => existsSync(folder));
  let bytes = 0;
  for (const folder of folders) {
    for (const entry of readdirSync(folder, { withFileTypes: true })) {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) folders.push(path);
      else bytes += lstatSync(path).size;
    }
  }
  return bytes;
}
