import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import { lockFolder } from "../../../core/storage/data-folder/folder-lock.ts";
import { folderOf, linkedVersion } from "../../versions/installation.ts";
import { readTrial } from "../../versions/trial-state.ts";
import { CommandFailure } from "../command-failure.ts";
import type { Gateway } from "./gateway.ts";
import { removeUnused, type Source } from "./install.ts";
import { activate, activeVersion, setFallback } from "./links.ts";

export interface UpgradeOptions {
  readonly installation: string;
  readonly source: Source;
  readonly gateway: Gateway;
  readonly report: (progress: string) => void;
}

/**
 * Completes an interrupted upgrade, and lets the gateway run a version. Returns false if it already does.
 *
 * @throws CommandFailure
 */
export async function upgrade(options: UpgradeOptions): Promise<boolean> {
  const { installation, source, gateway, report } = options;
  const versions = join(installation, "versions");
  const unlock = await lock(versions);
  try {
    const wasUnfinished = await switchOver(options);
    const running = await activeVersion(installation);
    if (folderOf(running)?.endsWith(source.hash)) return wasUnfinished;
    await removeUnused(installation);
    report(`Installing ${source.hash} beside the running version.`);
    const time = new Date().toISOString().replace(/\.\d+|\D/g, "");
    const root = await source.install(join(versions, `${time}-${source.hash}`));
    report("Checking it.");
    await gateway.check(root);
    await setFallback(installation, running);
    await activate(installation, root);
    return await switchOver(options);
  } finally {
    await removeUnused(installation).finally(unlock);
  }
}

/** Restarts the gateway unless it has tried the current version, and links the version that runs then. Returns whether that is new. */
async function switchOver({ installation, gateway, report }: UpgradeOptions): Promise<boolean> {
  const fallback = linkedVersion(installation, "fallback");
  if (fallback === null) return false;
  const root = linkedVersion(installation, "current") ?? installation;
  if (root === fallback) return setFallback(installation, null).then(() => false);
  await activate(installation, root);
  report("Switching.");
  const rejection = (await readTrial(gateway.dataDir, root)) === null ? await gateway.restart(root) : null;
  const state = await readTrial(gateway.dataDir, root);
  // The previous version would find migrated data.
  if (state === "trying") throw new CommandFailure("The new version is still starting. When the gateway runs, repeat this command.");
  if (state !== "started") await activate(installation, fallback);
  await setFallback(installation, null);
  if (state === "started") return true;
  const hint = state === null ? `, and check that it runs from ${installation}` : "";
  const reason = rejection ?? `The new version has not started. See the gateway's log${hint}.`;
  throw new CommandFailure(`${reason}\nThe gateway runs the previous version.`);
}

async function lock(versions: string): Promise<() => void> {
  await mkdir(versions, { recursive: true });
  await writeFile(join(versions, ".gitignore"), "*\n");
  try {
    return lockFolder(versions);
  } catch (error) {
    throw error instanceof StorageError ? new CommandFailure("Another upgrade of this installation is running.") : error;
  }
}
