import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { fileURLToPath } from "node:url";

/** Folder with the recorded versions. */
export const RELEASED = new URL("released/", import.meta.url);

/** Returns the names of the recorded versions that have a file. Those of a data format have no `surface.json` and `sdk.md`. */
export async function releasesWith(file: "expected.json" | "database.sql.gz" | "surface.json" | "sdk.md"): Promise<string[]> {
  return (await readdir(RELEASED)).filter((version) => existsSync(new URL(`${version}/${file}`, RELEASED)));
}

/** The data folder of a gateway, or the shared folder of a cluster. */
type RecordedFolder = "folder" | "files";

/** Records a folder of a version as an archive. */
export function packFolder(version: string, name: RecordedFolder, folder: string): void {
  mkdirSync(new URL(version, RELEASED), { recursive: true });
  execFileSync("tar", ["-czf", archivePath(version, name), "--numeric-owner", "-C", folder, "."]);
}

/** Writes the files of a recorded folder into a folder. They belong to the current user, and have the current time. */
export function unpackFolder(version: string, name: RecordedFolder, folder: string): void {
  mkdirSync(folder, { recursive: true });
  execFileSync("tar", ["-xzmf", archivePath(version, name), "--no-same-owner", "-C", folder]);
}

function archivePath(version: string, name: RecordedFolder): string {
  return fileURLToPath(new URL(`${version}/${name}.tar.gz`, RELEASED));
}
