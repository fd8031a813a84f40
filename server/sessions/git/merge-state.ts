import { join } from "node:path";
import { removeTreeInside, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { nullIfOutside, openInside } from "../../files/workspace/workspace-path.ts";
import { type Checkpoint, OBJECT_ID } from "./checkpoint.ts";
import type { Git } from "./git.ts";
import { fields, OWN_GIT, updateIndex } from "./work-tree.ts";

/* An unfinished merge in a checkpoint. `git` is that of `openWorkTree`. */

const MERGE_HEAD = ".git/MERGE_HEAD";
const MAX_MERGE_HEAD_BYTES = 8192;
const CONFLICTS_INDEX = `${OWN_GIT}/conflicts`;

/** Returns the commits that are being merged. */
export async function mergingCommits(git: Git, workspace: string, signal: AbortSignal): Promise<string[]> {
  const file = await openInside(workspace, MERGE_HEAD).catch(nullIfOutside);
  const named = (await file?.read(MAX_MERGE_HEAD_BYTES))?.toString().match(new RegExp(OBJECT_ID, "gm")) ?? [];
  if (named.length === 0) return [];
  // The file can name a tag, or an object that is gone.
  const input = named.map((id) => `${id}^{commit}\n`).join("");
  return (await git.text(["cat-file", "--batch-check=%(objectname)"], { input, signal })).match(new RegExp(OBJECT_ID, "gm")) ?? [];
}

/** Writes the tree `Checkpoint.conflicts`, and returns the output of git. @param unmerged the output of `ls-files --unmerged` */
export async function writeConflicts(git: Git, scratch: string, unmerged: readonly string[], signal: AbortSignal): Promise<string> {
  for (const path of [CONFLICTS_INDEX, `${CONFLICTS_INDEX}.lock`]) await removeTreeInside(scratch, path);
  const separate = git.with({ GIT_INDEX_FILE: join(scratch, CONFLICTS_INDEX) });
  const entries = unmerged.map((entry) => entry.replace(/ ([123])\t/, "\t$1/"));
  await updateIndex(separate, ["--index-info"], entries, signal);
  return separate.text(["write-tree", "--missing-ok"], { signal });
}

/** Adds the conflicts of a checkpoint to the index, and continues its merge. */
export async function restoreMerge(git: Git, workspace: string, { conflicts, merging }: Checkpoint, signal: AbortSignal): Promise<void> {
  if (conflicts !== undefined) {
    const listed = fields(await git.bytes(["ls-tree", "-r", "-z", conflicts], { signal }));
    const entries = listed.map((entry) => entry.replace(/^(\d+) \w+ (\w+)\t([123])\//, "$1 $2 $3\t"));
    await updateIndex(git, ["--index-info"], entries, signal);
  }
  if (merging === undefined) return;
  await writeWorkspaceFile(workspace, ".git/MERGE_MSG", `Merge commit '${merging.join("', '")}'\n`);
  // Otherwise the commit would lack a parent that another one contains.
  await writeWorkspaceFile(workspace, ".git/MERGE_MODE", "no-ff");
  await writeWorkspaceFile(workspace, MERGE_HEAD, `${merging.join("\n")}\n`);
}
