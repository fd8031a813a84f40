import { mkdir, rename, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { createFileOnce, replaceFile } from "./durable-files.ts";
import { namesIn, readIfExists, syncUpTo } from "./files.ts";

/** Small private text files. Each write is atomic and durable, and creates the folders that it needs. */
export interface SmallFiles {
  /** Returns null if there is no such file. */
  read(path: string): Promise<string | null>;
  /** Returns the names in a folder; none if it does not exist. */
  list(folder: string): Promise<string[]>;
  /** Creates a file unless it exists, also if several gateways try at the same time. Returns the text that it has. */
  create(path: string, text: string): Promise<string>;
  write(path: string, text: string): Promise<void>;
  /** Creates a folder with all its files at once. @param files texts by relative path */
  addFolder(folder: string, files: ReadonlyMap<string, string | Uint8Array>): Promise<void>;
  /** Removes a file or a folder, if it exists. */
  remove(path: string): Promise<void>;
}

/** The files of the file system. */
export const ON_DISK: SmallFiles = {
  read: readIfExists,
  list: namesIn,
  create: (path, text) => inFolder(path, () => createFileOnce(path, text)),
  write: (path, text) => inFolder(path, () => replaceFile(path, text)),
  addFolder: (folder, files) =>
    inFolder(folder, async () => {
      for (const [name, content] of files) {
        const path = join(`${folder}.new`, name);
        await inFolder(path, () => writeFile(path, content, { mode: 0o600, flush: true }));
      }
      await rename(`${folder}.new`, folder);
    }),
  remove: (path) => rm(path, { recursive: true, force: true }),
};

/** Creates the folders of a path, writes it, and syncs the folders that have changed. */
async function inFolder<T>(path: string, write: () => Promise<T>): Promise<T> {
  const created = await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  const result = await write();
  await syncUpTo(dirname(path), dirname(created ?? path));
  return result;
}
