import { lstatSync } from "node:fs";
import { join } from "node:path";
import type { Isolation, Mount } from "../../process/isolation.ts";

/**
 * Returns the further mounts of a sandbox whose workspace is a user's project, outer ones first. They keep programs from changing the
 * hooks and the configuration that the user's git runs. `.git` is a mount point, so that it cannot be replaced. Links are never mounted.
 */
export function projectMounts({ inPlace }: Pick<Isolation, "inPlace">, workspace: string): Mount[] {
  if (inPlace === undefined) return [];
  const mount = (path: string, isWritable: boolean): Mount[] => {
    const stats = lstatSync(path, { throwIfNoEntry: false });
    return stats?.isDirectory() || stats?.isFile() ? [{ source: path, target: path, isWritable }] : [];
  };
  const git = join(workspace, ".git");
  const isFolder = lstatSync(git, { throwIfNoEntry: false })?.isDirectory() ?? false;
  const inside = isFolder ? ["hooks", "config"].flatMap((name) => mount(join(git, name), false)) : [];
  return [...mount(inPlace.supportFolder, false), ...mount(git, isFolder), ...inside];
}
