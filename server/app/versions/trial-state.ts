import { join } from "node:path";
import { replaceFile } from "../../core/util/durable-files.ts";
import { readIfExists, syncPath } from "../../core/util/files.ts";

/**
 * Progress of the first start of a version on a data folder. `trying`: the data may be migrated, its copy is complete, and nothing has
 * been accepted since. `failed`: the copy is back in place. `started`: the previous version must not run again.
 */
export type TrialState = (typeof STATES)[number];

const STATES = ["trying", "failed", "started"] as const;
const FILE = "upgrade";

/** Returns null if the version has not touched the data. */
export async function readTrial(dataDir: string, root: string): Promise<TrialState | null> {
  const text = await readIfExists(join(dataDir, FILE));
  return STATES.find((state) => text === `${state} ${root}\n`) ?? null;
}

export async function writeTrial(dataDir: string, root: string, state: TrialState): Promise<void> {
  await replaceFile(join(dataDir, FILE), `${state} ${root}\n`);
  await syncPath(dataDir);
}
