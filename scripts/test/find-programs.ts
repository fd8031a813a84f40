import { statSync } from "node:fs";
import { delimiter, join } from "node:path";

/** Returns the executable files with a name, in the order of a search path. */
export function findPrograms(name: string, path: string = process.env["PATH"] ?? ""): string[] {
  return path
    .split(delimiter)
    .map((folder) => join(folder, name))
    .filter(isExecutable);
}

function isExecutable(file: string): boolean {
  try {
    const facts = statSync(file);
    return facts.isFile() && (facts.mode & 0o111) !== 0;
  } catch {
    return false;
  }
}
