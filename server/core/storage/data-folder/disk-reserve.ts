import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { diskLevel } from "../../util/disk-level.ts";
import type { Layout } from "./layout.ts";

/* A scratch file that holds space while the disk is nearly full. Reducing a workspace has to write before it removes anything. */

export const RESERVE_BYTES = 8 * 1024 * 1024;

type Folders = Pick<Layout, "incoming">;

/** Creates the reserve if the disk is critical, unless it would take most of the remaining space. */
export async function keepReserve({ incoming }: Folders, size: number, free: number): Promise<void> {
  const path = join(incoming, "reserve");
  if (diskLevel(size, free) !== "critical" || free < 2 * RESERVE_BYTES || existsSync(path)) return;
  await mkdir(incoming, { recursive: true });
  // A file system could compress zeros.
  await writeFile(path, randomBytes(RESERVE_BYTES));
}

export function releaseReserve({ incoming }: Folders): Promise<void> {
  return rm(join(incoming, "reserve"), { force: true });
}
