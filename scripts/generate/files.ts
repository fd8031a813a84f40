import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/* The generator reads synchronously: for thousands of small files, the thread pool takes several times the CPU time. */

/** Folder of the repository. */
export const ROOT = fileURLToPath(new URL("../../", import.meta.url));

/** Folders of tools: installed packages, and Python's bytecode. */
const SKIPPED = new Set(["node_modules", "__pycache__"]);

/** Files that do not affect the output: tests, documentation and build output. */
const IRRELEVANT = /\.test\.|\/(test|e2e)\/|(?<!^spec\/(?:rest|core)\/.*)\.md$|^spec\/protocol\/dist\//;

/** Lists the files in a folder and its subfolders, by path in the repository. */
export function filesBelow(root: string, folder: string): string[] {
  if (!existsSync(join(root, folder))) return [];
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    if (entry.isFile()) return [`${folder}/${entry.name}`];
    return entry.isDirectory() && !SKIPPED.has(entry.name) ? filesBelow(root, `${folder}/${entry.name}`) : [];
  });
}

/** Returns a hash of the names and contents of those files that can affect the output. */
export function hashOfSources(root: string, paths: readonly string[]): string {
  const hash = createHash("sha256");
  for (const path of paths.filter((one) => !IRRELEVANT.test(one)).sort()) hash.update(`${path}\n`).update(readFileSync(join(root, path)));
  return hash.digest("hex");
}

/** Returns the content of a file; null if it does not exist. */
export function readOrNull(path: string): Buffer | null {
  try {
    return readFileSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return null;
    throw error;
  }
}
