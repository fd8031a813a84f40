import { hash } from "node:crypto";
import { type MergedTree, mergeTree } from "../../../sessions/changes/trees.ts";
import { mergeBase, treeOf } from "../../../sessions/git/store-queries.ts";
import { markedPaths } from "../../branch/unfinished.ts";
import { readCommit } from "../../git-commands.ts";
import type { LandingEvent } from "../landing-events.ts";
import { blockerOf } from "../landing-queue.ts";
import { queueOf } from "../stored-landing.ts";
import { chooseMembers } from "./batch.ts";
import { expectEarlierWork } from "./earlier-work.ts";
import { expectUnprotected, findUnread, isExplained } from "./guard.ts";
import { landedSinceBackup } from "./landed-since.ts";
import { endedElsewhere } from "./pull-request.ts";
import { commitFromForkPoint, mergeFromForkPoint } from "./relatives.ts";
import { expectUnchanged, Hold, type Step } from "./step.ts";

/** Maximum number of files by which a landing takes turns with others. */
const MAX_PATHS = 2000;

/** Merges the work with the newest commit of the base. That happens in the session's store, so its branch and files stay as they are. */
export async function prepare(step: Step): Promise<LandingEvent> {
  const { parts, key, landing, workspace, session, signal } = step;
  const { work, approval } = landing;
  const ended = await endedElsewhere(step);
  if (ended !== null) return ended;
  await step.call();
  const { work: present } = await workspace.read();
  // Another commit may be the merge with a fork, from an interrupted attempt.
  if (present.head === work.head) expectUnchanged(landing, present);
  const base = await workspace.fetchBase();
  const landed = await landedSinceBackup(step, base);
  if (landed !== null) return landed;
  const store = await workspace.store();
  const last = await readCommit(store.git, work.head);
  const shared = last.parents.includes(base.commit) ? base.commit : await mergeBase(store.git, work.head, base.commit);
  if (shared === null) throw new Hold("blocked", `The work has no commit in common with ${landing.base}.`);
  await expectSameHistory(step, base.commit, shared);
  await expectEarlierWork(step, base);
  await parts.outgoing.check(key.tenantId, session, { commit: work.head, known: [base.commit], isForBase: true, signal });
  // A pull request gets the base merged into its branch. Otherwise the work is merged into the base.
  const sides = (head: string): [string, string] => (landing.way === "pull_request" ? [head, base.commit] : [base.commit, head]);
  const merge = (head: string) => mergeTree(store, ...sides(head));
  const plain: MergedTree = shared === base.commit ? { tree: last.tree, isClean: true, conflicts: [], stages: [] } : await merge(work.head);
  const { tree, isClean, conflicts } = plain;
  const candidate = { base, baseTree: await treeOf(store.git, base.commit), tree, conditions: await conditionsOf(step) };
  // An offer for a batch changes nothing.
  const staysPlain = landing.phase === "queue" || shared === base.commit;
  const resolved = staysPlain ? null : await mergeFromForkPoint(step, candidate, plain, sides(work.head));
  const isInBase = resolved === candidate.baseTree && work.head === approval.head;
  const fixed = resolved === null || isInBase ? null : await commitFromForkPoint(step, candidate, plain, resolved);
  if (fixed !== null) return fixed;
  expectUnchanged(landing, present);
  if (isInBase) return nothingLeft(step, base.name);
  const paths = [...new Set([...conflicts, ...(await store.changedPaths(candidate.baseTree, tree, signal))])].slice(0, MAX_PATHS);
  const queue = landing.hasLane ? await parts.store.queue(key.tenantId, queueOf(landing)) : [];
  if (queue.some(({ entry }) => entry?.leader.landingId === landing.id))
    return { type: "waiting", message: "The other landings of its batch are returning to the queue." };
  // Turns begin only in the lane, so that two landings never get one for the same file.
  const lacksTurn = !isClean && !landing.hasLane && !landing.hasTurn && landing.phase !== "queue";
  if (lacksTurn || blockerOf({ ...landing, paths }, queue) !== undefined) return { type: "requeued", paths, hasConflicts: !isClean };
  if (!isClean) {
    const named = conflicts.length > 0 ? conflicts : ["a folder"];
    return { type: "prepared", candidate, paths, conflicts: named, isExplained: await isExplained(step, base.commit) };
  }
  const marked = await markedPaths(store, tree, landing.conflicted ?? []);
  if (marked.length > 0) return { type: "prepared", candidate, paths, conflicts: marked, areCommitted: true };
  const approved = work.head === approval.head ? null : await merge(approval.head);
  const isRepaired = approved !== null && (approved.tree !== tree || !approved.isClean);
  if (tree === candidate.baseTree) {
    if (approval.isInAdvance) throw new Hold("task_failed", `The work changes nothing in ${base.name}.`);
    if (isRepaired) throw new Hold("repair_failed", "The repair has undone all of the approved work.");
    return nothingLeft(step, base.name);
  }
  if (isRepaired) await expectUnprotected(step, approved, tree);
  const repairs = isRepaired && { approvedTree: approved.tree, unread: await findUnread(step, candidate) };
  // Unread code leaves the lane after its run, so it could not merge a batch.
  const members = repairs && repairs.unread !== undefined ? [] : await chooseMembers(step, candidate, queue);
  // Another worker may test these trees.
  await session.workspace.storeFolder();
  return { type: "prepared", candidate: { ...candidate, ...repairs, members }, paths, conflicts: [] };
}

async function conditionsOf({ parts, key, landing: { approval }, session, workspace }: Step): Promise<string> {
  const rules = await (await parts.runner()).conditionsOf(key.tenantId, session.record);
  return hash("sha256", JSON.stringify([approval.tests, rules, workspace.skipped]));
}

function nothingLeft({ landing }: Step, base: string): LandingEvent {
  const advice = landing.pushed === undefined ? "" : " Close the pull request.";
  return { type: "merged", message: `Nothing was left to merge: ${base} already has these files.${advice}` };
}

/**
 * The merge must not bring back commits that somebody has removed from the base, for example because they had a secret.
 *
 * @param shared a commit that both the work and the base contain
 */
async function expectSameHistory({ landing, workspace }: Step, base: string, shared: string): Promise<void> {
  const { git } = await workspace.store();
  const { work, candidate } = landing;
  const earlier = candidate?.base.commit ?? landing.approval.base;
  if (earlier === undefined || earlier === base || earlier === shared) return;
  const contained = await mergeBase(git, work.head, earlier);
  if (contained === null || contained === shared || (await mergeBase(git, contained, base)) === contained) return;
  throw new Hold("blocked", `The history of ${landing.base} was rewritten. The work would bring back commit ${contained.slice(0, 10)}.`);
}
