import { join } from "node:path";
import { isAncestor, mergeBase, resolveRevisions } from "../../../sessions/changes/store-queries.ts";
import { changedPaths } from "../../../sessions/changes/tree-diff.ts";
import { mergeTree } from "./merge-tree.ts";
import { overlayTree } from "./overlay-tree.ts";
import { filesConflict, type Staging } from "./staging.ts";

/** States of a session, as commits or checkpoints. */
export interface SessionStates {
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
export async function withSharedCommits(staging: Staging, { bases, target }: SessionStates): Promise<SessionStates> {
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
async function mergeAll({ bare, scratch }: Staging, state: string, shared: readonly string[]) {
  let commit = state;
  const conflicts: string[] = [];
  for (const other of shared) {
    if (await isAncestor(bare, other, commit)) continue;
    const merged = await mergeTree(bare, commit, other);
    const paths = new Set(merged.conflicts);
    const theirs = (await changedPaths(bare, merged.tree, other)).filter(({ path }) => paths.has(path));
    const tree = await overlayTree(bare, join(scratch, "shared"), merged.tree, theirs);
    commit = await bare.text(["commit-tree", "-p", commit, "-p", other, tree], { input: "Merge\n" });
    conflicts.push(...paths);
  }
  return { commit, conflicts };
}
