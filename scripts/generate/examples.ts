import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { ROOT } from "./files.ts";

/** Example values by type name. */
export type Examples = ReadonlyMap<string, unknown>;

/**
 * Reads one example of every type that has some. Files in the subfolders of `JournalData` are parts of its example.
 *
 * @param folder contains a folder per type
 * @param name file name of the example
 */
export function readExamples(folder: string, name: string): Examples {
  const examples = new Map<string, unknown>();
  const parts = existsSync(join(folder, "JournalData")) ? readdirSync(join(folder, "JournalData")) : [];
  const paths = [...readdirSync(folder), ...parts.map((part) => `JournalData/${part}`)].map((path) => `${path}/${name}.json`);
  for (const path of paths.filter((one) => existsSync(join(folder, one))).sort()) {
    const [type = ""] = path.split("/");
    const value = readJson(join(folder, path));
    examples.set(type, examples.has(type) ? Object.assign({}, examples.get(type), value) : value);
  }
  return examples;
}

function readJson(path: string): unknown {
  try {
    return JSON.parse(readFileSync(path, "utf8"));
  } catch (error) {
    const { message } = error as Error;
    const position = /\(line (\d+) column (\d+)\)/.exec(message)?.slice(1) ?? [];
    throw new Error(`${[relative(ROOT, path), ...position].join(":")} - error: ${message}`);
  }
}
