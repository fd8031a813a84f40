import { mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join, relative } from "node:path";

/** Folder in which Python caches bytecode. */
const BYTECODE = "__pycache__";

/** Folders that contain only generated files. Other files in them are removed. */
const OWNED = [
  "generated",
  "clients/typescript/src/generated",
  "clients/concordance/src/generated",
  "clients/python/src/diminuendo/_generated",
];

/** Content of a generated file. Only fonts are binary. */
export type Content = string | Uint8Array;

/** Writes changed files and removes obsolete ones. Returns their number. */
export async function writeFiles(root: string, files: ReadonlyMap<string, Content>): Promise<number> {
  let changed = 0;
  for (const [path, content] of files) {
    if ((await readOrNull(join(root, path)))?.equals(Buffer.from(content))) continue;
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), content);
    changed++;
  }
  for (const path of await strays(root, files)) {
    await rm(join(root, path));
    changed++;
  }
  return changed;
}

/** Lists the changes that `writeFiles` would make, one line each. */
export async function differences(root: string, files: ReadonlyMap<string, Content>): Promise<string[]> {
  const found: string[] = [];
  for (const [path, content] of files) {
    const present = await readOrNull(join(root, path));
    if (present === null) found.push(`missing: ${path}`);
    else if (!present.equals(Buffer.from(content))) found.push(`differs: ${path}`);
  }
  return [...found, ...(await strays(root, files)).map((path) => `no longer generated: ${path}`)];
}

async function strays(root: string, files: ReadonlyMap<string, Content>): Promise<string[]> {
  const present = await Promise.all(OWNED.map((folder) => filesBelow(root, folder)));
  return present.flat().filter((path) => !files.has(path));
}

async function filesBelow(root: string, folder: string): Promise<string[]> {
  const entries = await readdir(join(root, folder), { recursive: true, withFileTypes: true }).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return [];
    throw error;
  });
  return entries
    .filter((entry) => entry.isFile() && !entry.parentPath.endsWith(BYTECODE))
    .map((entry) => relative(root, join(entry.parentPath, entry.name)).replaceAll("\\", "/"));
}

async function readOrNull(path: string): Promise<Buffer | null> {
  return readFile(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return null;
    throw error;
  });
}
