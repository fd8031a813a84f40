import { tryMerge } from "../../../sessions/changes/trees.ts";
import type { CheckpointStore } from "../../../sessions/git/checkpoint-store.ts";
import type { Git } from "../../../sessions/git/git.ts";
import { isSessionCommit, resolveRevisions, treeOf } from "../../../sessions/git/store-queries.ts";

/** A commit of one side of a comparison. */
interface SideCommit {
  readonly id: string;
  readonly isMerge: boolean;
  /** Whether the other side has a commit with the same changes. */
  readonly hasSamePatch: boolean;
  /** Author, date and subject, which a rebase keeps also if it has conflicts. */
  readonly identity: string;
}

/** The commits of a pushed branch that a session lacks. */
interface Lacking {
  /** Oldest first. */
  readonly commits: readonly SideCommit[];
  /** Whether the branch has further commits, which the session has rebased. */
  readonly isRebased: boolean;
}

/** Whether a commit has rebased all commits that only a pushed branch has, so that replacing the branch loses nothing. */
export async function isRebasedIn(store: CheckpointStore, tip: string, commit: string): Promise<boolean> {
  if ((await resolveRevisions(store.git, [`${tip}^{commit}`]))[0] !== tip) return false;
  const { commits, isRebased } = await lackingCommits(store, tip, commit);
  return isRebased && commits.length === 0;
}

/** Returns the commits of a pushed branch that `head` neither contains nor has rebased. The store must have both. */
export async function lackingCommits(store: CheckpointStore, tip: string, head: string): Promise<Lacking> {
  const { git } = store;
  const theirs = await sideOf(git, tip, head);
  if (theirs.length === 0) return { commits: [], isRebased: false };
  const ours = await sideOf(git, head, tip);
  // Without new commits of the repository, the difference comes from a rewind or an amendment.
  const unmirrored = await git.text(["rev-list", "--count", head, "--not", tip, "--alternate-refs", "--"]);
  if (Number(unmirrored) === ours.length) return { commits: theirs, isRebased: false };
  const copies = Map.groupBy(ours, ({ identity }) => identity);
  const commits: SideCommit[] = [];
  for (const commit of theirs) {
    const hasCopy = copies.get(commit.identity)?.pop() !== undefined;
    if (hasCopy && commit.hasSamePatch) continue;
    // The session may alter or drop only commits that it has had.
    const isReplaced =
      (hasCopy || commit.isMerge || (await hasChangesOf(store, head, commit.id))) && (await isSessionCommit(store, commit.id));
    if (!isReplaced) commits.push(commit);
  }
  return { commits, isRebased: commits.length < theirs.length };
}

/** Whether merging a commit would change no file, for example after a squash. */
async function hasChangesOf(store: CheckpointStore, head: string, commit: string): Promise<boolean> {
  const merged = await tryMerge(store, head, commit);
  return merged?.isClean === true && merged.tree === (await treeOf(store.git, head));
}

/** Lists the commits that only the first side has, oldest first. */
async function sideOf(git: Git, side: string, other: string): Promise<SideCommit[]> {
  const options = ["-z", "--left-only", "--cherry-mark", "--reverse", "--topo-order", "--format=%m%n%H%n%P%n%ae %at %s"];
  const records = await git.records(["log", ...options, `${side}...${other}`, "--"]);
  return records.map((record) => {
    const [mark, id = "", parents = "", identity = ""] = record.split("\n");
    return { id, isMerge: parents.includes(" "), hasSamePatch: mark === "=", identity };
  });
}
