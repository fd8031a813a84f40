import { access, constants, statfs } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import type { Finding } from "../../../core/observability/finding.ts";

const MIB = 1024 * 1024;
/** Free space below which the gateway soon stops to accept input, and below which its end is in sight. */
const LOW = 100 * MIB;
const SCARCE = 1024 * MIB;

/** Checks whether the data folder can be written, and how much space it has. @param variable the one that names the folder */
export async function checkDisk(dataDir: string, variable = "DATA_DIR"): Promise<Finding> {
  const folder = resolve(dataDir);
  const existing = await existingFolder(folder);
  try {
    await access(existing, constants.W_OK | constants.X_OK);
  } catch {
    const message = `The gateway may not write to ${existing}.`;
    return { check: "disk", status: "failed", message, remedy: `Change its permissions, or set ${variable} to another folder.` };
  }
  const { bavail, bsize } = await statfs(existing);
  return spaceFinding(folder, bavail * bsize, variable);
}

/** Judges the free space of a folder. Pure. */
export function spaceFinding(folder: string, freeBytes: number, variable = "DATA_DIR"): Finding {
  const free = freeBytes < 10 * 1024 * MIB ? `${Math.floor(freeBytes / MIB)} MiB` : `${Math.floor(freeBytes / MIB / 1024)} GiB`;
  const message = `${folder} has ${free} of free space.`;
  if (freeBytes >= SCARCE) return { check: "disk", status: "ok", message };
  const remedy = `Free some space: delete sessions, or move the folder to a larger disk and set ${variable}.`;
  return { check: "disk", status: freeBytes < LOW ? "failed" : "warning", message, remedy };
}

/** Returns the folder, or the closest one above it that exists. */
async function existingFolder(folder: string): Promise<string> {
  try {
    await access(folder);
    return folder;
  } catch {
    return dirname(folder) === folder ? folder : existingFolder(dirname(folder));
  }
}
