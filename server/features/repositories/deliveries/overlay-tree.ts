import type { TreeChange } from "../../../sessions/changes/tree-diff.ts";
import type { Git } from "../../../sessions/git/git.ts";
import { joinRecords } from "../../../sessions/git/git-text.ts";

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
