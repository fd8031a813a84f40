import type { LandingsCreateInput } from "../../../generated/gateway/operations.ts";
import type {
  HoldReason,
  Landing,
  LandingFinding,
  LandingQueue,
  LandingState,
  LandingStatus,
  LandingStep,
  LandingWay,
  TurnUsage,
} from "../../../generated/gateway/types.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import { truncate } from "../../core/security/error-message.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { isoTime } from "../../core/util/text.ts";
import type { Requester } from "../../sessions/api/background/member-call.ts";
import { commitSubject } from "../../sessions/git/store-queries.ts";
import { isFinalLandingState } from "../../sessions/session-record.ts";
import type { Tip } from "../branch/branch-tips.ts";
import type { Author } from "../folders/user-git.ts";
import type { TestSettings } from "../test-runs/test-settings.ts";

/** Length of a subject that the strictest convention accepts. */
const SHORT_SUBJECT = 50;
/** Precedes the agent's words at the end of the message of a hold. */
export const QUOTE_OPENING = " The agent wrote: ";
export const LOST_ACCESS = "The member or API key of the approval has lost access to the session. Approve it again to continue.";
const FOR_PULL_REQUESTS = ["stopBeforeMerge", "allowNoChecks", "bots", "title", "body"] as const;

/** The state that clients see in each phase. */
const STATES = {
  await_tasks: "waiting",
  work: "working",
  queue: "queued",
  wait: "waiting",
  await_review: "reviewing",
  prepare: "testing",
  fix: "testing",
  test: "testing",
  repair: "repairing",
  review: "reviewing",
  push: "checking",
  watch: "checking",
  merge: "merging",
  held: "held",
  landed: "landed",
  ready: "ready",
  stopped: "stopped",
} as const satisfies Record<string, LandingState>;

export type Phase = keyof typeof STATES;
export type LandingRequest = LandingsCreateInput["body"];

/** The committed work of a session. */
export interface Work {
  readonly head: string;
  readonly checkpoint: string;
  /** Tree of the working files. Unlike that of `head`, it includes personal files. */
  readonly files: string;
}

/** A person's consent to the work, and the test settings that the repository had then. */
export interface Approval extends Work {
  /** Whether it precedes the work. Once that is done, `head` and `files` are those of the base on which it builds. */
  readonly isInAdvance?: boolean;
  readonly requester: Requester;
  readonly tests: TestSettings;
  readonly fixCommand?: string | undefined;
  /** The commit that the base had then; undefined if its server was down. */
  readonly base: string | undefined;
}

export type LandingSettings = Pick<Approval, "tests" | "fixCommand">;

/** The work of an earlier session, which the base has to contain. */
export interface LandedWork {
  readonly sessionId: string;
  /** A commit of the base, or one that was merged into it. */
  readonly commit: string;
}

/** The new code of a task or of repairs, as two trees whose diff shows nothing else. */
export interface Unread {
  /** Has markers where the two sides do not explain the resolution of a conflict. */
  readonly from: string;
  /** The tree of the candidate. */
  readonly to: string;
  readonly paths: readonly string[];
}

/** The work, merged with one commit of the base. */
export interface Candidate {
  readonly base: Tip;
  readonly baseTree: string;
  readonly tree: string;
  /** The approved work, merged with the same commit. Set only if a repair has made `tree` differ from it. */
  readonly approvedTree?: string;
  /** The changes since `cleared` that the two sides do not explain. */
  unread?: Unread | undefined;
  /** Whether a fix command, which the repository lacks, could probably resolve its conflicts or write its new code. */
  readonly isFixable?: boolean;
  /** Digest of everything besides the files that affects a test run. Only landings with the same one share runs and their results. */
  readonly conditions?: string;
  /** The landings that are tested and merged on top of it, in their order. */
  readonly members?: readonly Member[];
}

/** A queued landing in the batch of another one, its leader. It belongs to the batch as long as it stays at this step. */
export interface Member extends Pick<StoredLanding, "sessionId" | "step"> {
  readonly landingId: string;
  readonly head: string;
  /** The files after its merge. */
  readonly tree: string;
}

/** The result of preparing a queued landing for a batch. */
export interface Offer {
  /** The commit of the base against which its work was checked. */
  readonly base: string;
  /** The conditions of its candidate; undefined if it needs a run of its own. */
  readonly conditions?: string | undefined;
}

/** The merge commit that a leader writes for a member. */
export interface Entry {
  /** The leader may write the base as long as it stays at this step. */
  readonly leader: { readonly landingId: string; readonly step: number };
  readonly message: string;
  readonly author: Author;
}

export type DelayReason = Extract<HoldReason, "base_fails" | "timed_out" | "base_moves" | "disk_full" | "setup_failed" | "not_run">;

/** A base that has the same failure without the work. */
export interface FailedBase {
  readonly commit: string;
  readonly tree: string;
}

/** A task for the session's agent. */
export interface Repair {
  /** The cause, for people. */
  readonly summary: string;
  /** Empty for conflicts, whose prompt comes from the update of the branch. */
  readonly prompt: string;
  /** Names of the failed checks. */
  readonly checks?: readonly string[];
  /** Digests of the comments in the prompt. */
  readonly comments?: readonly string[];
  readonly feedbackIds?: readonly string[];
  /** Whether the queue has other landings that may remove the cause. */
  readonly mayWait?: boolean;
  /** Whether it uses no round. */
  readonly isFree?: boolean;
}

/** The repair or the hold that follows the fix command, unless that changes something. */
export type Postponed = Repair | { readonly reason: HoldReason; readonly message: string };

/** A commit of the pull request, and what is known of its checks. */
export interface PushedCommit extends Pick<Candidate, "tree"> {
  readonly commit: string;
  /** The commit of the base that it contains. */
  readonly base: string;
  /** Names of the checks that the gateway has run again. */
  reruns: readonly string[];
  /** `outdated` if the host demands an update from the base. */
  result?: "passed" | "outdated" | undefined;
  usesQueue?: boolean;
}

/** A landing as the registry stores it. Only `advance` and `afterRestore` change it. Times are in Unix milliseconds. */
export interface StoredLanding extends Pick<Landing, "id" | "sessionId" | "repositoryId" | "base"> {
  readonly way: LandingWay;
  readonly createdAt: number;
  options: Omit<LandingRequest, "tree" | "way" | "confirmUnread"> & { readonly commitMessage: string };
  approval: Approval;
  /** The settings of a retry, until the present step has ended. They then replace those of the approval. */
  newSettings?: LandingSettings | undefined;
  work: Work;
  /** Whether the phase `work` has yet to succeed. */
  isTaskDue?: boolean | undefined;
  /** Whether the agent has had a turn for the task. */
  hasWorked?: true;
  /** Whether the message of the commits is drafted when the task is done. */
  needsDraft?: boolean;
  /** The sessions of `options.after` that have not landed yet. */
  awaited?: readonly string[] | undefined;
  /** The work of predecessors in the same repository, until the base was seen to contain it. */
  needed?: readonly LandedWork[] | undefined;
  /** The session for which it waits or is held. */
  waitsFor?: string | undefined;
  /** The earlier sessions that it must not name, because not all readers of its own session may read them. */
  concealed?: readonly string[];
  /** Number of a pull request of the session that was merged before the landing began. */
  earlierPullRequest?: number;
  newTests?: Landing["newTests"];
  /** The newest commit whose changes are all approved, explained, written by the fix command or reviewed. Read it with `clearedOf`. */
  cleared?: string;
  phase: Phase;
  /** Increases whenever a phase begins. The job of an earlier step can change nothing. */
  step: number;
  /** Whether it is the one landing of its queue that may merge. */
  hasLane: boolean;
  /** Files that the work changes; undefined until it is prepared. */
  paths?: readonly string[];
  /** Whether it has begun to repair, so that landings which change the same files wait for it. */
  hasTurn?: boolean | undefined;
  /** Whether it has conflicts, and waits for its turn to repair them. */
  needsTurn?: boolean;
  /** Whether it waits for a person or a usage limit. Others may then pass it. */
  isPaused?: boolean | undefined;
  /** Whether that pause ends by itself. */
  resumes?: true | undefined;
  /** Whether another landing has merged the same files since its last repair began. */
  isOvertaken?: true | undefined;
  /** Time at which it went behind the other landings, because its tests failed. That happens once for each approval. */
  deferredAt?: number | undefined;
  offer?: Offer | undefined;
  isBatched?: boolean | undefined;
  entry?: Entry | undefined;
  /** Estimated end of its present test run. */
  testsEndAt?: number | undefined;
  /** Time at which a person has last continued it. Earlier failures of its files do not count. */
  askedAt?: number;
  /** Its last wait outside of the queue. `count` is the number of earlier ones with the same reason. */
  delay?:
    | { readonly reason: DelayReason; readonly base?: FailedBase | undefined; readonly count: number; readonly until: number }
    | undefined;
  /** Number of its tested merges that the base has made outdated. */
  moves?: number | undefined;
  /** Maximum size of the batches that it leads, after the write or the set-up of a larger one has failed. */
  maxBatch?: number | undefined;
  reason?: HoldReason | undefined;
  message?: string | undefined;
  /** The condition that the phase waits on, and the time since which it has not changed. */
  waiting?: { readonly key: string; readonly since: number } | undefined;
  candidate?: Candidate | undefined;
  /** Whether a person has approved the work although one of its new tests is flaky. */
  acceptsFlaky?: boolean;
  /** The tree whose tests have passed last. */
  testedTree?: string | undefined;
  repair?: (Repair & { readonly usageBefore: TurnUsage | undefined; hasRun?: true }) | undefined;
  findings?: readonly LandingFinding[] | undefined;
  /** The work that was approved or pushed last. Read it with `settledOf`. */
  settled?: Work;
  /** The comments with which people have rejected repairs since the last approval. */
  rejections?: readonly string[] | undefined;
  /** The last repair for comments on the pull request since `settled`. They count as sent, so a rejection has to repeat it. */
  forComments?: (Repair & { isDue: boolean }) | undefined;
  discardId?: string | undefined;
  /** The agent's last message in its latest repair. */
  answer?: string | undefined;
  postponed?: Postponed | undefined;
  /** The commit of the base and the number of repairs with which the fix command was last tried instead of a repair. */
  fixTried?: string | undefined;
  pushed?: PushedCommit | undefined;
  pullRequestUrl?: string;
  /** Checks that were sent to the agent since the approval. They must pass, so that it cannot make them disappear. */
  failedChecks: readonly string[];
  /** Files that have had conflicts. Even an approval does not let their markers land. */
  conflicted?: readonly string[];
  sentComments: readonly string[];
  /** Whether it comes from a restored backup, so that the base may have its work already. */
  isRestored?: true | undefined;
  /** Whether the merge may have been sent. A stop then has to wait for its result. */
  isSent: boolean;
  stop?: { readonly message: string; readonly stopsTurn: boolean };
  commit?: string | undefined;
  round: number;
  repairs: number;
  usage?: TurnUsage | undefined;
  /** Millionths of a credit that were spent before the last approval. */
  earlierCost: number;
  /** Automation whose run has started the landing. The repairs count towards its daily cost. */
  automationId?: string;
  /** Millionths of a credit that have been added to that cost. */
  countedCost?: number;
  steps: readonly LandingStep[];
  updatedAt: number;
}

/** @throws GatewayError INVALID_MESSAGE for an option that would be ignored */
export function checkLandingOptions(options: Partial<LandingRequest>, path = ""): void {
  if (options.skipReview && options.reviewer !== undefined) throw invalidField(`${path}/skipReview`, "excludes a reviewer");
  const unused = options.way === "pull_request" ? undefined : FOR_PULL_REQUESTS.find((field) => options[field]);
  if (unused !== undefined) throw invalidField(`${path}/${unused}`, "is only allowed for a pull request");
}

export function hasEnded(phase: Phase): boolean {
  return isFinalLandingState(STATES[phase]);
}

/** Returns the key of the queue. A folder and its server have separate branches of the same name. */
export function queueOf({ repositoryId, way, base }: StoredLanding): string {
  return `${repositoryId}/${way === "folder" ? "folder" : "server"}/${base}`;
}

/** Returns the subject of a further commit. It begins like the approved one and is as short, because a hook may demand both. */
export function subjectWith(commitMessage: string, label: string): string {
  const [subject, suffix] = [commitSubject(commitMessage), ` (${label})`];
  return truncate(subject, Math.max(SHORT_SUBJECT, subject.length) - suffix.length) + suffix;
}

export function candidateOf({ candidate }: StoredLanding): Candidate {
  if (candidate === undefined) throw new Error("The landing has not been prepared.");
  return candidate;
}

/** Returns the tree that the base is to have: that of the last landing in the batch. */
export function targetOf(landing: StoredLanding): string {
  const { tree, members } = candidateOf(landing);
  return members?.at(-1)?.tree ?? tree;
}

export function clearedOf({ cleared, approval }: StoredLanding): string {
  return cleared ?? approval.head;
}

/** Whether all of the work is new code that nobody has read. */
export function isAllUnread(landing: StoredLanding): boolean {
  return landing.approval.isInAdvance === true && clearedOf(landing) === landing.approval.head;
}

/** Returns `changesTests`, which applies only until a person approves the files. */
export function changeableTests({ options, approval }: StoredLanding): readonly string[] {
  return approval.isInAdvance ? (options.changesTests ?? []) : [];
}

/** Returns the subject of a sentence about the new code. */
export function authorOfNewCode({ approval }: StoredLanding): string {
  return approval.isInAdvance ? "The work" : "The repair";
}

export function settledOf({ settled, approval: { head, checkpoint, files } }: StoredLanding): Work {
  return settled ?? { head, checkpoint, files };
}

/** Holds that only report an obstacle. Trying again after any other one would skip the decision of a person. */
const OBSTACLES: readonly (HoldReason | undefined)[] = ["blocked", "setup_failed", "not_run"];

/** Whether a retry lets a landing continue, even with the same commands. */
export function isStalled({ phase, reason }: StoredLanding): boolean {
  return phase === "wait" || (phase === "held" && OBSTACLES.includes(reason));
}

export function statusOf({ id, phase, reason, message, round, options, isBatched }: StoredLanding): LandingStatus {
  return { id, state: isBatched ? "testing" : STATES[phase], ...omitUndefined({ reason, message }), round, maxRounds: options.maxRounds };
}

export function presentLanding(landing: StoredLanding, queue?: LandingQueue): Landing {
  const { sessionId, repositoryId, way, base, approval, commit, pullRequestUrl, repairs, usage, phase, candidate } = landing;
  const unread = phase === "repair" || hasEnded(phase) ? undefined : candidate?.unread;
  const { task, job, changesTests, skipReview } = landing.options;
  const isNamed = (id: string) => !landing.concealed?.includes(id);
  const [after, waitsFor] = [landing.options.after?.filter(isNamed), isNamed(landing.waitsFor ?? "") ? landing.waitsFor : undefined];
  const repairedFrom = phase === "landed" && !approval.isInAdvance ? candidate?.approvedTree : undefined;
  return {
    ...statusOf(landing),
    ...{ sessionId, repositoryId, subject: commitSubject(landing.options.commitMessage), way, base, repairs },
    ...omitUndefined({ reviewer: landing.options.reviewer, commit, pullRequestUrl, usage, discardId: landing.discardId, queue }),
    ...(phase === "wait" && landing.delay && { retryAt: isoTime(landing.delay.until) }),
    ...omitUndefined({ task, job, after, changesTests, waitsFor, newTests: landing.newTests }),
    ...(landing.isPaused && !landing.resumes && { needsPerson: true }),
    ...(isStalled(landing) && { continuesOnRetry: true }),
    ...(landing.isTaskDue && { isTaskDue: true }),
    ...(approval.isInAdvance && { isApprovedInAdvance: true }),
    ...(skipReview && { isUnread: true }),
    ...(candidate && repairedFrom && { repaired: { from: repairedFrom, to: candidate.tree } }),
    ...(unread && { unread: { from: unread.from, to: unread.to, tree: landing.work.files } }),
    ...(landing.findings?.length && { findings: [...landing.findings] }),
    ...(phase === "held" && candidate?.isFixable && { lacksFixCommand: true }),
    approvedCheckpoint: approval.checkpoint,
    approvedBy: approval.requester.userId,
    steps: [...landing.steps],
    createdAt: isoTime(landing.createdAt),
    updatedAt: isoTime(landing.updatedAt),
  };
}
