/* The state of a review, its transitions, and its representation for clients. Pure. */
import type {
  Finding,
  FindingRun,
  NewReview,
  Review,
  ReviewState,
  SessionRestrictions,
  TurnUsage,
} from "../../../generated/gateway/types.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { isoTime } from "../../core/util/text.ts";
import type { Requester } from "../../sessions/api/background/member-call.ts";
import type { LogRange } from "../../sessions/history/history.ts";
import type { TestFile } from "../test-runs/test-run.ts";
import type { TestSettings } from "../test-runs/test-settings.ts";

export interface ReviewKey {
  readonly tenantId: string;
  readonly reviewId: string;
}

/** The files of the author's session at an event of its log. */
export interface WorkVersion {
  readonly checkpoint: string;
  readonly seq: number;
}

export interface StoredFinding extends Pick<Finding, "number" | "path" | "line" | "severity" | "claim"> {
  readonly test?: TestFile;
  /** Reason why it has no test. */
  readonly message?: string;
  /** Set if its test seems to have a mistake, which the reviewer can repair. */
  isBroken?: true;
  onWork?: FindingRun;
  onBase?: FindingRun;
  /** Has the event at which the files were tested, so that a rewind undoes it. */
  onFix?: (FindingRun & Pick<WorkVersion, "seq">) | undefined;
  /** End of the last turn in which the author received it. */
  sentSeq?: number;
  isDismissed?: boolean;
}

/** The remaining limits of work that continues without a person. */
export interface Allowance {
  rounds: number;
  /** In millionths of a credit; absent if there is no limit. */
  cost?: number;
  /** Automation whose run has caused the review. The reviewer's turns count towards its daily cost. */
  readonly automationId?: string;
}

export interface StoredReview
  extends Pick<Review, "id" | "sessionId" | "agentType" | "createdBy" | "isAutomatic">,
    Pick<NewReview, "settings"> {
  readonly permissions: Required<NewReview>["permissions"];
  /** Restrictions of the reviewer and of the test runs. */
  readonly restrictions: SessionRestrictions;
  readonly work: WorkVersion;
  /** The landing whose unread code it reads, instead of the whole work. */
  readonly landingId?: string;
  /** Tree before the work. */
  readonly base: string;
  readonly tests: TestSettings;
  state: ReviewState;
  /** Increases with each stage. A job works for one step, and ends when the review has another. */
  step: number;
  /** The member on whose behalf the step runs. */
  requester: Requester;
  /** The prompt of the step. Absent for a fix that no person has asked for. */
  prompt?: string | undefined;
  /** Numbers of the findings that the step sends, or still has to test. */
  due: number[];
  allowance: Allowance;
  reviewerSessionId?: string;
  isForked?: true;
  /** Set while the reviewer waits for a usage limit. `resumes` is whether it continues by itself. */
  pause?: { readonly resumes: boolean };
  /** The step in which the reviewer repairs its broken tests. A review has at most one. */
  repairStep?: number;
  /** Whether anybody but the person who has started the review directed the reviewer before it answered. */
  isDirectedByOthers?: true;
  /** Whether the reviewed work passes its own tests. Absent until they have run. */
  hasSuitePassed?: boolean;
  /** The files on which the tests were last repeated. */
  fix?: WorkVersion;
  findings: StoredFinding[];
  message?: string | undefined;
  usage?: TurnUsage | undefined;
  /** Millionths of a credit that have been added to the daily cost of an automation, by step. */
  countedCosts?: Record<number, number>;
  readonly createdAt: number;
  readonly updatedAt: number;
  readonly version: number;
}

export const ENDED_STATES: readonly ReviewState[] = ["ready", "stopped", "failed"];
const PROOFS: readonly Finding["proof"][] = ["reproduced", "pending", "unchecked", "not_reproduced"];
const SEVERITIES: readonly Finding["severity"][] = ["high", "medium", "low"];
const PROOF_BY_OUTCOME = { failed: "reproduced", passed: "not_reproduced", incompatible: "unchecked", inconclusive: "unchecked" } as const;

/** Begins the next step. */
export function advance(review: StoredReview, state: ReviewState, fields: Partial<StoredReview> = {}): void {
  Object.assign(review, { state, step: review.step + 1, prompt: undefined, message: undefined, due: [], ...fields });
}

/** Ends the present step early, and all further rounds. Results so far stay. @param failure absent for a stop */
export function interrupt(review: StoredReview, failure?: string): void {
  if (ENDED_STATES.includes(review.state)) return;
  const isTested = review.state === "fixing" || review.state === "confirming";
  const state = failure === undefined && !isTested ? "stopped" : review.findings.length > 0 ? "ready" : "failed";
  advance(review, state, {
    message: failure ?? (isTested ? "The fix was stopped before it was tested." : undefined),
    allowance: { rounds: 0 },
  });
}

export function spend({ allowance }: StoredReview, cost: number): void {
  if (allowance.cost !== undefined) allowance.cost -= cost;
}

/** Returns the findings whose tests can confirm a fix. */
export function reproduced({ findings }: StoredReview): StoredFinding[] {
  return findings.filter(({ onWork, isDismissed }) => onWork?.outcome === "failed" && !isDismissed);
}

export function unfixed(review: StoredReview): StoredFinding[] {
  return reproduced(review).filter(({ onFix }) => onFix?.outcome !== "passed");
}

export function numbersOf(findings: readonly StoredFinding[]): number[] {
  return findings.map(({ number }) => number);
}

/** Begins to test findings on later files. */
export function confirm(review: StoredReview, fix: WorkVersion, findings: readonly StoredFinding[]): void {
  for (const finding of findings) finding.onFix = undefined;
  advance(review, findings.length > 0 ? "confirming" : "ready", { fix, due: numbersOf(findings) });
}

/** Whether a reviewer that has answered repairs its tests, or may still have to. */
export function needsReviewer({ state, step, repairStep }: StoredReview): boolean {
  return repairStep === undefined ? state === "testing" : repairStep === step;
}

/** Ends the test runs. Broken tests go back to the reviewer once. Then, if a round remains, the findings that still fail go to the author. */
export function finishTests(review: StoredReview): void {
  const [due, { allowance }] = [numbersOf(unfixed(review)), review];
  const broken = numbersOf(review.findings.filter(({ isBroken, isDismissed }) => isBroken && !isDismissed));
  if (broken.length > 0 && review.repairStep === undefined && review.state === "testing")
    advance(review, "reviewing", { due: broken, repairStep: review.step + 1 });
  else if (due.length === 0 || allowance.rounds === 0) advance(review, "ready");
  else advance(review, "fixing", { due, allowance: { ...allowance, rounds: allowance.rounds - 1 } });
}

/** Begins to run the tests that the reviewer has changed. The other findings stay as they are. @param tests by the numbers of findings */
export function finishRepair(review: StoredReview, tests: ReadonlyMap<number, TestFile | undefined>): void {
  const due: number[] = [];
  review.findings = review.findings.map((finding) => {
    const test = tests.get(finding.number);
    if (test === undefined || test.source === finding.test?.source) return finding;
    due.push(finding.number);
    const { onWork: _onWork, isBroken: _isBroken, ...untested } = finding;
    return { ...untested, test };
  });
  if (due.length > 0) advance(review, "testing", { due });
  else finishTests(review);
}

/** Whether a person has started the review, and somebody else has directed its reviewer. */
export function isInfluenced({ isDirectedByOthers, requester }: StoredReview): boolean {
  return isDirectedByOthers === true && !requester.isAutomatic;
}

export function isRewound(seq: number | undefined, rewound: readonly LogRange[]): boolean {
  return seq !== undefined && rewound.some(({ afterSeq, untilSeq }) => seq > afterSeq && seq < untilSeq);
}

/** Forgets the fixes that were rewound. */
export function forgetRewound({ findings }: StoredReview, rewound: readonly LogRange[]): void {
  for (const finding of findings) {
    if (isRewound(finding.onFix?.seq, rewound)) delete finding.onFix;
    if (isRewound(finding.sentSeq, rewound)) delete finding.sentSeq;
  }
}

export function presentReview(review: StoredReview, isOutdated: boolean): Review {
  const { id, sessionId, state, agentType, isAutomatic, createdBy, message, usage } = review;
  const rank = ({ proof, severity }: Finding) => PROOFS.indexOf(proof) * SEVERITIES.length + SEVERITIES.indexOf(severity);
  return {
    ...{ id, sessionId, state, agentType, checkpoint: review.work.checkpoint, isOutdated, isAutomatic },
    ...omitUndefined({
      reviewerSessionId: review.isForked && review.reviewerSessionId,
      testCommand: review.tests.command ?? undefined,
      message,
      usage,
    }),
    findings: review.findings.map((finding) => presentFinding(review, finding)).sort((one, other) => rank(one) - rank(other)),
    ...{ createdBy, createdAt: isoTime(review.createdAt), updatedAt: isoTime(review.updatedAt) },
  };
}

export function presentFinding(review: StoredReview, finding: StoredFinding): Finding {
  const { number, path, line, severity, claim, test, onWork, onBase } = finding;
  const isPending = review.state === "testing" && review.due.includes(number);
  const proof = onWork ? PROOF_BY_OUTCOME[onWork.outcome] : isPending ? "pending" : "unchecked";
  const message = proof === "unchecked" ? (finding.message ?? onWork?.message ?? "The review ended before this test ran.") : undefined;
  const onFix = finding.onFix && withoutSeq(finding.onFix);
  return {
    ...{ number, path, severity, claim, proof, status: statusOf(review, finding) },
    ...omitUndefined({ line, message }),
    ...(test && { test: { path: test.path, source: test.source, ...omitUndefined({ onWork, onBase, onFix }) } }),
  };
}

function withoutSeq({ seq: _seq, ...run }: NonNullable<StoredFinding["onFix"]>): FindingRun {
  return run;
}

function statusOf({ state, due }: StoredReview, { number, isDismissed, onFix, sentSeq }: StoredFinding): Finding["status"] {
  if (isDismissed) return "dismissed";
  if (state === "fixing" && due.includes(number)) return "sent";
  if (onFix?.outcome === "passed") return "fixed";
  if (onFix?.outcome === "failed") return "still_failing";
  return sentSeq === undefined ? "open" : "sent";
}
