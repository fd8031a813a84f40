import { randomUUID } from "node:crypto";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { EMPTY_TREE } from "../git/checkpoint.ts";
import type { CheckpointStore } from "../git/checkpoint-store.ts";
import { decodePath, expectSuccess, type Git, joinRecords, splitBytes } from "../git/git.ts";
import { MIN_GIT_VERSION } from "../git/git-version.ts";
import { MERGER, mergeBase } from "../git/store-queries.ts";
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

/** Merges two commits without working files. @throws GatewayError INVALID_STATE if git is too old */
export async function mergeTree(git: Git, ours: string, theirs: string): Promise<MergedTree> {
  const result = await git.run(["merge-tree", "--write-tree", "-z", "--no-messages", "--allow-unrelated-histories", ours, theirs]);
  if (result.lines.some((line) => /^usage: |unknown rev --write-tree/.test(line))) {
    throw new GatewayError(
      "INVALID_STATE",
      `Merging requires git ${MIN_GIT_VERSION} or newer. Update it, or deliver the work as a branch.`,
    );
  }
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

/** Like `mergeTree` in a store, with any version of git. Returns null if an old one would have to merge the lines of a file. */
export async function tryMerge({ git, path }: CheckpointStore, ours: string, theirs: string): Promise<MergedTree | null> {
  try {
    return await mergeTree(git, ours, theirs);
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
export async function withChanges(store: CheckpointStore, tree: string, from: string, to: string): Promise<MergedTree | null> {
  if (from === to) return { tree, isClean: true, conflicts: [], stages: [] };
  const commit = (...args: string[]) => store.git.text(["commit-tree", "-m", "Base", ...args], { environment: MERGER });
  const base = await commit(from);
  return tryMerge(store, ...(await Promise.all([commit("-p", base, tree), commit("-p", base, to)])));
}

/** Calls a function with the path of a temporary index in a folder. */
export async function withIndex<Result>(folder: string, work: (file: string) => Promise<Result>): Promise<Result> {
  const file = join(folder, `index-${randomUUID()}`);
  return work(file).finally(() => rm(file, { force: true }));
}
