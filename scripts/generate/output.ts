import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { filesBelow, readOrNull } from "./files.ts";

/** Folders that contain only generated files. Other files in them are removed. */
export const GENERATED_FOLDERS = [
  "generated",
  "clients/typescript/src/generated",
  "clients/concordance/src/generated",
  "packages/rooms/src/generated",
  "clients/python/src/diminuendo/_generated",
  "clients/java/src/generated",
];

/** Writes changed files. Returns their number. */
export function writeFiles(root: string, files: ReadonlyMap<string, string>): number {
  let changed = 0;
  for (const [path, content] of files) {
    if (readOrNull(join(root, path))?.equals(Buffer.from(content))) continue;
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), content);
    changed++;
  }
  return changed;
}

/** Lists the changes that `writeFiles` would make, one line each. */
export function differences(root: string, files: ReadonlyMap<string, string>): string[] {
  return [...files].flatMap(([path, content]) => {
    const present = readOrNull(join(root, path));
    if (present === null) return [`missing: ${path}`];
    return present.equals(Buffer.from(content)) ? [] : [`differs: ${path}`];
  });
}

/** Removes the files that are no longer generated. Returns their number. */
export function removeStrays(root: string, files: ReadonlyMap<string, string>): number {
  const paths = strays(root, files);
  for (const path of paths) rmSync(join(root, path));
  return paths.length;
}

/** Lists the changes that `removeStrays` would make, one line each. */
export function strayDifferences(root: string, files: ReadonlyMap<string, string>): string[] {
  return strays(root, files).map((path) => `no longer generated: ${path}`);
}

function strays(root: string, files: ReadonlyMap<string, string>): string[] {
  return GENERATED_FOLDERS.flatMap((folder) => filesBelow(root, folder)).filter((path) => !files.has(path));
}
