/* Decides the steps of a landing. Pure. */
import type { HoldReason, LandingFinding, LandingStep, TurnUsage } from "../../../generated/gateway/types.ts";
import { toMicros } from "../../billing/credits.ts";
import { safeMessage, truncate } from "../../core/security/error-message.ts";
import { isoTime } from "../../core/util/text.ts";
import { addUsage, costOf } from "../../sessions/api/background/turn-outcome.ts";
import { abbreviatedPaths } from "../git-commands.ts";
import {
  type Approval,
  type Candidate,
  candidateOf,
  clearedOf,
  hasEnded,
  type Phase,
  type Postponed,
  QUOTE_OPENING,
  type Repair,
  type StoredLanding,
  settledOf,
  type Unread,
  type Work,
} from "./stored-landing.ts";

export type Note = Omit<LandingStep, "at">;

/** Facts that any event can add to a landing. */
interface Facts {
  readonly notes?: readonly Note[];
  /** Replaces the known findings. */
  readonly findings?: readonly LandingFinding[];
  /** Usage of a review that has ended with the event. */
  readonly addedUsage?: TurnUsage | undefined;
}

/** The result of a step, or the request of a person. */
export type LandingEvent = Facts &
  (
    | { readonly type: "approved"; readonly approval: Approval }
    | {
        readonly type: "rejected";
        readonly requester: Approval["requester"];
        readonly comment: string;
        readonly discardId?: string | undefined;
      }
    | { readonly type: "admitted" }
    | {
        readonly type: "prepared";
        readonly candidate: Candidate;
        readonly conflicts: readonly string[];
        readonly areCommitted?: true;
        /** With conflicts: whether the two sides explain the earlier repairs, so that the next one is compared with their result. */
        readonly isExplained?: boolean;
      }
    | { readonly type: "fixed"; readonly work?: Work; readonly isCleared?: boolean; readonly unread?: Unread }
    | { readonly type: "review_running" }
    | { readonly type: "review_ended" }
    | { readonly type: "findings_read" }
    | { readonly type: "reviewer_chosen"; readonly reviewer: string; readonly requester: Approval["requester"] }
    | { readonly type: "review_passed" }
    | { readonly type: "tests_passed" }
    | { readonly type: "needs_repair"; readonly repair: Repair }
    | { readonly type: "repair_paused"; readonly message: string | undefined }
    | { readonly type: "spent"; readonly usage: TurnUsage | undefined; readonly answer?: string }
    | { readonly type: "counted"; readonly cost: number }
    | { readonly type: "repaired"; readonly work: Work; readonly tree: string }
    | { readonly type: "pushed"; readonly work: Work; readonly url: string }
    | { readonly type: "checks_restarted"; readonly names: readonly string[] }
    | { readonly type: "checks_passed"; readonly usesQueue: boolean }
    | { readonly type: "checks_changed" }
    | { readonly type: "base_moved"; readonly needsPush?: boolean }
    | { readonly type: "sending" }
    | { readonly type: "merged"; readonly commit?: string | undefined; readonly message?: string | undefined }
    | { readonly type: "waiting"; readonly message: string; readonly key?: string; readonly limit?: WaitLimit }
    | { readonly type: "held"; readonly reason: HoldReason; readonly message: string }
    | { readonly type: "stop_requested"; readonly message: string; readonly stopsTurn: boolean; readonly discardId?: string | undefined }
    | { readonly type: "abandoned"; readonly message: string }
  );

/** The time after which an unchanged wait becomes a hold. */
export interface WaitLimit {
  readonly ms: number;
  readonly reason: HoldReason;
}

const WORKING: readonly Phase[] = ["await_review", "review", "prepare", "fix", "test", "repair", "push", "watch", "merge"];

/** The phases in which an event has an effect. Those that are not listed apply in all of `WORKING`. */
const PHASES: Partial<Record<LandingEvent["type"], readonly Phase[]>> = {
  approved: ["held"],
  rejected: ["held"],
  admitted: ["queue"],
  prepared: ["prepare"],
  review_ended: ["await_review"],
  reviewer_chosen: ["held"],
  review_passed: ["review"],
  fixed: ["fix"],
  tests_passed: ["test"],
  needs_repair: ["review", "test", "watch"],
  repair_paused: ["repair"],
  spent: ["repair", "stopped"],
  counted: ["repair", "stopped"],
  repaired: ["repair"],
  pushed: ["push"],
  checks_restarted: ["watch"],
  checks_passed: ["watch"],
  checks_changed: ["merge"],
  base_moved: ["watch", "merge"],
  sending: ["merge"],
  stop_requested: [...WORKING, "queue", "held"],
};

export const DEFAULT_WAIT: WaitLimit = { ms: 6 * 3_600_000, reason: "blocked" };
/** Time for which a waiting landing keeps the lane, in ms. A host needs some seconds after each merge to check the next pull request. */
const LANE_WAIT_MS = 20_000;
const MAX_STEPS = 100;
const MAX_REJECTIONS = 5;
/** Length to which the message of a hold is truncated if the agent's words follow. */
const MAX_CAUSE = 200;

type NewLanding = Pick<StoredLanding, "id" | "sessionId" | "repositoryId" | "way" | "base" | "options" | "approval">;

export function beginLanding(fields: NewLanding, now: number): StoredLanding {
  const { approval } = fields;
  const empty = {
    step: 0,
    hasLane: false,
    isSent: false,
    round: 0,
    repairs: 0,
    earlierCost: 0,
    failedChecks: [],
    sentComments: [],
    steps: [],
  };
  return advance(
    { ...fields, ...empty, work: approval, phase: "held", createdAt: now, updatedAt: now },
    { type: "approved", approval },
    now,
  );
}

/** Returns a landing after an event. An event that does not fit its phase changes nothing. */
export function advance(before: StoredLanding, event: LandingEvent, now: number): StoredLanding {
  if (!(PHASES[event.type] ?? WORKING).includes(before.phase)) return before;
  const landing = { ...structuredClone(before), updatedAt: now };
  for (const each of event.notes ?? []) note(landing, each);
  if (event.findings !== undefined) landing.findings = event.findings;
  if (event.addedUsage !== undefined) landing.usage = landing.usage ? addUsage(landing.usage, event.addedUsage) : event.addedUsage;
  apply(landing, event);
  return landing;
}

/** Returns the millionths of a credit that all repairs and their reviews may cost together. */
export function costLimit({ options: { maxCost }, earlierCost }: StoredLanding): number {
  return maxCost === undefined ? Number.POSITIVE_INFINITY : earlierCost + toMicros(maxCost);
}

function apply(landing: StoredLanding, event: LandingEvent): void {
  switch (event.type) {
    case "approved":
      approve(landing, event.approval);
      break;
    case "rejected":
      reject(landing, event);
      break;
    case "admitted":
      landing.hasLane = true;
      enter(landing, "prepare");
      break;
    case "prepared":
      landing.candidate = event.candidate;
      if (event.conflicts.length > 0) resolveConflicts(landing, event);
      else if (event.candidate.unread === undefined) clearWork(landing);
      else if (landing.approval.fixCommand === undefined) proceed(landing);
      else enter(landing, "fix", `Running ${landing.approval.fixCommand}`);
      break;
    case "fixed":
      endFix(landing, event);
      break;
    case "review_running":
      enter(landing, "await_review", "A review of the session is running.");
      break;
    case "review_ended":
      restart(landing);
      break;
    case "reviewer_chosen":
      chooseReviewer(landing, event);
      break;
    case "review_passed":
      landing.cleared = landing.work.head;
      candidateOf(landing).unread = undefined;
      restart(landing);
      break;
    case "findings_read":
      testFindingsFirst(landing);
      break;
    case "tests_passed":
      landing.testedTree = candidateOf(landing).tree;
      proceed(landing);
      break;
    case "needs_repair":
      fixFirst(landing, event.repair);
      break;
    case "repair_paused":
      if (event.message !== undefined) landing.waiting = undefined;
      landing.message = safeMessage(event.message ?? landing.repair?.summary ?? "");
      break;
    case "spent":
      landing.usage = event.usage;
      if (landing.repair !== undefined) landing.repair.hasRun = true;
      if (event.answer?.trim()) landing.answer = safeMessage(event.answer).replace(/\s+/g, " ");
      break;
    case "counted":
      landing.countedCost = Math.max(landing.countedCost ?? 0, event.cost);
      break;
    case "repaired":
      endRepair(landing, event.work, event.tree);
      break;
    case "pushed":
      watchCommit(landing, event.work, event.url);
      break;
    case "checks_restarted":
      changePushed(landing, { reruns: [...(landing.pushed?.reruns ?? []), ...event.names] });
      enter(landing, "watch");
      break;
    case "checks_passed":
      acceptChecks(landing, event.usesQueue);
      break;
    case "checks_changed":
      changePushed(landing, { result: undefined });
      enter(landing, "watch");
      break;
    case "base_moved":
      if (event.needsPush) changePushed(landing, { result: "outdated" });
      restart(landing);
      break;
    case "sending":
      send(landing);
      break;
    case "merged":
      landing.commit = event.commit;
      enter(landing, "landed", event.message);
      break;
    case "waiting":
      wait(landing, event);
      break;
    case "held":
      if (landing.repair !== undefined && !landing.repair.hasRun) landing.repairs--;
      // A set-up rejects a lock file that is outdated.
      if (landing.phase === "test" && event.reason === "setup_failed") fixFirst(landing, { reason: event.reason, message: event.message });
      else hold(landing, event.reason, event.message);
      break;
    case "stop_requested":
      landing.discardId = event.discardId;
      landing.stop ??= { message: event.message, stopsTurn: event.stopsTurn };
      if (landing.isSent) landing.message = "The merge was sent already. The landing stops unless it has succeeded.";
      else enter(landing, "stopped", event.message);
      break;
    case "abandoned":
      enter(landing, "stopped", event.message);
  }
}

function approve(landing: StoredLanding, approval: Approval): void {
  const { head, checkpoint, files } = approval;
  landing.acceptsFlaky = head === landing.work.head && (landing.reason === "flaky" || landing.acceptsFlaky === true);
  Object.assign(landing, { approval, failedChecks: [], rejections: undefined, forComments: undefined, discardId: undefined });
  resume(landing, { head, checkpoint, files }, { kind: "approved", text: `Commit ${head.slice(0, 10)} is approved.` });
}

/** The agent gets the comment, so it has to work for the person who has written that. */
function reject(landing: StoredLanding, { requester, comment, discardId }: LandingEvent & { type: "rejected" }): void {
  const rejections = [...(landing.rejections ?? []), comment].slice(-MAX_REJECTIONS);
  Object.assign(landing, { approval: { ...landing.approval, requester }, rejections, discardId });
  if (landing.forComments !== undefined) landing.forComments.isDue = true;
  resume(landing, settledOf(landing), { kind: "rejected", text: `The repair is rejected: ${comment}` });
}

/** Begins again from work that has nothing unread, with the full rounds and cost limit. */
function resume(landing: StoredLanding, work: Work, decision: Note): void {
  Object.assign(landing, { work, settled: work, cleared: work.head, round: 0, earlierCost: costOf(landing.usage) });
  landing.testedTree = undefined;
  landing.fixTried = undefined;
  landing.answer = undefined;
  landing.candidate = undefined;
  landing.findings = undefined;
  changePushed(landing, { result: "outdated" });
  note(landing, decision);
  restart(landing);
}

/** A pull request takes the lane only after its checks, and never if the host has a merge queue. */
function needsLane({ way, pushed, work }: StoredLanding): boolean {
  return way !== "pull_request" || (pushed?.commit === work.head && pushed.result === "passed" && !pushed.usesQueue);
}

/** Git itself rejects a write to a base that has moved, so repeating one needs no lane. */
function send(landing: StoredLanding): void {
  const { stop, hasLane, isSent, way } = landing;
  landing.isSent = stop === undefined && isCleared(landing) && (hasLane || !needsLane(landing) || (isSent && way !== "pull_request"));
  if (!landing.isSent) restart(landing);
  else if (way === "pull_request") landing.message ??= "The server has been asked to merge the pull request.";
}

/** Continues with the newest commit of the base. */
function restart(landing: StoredLanding): void {
  enter(landing, needsLane(landing) && !landing.hasLane ? "queue" : "prepare");
}

function isCleared(landing: StoredLanding): boolean {
  return clearedOf(landing) === landing.work.head;
}

/** Records that the work has nothing unread, and continues. */
function clearWork(landing: StoredLanding): void {
  landing.cleared = landing.work.head;
  candidateOf(landing).unread = undefined;
  proceed(landing);
}

/** Begins the first phase that the candidate still needs. Only cleared work is pushed or merged. */
function proceed(landing: StoredLanding): void {
  const { way, pushed, work, approval, testedTree } = landing;
  const { tree, unread } = candidateOf(landing);
  const isPushed = pushed?.commit === work.head && pushed.result !== "outdated";
  if (approval.tests.command !== null && testedTree !== tree) enter(landing, "test", `Running ${approval.tests.command}`);
  else if (unread !== undefined && landing.options.reviewer !== undefined) beginReview(landing);
  else if (unread !== undefined)
    hold(landing, "unread", `The repair has changes that nobody has read, in ${abbreviatedPaths(unread.paths)}.`);
  else if (!isCleared(landing)) restart(landing);
  else if (landing.forComments?.isDue) beginRepair(landing, landing.forComments);
  else if (way !== "pull_request") enter(landing, "merge");
  // Without a test command, only the checks can test a new merge.
  else if (!isPushed || (testedTree !== tree && pushed.tree !== tree)) enter(landing, "push");
  else enter(landing, pushed.result === "passed" ? "merge" : "watch");
}

/** The reviewer works for the person who has chosen it. */
function chooseReviewer(landing: StoredLanding, { reviewer, requester }: LandingEvent & { type: "reviewer_chosen" }): void {
  Object.assign(landing, { options: { ...landing.options, reviewer }, approval: { ...landing.approval, requester } });
  note(landing, { kind: "review", text: `${reviewer} is chosen to read the new code.` });
  restart(landing);
}

function beginReview(landing: StoredLanding): void {
  if (costOf(landing.usage) >= costLimit(landing)) hold(landing, "limit", "The cost limit is reached, so nobody has read the new code.");
  else enter(landing, "review", "A reviewer reads the new code.");
}

/** A pass does not count while the test of a finding has not run. */
function testFindingsFirst(landing: StoredLanding): void {
  if (!landing.findings?.some(({ effect }) => effect === "pending")) return;
  landing.testedTree = undefined;
  if (landing.phase !== "prepare") restart(landing);
}

function resolveConflicts(landing: StoredLanding, { conflicts, areCommitted, isExplained }: LandingEvent & { type: "prepared" }): void {
  if (isExplained) landing.cleared = landing.work.head;
  landing.conflicted = [...new Set([...(landing.conflicted ?? []), ...conflicts])];
  const cause = areCommitted ? "Conflict markers were committed" : `The work conflicted with ${landing.base}`;
  const named = abbreviatedPaths(conflicts.map((path) => JSON.stringify(path)));
  const prompt = areCommitted ? `Resolve the conflicts whose markers are still in ${named}. Keep the intent of both sides.` : "";
  (areCommitted ? beginRepair : fixFirst)(landing, { summary: `${cause} in ${abbreviatedPaths(conflicts)}.`, prompt });
}

/** The fix command gets one attempt for each commit of the base and each repair, so that it cannot loop. */
function fixFirst(landing: StoredLanding, next: Postponed): void {
  const { fixCommand } = landing.approval;
  const attempt = `${candidateOf(landing).base.commit} ${landing.repairs}`;
  const needsAgent = "prompt" in next && Boolean(next.comments?.length);
  if (fixCommand === undefined || landing.fixTried === attempt || needsAgent) withoutFix(landing, next);
  else {
    enter(landing, "fix", `Running ${fixCommand}`);
    Object.assign(landing, { fixTried: attempt, postponed: next });
  }
}

function withoutFix(landing: StoredLanding, next: Postponed): void {
  if ("prompt" in next) beginRepair(landing, next);
  else hold(landing, next.reason, next.message);
}

function endFix(landing: StoredLanding, { work, isCleared, unread }: LandingEvent & { type: "fixed" }): void {
  if (work !== undefined) {
    landing.work = work;
    if (isCleared) landing.cleared = work.head;
    candidateOf(landing).unread = undefined;
    restart(landing);
  } else if (landing.postponed !== undefined) withoutFix(landing, landing.postponed);
  else if (unread?.paths.length === 0) clearWork(landing);
  else {
    if (unread !== undefined) candidateOf(landing).unread = unread;
    proceed(landing);
  }
}

function beginRepair(landing: StoredLanding, repair: Repair): void {
  const { round, options, usage } = landing;
  if (round >= options.maxRounds) hold(landing, "limit", `No repair is left (${round} of ${options.maxRounds} used). ${repair.summary}`);
  else if (costOf(usage) >= costLimit(landing)) hold(landing, "limit", `The cost limit is reached. ${repair.summary}`);
  else {
    landing.round++;
    landing.repairs++;
    if (repair.comments?.length) landing.forComments = { ...repair, isDue: false };
    landing.answer = undefined;
    landing.failedChecks = [...new Set([...landing.failedChecks, ...(repair.checks ?? [])])];
    note(landing, { kind: "repair", text: repair.summary });
    enter(landing, "repair", repair.summary);
    landing.repair = { ...repair, usageBefore: usage };
  }
}

function endRepair(landing: StoredLanding, work: Work, tree: string): void {
  const { comments = [], checks = [], summary } = landing.repair ?? {};
  const isChanged = tree !== candidateOf(landing).tree;
  landing.work = work;
  landing.sentComments = [...landing.sentComments, ...comments];
  if (isChanged && comments.length > 0) hold(landing, "changed", "The agent has changed code for a comment on the pull request.");
  else if (isChanged || (comments.length > 0 && checks.length === 0)) restart(landing);
  else hold(landing, "repair_failed", `The repair has changed nothing. ${summary}`);
}

function watchCommit(landing: StoredLanding, work: Work, url: string): void {
  const { tree, base } = candidateOf(landing);
  // The push has only merged the base into the work.
  if (isCleared(landing)) landing.cleared = work.head;
  landing.work = work;
  landing.settled = work;
  if (work.head !== landing.pushed?.commit) landing.forComments = undefined;
  landing.pullRequestUrl = url;
  landing.pushed = { commit: work.head, tree, base: base.commit, reruns: [] };
  note(landing, { kind: "pushed", text: `The pull request has commit ${work.head.slice(0, 10)}.` });
  enter(landing, "watch");
}

function acceptChecks(landing: StoredLanding, usesQueue: boolean): void {
  changePushed(landing, { result: "passed", usesQueue });
  if (!isCleared(landing)) restart(landing);
  else if (landing.options.stopBeforeMerge) enter(landing, "ready");
  else if (usesQueue) enter(landing, "merge");
  else restart(landing);
}

function changePushed({ pushed }: StoredLanding, fields: Partial<StoredLanding["pushed"]>): void {
  if (pushed !== undefined) Object.assign(pushed, fields);
}

function wait(landing: StoredLanding, { message, key = "", limit = DEFAULT_WAIT }: LandingEvent & { type: "waiting" }): void {
  const now = landing.updatedAt;
  const since = landing.waiting?.key === key ? landing.waiting.since : now;
  Object.assign(landing, { waiting: { key, since }, message: safeMessage(message) });
  if (now - since >= LANE_WAIT_MS) landing.hasLane = false;
  // A held landing would not notice the result of its merge.
  if (now - since >= limit.ms && !landing.isSent) hold(landing, limit.reason, message);
}

function hold(landing: StoredLanding, reason: HoldReason, message: string): void {
  const answer = reason === "repair_failed" || reason === "limit" ? landing.answer : undefined;
  enter(landing, "held", answer === undefined ? message : `${truncate(message, MAX_CAUSE)}${QUOTE_OPENING}${answer}`);
  if (landing.phase === "held") landing.reason = reason;
}

/** Begins a phase. A stop that has waited for the result of a merge takes effect now. */
function enter(landing: StoredLanding, wanted: Phase, text?: string): void {
  const stop = hasEnded(wanted) ? undefined : landing.stop;
  const phase = stop === undefined ? wanted : "stopped";
  const sentences = [stop?.message, text].filter((sentence) => sentence !== undefined);
  const message = sentences.length === 0 ? undefined : safeMessage(sentences.join(" "));
  // A repair has changed the files that `unread` describes.
  if (landing.phase === "repair" && landing.candidate !== undefined) landing.candidate.unread = undefined;
  Object.assign(landing, {
    phase,
    message,
    step: landing.step + 1,
    isSent: false,
    reason: undefined,
    waiting: undefined,
    repair: undefined,
    postponed: undefined,
  });
  landing.hasLane &&= needsLane(landing) && (phase === "prepare" || phase === "fix" || phase === "test" || phase === "merge");
  const place = landing.commit === undefined ? landing.base : `${landing.base}, as commit ${landing.commit.slice(0, 10)}`;
  const result = phase === "ready" ? "The pull request stays open." : `The work is in ${place}.`;
  if (phase === "held" || hasEnded(phase)) note(landing, { kind: phase === "held" ? "held" : "ended", text: message ?? result });
}

function note(landing: StoredLanding, { text, ...fields }: Note): void {
  landing.steps = [...landing.steps, { at: isoTime(landing.updatedAt), ...fields, text: safeMessage(text) }].slice(-MAX_STEPS);
}
