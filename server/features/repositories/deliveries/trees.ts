import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { TreeChange } from "../../../sessions/changes/tree-diff.ts";
import { decodePath, expectSuccess, type Git, joinRecords, splitBytes } from "../../../sessions/git/git.ts";

type IndexEntry = Pick<TreeChange, "bytes" | "after">;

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

/** Merges two commits without working files. The tree has markers in the files that conflict. @throws GatewayError INVALID_STATE */
export async function mergeTree(git: Git, ours: string, theirs: string): Promise<{ tree: string; isClean: boolean; conflicts: string[] }> {
  const options = ["--write-tree", "-z", "--name-only", "--no-messages", "--allow-unrelated-histories"];
  const result = await git.run(["merge-tree", ...options, ours, theirs]);
  if (result.lines.some((line) => /^usage: |unknown rev --write-tree/.test(line))) {
    throw new GatewayError("INVALID_STATE", "Merging requires git 2.38 or newer. Update it, or deliver the work as a branch.");
  }
  const [tree = "", ...conflicts] = splitBytes(result.output, "\0").map(decodePath);
  if (result.exitCode !== 1 || tree === "") expectSuccess(result);
  return { tree, isClean: result.exitCode === 0, conflicts };
}
