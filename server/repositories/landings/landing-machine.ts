/* Decides the steps of a landing. Pure. */
import { toMicros } from "../../billing/credits.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { addUsage, costOf } from "../../sessions/api/background/turn-outcome.ts";
import { abbreviatedPaths } from "../git-commands.ts";
import type { LandingEvent, Note } from "./landing-events.ts";
import { DEFAULT_WAIT, delay, enter, hold, isSameDelay, needsLane, note, restart, wait } from "./landing-phases.ts";
import { testingMessage } from "./landing-queue.ts";
import { completesStep, hasSettings, restartsWithSettings, retryProblem } from "./landing-settings.ts";
import {
  type Approval,
  authorOfNewCode,
  candidateOf,
  clearedOf,
  hasEnded,
  isStalled,
  type LandingSettings,
  type Phase,
  type Postponed,
  type Repair,
  type StoredLanding,
  settledOf,
  targetOf,
  type Work,
} from "./stored-landing.ts";
import { awaitBase, endWork, followTasks, forgetObstacle } from "./tasks/task-phases.ts";

const WORKING: readonly Phase[] = ["work", "await_review", "wait", "review", "prepare", "fix", "test", "repair", "push", "watch", "merge"];

/** The phases in which an event has an effect. Those that are not listed apply in all of `WORKING`. */
const PHASES: Partial<Record<LandingEvent["type"], readonly Phase[]>> = {
  approved: ["held"],
  rejected: ["held"],
  retried: [...WORKING, "await_tasks", "queue", "held"],
  tasks_checked: ["await_tasks", "held"],
  held: [...WORKING, "await_tasks"],
  base_lacks: ["work", "prepare"],
  worked: ["work"],
  admitted: ["queue"],
  placed: ["queue"],
  offered: ["queue"],
  enlisted: ["queue"],
  findings_read: [...WORKING, "queue"],
  requeued: ["prepare"],
  regrouped: ["test", "merge"],
  overtaken: [...WORKING, "queue"],
  delayed: ["queue", "prepare", "fix", "test", "review", "watch"],
  resumed: ["wait"],
  run_started: ["test"],
  prepared: ["prepare"],
  review_ended: ["await_review"],
  reviewer_chosen: ["held"],
  review_passed: ["review"],
  fixed: ["fix", "prepare"],
  tests_passed: ["test"],
  needs_repair: ["review", "test", "watch"],
  repair_paused: ["work", "repair"],
  spent: ["work", "repair", "stopped"],
  counted: ["work", "repair", "stopped"],
  repaired: ["repair"],
  pushed: ["push"],
  checks_restarted: ["watch"],
  checks_passed: ["watch"],
  checks_changed: ["merge"],
  base_moved: ["watch", "merge"],
  sending: ["merge"],
  stop_requested: [...WORKING, "await_tasks", "queue", "held"],
};

/** Number of tested merges that others may make outdated before the landing reports it. */
const MAX_MOVES = 3;
const MAX_REJECTIONS = 5;

type NewLanding = Pick<StoredLanding, "id" | "sessionId" | "repositoryId" | "way" | "base" | "options" | "approval"> &
  Pick<StoredLanding, "automationId" | "concealed" | "needsDraft" | "earlierPullRequest">;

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
    { ...fields, ...empty, awaited: fields.options.after, work: approval, phase: "held", createdAt: now, updatedAt: now },
    { type: "approved", approval },
    now,
  );
}

/** Returns a landing after an event. An event that does not fit its phase changes nothing. */
export function advance(before: StoredLanding, event: LandingEvent, now: number): StoredLanding {
  if (!(PHASES[event.type] ?? WORKING).includes(before.phase)) return before;
  const landing = { ...structuredClone(before), updatedAt: now };
  if (event.type !== "delayed" || !isSameDelay(before, event)) for (const each of event.notes ?? []) note(landing, each);
  if (event.paths !== undefined) landing.paths = event.paths;
  if (event.newTests !== undefined) landing.newTests = event.newTests;
  if (event.findings !== undefined) landing.findings = event.findings;
  if (event.addedUsage !== undefined) landing.usage = landing.usage ? addUsage(landing.usage, event.addedUsage) : event.addedUsage;
  apply(landing, event);
  if (landing.step !== before.step || !completesStep(landing)) takeNewSettings(landing);
  return landing;
}

/** Returns the millionths of a credit that its task, its repairs and their reviews may cost together. */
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
    case "retried":
      retry(landing, event.settings);
      break;
    case "tasks_checked":
      followTasks(landing, event);
      break;
    case "base_lacks":
      awaitBase(landing, event);
      break;
    case "worked":
      endWork(landing, event);
      break;
    case "placed":
      Object.assign(landing, { isBatched: event.isBatched, message: event.message && safeMessage(event.message) });
      break;
    case "offered":
      landing.offer = event.offer;
      break;
    case "enlisted":
      enter(landing, "merge");
      Object.assign(landing, { candidate: event.candidate, entry: event.entry, isSent: true });
      break;
    case "requeued":
      landing.needsTurn = event.hasConflicts;
      enter(landing, "queue");
      break;
    case "regrouped":
      if (event.isHalved) halveBatch(landing);
      else restart(landing);
      break;
    case "resumed":
      restart(landing);
      break;
    case "unchanged":
      break;
    case "overtaken":
      landing.isOvertaken = true;
      break;
    case "delayed":
      delay(landing, event);
      break;
    case "run_started":
      landing.testsEndAt = landing.updatedAt + event.expectedMs;
      break;
    case "admitted":
      landing.hasLane = true;
      enter(landing, "prepare");
      break;
    case "prepared":
      Object.assign(landing, { candidate: event.candidate, needsTurn: false, needed: undefined });
      if (event.conflicts.length > 0) resolveConflicts(landing, event);
      else if (event.candidate.unread === undefined) clearWork(landing);
      // The reviewer of work that is approved in advance also reads the output of the fix command.
      else if (landing.approval.fixCommand === undefined || landing.approval.isInAdvance) proceed(landing);
      else enter(landing, "fix", `Running ${landing.approval.fixCommand}`);
      break;
    case "fixed":
      landing.candidate = event.candidate ?? landing.candidate;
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
      landing.testedTree = targetOf(landing);
      proceed(landing);
      break;
    case "needs_repair":
      fixFirst(landing, event.repair);
      break;
    case "repair_paused":
      if (event.message !== undefined) landing.waiting = undefined;
      landing.isPaused = event.message !== undefined;
      landing.resumes = event.resumes || undefined;
      landing.message = landing.phase === "work" ? event.message : safeMessage(event.message ?? landing.repair?.summary ?? "");
      landing.waitsFor = undefined;
      break;
    case "spent":
      landing.usage = event.usage;
      if (landing.repair !== undefined) landing.repair.hasRun = true;
      if (landing.isTaskDue) landing.hasWorked = true;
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
      followBase(landing, event.needsPush === true);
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
      meetObstacle(landing, event);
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
  const { head, checkpoint, files, isInAdvance } = approval;
  forgetObstacle(landing);
  landing.newSettings = undefined;
  if (isInAdvance) {
    Object.assign(landing, { approval, isTaskDue: true });
    resume(landing, { kind: "approved", text: "The work is approved in advance." });
    return;
  }
  // A person has read the work, and so expects to read its repairs.
  delete landing.options.skipReview;
  landing.acceptsFlaky = head === landing.work.head && (landing.reason === "flaky" || landing.acceptsFlaky === true);
  Object.assign(landing, { approval, failedChecks: [], rejections: undefined, forComments: undefined, discardId: undefined });
  settle(landing, { head, checkpoint, files });
  resume(landing, { kind: "approved", text: `Commit ${head.slice(0, 10)} is approved.` });
}

/** The agent gets the comment, so it has to work for the person who has written that. */
function reject(landing: StoredLanding, { requester, comment, discardId }: LandingEvent & { type: "rejected" }): void {
  const rejections = [...(landing.rejections ?? []), comment].slice(-MAX_REJECTIONS);
  Object.assign(landing, { approval: { ...landing.approval, requester }, rejections, discardId });
  if (landing.approval.isInAdvance) landing.isTaskDue = true;
  else {
    if (landing.forComments !== undefined) landing.forComments.isDue = true;
    settle(landing, settledOf(landing));
  }
  resume(landing, { kind: "rejected", text: `${authorOfNewCode(landing)} is rejected: ${comment}` });
}

/** Continues from work that has nothing unread. */
function settle(landing: StoredLanding, work: Work): void {
  Object.assign(landing, { work, settled: work, cleared: work.head });
}

/** Begins again with the full rounds and cost limit. */
function resume(landing: StoredLanding, decision: Note): void {
  Object.assign(landing, { round: 0, earlierCost: costOf(landing.usage) });
  landing.testedTree = undefined;
  landing.answer = undefined;
  landing.candidate = undefined;
  landing.findings = undefined;
  landing.deferredAt = undefined;
  landing.isOvertaken = undefined;
  changePushed(landing, { result: "outdated" });
  note(landing, decision);
  askAgain(landing);
}

/** A landing that is under way with the same commands has nothing to repeat. */
function retry(landing: StoredLanding, settings: LandingSettings): void {
  const isSame = hasSettings(landing, settings);
  if (retryProblem(landing, settings) !== undefined || (isSame && !isStalled(landing))) return;
  landing.newSettings = settings;
  note(landing, { kind: "rerun", text: isSame ? "The tests run again on request." : "The repository's present commands are approved." });
  // A failure of the former commands must not keep it out of batches.
  if (!isSame) landing.deferredAt = undefined;
}

/** No result of the former commands counts. */
function takeNewSettings(landing: StoredLanding): void {
  const { newSettings, approval, phase } = landing;
  if (newSettings === undefined || hasEnded(phase)) return;
  const { tests, fixCommand } = newSettings;
  Object.assign(landing, { approval: { ...approval, tests, fixCommand }, newSettings: undefined });
  Object.assign(landing, { testedTree: undefined, fixTried: undefined });
  if (restartsWithSettings(landing)) askAgain(landing);
}

/** A person who continues a landing gets new test runs, and is notified of a lasting cause again. */
function askAgain(landing: StoredLanding): void {
  Object.assign(landing, { askedAt: landing.updatedAt, delay: undefined, moves: undefined, maxBatch: undefined, fixTried: undefined });
  restart(landing);
}

function meetObstacle(landing: StoredLanding, { reason, message }: LandingEvent & { type: "held" }): void {
  const { phase, repair } = landing;
  if (reason === "disk_full" && !repair?.hasRun) {
    // The other phases may have done a part of their work, which only a further attempt completes.
    if (phase === "prepare" || phase === "test" || phase === "review") delay(landing, { reason, message });
    else wait(landing, { type: "waiting", message, limit: { ...DEFAULT_WAIT, reason } });
    return;
  }
  // The cause of a rejected write may be in any landing of the batch, and the message may name its files.
  if (landing.isSent && landing.candidate?.members?.length) {
    halveBatch(landing);
    return;
  }
  if (phase === "repair" && !repair?.hasRun) landing.repairs--;
  // A set-up rejects a lock file that is outdated.
  if (phase === "test" && reason === "setup_failed") fixFirst(landing, { reason, message });
  else hold(landing, reason, message);
}

function halveBatch(landing: StoredLanding): void {
  const { members = [] } = candidateOf(landing);
  landing.maxBatch = Math.ceil(members.length / 2);
  restart(landing);
}

function followBase(landing: StoredLanding, needsPush: boolean): void {
  if (needsPush) changePushed(landing, { result: "outdated" });
  else landing.moves = (landing.moves ?? 0) + 1;
  const message = `Others keep changing ${landing.base} before the tests have ended. Land their work through the gateway, or pause it.`;
  if (needsPush || (landing.moves ?? 0) < MAX_MOVES) restart(landing);
  else delay(landing, { reason: "base_moves", message });
}

/** Git itself rejects a write to a base that has moved, so repeating one needs no lane. */
function send(landing: StoredLanding): void {
  const { stop, hasLane, isSent, way } = landing;
  landing.isSent = stop === undefined && isCleared(landing) && (hasLane || !needsLane(landing) || (isSent && way !== "pull_request"));
  if (!landing.isSent) restart(landing);
  else if (way === "pull_request") landing.message ??= "The server has been asked to merge the pull request.";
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
  const { tree, unread, members = [] } = candidateOf(landing);
  const isPushed = pushed?.commit === work.head && pushed.result !== "outdated";
  if (approval.tests.command !== null && testedTree !== targetOf(landing))
    enter(landing, "test", testingMessage(landing, members.length + 1));
  else if (unread !== undefined && (landing.options.reviewer !== undefined || landing.options.skipReview)) beginReview(landing);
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
  delete landing.options.skipReview;
  note(landing, { kind: "review", text: `${reviewer} is chosen to read the new code.` });
  restart(landing);
}

function beginReview(landing: StoredLanding): void {
  if (!landing.options.skipReview && costOf(landing.usage) >= costLimit(landing))
    hold(landing, "limit", "The cost limit is reached, so nobody has read the new code.");
  else enter(landing, "review", "The gateway checks that the existing tests pass as they were.");
}

/** A pass does not count while the test of a finding has not run. */
function testFindingsFirst(landing: StoredLanding): void {
  if (!landing.findings?.some(({ effect }) => effect === "pending")) return;
  landing.testedTree = undefined;
  if (landing.phase !== "prepare" && landing.phase !== "queue") restart(landing);
}

function resolveConflicts(landing: StoredLanding, { conflicts, areCommitted, isExplained }: LandingEvent & { type: "prepared" }): void {
  if (isExplained) landing.cleared = landing.work.head;
  landing.hasTurn = true;
  landing.conflicted = [...new Set([...(landing.conflicted ?? []), ...conflicts])];
  const cause = areCommitted ? "Conflict markers were committed" : `The work conflicted with ${landing.base}`;
  const named = abbreviatedPaths(conflicts.map((path) => JSON.stringify(path)));
  const prompt = areCommitted ? `Resolve the conflicts whose markers are still in ${named}. Keep the intent of both sides.` : "";
  const isFree = landing.isOvertaken === true && !areCommitted;
  (areCommitted ? beginRepair : fixFirst)(landing, { summary: `${cause} in ${abbreviatedPaths(conflicts)}.`, prompt, isFree });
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
    if (isCleared && !landing.approval.isInAdvance) landing.cleared = work.head;
    candidateOf(landing).unread = undefined;
    restart(landing);
  } else if (landing.newSettings !== undefined) restart(landing);
  else if (landing.postponed !== undefined) withoutFix(landing, landing.postponed);
  else if (unread?.paths.length === 0) clearWork(landing);
  else {
    if (unread !== undefined) candidateOf(landing).unread = unread;
    proceed(landing);
  }
}

function beginRepair(landing: StoredLanding, repair: Repair): void {
  const { round, options, usage } = landing;
  if (repair.mayWait && landing.deferredAt === undefined) {
    landing.deferredAt = landing.updatedAt;
    enter(landing, "queue");
  } else if (round >= options.maxRounds && !repair.isFree)
    hold(landing, "limit", `No repair is left (${round} of ${options.maxRounds} used). ${repair.summary}`);
  else if (costOf(usage) >= costLimit(landing)) hold(landing, "limit", `The cost limit is reached. ${repair.summary}`);
  else {
    if (!repair.isFree) landing.round++;
    Object.assign(landing, { hasTurn: true, isOvertaken: undefined, delay: undefined });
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
