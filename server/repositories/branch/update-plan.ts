import type { UpdateMethod } from "../../../generated/gateway/types.ts";
import { type MergedTree, tryMerge } from "../../sessions/changes/trees.ts";
import { type Checkpoint, EMPTY_TREE, encodeCheckpoint, encodeCommit, type GitObject } from "../../sessions/git/checkpoint.ts";
import type { CheckpointStore } from "../../sessions/git/checkpoint-store.ts";
import { decodePath } from "../../sessions/git/git.ts";
import { isAncestor, treeOf } from "../../sessions/git/store-queries.ts";
import { overlay } from "../git-commands.ts";

/* An update is computed in the session's store, where no program of the repository runs, and reaches the workspace as a checkpoint. */

/** A checkpoint whose branch has a commit. */
export type Committed = Checkpoint & { readonly head: string };

/** The commits that an update would create. */
export type Plan =
  | { readonly kind: "forward"; readonly tree: string; readonly onto: string }
  | { readonly kind: "merge"; readonly tree: string; readonly onto: string; readonly merged: MergedTree }
  | { readonly kind: "given"; readonly tree: string; readonly others: readonly string[] }
  | { readonly kind: "replay"; readonly tree: string; readonly onto: string; readonly picks: readonly Copy[] };

/** A commit, and the tree of its copy. */
interface Copy {
  readonly commit: string;
  readonly tree: string;
}

/** An update that the gateway cannot do, with the files that prevent it if it knows them. */
export interface Blocked {
  readonly kind: "blocked";
  readonly conflicts: readonly string[];
}

/** Maximum number of commits that the gateway replays. Each takes a few processes. */
const MAX_PICKS = 200;

/**
 * Plans the update of `head`, which must lack `tip`.
 *
 * @param merged the last commit of a pull request that was merged, and that a rebase therefore drops
 */
export async function planUpdate(
  store: CheckpointStore,
  { head, tip, method, merged }: { head: string; tip: string; method: UpdateMethod; merged: string | undefined },
): Promise<Plan | Blocked> {
  const { git } = store;
  if (await isAncestor(git, head, tip)) return { kind: "forward", tree: await treeOf(git, tip), onto: tip };
  const whole = await tryMerge(store, head, tip);
  if (method === "merge") return whole === null ? blocked(null) : { kind: "merge", tree: whole.tree, onto: tip, merged: whole };
  const options = ["--reverse", "--topo-order", "--right-only", "--cherry-pick", "--parents", "--ignore-missing"];
  const listed = await git.text(["rev-list", ...options, `${tip}...${head}`, ...(merged === undefined ? [] : [`^${merged}`]), "--"]);
  const lines = listed.split("\n").map((line) => line.split(" "));
  const commits = lines.flatMap(([commit = "", ...parents]) => (parents.length > 1 || commit === "" ? [] : commit));
  const plan = await planReplay(store, commits, tip);
  // A rebase drops merge commits, and with them the changes that only they have.
  const losesChanges = lines.some(({ length }) => length > 2) && plan.kind === "replay" && plan.tree !== whole?.tree;
  return losesChanges ? blocked(whole) : plan;
}

/** Plans copies of commits on top of another one. Like git, it drops those that become empty. */
export async function planReplay(store: CheckpointStore, commits: readonly string[], onto: string): Promise<Plan | Blocked> {
  if (commits.length > MAX_PICKS) return blocked(null);
  const picks: Copy[] = [];
  let tree = await treeOf(store.git, onto);
  for (const commit of commits) {
    const [own, parent] = (await store.git.text(["log", "-1", "--format=%T %P", commit, "--"])).trim().split(" ");
    const picked = parent === undefined ? null : await carry(store, { from: parent, to: commit }, tree);
    if (parent === undefined || !picked?.isClean) return blocked(picked);
    if (picked.tree !== tree || own === (await treeOf(store.git, parent))) picks.push({ commit, tree: picked.tree });
    tree = picked.tree;
  }
  return { kind: "replay", tree, onto, picks };
}

/** Returns the working files after a plan. */
export async function planFiles(store: CheckpointStore, before: Committed, plan: Plan): Promise<MergedTree | Blocked> {
  const hasConflicts = plan.kind === "merge" && !plan.merged.isClean;
  // A checkpoint is a commit of the working files on top of HEAD.
  const files = await (hasConflicts
    ? tryMerge(store, before.id, plan.onto, before.head)
    : carry(store, { from: before.head, to: before.id }, plan.tree));
  const parts = hasConflicts ? [files, plan.merged] : [files];
  // Some conflicts between folders leave no unmerged file that could show them.
  if (files === null || parts.some((part) => part?.isClean === false && part.stages.length === 0)) return blocked(null);
  if (!hasConflicts) return files;
  const shown = new Set(files.conflicts);
  const stages = [...files.stages, ...plan.merged.stages.filter(({ bytes }) => !shown.has(decodePath(bytes)))];
  return { tree: files.tree, isClean: false, conflicts: [...new Set([...shown, ...plan.merged.conflicts])], stages };
}

/** Returns the state of the workspace after a plan. Staged changes stay staged unless there are conflicts. */
export async function stateAfter(store: CheckpointStore, before: Committed, plan: Plan, files: MergedTree, head: string) {
  const state = { tree: files.tree, head, branch: before.branch, skipped: before.skipped, intended: [] };
  if (files.isClean) {
    const staged = await writeObject(store, encodeCommit(before.index, [before.head], "Index"));
    const index = await carry(store, { from: before.head, to: staged }, plan.tree);
    return { ...state, index: index?.isClean ? index.tree : plan.tree };
  }
  const removed = files.stages.map(({ bytes }) => ({ bytes, after: null }));
  const stages = files.stages.map(({ stage, bytes, after }) => ({ bytes: Buffer.concat([Buffer.from(`${stage}/`), bytes]), after }));
  const [index, conflicts] = await Promise.all([overlay(store, plan.tree, removed), overlay(store, EMPTY_TREE, stages)]);
  return { ...state, index, conflicts, ...(plan.kind === "merge" && !plan.merged.isClean && { merging: [plan.onto] }) };
}

/** Adds the checkpoint of a state to a store, and returns its ID. */
export async function storeState(store: CheckpointStore, state: Omit<Checkpoint, "id">): Promise<string> {
  const { checkpoint, objects } = encodeCheckpoint(state);
  for (const object of objects) await writeObject(store, object);
  await store.keep([checkpoint.id]);
  return checkpoint.id;
}

/** Applies the changes of the commit `to` since its parent `from` to a tree. */
async function carry(store: CheckpointStore, { from, to }: { from: string; to: string }, tree: string): Promise<MergedTree | null> {
  // Git accepts a merge base only from version 2.40 on.
  return tryMerge(store, await writeObject(store, encodeCommit(tree, [from], "Update")), to);
}

function writeObject({ git }: CheckpointStore, { bytes }: GitObject): Promise<string> {
  return git.text(["hash-object", "-w", "-t", "commit", "--stdin"], { input: bytes.subarray(bytes.indexOf(0) + 1) });
}

function blocked(merged: MergedTree | null): Blocked {
  return { kind: "blocked", conflicts: merged?.conflicts ?? [] };
}
