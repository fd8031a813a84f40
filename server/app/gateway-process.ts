import { randomUUID } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { nullIfMissing } from "../files/workspace/workspace-path.ts";

/** Name of the file in the data folder that has the ID of the gateway's process, and an ID of its start. */
const FILE = "process";

/** Records this process for commands on the same host. Call it once the process handles signals. */
export function recordProcess(dataDir: string): Promise<void> {
  return writeFile(join(dataDir, FILE), `${process.pid} ${randomUUID()}\n`);
}

/** Returns the record of the gateway that started last on a data folder; null if there is none. */
export function readProcess(dataDir: string): Promise<string | null> {
  return readFile(join(dataDir, FILE), "utf8").catch(nullIfMissing);
}
