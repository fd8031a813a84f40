import { join, posix } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { untilAborted } from "../../../packages/async/timeout.ts";
import { pathText, toBytePath } from "../../core/util/byte-path.ts";
import { namesIn } from "../../core/util/files.ts";
import { foldCase } from "../../files/workspace/spellings.ts";
import { removeTreeInside, statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { nullIfOutside, readInside, withFolder } from "../../files/workspace/workspace-path.ts";
import { type Checkpoint, encodeCheckpoint, OBJECT_ID, type ReadPaths } from "./checkpoint.ts";
import type { CheckpointStore } from "./checkpoint-store.ts";
import { type Drivers, NO_DRIVERS, runsFilter } from "./drivers.ts";
import { type Git, GitError } from "./git.ts";
import { rawDifference } from "./git-cache.ts";
import { compareFiles, currentCopy, type IndexCopy, type IndexRequest, objectId, writeObject } from "./index-copy.ts";
import { mergingCommits } from "./merge-state.ts";
import { readHead } from "./read-head.ts";
import { MAX_SUBMODULE_DEPTH, submoduleGitFolder } from "./submodule-checkouts.ts";
import { classifyFiles, fields, filteredFiles, ignoredInCase, MAX_COPIED_BYTES, OWN_GIT, renamedInCase, updateIndex } from "./work-tree.ts";

/** A checkpoint, and what the next one needs in order to read only the files that have changed since. */
export interface Snapshot {
  readonly checkpoint: Checkpoint;
  readonly copy: IndexCopy;
  /** The files that differ from the index, each with its stamp, or `DELETED`. See `stampOf`. */
  readonly stamps: ReadonlyMap<string, string | null>;
  /** The copy whose tree the index `BASE` has. */
  readonly base: Pick<IndexCopy, "scratch" | "tree"> | undefined;
  /** Start of the reading of the files, in Unix milliseconds. */
  readonly comparedAt: number;
  /** The drivers with which the files were read. */
  readonly drivers: Drivers;
}

export interface SnapshotRequest extends IndexRequest {
  readonly store: CheckpointStore;
  /** An earlier snapshot of the workspace, whose checkpoint the store has. */
  readonly earlier: Snapshot | undefined;
  /** A copy of the index that was made for the first snapshot. */
  readonly firstCopy?: IndexCopy | undefined;
}

/** An index with the staged tree. It has no times, so git reads exactly the files that it is given. */
const BASE = `${OWN_GIT}/base`;
/** A copy of `BASE` with the working files, during a snapshot. */
const FILES = `${OWN_GIT}/files`;
const DELETED = "deleted";

/**
 * Writes the objects of a checkpoint to the scratch folder, except for those of `earlier`. Changes nothing in the workspace.
 *
 * @param git see `openWorkTree`
 * @throws GitError
 */
export async function snapshot(request: SnapshotRequest, git: Git): Promise<Snapshot & { readonly paths: ReadPaths }> {
  const { place, earlier, signal } = request;
  const { workspace, scratch, drivers = NO_DRIVERS } = place;
  const { branch, commit: head } = (await readHead(workspace)) ?? { branch: null, commit: null };
  if (branch === ".invalid") throw new GitError("The repository stores its branches as a reftable, which is not supported.");
  if (head === null && branch === null) throw new GitError("The repository is damaged: it has no valid HEAD.");
  if (head !== null && !OBJECT_ID.test(head)) throw new GitError("The repository uses SHA-256, which is not supported.");
  const copy = await currentCopy(request, git, earlier?.copy ?? request.firstCopy);
  const { changes, touched, comparedAt } = await compareFiles(request, git, copy, earlier?.comparedAt);
  const merging = await mergingCommits(git, workspace, signal);
  const pathsOf = (kinds: RegExp) => [...changes].filter(([, kind]) => kinds.test(kind)).map(([path]) => path);
  for (const path of copy.unmerged) {
    if (await isReplaced(workspace, path)) continue;
    // The copy lacks it, so git has listed it as untracked, as ignored, or as a nested repository.
    changes.delete(`${path}/`);
    changes.set(path, "U");
  }
  const renamed = await renamedInCase(git, workspace, pathsOf(/\?/), signal);
  for (const path of renamed) changes.set(path, "D");
  const tracked = new Set(renamed.map((path) => foldCase(pathText(path))));
  const added = pathsOf(/\?/).filter((path) => !tracked.has(foldCase(pathText(path))));
  for (const path of await ignoredInCase(git, workspace, added, signal)) changes.set(path, "!");
  const { stored, special, skipped } = await classifyFiles(workspace, [...pathsOf(/[^D?!]/), ...pathsOf(/\?/)]);
  const stamps = new Map([...[...pathsOf(/D/), ...special].map((path) => [path, DELETED] as const), ...stored]);
  const same =
    earlier !== undefined && isDeepStrictEqual(earlier.drivers, drivers) ? unchangedPaths(earlier.stamps, stamps) : new Set<string>();
  const { tree, base, files } = await workingTree(request, git, { copy, stamps }, same);
  for (const path of await changedSubmodules(files, workspace, signal)) skipped.push({ path, reason: "submodule" });
  if (files !== git) await removeTreeInside(scratch, FILES);
  const { conflicts } = copy;
  const unfinished = { ...(head !== null && merging.length > 0 && { merging }), ...(conflicts !== undefined && { conflicts }) };
  // The status of an intended file that is gone is that of any deleted one.
  const beyondTree = ["diff-index", "--cached", "-z", "--name-only", "--diff-filter=A", copy.tree, "--"];
  const intended = (pathsOf(/D/).length === 0 ? pathsOf(/A/) : fields(await git.bytes(beyondTree, { signal }))).map(pathText);
  const { checkpoint, objects } = encodeCheckpoint({ tree, index: copy.tree, head, branch, skipped, intended, ...unfinished });
  if (checkpoint.id !== earlier?.checkpoint.id) for (const object of objects) await writeObject(scratch, object);
  const ignored = [...pathsOf(/!/), ...copy.hidden].map(pathText);
  const read = [...stored.keys()].filter((path) => !same.has(path));
  // Their objects are not what the files contain, so they need their own versions.
  const filtered = runsFilter(drivers) ? await filteredFiles(git, [], signal) : [];
  const paths = { ignored, touched: [...read, ...filtered, ...touched.filter((path) => !changes.has(path))].map(pathText) };
  return { checkpoint, copy, stamps, base, comparedAt, drivers, paths };
}

/**
 * Returns the tree of the working files, and git with an index that has the present commits of the submodules.
 *
 * @param same see `unchangedPaths`
 */
async function workingTree(
  request: SnapshotRequest,
  git: Git,
  { copy, stamps }: Pick<Snapshot, "copy" | "stamps">,
  same: ReadonlySet<string>,
) {
  const { store, earlier, signal } = request;
  const { scratch } = copy;
  const isSame = earlier?.copy.tree === copy.tree && same.size === stamps.size && same.size === earlier.stamps.size;
  if (isSame || stamps.size === 0) return { tree: isSame ? earlier.checkpoint.tree : copy.tree, base: earlier?.base, files: git };
  if (earlier?.base?.scratch !== scratch || earlier.base.tree !== copy.tree) {
    await git.bytes(["read-tree", copy.tree], { environment: { GIT_INDEX_FILE: join(scratch, BASE) }, signal });
  }
  await writeWorkspaceFile(scratch, FILES, (await readInside(scratch, BASE, MAX_COPIED_BYTES)) ?? "");
  const files = git.with({ GIT_INDEX_FILE: join(scratch, FILES) });
  const known = earlier === undefined || same.size === 0 ? null : await uncommittedEntries(store, earlier.checkpoint, signal);
  const [entries, changed]: [string[], string[]] = [[], []];
  for (const [path, stamp] of stamps) {
    const entry = stamp === DELETED ? `0 ${"0".repeat(40)}` : same.has(path) ? known?.get(path) : undefined;
    if (entry === undefined) changed.push(path);
    else entries.push(`${entry}\t${path}`);
  }
  await updateIndex(files, ["--index-info"], entries, signal);
  await updateIndex(files, ["--add", "--remove", "--replace", "--stdin"], changed, signal);
  return { tree: objectId(await files.text(["write-tree", "--missing-ok"], { signal })), base: { scratch, tree: copy.tree }, files };
}

/** Returns the paths that have kept their stamp; none if attributes have changed, which decide how git stores files. Pure. */
function unchangedPaths(before: Snapshot["stamps"], after: Snapshot["stamps"]): Set<string> {
  const same = new Set([...after].flatMap(([path, stamp]) => (stamp !== null && stamp === before.get(path) ? [path] : [])));
  const hasNewRules = [...before.keys(), ...after.keys()].some((path) => /(^|\/)\.gitattributes$/.test(path) && !same.has(path));
  return hasNewRules ? new Set() : same;
}

/** Returns mode and ID of the working files of a stored checkpoint that differ from its index, by path. */
async function uncommittedEntries(
  { git }: CheckpointStore,
  { index, tree }: Checkpoint,
  signal: AbortSignal,
): Promise<Map<string, string>> {
  const listed = (await untilAborted(rawDifference(git, index, tree), signal)).toString("latin1");
  const changes = listed.matchAll(/:\d+ (\d+) \w+ (\w+) \w\0([^\0]+)\0/gy);
  return new Map([...changes].map(([, mode, id, path = ""]) => [path, `${mode} ${id}`]));
}

/** Whether a file with a conflict is gone, or a folder has taken its place. */
async function isReplaced(workspace: string, bytes: string): Promise<boolean> {
  const path = pathText(bytes);
  if (toBytePath(path) !== bytes) return false;
  const stats = await statWorkspaceEntry(workspace, path);
  return stats === null || (stats.isDirectory() && (await statWorkspaceEntry(workspace, `${path}/.git`)) === null);
}

/**
 * Returns the submodules whose index or files differ from their commit. Unlike git, it does not use their configuration, which can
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
      const path = posix.join(folder, pathText(name));
      const gitFolder = await submoduleGitFolder(workspace, path).catch(nullIfOutside);
      if (gitFolder === null) {
        // Git does not see files in a submodule that is not checked out.
        if (await hasUnversionedFiles(workspace, path)) changed.push(path);
        continue;
      }
      const root = join(workspace, path);
      const inner = git.with({
        GIT_WORK_TREE: root,
        GIT_INDEX_FILE: join(workspace, gitFolder, "index"),
        GIT_OBJECT_DIRECTORY: join(workspace, gitFolder, "objects"),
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

/** Whether a path is a folder that has files, but no `.git`. */
async function hasUnversionedFiles(workspace: string, path: string): Promise<boolean> {
  const names = await withFolder(workspace, path, {}, (folder) => namesIn(folder.path)).catch(nullIfOutside);
  return names !== null && names.length > 0 && !names.includes(".git");
}
