import { readFileSync, statSync } from "node:fs";
import { hostname } from "node:os";

const BOOT_ID = "/proc/sys/kernel/random/boot_id";

/** Returns the `folderId` by which a gateway recognizes a folder of its own machine; null if there is no such folder. */
export function folderIdOf(path: string): string | null {
  try {
    const stats = statSync(path, { bigint: true });
    return stats.isDirectory() ? `${machineId()}:${stats.dev}:${stats.ino}` : null;
  } catch {
    return null;
  }
}

function machineId(): string {
  try {
    return readFileSync(BOOT_ID, "utf8").trim();
  } catch {
    return hostname();
  }
}
