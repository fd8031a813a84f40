import { type Dirent, lstatSync, readlinkSync, type Stats } from "node:fs";
import { readdir } from "node:fs/promises";
import { join, resolve, sep } from "node:path";
import type { MountStep } from "./mount-plan.ts";

/** Maximum number of symbolic links in a path, as in Linux. */
const MAX_SYMLINKS = 40;

export interface ResolvedPath {
  /** The path without symbolic links. */
  readonly real: string;
  readonly stats: Stats;
  /** Steps that create the symlinks which lead to it. */
  readonly links: readonly MountStep[];
}

/** Resolves each path once, and omits those for which `resolvePath` returns null. */
export function resolveAll(paths: readonly string[]): ResolvedPath[] {
  return [...new Set(paths)].flatMap((path) => resolvePath(path) ?? []);
}

/**
 * Follows the symbolic links in an absolute path. Returns null unless it leads to a regular file or a folder: a socket or a device would
 * let programs act outside of their sandbox. Synchronous, because the thread pool would cost more than these few calls.
 */
export function resolvePath(path: string): ResolvedPath | null {
  const links: MountStep[] = [];
  const names = path.split(sep);
  let real: string = sep;
  try {
    for (let name = names.shift(); name !== undefined; name = names.shift()) {
      const next = join(real, name);
      if (!lstatSync(next).isSymbolicLink()) real = next;
      else if (links.length === MAX_SYMLINKS) return null;
      else {
        const linksTo = resolve(real, readlinkSync(next));
        links.push({ kind: "link", target: next, linksTo });
        names.unshift(...linksTo.split(sep));
        real = sep;
      }
    }
    const stats = lstatSync(real);
    return stats.isFile() || stats.isDirectory() ? { real, stats, links } : null;
  } catch {
    return null;
  }
}

/** Returns the entries of a folder; none if it cannot be listed. */
export function folderEntries(folder: string): Promise<Dirent[]> {
  return readdir(folder, { withFileTypes: true }).catch(() => []);
}
