import { lutimes } from "node:fs/promises";
import { join, posix } from "node:path";
import { deflateSync } from "node:zlib";
import { removeTreeInside, statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { nullIfOutside, readInside, resolveInside, withEntry } from "../../files/workspace/workspace-path.ts";
import { type Checkpoint, encodeCheckpoint, OBJECT_ID } from "./checkpoint.ts";
import { expectSuccess, type Git, GitError } from "./git.ts";
import type { GitPlace } from "./git-sandboxes.ts";
import { mergingCommits, writeConflicts } from "./merge-state.ts";
import { readHead } from "./read-head.ts";
import {
  classifyFiles,
  fields,
  MAX_COPIED_BYTES,
  OWN_GIT,
  renamedInCase,
  toBytes,
  toText,
  untrackedFiles,
  updateIndex,
} from "./work-tree.ts";

const INDEX = `${OWN_GIT}/index`;

const MAX_GIT_FILE_BYTES = 8192;
/** Maximum depth of submodules within submodules that are examined. */
const MAX_SUBMODULE_DEPTH = 5;

/**
 * Writes the objects of a checkpoint to the scratch folder. Changes nothing in the workspace.
 *
 * @param git see `openWorkTree`
 * @throws GitError
 */
export async function snapshot(place: GitPlace, git: Git, signal: AbortSignal): Promise<Checkpoint> {
  const { workspace, scratch } = place;
  const { branch, commit: head } = (await readHead(workspace)) ?? { branch: null, commit: null };
  if (branch === ".invalid") throw new GitError("The repository stores its branches as a reftable, which is not supported.");
  if (head === null && branch === null) throw new GitError("The repository is damaged: it has no valid HEAD.");
  if (head !== null && !OBJECT_ID.test(head)) throw new GitError("The repository uses SHA-256, which is not supported.");
  await copyIndex(place);
  const [staged, changes, untracked, merging] = await all([
    git.run(["write-tree", "--missing-ok"], { signal }),
    changedFiles(git, signal),
    untrackedFiles(git, signal),
    mergingCommits(git, workspace, signal),
  ]);
  const renamed = await renamedInCase(git, workspace, untracked, signal);
  const pathsOf = (kinds: RegExp) => [...changes].filter(([, kind]) => kinds.test(kind)).map(([path]) => path);
  const hasConflicts = pathsOf(/U/).length > 0;
  if (!hasConflicts) expectSuccess(staged);
  const unfinished = {
    ...(head !== null && merging.length > 0 && { merging }),
    ...(hasConflicts && { conflicts: objectId(await writeConflicts(git, scratch, signal)) }),
  };
  await updateIndex(git, ["--force-remove", "--stdin"], pathsOf(/U/), signal);
  const index = objectId(hasConflicts ? await git.text(["write-tree", "--missing-ok"], { signal }) : staged.output.toString());
  for (const path of pathsOf(/U/)) if (await isReplaced(workspace, path)) changes.set(path, "D");
  for (const path of renamed) changes.set(path, "D");
  const { stored, special, skipped } = await classifyFiles(workspace, [...pathsOf(/[^D]/), ...untracked]);
  const deleted = [...pathsOf(/D/), ...special];
  await updateIndex(git, ["--force-remove", "--stdin"], deleted, signal);
  await updateIndex(git, ["--add", "--remove", "--replace", "--stdin"], stored, signal);
  const isClean = deleted.length + stored.length === 0 && !hasConflicts;
  const tree = isClean ? index : objectId(await git.text(["write-tree", "--missing-ok"], { signal }));
  for (const path of await changedSubmodules(git, workspace, signal)) skipped.push({ path, reason: "submodule" });
  const intended = pathsOf(/A/).map(toText);
  const { checkpoint, objects } = encodeCheckpoint({ tree, index, head, branch, skipped, intended, ...unfinished });
  await all(
    objects.map(({ id, bytes }) => writeWorkspaceFile(scratch, `${OWN_GIT}/objects/${id.slice(0, 2)}/${id.slice(2)}`, deflateSync(bytes))),
  );
  return checkpoint;
}

/** Copies the index with its time, by which git decides whose content it has to compare. */
async function copyIndex({ workspace, scratch }: GitPlace): Promise<void> {
  await all([INDEX, `${INDEX}.lock`].map((path) => removeTreeInside(scratch, path)));
  const stats = await statWorkspaceEntry(workspace, ".git/index");
  const index = await readInside(workspace, ".git/index", MAX_COPIED_BYTES);
  if (stats === null || index === null) return;
  await writeWorkspaceFile(scratch, INDEX, index);
  await withEntry(scratch, INDEX, { follows: "none" }, ({ location }) => lutimes(location, stats.atime, stats.mtime));
  // The extension `link` names the file with the rest of a split index.
  for (let at = index.indexOf("link\0"); at >= 0; at = index.indexOf("link\0", at + 1)) {
    const name = `sharedindex.${index.toString("hex", at + 8, at + 28)}`;
    const shared = await readInside(workspace, `.git/${name}`, MAX_COPIED_BYTES);
    if (shared !== null) await writeWorkspaceFile(scratch, `${OWN_GIT}/${name}`, shared);
  }
}

/** Returns the files of the index that may differ from it, each with the letter of its status. */
async function changedFiles(git: Git, signal: AbortSignal): Promise<Map<string, string>> {
  const listed = fields(await git.bytes(["diff-files", "-z", "--name-status", "--no-renames", "--ignore-submodules=dirty"], { signal }));
  const changes = new Map<string, string>();
  for (let at = 0; at < listed.length; at += 2) {
    const [kind = "", path = ""] = listed.slice(at, at + 2);
    // A file with a conflict is listed twice.
    if (!changes.has(path)) changes.set(path, kind);
  }
  return changes;
}

/** Whether a file with a conflict is gone, or a folder has taken its place. Git reports only the conflict. */
async function isReplaced(workspace: string, bytes: string): Promise<boolean> {
  const path = toText(bytes);
  if (toBytes(path) !== bytes) return false;
  const stats = await statWorkspaceEntry(workspace, path);
  return stats === null || (stats.isDirectory() && (await statWorkspaceEntry(workspace, `${path}/.git`)) === null);
}

function objectId(output: string): string {
  const id = output.trim();
  if (!OBJECT_ID.test(id)) throw new GitError("Git has returned no tree.");
  return id;
}

/** Like `Promise.all`, but no command is still running when it rejects. */
async function all<Steps extends readonly Promise<unknown>[] | []>(steps: Steps) {
  await Promise.allSettled(steps);
  return Promise.all(steps);
}

/**
 * Returns the submodules whose index or files differ from their commit. Unlike `git status`, it does not use their configuration, which can
 * name programs.
 *
 * @param git that of `openWorkTree`, with an index that has the present commits of the submodules
 */
function changedSubmodules(git: Git, workspace: string, signal: AbortSignal): Promise<string[]> {
  const changedIn = async (outer: Git, folder: string, depth: number): Promise<string[]> => {
    if (depth === MAX_SUBMODULE_DEPTH || (await statWorkspaceEntry(workspace, posix.join(folder, ".gitmodules"))) === null) return [];
    const changed: string[] = [];
    for (const entry of fields(await outer.bytes(["-C", join(workspace, folder), "ls-files", "-z", "--stage"], { signal }))) {
      const [, commit, name] = /^160000 ([0-9a-f]{40}) 0\t(.+)$/s.exec(entry) ?? [];
      if (commit === undefined || name === undefined) continue;
      const path = posix.join(folder, toText(name));
      const gitFolder = await submoduleGitFolder(workspace, path).catch(nullIfOutside);
      if (gitFolder === null) continue;
      const root = join(workspace, path);
      const inner = git.with({
        GIT_WORK_TREE: root,
        GIT_INDEX_FILE: join(gitFolder, "index"),
        GIT_OBJECT_DIRECTORY: join(gitFolder, "objects"),
      });
      const others = ["--others", "--exclude-standard", "--directory", "--no-empty-directory"];
      const files = await inner.run(["-C", root, "ls-files", "-z", "--modified", ...others], { signal });
      const staged = await inner.run(["-C", root, "diff-index", "--cached", "--quiet", commit, "--"], { signal });
      // A submodule that git cannot read counts as changed.
      const differs = files.output.length > 0 || files.exitCode !== 0 || staged.exitCode !== 0;
      if (differs || (await changedIn(inner, path, depth + 1)).length > 0) changed.push(path);
    }
    return changed;
  };
  return changedIn(git, "", 0);
}

/** Returns the absolute path of the git directory of a submodule; null if it is not checked out. */
async function submoduleGitFolder(workspace: string, path: string): Promise<string | null> {
  const named = /^gitdir: (.+)/.exec(String(await readInside(workspace, `${path}/.git`, MAX_GIT_FILE_BYTES)))?.[1];
  const folder = posix.relative(workspace, posix.resolve(workspace, path, named ?? ".git"));
  return folder.split("/")[0] === ".." ? null : resolveInside(workspace, folder);
}
