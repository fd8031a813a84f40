import { lstatSync } from "node:fs";
import { join } from "node:path";
import type { Isolation, Mount } from "../../process/isolation.ts";
import { folderEntries } from "./resolve-path.ts";

/** Entries of a git directory that name programs, or another git directory. */
const PROTECTED: ReadonlySet<string> = new Set(["hooks", "config", "config.worktree", "commondir"]);
/** Entries of a git directory that contain others. */
const NESTING: ReadonlySet<string> = new Set(["modules", "worktrees"]);
/** Number of mounts or folders below `.git` at which the search ends. Each mount slows down the start of a sandbox. */
const MAX_ENTRIES = 512;

/**
 * Returns the further mounts of a sandbox whose workspace is a user's project, outer ones first. They keep programs from changing the
 * hooks and the configuration that the user's git runs. `.git` is a mount point, so that it cannot be replaced. Symlinks are never mounted.
 */
export async function projectMounts({ inPlace }: Pick<Isolation, "inPlace">, workspace: string): Promise<Mount[]> {
  if (inPlace === undefined) return [];
  const git = join(workspace, ".git");
  const stats = lstatSync(git, { throwIfNoEntry: false });
  const ofGit = stats?.isDirectory() ? [mount(git, true), ...(await protectedPaths(git)).map((path) => mount(path, false))] : [];
  return [mount(inPlace.supportFolder, false), ...(stats?.isFile() ? [mount(git, false)] : ofGit)];
}

function mount(path: string, isWritable: boolean): Mount {
  return { source: path, target: path, isWritable };
}

/** Returns the protected entries of a git directory, and then those of its submodules and linked worktrees. */
async function protectedPaths(git: string): Promise<string[]> {
  const paths: string[] = [];
  const folders = [git];
  for (const folder of folders) {
    if (paths.length > MAX_ENTRIES || folders.length > MAX_ENTRIES) break;
    const entries = await folderEntries(folder);
    // The name of a submodule may have slashes.
    const isGit = folder === git || entries.some((entry) => entry.name === "HEAD" && entry.isFile());
    for (const entry of entries) {
      if (isGit && PROTECTED.has(entry.name) && (entry.isFile() || entry.isDirectory())) paths.push(join(folder, entry.name));
      else if (entry.isDirectory() && (!isGit || NESTING.has(entry.name))) folders.push(join(folder, entry.name));
    }
  }
  return paths;
}
