import { readdir, readFile } from "node:fs/promises";

/** Turns the error for a file that does not exist into null, and throws all others. */
export function nullIfAbsent(error: NodeJS.ErrnoException): null {
  if (error.code !== "ENOENT") throw error;
  return null;
}

/** Returns the names in a folder; none if it does not exist. */
export async function namesIn(folder: string): Promise<string[]> {
  return (await readdir(folder).catch(nullIfAbsent)) ?? [];
}

/** Returns the text of a file; null if there is none. */
export function readIfExists(path: string): Promise<string | null> {
  return readFile(path, "utf8").catch(nullIfAbsent);
}
