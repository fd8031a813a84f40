import { readlinkSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { isWithin } from "../../../files/workspace/workspace-path.ts";
import { type MountStep, planMounts } from "./mount-plan.ts";
import { type ResolvedPath, resolveAll } from "./resolve-path.ts";
import { SYSTEM_FOLDERS } from "./system-files.ts";

/** The root, and the paths of the kernel. A sandbox has its own. */
export const KERNEL_PATH = /^\/((proc|sys|dev(?!\/shm\/))(\/|$)|$)/;

/** Maximum number of entries in a folder that is mounted entry by entry. Each mount delays the start. */
const MAX_MOUNTED_ENTRIES = 500;

export interface SandboxContents {
  /** Steps that apply also within a hidden folder, such as those of the workspace. */
  readonly required: readonly MountStep[];
  /** Paths that are shown read-only, unless they are hidden or belong to the kernel. */
  readonly readable: readonly ResolvedPath[];
  /** See `Isolation.hidden`. */
  readonly hidden: readonly string[];
  /** The gateway's environment. */
  readonly env: Readonly<NodeJS.ProcessEnv>;
}

/** Returns the steps that show the contents of a sandbox, and mask the hidden paths and the gateway's folders. All launchers use it. */
export function planWithMasks({ required, readable, hidden, env }: SandboxContents): Promise<MountStep[]> {
  const closed = resolveAll(hidden);
  const isAllowed = ({ real }: ResolvedPath) => !KERNEL_PATH.test(real) && !closed.some((folder) => isWithin(folder.real, real));
  const masked = [...closed, ...gatewayFolders(env)];
  return planWithoutHiddenFiles([
    ...required,
    ...readable.filter(isAllowed).flatMap((path) => bindSteps(path, false)),
    ...masked.map(({ real, stats }): MountStep => ({ kind: "hide", target: real, isFolder: stats.isDirectory() })),
  ]);
}

/** Returns the gateway's home and working folder. Unlike hidden paths, they may contain readable ones. */
export function gatewayFolders(env: Readonly<NodeJS.ProcessEnv>): ResolvedPath[] {
  return resolveAll([env["HOME"] ?? "/", process.cwd()]).filter(({ real }) => real !== "/" && !SYSTEM_FOLDERS.includes(real));
}

/** Returns the steps that show a path, with the symlinks that lead to it. */
export function bindSteps({ real, links }: ResolvedPath, isWritable: boolean): MountStep[] {
  return [...links, { kind: "bind", source: real, target: real, isWritable }];
}

/**
 * Like `planMounts`, but mounts the other entries of a folder in place of a folder with a hidden file. The kernel removes the cover of a
 * file from running sandboxes when the file is replaced, as editors and `sed -i` do.
 */
async function planWithoutHiddenFiles(steps: readonly MountStep[]): Promise<MountStep[]> {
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
