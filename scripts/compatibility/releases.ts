import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";

/** Folder with the recorded versions. */
export const RELEASED = new URL("released/", import.meta.url);

/** Returns the names of the recorded versions that have a file. Those of a data format have no `surface.json` and `sdk.md`. */
export async function releasesWith(file: "expected.json" | "database.sql.gz" | "surface.json" | "sdk.md"): Promise<string[]> {
  return (await readdir(RELEASED)).filter((version) => existsSync(new URL(`${version}/${file}`, RELEASED)));
}
