import { join } from "node:path";
import { changedPaths, objectsAfter, SUBMODULE, type TreeChange, type TreeFile } from "../../sessions/changes/tree-diff.ts";
import { gitTooOld, mergeTree, overlayTree, setIndexEntries, withChanges } from "../../sessions/changes/trees.ts";
import { EMPTY_TREE } from "../../sessions/git/checkpoint.ts";
import { type Git, joinRecords } from "../../sessions/git/git.ts";
import { isAncestor, mergeBase, resolveRevisions } from "../../sessions/git/store-queries.ts";
import { folderSettings } from "../folders/user-git.ts";
import { ALL_ENTRIES, isAmong } from "../trust/program-files.ts";
import { FolderFiles, isRegular } from "./folder-files.ts";
import { copyLfsContent } from "./lfs-objects.ts";
import { expectNoNewFilters } from "./new-filters.ts";
import { filesConflict, folderAttributes, type Staging, TEMPORARY_INDEX } from "./staging.ts";
import { writeFolder } from "./write-folder.ts";

/** A path that the session has changed. */
interface Candidate extends Pick<TreeChange, "path" | "bytes" | "after"> {
  /** The file in each base, in their order. */
  readonly versions: readonly (TreeFile | null)[];
}

type Combined = TreeFile | null | "conflict";

/** A file that both the folder and the session have changed. */
interface FileMerge extends Pick<TreeChange, "bytes">, Readonly<Record<"ours" | "base" | "theirs", TreeFile>> {}

/**
 * Applies the work of a session to the working files of the folder, or changes nothing. The folder's index and objects stay unchanged.
 *
 * @param states its bases are those that the folder's files may stem from
 * @returns whether a file has changed
 * @throws GatewayError CONFLICT
 */
export async function deliverApply(staging: Staging, states: SessionStates): Promise<boolean> {
  const { bare, scratch } = staging;
  const { bases, target } = await withSharedCommits(staging, states);
  const all = await withoutIgnored(await candidatesOf(bare, bases, target), staging.workspace);
  const candidates = await withoutWithheld(all, bare, states.bases.at(-1));
  const submodules = candidates.filter(({ after, versions }) => [after, ...versions].some((file) => file?.mode === SUBMODULE));
  if (submodules.length > 0) {
    const paths = submodules.map(({ path }) => path);
    throw filesConflict("/commit", paths, "Changes of submodules cannot be applied to files", "Commit the work, and merge it instead.");
  }
  const files = new FolderFiles(staging.folder, candidates);
  const git = staging.staged.with({ GIT_INDEX_FILE: join(scratch, "index"), ...TEMPORARY_INDEX });
  const current = await readFolder(git, files, candidates);
  const present = new Map((await changedPaths(bare, EMPTY_TREE, current)).map(({ path, after }) => [path, after]));
  const results = await combineAll(staging, present, candidates);
  const changes: TreeChange[] = [];
  const conflicts: string[] = [];
  for (const { path, bytes } of candidates) {
    const [before = null, after = null] = [present.get(path), results.get(path)];
    if (after === "conflict") conflicts.push(path);
    else if (!isSame(before, after)) changes.push({ path, bytes, before, after });
  }
  const lost = [...conflicts, ...(await files.obstacles(changes))];
  if (lost.length > 0) {
    const cause = "The work conflicts with changed, untracked, ignored or protected files of the folder";
    throw filesConflict("/how", lost, cause, "Move them, or deliver the work as a branch.");
  }
  if (changes.length === 0) return false;
  await expectNoNewFilters(staging.bare, await folderSettings(staging.folder), changes);
  const blobs = objectsAfter(changes);
  await copyLfsContent(staging, blobs, true);
  const result = await overlayTree(bare, join(scratch, "result"), current, changes);
  // Before it writes, git checks that no file has changed since it was read.
  await writeFolder(staging, { changes, write: (signal) => git.run(["read-tree", "-m", "-u", current, result], { signal }) });
  return true;
}

async function candidatesOf(git: Git, bases: readonly string[], target: string): Promise<Candidate[]> {
  const differences: Map<string, TreeChange>[] = [];
  for (const base of bases) differences.push(new Map((await changedPaths(git, base, target)).map((change) => [change.path, change])));
  const all = new Map(differences.flatMap((difference) => [...difference]));
  return [...all.values()].map(({ path, bytes, after }) => {
    const versions = differences.map((difference) => (difference.get(path) ?? { before: after }).before);
    return { path, bytes, after, versions };
  });
}

/** A checkpoint also lacks files that the session has begun to ignore, or that have grown too large. The folder keeps those. */
async function withoutIgnored(candidates: readonly Candidate[], workspace: string): Promise<Candidate[]> {
  const files = new FolderFiles(workspace, candidates);
  const isKept = await Promise.all(candidates.map(({ bytes, after }) => after === null && files.hasFile(bytes)));
  return candidates.filter((_, index) => !isKept[index]);
}

/**
 * Without consent, a session lacks the user's uncommitted settings for agents, although its first checkpoint has them. The folder keeps them.
 */
async function withoutWithheld(candidates: readonly Candidate[], git: Git, first: string | undefined): Promise<readonly Candidate[]> {
  if (first === undefined || !candidates.some(({ path }) => isAmong(ALL_ENTRIES, path))) return candidates;
  const [head] = await resolveRevisions(git, [`${first}^2`]);
  const uncommitted = (await changedPaths(git, head ?? EMPTY_TREE, first)).filter(({ path }) => isAmong(ALL_ENTRIES, path));
  return candidates.filter(({ path, after }) => !uncommitted.some((change) => change.path === path && isSame(change.before, after)));
}

/** Returns a tree with the folder's files at these paths, as the user's git would stage them. */
async function readFolder(git: Git, files: FolderFiles, candidates: readonly Candidate[]): Promise<string> {
  const present: Candidate[] = [];
  for (const candidate of candidates) if (await files.hasFile(candidate.bytes)) present.push(candidate);
  // Git takes the mode from the earlier entry if the file system has none, and keeps CRLF if that entry has it.
  const earlier = present.map(({ bytes, versions, after }) => ({ bytes, after: versions.find((file) => file !== null) ?? after }));
  await setIndexEntries(git, earlier);
  await git.bytes(["update-index", "--add", "-z", "--stdin"], { input: joinRecords(present.map(({ bytes }) => bytes)) });
  return git.text(["write-tree"]);
}

/** Returns the files that have the changes of both the folder and the session, by their paths. */
async function combineAll(staging: Staging, present: ReadonlyMap<string, TreeFile | null>, candidates: readonly Candidate[]) {
  const [results, merges] = [new Map<string, Combined>(), [] as FileMerge[]];
  for (const candidate of candidates) {
    const result = await combine(staging.bare, present.get(candidate.path) ?? null, candidate);
    if (result !== null && result !== "conflict" && "base" in result) merges.push(result);
    else results.set(candidate.path, result);
  }
  return new Map([...results, ...(await mergeFiles(staging, merges))]);
}

/** Returns the result for a file, or the versions that git has to merge for it. */
async function combine(git: Git, ours: TreeFile | null, candidate: Candidate): Promise<Combined | FileMerge> {
  const { bytes, after: theirs, versions } = candidate;
  if (isSame(ours, theirs) || versions.some((version) => isSame(version, ours))) return theirs;
  const bases = versions.filter(isRegular);
  if (!isRegular(ours) || !isRegular(theirs) || bases.length === 0) {
    // The folder has changed the file after it had received this version.
    return versions.length > 1 && isSame(versions[0] ?? null, theirs) ? ours : "conflict";
  }
  return { bytes, ours, base: await nearest(git, ours, bases), theirs };
}

/** Returns the version that a file differs least from. The user may have kept an earlier delivery, or discarded it. */
async function nearest(git: Git, file: TreeFile, versions: readonly TreeFile[]): Promise<TreeFile> {
  let best = { version: file, distance: Number.POSITIVE_INFINITY };
  for (const version of versions) {
    const counts = versions.length === 1 ? "" : await git.text(["diff", "--numstat", version.id, file.id]);
    const distance = counts.split("\t", 2).reduce((sum, count) => sum + (Number(count) || 0), 0);
    if (distance < best.distance) best = { version, distance };
  }
  return best.version;
}

/** Returns the merged files by their paths; `conflict` for those that git cannot merge. */
async function mergeFiles(staging: Staging, files: readonly FileMerge[]): Promise<Map<string, Combined>> {
  if (files.length === 0) return new Map();
  const { bare, scratch, merging } = staging;
  const treeOf = (side: "ours" | "base" | "theirs") =>
    overlayTree(
      bare,
      join(scratch, side),
      EMPTY_TREE,
      files.map((file) => ({ bytes: file.bytes, after: file[side] })),
    );
  const trees = await Promise.all([treeOf("ours"), treeOf("base"), treeOf("theirs"), folderAttributes(staging)]);
  const merged = await withChanges(merging, ...trees);
  if (merged === null) throw gitTooOld();
  const results = (await changedPaths(bare, EMPTY_TREE, merged.tree)).map(({ path, after }) => [path, after] as const);
  return new Map<string, Combined>([...results, ...merged.conflicts.map((path) => [path, "conflict"] as const)]);
}

function isSame(one: TreeFile | null, other: TreeFile | null): boolean {
  return one?.id === other?.id && one?.mode === other?.mode;
}

/** States of a session, as commits or checkpoints. */
interface SessionStates {
  /** Commits that were applied, newest first, and last the first checkpoint. */
  readonly bases: readonly string[];
  readonly target: string;
}

/**
 * Merges into each state the commits that the folder's HEAD has come to share with the session, for example because the agent has merged
 * the user's branch. Otherwise they would count as work to apply, and undo what the user has changed since.
 *
 * @throws GatewayError CONFLICT
 */
async function withSharedCommits(staging: Staging, { bases, target }: SessionStates): Promise<SessionStates> {
  const shared = await sharedCommits(staging, { bases, target });
  const merged: string[] = [];
  for (const base of bases) merged.push((await mergeAll(staging, base, shared)).commit);
  const { commit, conflicts } = await mergeAll(staging, target, shared);
  if (conflicts.length > 0) {
    throw filesConflict(
      "/commit",
      conflicts,
      "The work conflicts with commits of the folder",
      "Ask the agent to fetch and merge your branch.",
    );
  }
  return { bases: merged, target: commit };
}

/** Returns the newest commits that the folder's HEAD shares with any state, unless the session began with them. */
async function sharedCommits({ git, bare }: Staging, { bases, target }: SessionStates): Promise<string[]> {
  const [head = null] = await resolveRevisions(git, ["HEAD"]);
  const first = bases.at(-1);
  if (head === null || first === undefined) return [];
  const found = new Set<string | null>();
  for (const state of [target, ...bases.slice(0, -1)]) found.add(await mergeBase(bare, head, state));
  const shared: string[] = [];
  for (const commit of found) if (commit !== null && !(await isAncestor(bare, commit, first))) shared.push(commit);
  return shared;
}

/** Files that conflict get the version of the shared commit, which is the one that the folder has had. */
async function mergeAll({ bare, scratch, merging }: Staging, state: string, shared: readonly string[]) {
  let commit = state;
  const conflicts: string[] = [];
  for (const other of shared) {
    if (await isAncestor(bare, other, commit)) continue;
    const merged = await mergeTree(merging, commit, other);
    const paths = new Set(merged.conflicts);
    const theirs = (await changedPaths(bare, merged.tree, other)).filter(({ path }) => paths.has(path));
    const tree = await overlayTree(bare, join(scratch, "shared"), merged.tree, theirs);
    commit = await bare.text(["commit-tree", "-p", commit, "-p", other, tree], { input: "Merge\n" });
    conflicts.push(...paths);
  }
  return { commit, conflicts };
}
