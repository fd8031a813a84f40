import { isWithin } from "../../../files/workspace/workspace-path.ts";
import type { MountStep } from "./mount-plan.ts";
import { planWithoutHiddenFiles } from "./omit-files.ts";
import { type ResolvedPath, resolveAll } from "./resolve-path.ts";
import { SYSTEM_FOLDERS } from "./system-files.ts";

/** The root, and the paths of the kernel. A sandbox has its own. */
export const KERNEL_PATH = /^\/((proc|sys|dev(?!\/shm\/))(\/|$)|$)/;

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

/** Returns the steps that show a path, with the links that lead to it. */
export function bindSteps({ real, links }: ResolvedPath, isWritable: boolean): MountStep[] {
  return [...links, { kind: "bind", source: real, target: real, isWritable }];
}
