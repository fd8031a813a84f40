import { statfsSync } from "node:fs";

/** Space and number of files that exports and imports leave free for the sessions that run meanwhile. */
const [RESERVE_BYTES, RESERVE_FILES] = [256 * 1024 * 1024, 20_000];

/** Whether the disk of a folder has room for further bytes beside the reserve. */
export function hasDiskSpace(folder: string, bytes = 0): boolean {
  const { bavail, bsize, files, ffree } = statfsSync(folder);
  // Some file systems have no limit on the number of files, and report 0.
  return bytes + RESERVE_BYTES <= bavail * bsize && (files === 0 || ffree >= RESERVE_FILES);
}
