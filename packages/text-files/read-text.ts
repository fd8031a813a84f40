import { readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { decodeText } from "./decode-text.ts";

/**
 * Reads a text file written by a user.
 *
 * @throws TextFileError if it is not text; the file system's error if it cannot be read
 */
export async function readText(path: string): Promise<string> {
  return decodeText(await readFile(path), path);
}

/** Synchronous version of `readText`. */
export function readTextSync(path: string): string {
  return decodeText(readFileSync(path), path);
}
