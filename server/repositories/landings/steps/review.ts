/* The phase in which a reviewer reads what no person has read. */
import { v5 as uuidv5 } from "uuid";
import type { ChangedFile } from "../../../../generated/gateway/types.ts";
import { toMicros } from "../../../billing/credits.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import { costOf } from "../../../sessions/api/background/turn-outcome.ts";
import { markGenerated } from "../../../sessions/changes/generated-files.ts";
import { changedFiles } from "../../../sessions/changes/tree-diff.ts";
import { mergeBase, treeOf } from "../../../sessions/git/store-queries.ts";
import { diffExcerpt, wholeDiff } from "../../drafts/diff-excerpt.ts";
import { runWhile } from "../../jobs/job-parts.ts";
import { fitsReview } from "../../reviews/review-texts.ts";
import type { WorkPart } from "../../reviews/reviews.ts";
import { ENDED_STATES, isInfluenced, presentReview, type StoredReview } from "../../reviews/stored-review.ts";
import type { LandingEvent } from "../landing-events.ts";
import { costLimit } from "../landing-machine.ts";
import { candidateOf, clearedOf, isAllUnread, type StoredLanding } from "../stored-landing.ts";
import { blocking, claimsOf, REVIEW_WAIT, repairFor } from "./findings.ts";
import { checkBeforeReview } from "./review-checks.ts";
import { expectUnchanged, Hold, type Step } from "./step.ts";

/** Maximum length of the patch of a task, as a multiple of what fits into a prompt. */
const TASK_EXCERPTS = 10;
const READING = { type: "waiting", message: "A reviewer reads the new code.", limit: REVIEW_WAIT } as const;

/** Starts the review of the unread code, or looks at its result. */
export async function review(step: Step): Promise<LandingEvent | null> {
  const { parts, key, landing, session, workspace, signal } = step;
  // A further attempt finds the review of the first one.
  const reviewId = uuidv5(`review.${key.step}`, landing.id);
  const started = await parts.reviews.read({ tenantId: key.tenantId, reviewId });
  if (started !== null) return ENDED_STATES.includes(started.state) ? verdictOf(started, landing) : progressOf(started);
  if (await parts.reviews.isDue(session)) return { type: "review_running" };
  expectUnchanged(landing, (await workspace.read()).work);
  const isDue = () => parts.store.isAt(key);
  const checked = await runWhile(parts, { ...key, signal }, isDue, (ended) => checkBeforeReview({ ...step, signal: ended }));
  if (checked.type === "held") return checked;
  if ((await parts.store.apply(key, checked)) === null) return null;
  if (landing.options.skipReview) return { type: "review_passed", notes: [{ kind: "review", text: "Nobody has read the new code." }] };
  const allowance = { rounds: 0, ...omitUndefined({ cost: await creditsLeft(step), automationId: landing.automationId }) };
  const request = { id: reviewId, ...omitUndefined({ agentType: landing.options.reviewer }), allowance, part: await unreadPart(step) };
  await parts.reviews.start(await step.call(), request).catch(async (error: unknown) => {
    // Somebody may have started a review meanwhile. The next attempt then waits for it.
    if (!(error instanceof GatewayError && (await parts.reviews.isDue(session)))) throw error;
  });
  if (await isDue()) return READING;
  // The stop has not found this review yet.
  await parts.reviews.stopFor(session, landing.id);
  return null;
}

/** Returns the event for a review that is running. Pure. */
function progressOf({ state, pause }: StoredReview): LandingEvent {
  const forPerson = { ...READING, limit: { ...REVIEW_WAIT, isForPerson: true } } as const;
  if (state === "waiting") return { ...forPerson, message: "The reviewer waits for an answer in its session." };
  if (state !== "reviewing" || pause === undefined) return READING;
  const message = "The reviewer waits until its usage limit is reset.";
  return pause.resumes ? { ...READING, message, resumes: true } : { ...forPerson, message };
}

/** Returns the event for a review that has ended. Only a valid answer without open findings lets the code land. Pure. */
export function verdictOf(stored: StoredReview, { findings: known = [] }: StoredLanding): LandingEvent {
  const { id: reviewId, state, message, agentType, findings, usage: addedUsage } = presentReview(stored, false);
  const unread = (cause: string) =>
    ({ type: "held", reason: "unread", message: `Nobody has read the new code. ${cause}`, addedUsage }) as const;
  if (isInfluenced(stored)) return unread("Somebody else has directed the reviewer.");
  const open = findings.filter(({ status }) => status !== "dismissed");
  if (open.length === 0) {
    if (state !== "ready") return unread(message === undefined ? "The review was stopped." : `The review has failed: ${message}`);
    const result = findings.length === 0 ? "has found nothing" : "its findings are dismissed";
    return { type: "review_passed", addedUsage, notes: [{ kind: "review", text: `${agentType} has read the new code, and ${result}.` }] };
  }
  const facts = { addedUsage, findings: [...open.map((finding) => blocking({ ...finding, reviewId })), ...known] };
  // No test could show that a repair has fixed any other finding.
  if (open.every(({ proof }) => proof === "reproduced")) return { ...repairFor(open), ...facts };
  return { type: "held", reason: "findings", message: `The reviewer has findings in the new code. ${claimsOf(open)}`, ...facts };
}

/** Returns the millionths of a credit that the review may cost; undefined if neither the landing nor the repository limits it. */
async function creditsLeft({ parts, key, landing }: Step): Promise<number | undefined> {
  const settings = (await parts.repositories.read(key.tenantId, landing.repositoryId))?.autoReview;
  const ofRepository = settings?.agentType === landing.options.reviewer ? settings?.maxCost : undefined;
  const left = Math.min(costLimit(landing) - costOf(landing.usage), ofRepository === undefined ? Infinity : toMicros(ofRepository));
  return Number.isFinite(left) ? left : undefined;
}

/** @throws Hold unless the reviewer can read every changed line */
async function unreadPart({ landing, workspace }: Step): Promise<WorkPart> {
  const [store, { base, baseTree, unread }] = [await workspace.store(), candidateOf(landing)];
  if (unread === undefined) throw new Error("The landing has no unread code.");
  const [{ git }, { from, to }, { work, approval }] = [store, unread, landing];
  const excerptOf = (before: string, tree: string, changed: readonly ChangedFile[]) =>
    diffExcerpt({ store, base: base.commit, from: before, checkpoint: { tree } }, changed);
  const files = await changedFiles(git, from, to);
  const whole = await wholeDiff(git, from, to, files);
  const isExcerpt = whole === null || !fitsReview(whole);
  // The reviewer of a whole task reads the rest in its copy of the files.
  const isReadable = async () => (await wholeDiff(git, from, to, await markGenerated(git, base.commit, files), TASK_EXCERPTS)) !== null;
  if (isExcerpt && !(approval.isInAdvance && (await isReadable()))) {
    throw new Hold("unread", "No reviewer can read all of the new code: it is too long, is not text, or may have a secret.");
  }
  const sinceApproval = landing.steps.slice(landing.steps.findLastIndex(({ kind }) => kind === "approved") + 1);
  const failures = sinceApproval.filter(({ kind }) => kind === "failed" || kind === "repair" || kind === "rejected");
  const before = isAllUnread(landing) ? await mergeBase(git, work.head, base.commit) : clearedOf(landing);
  return {
    ...{ landingId: landing.id, checkpoint: work.checkpoint, base: await treeOf(git, before), files, isExcerpt },
    diff: isExcerpt ? await excerptOf(from, to, files) : whole,
    approved: await excerptOf(baseTree, from, await changedFiles(git, baseTree, from)),
    causes: failures.map(({ text, output = "" }) => `${text}\n${output}`.trimEnd()).join("\n\n"),
  };
}
