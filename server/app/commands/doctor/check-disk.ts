import { statfs } from "node:fs/promises";
import { resolve } from "node:path";
import { closestExisting, writeProblemOf } from "../../../../packages/event-log/folder-access.ts";
import type { Finding } from "../../../core/observability/finding.ts";
import { folderRemedy } from "../../bootstrap.ts";

const MIB = 1024 * 1024;
/** Free space below which the gateway soon stops to accept input, and below which its end is in sight. */
const LOW = 100 * MIB;
const SCARCE = 1024 * MIB;

/** Checks whether the data folder can be written, and how much space it has. @param variable the one that names the folder */
export async function checkDisk(dataDir: string, variable = "DATA_DIR"): Promise<Finding> {
  const folder = resolve(dataDir);
  const message = writeProblemOf(folder);
  if (message !== null) return { check: "disk", status: "failed", message, remedy: folderRemedy(variable) };
  const { bavail, bsize } = await statfs(closestExisting(folder));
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
