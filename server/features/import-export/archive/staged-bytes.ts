import { existsSync, lstatSync, readdirSync } from "node:fs";
import { join } from "node:path";
import type { Layout } from "../../../core/storage/layout.ts";

/** Returns the size of the files of a session that waits to be added; 0 if it has none. Does not follow links. */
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
