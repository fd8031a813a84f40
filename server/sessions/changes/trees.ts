import { randomUUID } from "node:crypto";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { isOlder } from "../../core/util/versions.ts";
import { EMPTY_TREE } from "../git/checkpoint.ts";
import { decodePath, expectSuccess, type Git, joinRecords, splitBytes } from "../git/git.ts";
import { gitVersion, MIN_GIT_VERSION } from "../git/git-version.ts";
import type { MergeRules } from "../git/merge-rules.ts";
import { MERGER, mergeBase } from "../git/store-queries.ts";
import { type MergePlace, withCheckedOut } from "./merge-repository.ts";
import type { TreeChange } from "./tree-diff.ts";

export type IndexEntry = Pick<TreeChange, "bytes" | "after">;

/** Result of a merge. */
export interface MergedTree {
  /** Has markers in the files that conflict. */
  readonly tree: string;
  readonly isClean: boolean;
  readonly conflicts: readonly string[];
  /** The unmerged entries of these files. */
  readonly stages: readonly (IndexEntry & { readonly stage: string })[];
}

const NO_FILE = { mode: "0", id: "0".repeat(40) };

/** Sets and removes entries in the index of `git`. Reads no working file. */
export async function setIndexEntries(git: Git, entries: readonly IndexEntry[]): Promise<void> {
  const records = entries.map(({ bytes, after }) => {
    const { mode, id } = after ?? NO_FILE;
    return Buffer.concat([Buffer.from(`${mode} ${id}\t`), bytes]);
  });
  await git.bytes(["update-index", "-z", "--index-info"], { input: joinRecords(records) });
}

/** Returns a tree with some of its files replaced or removed. @param index path of a temporary file */
export async function overlayTree(git: Git, index: string, tree: string, entries: readonly IndexEntry[]): Promise<string> {
  const indexed = git.with({ GIT_INDEX_FILE: index });
  await indexed.bytes(["read-tree", tree]);
  await setIndexEntries(indexed, entries);
  return indexed.text(["write-tree"]);
}

/**
 * Merges two commits as the user's git would with `ours` checked out.
 *
 * @param attributes the tree whose `.gitattributes` count, if the working files have other ones than `ours`
 * @throws GatewayError INVALID_STATE if git is too old
 */
export async function mergeTree(place: MergePlace, ours: string, theirs: string, attributes = ours): Promise<MergedTree> {
  const options = ["--write-tree", "-z", "--no-messages", "--allow-unrelated-histories"];
  const merge = async (git: Git, rules: MergeRules) =>
    git.run(["merge-tree", ...options, ...(await algorithmOptions(rules)), ours, theirs]);
  return mergedTreeOf(await withCheckedOut(place, attributes, merge));
}

/** `git merge` follows `diff.algorithm` from version 2.47 on, but `git merge-tree` never does. */
async function algorithmOptions({ settings }: MergeRules): Promise<string[]> {
  const algorithm = new Map(settings).get("diff.algorithm");
  return algorithm === undefined || isOlder((await gitVersion()) ?? "0", "2.47") ? [] : [`-Xdiff-algorithm=${algorithm}`];
}

export function gitTooOld(): GatewayError {
  return new GatewayError("INVALID_STATE", `Merging requires git ${MIN_GIT_VERSION} or newer. Update it, or deliver the work as a branch.`);
}

/** Reads the result of `git merge-tree`. Pure. */
export function mergedTreeOf(result: Awaited<ReturnType<Git["run"]>>): MergedTree {
  if (result.lines.some((line) => /^usage: |unknown rev --write-tree/.test(line))) throw gitTooOld();
  const [tree, ...records] = splitBytes(result.output, "\0");
  if (result.exitCode !== 1 || tree === undefined) expectSuccess(result);
  const stages = records.map((record) => {
    const end = record.indexOf("\t");
    const [mode = "", id = "", stage = ""] = record.subarray(0, end).toString().split(" ");
    return { stage, bytes: record.subarray(end + 1), after: { mode, id } };
  });
  const conflicts = [...new Set(stages.map(({ bytes }) => decodePath(bytes)))];
  return { tree: String(tree), isClean: result.exitCode === 0, conflicts, stages };
}

/** Like `mergeTree` with any version of git. Returns null if an old one would have to merge the lines of a file. */
export async function tryMerge(place: MergePlace, ours: string, theirs: string, attributes = ours): Promise<MergedTree | null> {
  const { git, path } = place;
  try {
    return await mergeTree(place, ours, theirs, attributes);
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error;
  }
  const base = (await mergeBase(git, ours, theirs)) ?? EMPTY_TREE;
  return withIndex(path, async (file) => {
    const indexed = git.with({ GIT_INDEX_FILE: file });
    if ((await indexed.run(["read-tree", "-i", "-m", "--aggressive", base, ours, theirs])).exitCode !== 0) return null;
    const { exitCode, output } = await indexed.run(["write-tree"]);
    return exitCode === 0 ? { tree: output.toString().trim(), isClean: true, conflicts: [], stages: [] } : null;
  });
}

/** Returns a tree with the changes between two other trees; null if git cannot merge it. */
export async function withChanges(
  place: MergePlace,
  tree: string,
  from: string,
  to: string,
  attributes = tree,
): Promise<MergedTree | null> {
  if (from === to) return { tree, isClean: true, conflicts: [], stages: [] };
  const commit = (...args: string[]) => place.git.text(["commit-tree", "-m", "Base", ...args], { environment: MERGER });
  const base = await commit(from);
  return tryMerge(place, ...(await Promise.all([commit("-p", base, tree), commit("-p", base, to)])), attributes);
}

/** Returns a commit that contains some others: one of them if possible, else a merge of those in `parents`, which may have conflicts. */
export async function combinedBase(place: MergePlace, commits: readonly string[]): Promise<{ commit: string; parents: string[] }> {
  const { git } = place;
  const parents = (await git.text(["merge-base", "--independent", ...commits])).split("\n");
  let [commit = ""] = parents;
  for (const other of parents.slice(1)) {
    const merged = await tryMerge(place, commit, other);
    if (merged !== null)
      commit = await git.text(["commit-tree", "-m", "Base", "-p", commit, "-p", other, merged.tree], { environment: MERGER });
  }
  return { commit, parents };
}

/** Calls a function with the path of a temporary index in a folder. */
export async function withIndex<Result>(folder: string, work: (file: string) => Promise<Result>): Promise<Result> {
  const file = join(folder, `index-${randomUUID()}`);
  return work(file).finally(() => rm(file, { force: true }));
}
