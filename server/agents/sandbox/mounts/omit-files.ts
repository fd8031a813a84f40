import { readlinkSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type MountStep, planMounts } from "./mount-plan.ts";

/** Maximum number of entries in a folder that is mounted entry by entry. Each mount delays the start. */
const MAX_MOUNTED_ENTRIES = 500;

/**
 * Like `planMounts`, but mounts the other entries of a folder in place of a folder with a hidden file. The kernel removes the cover of a
 * file from running sandboxes when the file is replaced, as editors and `sed -i` do.
 */
export async function planWithoutHiddenFiles(steps: readonly MountStep[]): Promise<MountStep[]> {
  const covered = planMounts(steps).filter((step) => step.kind === "hide" && !step.isFolder);
  const hidden = steps.flatMap(({ kind, target }) => (kind === "hide" ? [target] : []));
  let replaced = steps;
  // Outer folders come first, because their entries include the inner ones.
  for (const folder of new Set(covered.map(({ target }) => dirname(target)).sort())) {
    const entries = (await entrySteps(folder))?.filter(({ target }) => !hidden.includes(target));
    if (entries === undefined) continue;
    replaced = [...replaced.filter(({ target }) => target !== folder), { kind: "hide", target: folder, isFolder: true }, ...entries];
  }
  return planMounts(replaced);
}

/** Returns null if the folder cannot be listed, or has too many entries. */
async function entrySteps(folder: string): Promise<MountStep[] | null> {
  try {
    const entries = await readdir(folder, { withFileTypes: true });
    if (entries.length > MAX_MOUNTED_ENTRIES) return null;
    return entries.flatMap((entry): MountStep[] => {
      const target = join(folder, entry.name);
      if (entry.isSymbolicLink()) return [{ kind: "link", target, linksTo: readlinkSync(target) }];
      return entry.isFile() || entry.isDirectory() ? [{ kind: "bind", source: target, target, isWritable: false }] : [];
    });
  } catch {
    return null;
  }
}
