/* The checkouts of the submodules in a workspace. Git never gets their configuration for a command that could run its programs. */
import { hash } from "node:crypto";
import { rename } from "node:fs/promises";
import { join, posix } from "node:path";
import { pathText } from "../../core/util/byte-path.ts";
import { namesIn } from "../../core/util/files.ts";
import { removeTreeInside, statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { nullIfOutside, readInside, resolveInside, withFolder } from "../../files/workspace/workspace-path.ts";
import type { Checkpoint } from "./checkpoint.ts";
import { configVariables, Git, GitError, NO_HOOKS, REFLOG_COMMITTER, returnGitError } from "./git.ts";
import type { GitPlace } from "./git-sandboxes.ts";
import { fields, MAX_COPIED_BYTES, openWorkTree, updateIndex } from "./work-tree.ts";

export interface SubmoduleCheckout {
  /** Path of its git directory in the workspace. */
  readonly gitFolder: string;
  /** Git on its files, index and objects. See `openWorkTree`. */
  readonly files: Git;
  /** Git for its refs only. */
  readonly refs: Git;
}

/** Maximum depth of submodules within submodules. A repository can contain itself. */
export const MAX_SUBMODULE_DEPTH = 5;
/** File of a restored repository with the commits that its submodules were checked out at, until the clone has checked them out. */
export const WORKING_COMMITS = ".git/working-submodules";
/** Folder with the checkouts that an update has removed or is about to add. A restore moves them to their empty folders. */
const SPARE_CHECKOUTS = ".git/spare-submodules";
const MAX_GIT_FILE_BYTES = 8192;

/** Returns the path of the git directory of a submodule in the workspace; null if it is not checked out. */
export async function submoduleGitFolder(workspace: string, path: string): Promise<string | null> {
  const named = /^gitdir: (.+)/.exec(String(await readInside(workspace, `${path}/.git`, MAX_GIT_FILE_BYTES)))?.[1];
  const folder = posix.relative(workspace, posix.resolve(workspace, path, named ?? ".git"));
  return folder.split("/")[0] === ".." || (await resolveInside(workspace, folder)) === null ? null : folder;
}

/** Returns null if a submodule is not checked out, or if its path has a symlink. */
export async function openCheckout(place: GitPlace, path: string): Promise<SubmoduleCheckout | null> {
  const { sandbox, workspace } = place;
  const isReal = async (folder: string) =>
    (await withFolder(workspace, folder, {}, async (_, real) => real).catch(nullIfOutside)) === folder;
  const gitFolder = (await isReal(path)) ? await submoduleGitFolder(workspace, path).catch(nullIfOutside) : null;
  if (gitFolder === null || gitFolder === ".git" || !(await isReal(`${gitFolder}/objects`))) return null;
  const [root, folder] = [join(workspace, path), join(workspace, gitFolder)];
  const files = (await openWorkTree(place, root)).with({
    GIT_INDEX_FILE: join(folder, "index"),
    GIT_OBJECT_DIRECTORY: join(folder, "objects"),
    ...configVariables([["lfs.storage", join(folder, "lfs")]]),
  });
  const refs = new Git(sandbox, root, { GIT_DIR: folder, GIT_ALLOW_PROTOCOL: "none", ...configVariables(NO_HOOKS), ...REFLOG_COMMITTER });
  return { gitFolder, files, refs };
}

/** Returns the commits of the submodules in a tree by their paths. */
export async function submoduleCommits(git: Git, tree: string, signal: AbortSignal): Promise<Map<string, string>> {
  return commitsIn(await git.records(["ls-tree", "-r", "-d", "-z", tree], { signal }));
}

function commitsIn(entries: readonly string[]): Map<string, string> {
  const found = entries.map((entry) => /^160000 commit ([0-9a-f]{40})\t(.+)$/s.exec(entry)).filter((match) => match !== null);
  return new Map(found.map(([, commit = "", path = ""]) => [path, commit]));
}

/**
 * Moves the submodules that are checked out to the commits of a tree. Keeps their edited files, and leaves a submodule that lacks its
 * commit as it is.
 *
 * @param git has the tree
 * @param prefix path of the tree in the workspace
 */
export async function moveCheckouts(place: GitPlace, git: Git, tree: string, signal: AbortSignal, prefix = "", depth = 1): Promise<void> {
  if (depth > MAX_SUBMODULE_DEPTH || (await statWorkspaceEntry(place.workspace, `${prefix}.gitmodules`)) === null) return;
  for (const [name, commit] of await submoduleCommits(git, tree, signal)) {
    const path = prefix + name;
    await useSpareCheckout(place.workspace, path);
    const checkout = await openCheckout(place, path);
    if (checkout === null) continue;
    const result = await moveCheckout(place.workspace, path, checkout, commit, signal).catch(returnGitError);
    signal.throwIfAborted();
    if (!(result instanceof GitError)) await moveCheckouts(place, checkout.files, commit, signal, `${path}/`, depth + 1);
  }
}

/** Can be repeated after an interruption. @throws GitError */
async function moveCheckout(workspace: string, path: string, { files, refs }: SubmoduleCheckout, commit: string, signal: AbortSignal) {
  const head = await refs.text(["rev-parse", "--verify", "HEAD"], { signal });
  if (head === commit) return;
  const changes = (await files.bytes(["diff-tree", "-r", "-z", "--ignore-submodules=none", head, commit], { signal })).toString("latin1");
  await files.bytes(["update-index", "-q", "--ignore-submodules", "--refresh"], { signal });
  const edited = new Set(fields(await files.bytes(["diff-files", "-z", "--name-only", "--ignore-submodules"], { signal })));
  // Git leaves a file as it is if the index already has its new entry. A rewind has restored such files from their versions.
  const kept: string[] = [];
  for (const [, mode, id, status, name = ""] of changes.matchAll(/:\d+ (\d+) \w+ (\w+) (\w)\0([^\0]+)\0/gy)) {
    const isInTheWay = status === "A" && (await statWorkspaceEntry(workspace, `${path}/${pathText(name)}`).catch(nullIfOutside))?.isFile();
    if (edited.has(name) || isInTheWay) kept.push(`${mode} ${id}\t${name}`);
  }
  await updateIndex(files, ["--index-info"], kept, signal);
  await files.bytes(["read-tree", "-m", "-u", head, commit], { signal });
  await refs.bytes(["update-ref", "--no-deref", "-m", "restore a checkpoint", "HEAD", commit], { signal });
}

/** Returns the path in the workspace at which the checkout of a submodule waits for its folder. Pure. */
export function spareCheckout(path: string): string {
  return `${SPARE_CHECKOUTS}/${hash("sha256", path)}`;
}

/** Turns the checkout of a submodule into its spare one, and leaves an empty folder. */
export async function setCheckoutAside(workspace: string, path: string): Promise<void> {
  await removeTreeInside(workspace, spareCheckout(path));
  await moveFolder(workspace, path, spareCheckout(path));
  await withFolder(workspace, path, { createsFolders: true }, async () => undefined);
}

/** Moves the spare checkout of a submodule to its folder, if that is empty. */
export async function useSpareCheckout(workspace: string, path: string): Promise<void> {
  if (!(await statWorkspaceEntry(workspace, spareCheckout(path)).catch(nullIfOutside))?.isDirectory()) return;
  const names = await withFolder(workspace, path, {}, async (folder, real) => (real === path ? namesIn(folder.path) : null)).catch(
    nullIfOutside,
  );
  if (names?.length === 0) await moveFolder(workspace, spareCheckout(path), path);
}

async function moveFolder(workspace: string, from: string, to: string): Promise<void> {
  await withFolder(workspace, posix.dirname(from), {}, (source) =>
    withFolder(workspace, posix.dirname(to), { createsFolders: true }, (target) =>
      rename(source.entry(posix.basename(from)), target.entry(posix.basename(to))),
    ),
  );
}

/** Writes `WORKING_COMMITS` for a new repository, whose index lacks the moves of submodules that were not staged. */
export async function recordWorkingCommits(workspace: string, git: Git, { index, tree }: Checkpoint, signal: AbortSignal): Promise<void> {
  if (index === tree || (await statWorkspaceEntry(workspace, ".gitmodules")) === null) return;
  const entries = [...(await submoduleCommits(git, tree, signal))].map(([path, commit]) => `160000 commit ${commit}\t${path}\0`);
  await writeWorkspaceFile(workspace, WORKING_COMMITS, entries.join(""));
}

/** Returns the commits of `WORKING_COMMITS` by their paths. */
export async function readWorkingCommits(root: string): Promise<Map<string, string>> {
  return commitsIn(String((await readInside(root, WORKING_COMMITS, MAX_COPIED_BYTES)) ?? "").split("\0"));
}
