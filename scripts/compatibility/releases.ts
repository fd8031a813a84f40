import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import type { TenantData } from "./read-data.ts";

/** Folder with the recorded versions. */
export const RELEASED = new URL("released/", import.meta.url);
/** Value of `ENCRYPTION_KEYS` in recorded clusters with a bucket. */
export const RECORDED_KEYS = `recorded:${Buffer.alloc(32).toString("base64")}`;

/** Time in ms between the last recorded event and the start of the gateway that opens the data. */
const DOWNTIME_MS = 3_600_000;

/** Returns the names of the recorded versions that have a file. */
export async function releasesWith(file: "expected.json" | "database.sql.gz" | "bucket.sql.gz" | "team.json"): Promise<string[]> {
  return (await readdir(RELEASED)).filter((version) => existsSync(new URL(`${version}/${file}`, RELEASED)));
}

/** The data folder of a gateway, the shared folder of a cluster, or the data folder and the repository of a team. */
type RecordedFolder = "folder" | "files" | "team-folder" | "team-repository";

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

/** Returns the values that a version has read from its data. */
export async function recordedValues(version: string, file = "expected.json"): Promise<TenantData> {
  return JSON.parse(await readFile(new URL(`${version}/${file}`, RELEASED), "utf8")) as TenantData;
}

/** Returns the offset in ms that sets a clock to shortly after a recording. A week later, its unused uploads have expired. */
export function clockOffset({ sessions }: TenantData): number {
  const times = Object.values(sessions).flatMap(({ events = [] }) => events.map((event) => (event as { ts: number }).ts));
  return Math.max(...times) + DOWNTIME_MS - Date.now();
}
