import { globSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join, sep } from "node:path";

/** Example values by type name. */
export type Examples = ReadonlyMap<string, unknown>;

/**
 * Reads one example of every type that has some. Files in the subfolders of `JournalData` are parts of its example.
 *
 * @param folder contains a folder per type
 * @param name file name of the example
 */
export async function readExamples(folder: string, name: string): Promise<Examples> {
  const examples = new Map<string, unknown>();
  for (const path of globSync([`*/${name}.json`, `JournalData/*/${name}.json`], { cwd: folder }).sort()) {
    const [type = ""] = path.split(sep);
    const value = JSON.parse(await readFile(join(folder, path), "utf8"));
    examples.set(type, examples.has(type) ? Object.assign({}, examples.get(type), value) : value);
  }
  return examples;
}
