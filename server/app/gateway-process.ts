import { randomUUID } from "node:crypto";
import { readFile, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { replaceFile } from "../core/util/durable-files.ts";
import { nullIfMissing } from "../files/workspace/workspace-path.ts";

/** Name of the file in the data folder that has the ID of the gateway's process, an ID of its start, its URL and its version. */
const FILE = "process";
/** Name of that file after `diminuendo stop`. */
const STOPPED = "stopped-process";
/** Name of the file that explains why the gateway has rejected a restart. */
const REJECTION = "restart-rejected";
/** Last sentence of `diminuendo restart` after a rejection. */
export const KEEPS_RUNNING = "The gateway keeps running with its previous configuration.";

/** Records this process for commands on the same host. Call it once the process handles signals. */
export function recordProcess(dataDir: string, { url, version }: RecordedGateway): Promise<void> {
  return replaceFile(join(dataDir, FILE), `${process.pid} ${randomUUID()} ${url} ${version}\n`);
}

export interface RecordedGateway {
  readonly url: string;
  readonly version: string;
}

/** Returns the gateway that started last on a data folder; null if there is none. */
export async function readGateway(dataDir: string): Promise<RecordedGateway | null> {
  return gatewayIn(await readProcess(dataDir));
}

/** Like `readGateway`, also after `markStopped`. */
export async function readEarlierGateway(dataDir: string): Promise<RecordedGateway | null> {
  return (await readGateway(dataDir)) ?? gatewayIn(await readFile(join(dataDir, STOPPED), "utf8").catch(nullIfMissing));
}

/** Records that the user has stopped the gateway, so that commands no longer use its URL. */
export async function markStopped(dataDir: string): Promise<void> {
  await rename(join(dataDir, FILE), join(dataDir, STOPPED)).catch(nullIfMissing);
}

function gatewayIn(record: string | null): RecordedGateway | null {
  const [, , url, version] = record?.split(/\s/) ?? [];
  return url && version ? { url, version } : null;
}

/** Removes the record of a gateway that has exited. */
export function forgetProcess(dataDir: string): Promise<void> {
  return rm(join(dataDir, FILE), { force: true });
}

/** Returns the record of the gateway that started last on a data folder; null if there is none. */
export function readProcess(dataDir: string): Promise<string | null> {
  return readFile(join(dataDir, FILE), "utf8").catch(nullIfMissing);
}

/** Records why this process has rejected a restart, for the command that has requested it. */
export function recordRejectedRestart(dataDir: string, problems: string): Promise<void> {
  return replaceFile(join(dataDir, REJECTION), problems);
}

/** Returns and removes the record of a rejected restart; null if there is none. */
export async function takeRejectedRestart(dataDir: string): Promise<string | null> {
  const problems = await readFile(join(dataDir, REJECTION), "utf8").catch(nullIfMissing);
  if (problems !== null) await rm(join(dataDir, REJECTION), { force: true });
  return problems;
}
