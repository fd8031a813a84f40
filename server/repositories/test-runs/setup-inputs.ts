/*
 * Finds the files on which a set-up depends by their access times. A list of manifests would not suffice: a set-up that builds or installs
 * the project itself would leave one attempt's code in the run of another. The calls for each file are synchronous, because promises take
 * five times as long.
 */
import { lstatSync, lutimesSync, type Stats } from "node:fs";
import { readdir, readFile, realpath } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { orElse } from "../../agents/process/process-table.ts";
import { yieldIfBusy } from "../../core/util/time-slice.ts";
import type { TreeChange } from "../../sessions/changes/tree-diff.ts";

/** Whether the set-up has read or changed it, for each file and folder that existed before. The root is `.`. */
export type SetupInputs = ReadonlyMap<string, boolean>;

/** Files that tools look up by name. Looking for a missing file leaves no trace. */
const LOOKED_UP =
  /^\.|^[^.]*$|^(setup\.py|build\.rs)$|\.config\.|\.(json|toml|ya?ml|lockb?|txt|in|cfg|ini|mod|sum|work|xml|gradle|kts|gyp|sh)$/;
/** Setuptools lists their folders, but only the runner collects them. */
const PYTHON_TEST = /(^|\/)tests?\/test_[^/]*\.py$/;
const PROBE = ".git/HEAD";

/**
 * Resets the access times in a workspace in which no program has run yet.
 *
 * @returns a function that reads them after the set-up. It returns null if the file system does not record them
 */
export async function watchInputs(workspace: string, files: readonly string[]): Promise<() => Promise<SetupInputs | null>> {
  const root = await realpath(workspace);
  const factsOf = (path: string) => orElse<Stats | null>(() => lstatSync(`${root}/${path}`), null);
  const changeTimes = new Map<string, number | undefined>();
  for (const file of [PROBE, ...files]) {
    await yieldIfBusy();
    for (let path = file; !changeTimes.has(path); path = dirname(path)) {
      const facts = factsOf(path);
      if (facts !== null) lutimesSync(`${root}/${path}`, 0, facts.mtime);
      changeTimes.set(path, factsOf(path)?.ctimeMs);
    }
  }
  await Promise.all([readFile(join(root, PROBE)), readdir(join(root, dirname(PROBE)))]);
  if (!factsOf(PROBE)?.atimeMs || !factsOf(dirname(PROBE))?.atimeMs) return async () => null;
  return async () => {
    const inputs = new Map<string, boolean>();
    for (const [path, changedAt] of changeTimes) {
      await yieldIfBusy();
      const facts = factsOf(path);
      inputs.set(path, facts?.atimeMs !== 0 || (!facts.isDirectory() && facts.ctimeMs !== changedAt));
    }
    return inputs;
  };
}

/** Whether a change needs a new checkout: that of a symlink, a submodule or the settings of git. Pure. */
export function affectsCheckout({ path, before, after }: TreeChange): boolean {
  return basename(path).startsWith(".git") || [before, after].some((file) => file !== null && !file.mode.startsWith("100"));
}

/** Whether a set-up could have another result after a change. Pure. */
export function affectsSetup(inputs: SetupInputs, { path, before, after }: Omit<TreeChange, "bytes">): boolean {
  if (before !== null && inputs.get(path) !== false) return true;
  if ((before !== null && after !== null) || PYTHON_TEST.test(path)) return false;
  return LOOKED_UP.test(basename(path)) || inputs.get(foldersOf(path).find((folder) => inputs.has(folder)) ?? ".") !== false;
}

/** Returns the folders that contain a path, the innermost first. */
function foldersOf(path: string): string[] {
  const folder = dirname(path);
  return folder === path ? [] : [folder, ...foldersOf(folder)];
}
