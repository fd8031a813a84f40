import { statSync } from "node:fs";
import { delimiter, join } from "node:path";

/** Returns the executable files with a name, in the order of a search path. */
export function findPrograms(name: string, path: string = process.env["PATH"] ?? ""): string[] {
  return path
    .split(delimiter)
    .map((folder) => join(folder, name))
    .filter(isExecutable);
}

/** Returns the first program on the `PATH` that has one of the names, which are tried in order; or null. */
export function onPath(...names: string[]): string | null {
  return names.flatMap((name) => findPrograms(name))[0] ?? null;
}

function isExecutable(file: string): boolean {
  try {
    const facts = statSync(file);
    return facts.isFile() && (facts.mode & 0o111) !== 0;
  } catch {
    return false;
  }
}
