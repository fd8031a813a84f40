import { existsSync, readFileSync, statfsSync } from "node:fs";

const SHARED_MEMORY = "/dev/shm";
const MIN_FREE_BYTES = 4 * 2 ** 30;

/**
 * Returns a folder in memory that can hold the files of a test run and run its scripts, or null. A sync there takes a tenth of the time,
 * and a killed process leaves the same files as on a disk.
 */
export function memoryFolder(): string | null {
  if (!existsSync("/proc/mounts")) return null;
  const mounts = readFileSync("/proc/mounts", "utf8").split("\n");
  const mount = mounts.findLast((line) => line.includes(` ${SHARED_MEMORY} tmpfs rw`));
  if (mount === undefined || mount.includes("noexec")) return null;
  const { bavail, bsize } = statfsSync(SHARED_MEMORY);
  return bavail * bsize >= MIN_FREE_BYTES ? SHARED_MEMORY : null;
}
