/* Chooses the landings that are tested together. The one that has the lane leads them, and merges their work in its own store. */
import { changedPaths, objectsAfter } from "../../../sessions/changes/tree-diff.ts";
import { mergeTree } from "../../../sessions/changes/trees.ts";
import { pointersAmong } from "../../../sessions/git/lfs-content.ts";
import { isAncestor, MERGER, resolveRevisions } from "../../../sessions/git/store-queries.ts";
import { nullIfGitFails } from "../../failures.ts";
import { affectsCheckout } from "../../test-runs/setup-inputs.ts";
import { failedNames } from "../../test-runs/verdicts/verdict-tasks.ts";
import type { LandingEvent } from "../landing-events.ts";
import { blockerOf, mayShareRun, type Queue, readyIn } from "../landing-queue.ts";
import type { Candidate, Member, Offer, StoredLanding } from "../stored-landing.ts";
import { TestMemory, type TreeResult } from "../test-memory.ts";
import { copyWork } from "./earlier-work.ts";
import { hasForks, mayRepeatWork } from "./relatives.ts";
import type { Step } from "./step.ts";

/** Maximum number of landings in a batch. */
const MAX_BATCH = 32;

/**
 * Returns the landings that the next run tests on top of a candidate. The remembered results decide that, so a search for a failure
 * needs no state of its own.
 */
export async function chooseMembers(step: Step, candidate: Candidate, queue: Queue): Promise<Member[]> {
  const { parts, key, landing } = step;
  if (!mayShareRun(landing) || readyIn(queue).length === 0) return [];
  const memory = new TestMemory(parts, key.tenantId, landing, candidate);
  const ofBase = await memory.read(candidate.baseTree);
  // Without names, a failed batch would not show whether one of its landings repairs the base.
  if (ofBase?.failures && (await failedNames(key.tenantId, ofBase.run)).length === 0) return [];
  const results = [await memory.read(candidate.tree, landing.askedAt)];
  const members: Member[] = [];
  // On a red base, a later landing may turn the failure of the earlier ones into a pass.
  const isDecided = () => members.length + 1 >= (landing.maxBatch ?? MAX_BATCH) || (!ofBase?.failures && Boolean(results.at(-1)?.failures));
  if (isDecided()) return [];
  for await (const member of merged(step, candidate, queue)) {
    members.push(member);
    results.push(await memory.read(member.tree, landing.askedAt));
    if (isDecided()) break;
  }
  if (!ofBase?.failures) return members.slice(0, halvedSize(results) - 1);
  const last = results.at(-1);
  return !last?.failures || (await repeatsFailure(key.tenantId, last, ofBase)) ? members : [];
}

/** Returns the number of landings for the next run. Pure. @param results for the first landing, the first two, and so on */
export function halvedSize(results: readonly (Pick<TreeResult, "failures"> | undefined)[]): number {
  const passed = results.findLastIndex((result) => result?.failures === 0) + 1;
  return passed || (results.at(-1) === undefined ? results.length : Math.max(1, Math.floor(results.length / 2)));
}

/** Whether every failed test of the base still fails on a batch. None of its landings then repairs the base. */
export async function repeatsFailure(tenantId: string, ofBatch: TreeResult, ofBase: TreeResult): Promise<boolean> {
  const [batch, base] = [await failedNames(tenantId, ofBatch.run), await failedNames(tenantId, ofBase.run)];
  return base.length > 0 && base.every((name) => batch.includes(name));
}

/** Merges the landings on top of each other, and leaves out those that conflict, add nothing, or need a run of their own. */
async function* merged(step: Step, { base, tree: first, conditions }: Candidate, queue: Queue): AsyncGenerator<Member> {
  const others = readyIn(queue).filter((other) => other.way === step.landing.way && mayShareRun(other));
  const store = await step.workspace.store();
  const commit = (tree: string, parent: string, head: string) =>
    store.git.text(["commit-tree", "-m", "Batch", "-p", parent, "-p", head, tree], { environment: MERGER });
  let [tip, tree] = [await commit(first, base.commit, step.landing.work.head), first];
  const heads = others.map(({ work }) => work.head);
  const [known, isContained] = [await resolveRevisions(store.git, heads), new Map([[base.commit, true as boolean | null]])];
  const [mayBeRelated, landingIds] = [await hasForks(step), [step.landing.id]];
  for (const [index, other] of others.entries()) {
    const checked = other.offer?.base ?? base.commit;
    if (!isContained.has(checked)) isContained.set(checked, await isAncestor(store.git, checked, base.commit).catch(nullIfGitFails));
    // A base whose history was rewritten needs the checks again.
    const offer = (isContained.get(checked) && other.offer) || (await askForOffer(step, other, base.commit, queue));
    if (
      offer?.conditions !== conditions ||
      (known[index] === null && !(await copyWork(step, other.sessionId, other.work.head, base.commit)))
    )
      continue;
    // No member changes a `.gitattributes`.
    const result = await mergeTree(store, tip, other.work.head, first);
    if (!result.isClean || result.tree === tree) continue;
    if (mayBeRelated && (await mayRepeatWork(step, other, { base: base.commit, landingIds, tip }))) continue;
    landingIds.push(other.id);
    [tip, tree] = [await commit(result.tree, tip, other.work.head), result.tree];
    yield { landingId: other.id, sessionId: other.sessionId, step: other.step, head: other.work.head, tree };
  }
}

/** Lets a queued landing do the checks of its own preparation. If it has any problem, it meets that again when it has the lane. */
async function askForOffer(
  { parts, key: { tenantId }, signal }: Step,
  other: StoredLanding,
  base: string,
  queue: Queue,
): Promise<Offer | undefined> {
  const key = { tenantId, landingId: other.id, sessionId: other.sessionId, step: other.step };
  const event = await parts.runStep(key, signal).catch(() => null);
  signal.throwIfAborted();
  const after = await parts.store.apply(key, event?.type === "offered" ? event : { type: "offered", offer: { base } });
  return after !== null && mayShareRun(after) && blockerOf(after, queue) === undefined ? after.offer : undefined;
}

/** Turns the preparation of a queued landing into its answer to the leader. */
export async function offerOf({ workspace }: Step, event: LandingEvent | null): Promise<LandingEvent | null> {
  if (event?.type !== "prepared") return null;
  const { candidate, conflicts, paths } = event;
  const { git } = await workspace.store();
  const changes = await changedPaths(git, candidate.baseTree, candidate.tree);
  const blobs = objectsAfter(changes);
  // Only its own session has the content of submodules and of Git LFS.
  const isPlain = conflicts.length === 0 && !changes.some(affectsCheckout) && (await pointersAmong(git, blobs)).size === 0;
  const conditions = isPlain && candidate.unread === undefined ? candidate.conditions : undefined;
  return { type: "offered", paths, offer: { base: candidate.base.commit, conditions } };
}
