/* The effect of a session's reviews on its landing. */
import type { Finding, LandingFinding } from "../../../../generated/gateway/types.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import { shortened } from "../../../core/util/text.ts";
import type { SessionRecord } from "../../../sessions/session-record.ts";
import { Suite } from "../../reviews/proof.ts";
import { landingFixPrompt } from "../../reviews/review-texts.ts";
import { isInfluenced, presentFinding, type StoredReview } from "../../reviews/stored-review.ts";
import { testRunsOf } from "../../test-runs/test-worker.ts";
import type { LandingEvent, Note, WaitLimit } from "../landing-events.ts";
import type { LandingParts } from "../landing-parts.ts";
import { candidateOf, type StoredLanding } from "../stored-landing.ts";
import type { Step } from "./step.ts";

type RunPhase = (step: Step) => Promise<LandingEvent | null>;

/** A review can wait for a person, or for the reset of a weekly usage limit. */
export const REVIEW_WAIT: WaitLimit = { ms: 8 * 86_400_000, reason: "blocked" };
const CLAIM_LENGTH = 200;

/** Returns a phase that begins only if no review is running, and after the landing has learned of all findings. */
export function afterReviews(run: RunPhase): RunPhase {
  return async (step) => {
    const { parts, key, landing, session } = step;
    if (landing.isSent) return run(step);
    if (await parts.reviews.isDue(session)) return { type: "review_running" };
    const findings = (await parts.reviews.inForce(session)).flatMap((review) => findingsOf(review, landing));
    if (findings.length === 0 && !landing.findings?.length) return run(step);
    const pending = findings.filter(({ effect }) => effect === "pending");
    if (pending.length > 0 && landing.approval.tests.command === null) {
      const message = `A review has reproduced a fault, and no test command can show that it is fixed. ${claimsOf(pending)}`;
      return {
        type: "held",
        reason: "findings",
        message,
        findings: findings.map((each) => (pending.includes(each) ? blocking(each) : each)),
      };
    }
    const after = await parts.store.apply(key, { type: "findings_read", findings });
    return after?.step === key.step ? run({ ...step, landing: after }) : null;
  };
}

export async function awaitReview({ parts, session }: Step): Promise<LandingEvent> {
  if (!(await parts.reviews.isDue(session))) return { type: "review_ended" };
  return { type: "waiting", message: "A review of the session is running.", limit: REVIEW_WAIT };
}

/** Runs the stored tests of the reproduced findings on the merge, which has passed its own tests. Works on any worker. */
export async function testFindings(
  parts: LandingParts,
  tenantId: string,
  landing: StoredLanding,
  passed: LandingEvent,
  signal: AbortSignal,
): Promise<LandingEvent> {
  const { id, step, sessionId, work, approval } = landing;
  const [runner, { record }] = await Promise.all([parts.runner(), parts.sessions.records.find(tenantId, sessionId)]);
  const [group, files] = [`${id}.${step}.findings`, { sessionId, checkpoint: work.checkpoint, tree: candidateOf(landing).tree }];
  const [findings, failed, notes]: [LandingFinding[], Finding[], Note[]] = [[], [], [...(passed.notes ?? [])]];
  let needsPerson = false;
  for (const [reviewId, known] of Map.groupBy(landing.findings ?? [], (finding) => finding.reviewId)) {
    const review = await parts.reviews.read({ tenantId, reviewId });
    if (review === null) continue;
    // The reviewer has written these tests, so they get its restrictions.
    const session = await runner.rulesFor(tenantId, { ...record, restrictions: review.restrictions }, [review]);
    const run = testRunsOf(runner, approval.tests, { tenantId, group, session, signal });
    const paths = approval.tests.paths ?? undefined;
    const suite = new Suite(tenantId, (added, prefersAlone) => run({ code: files, tests: files, added, prefersAlone }), paths);
    try {
      for (const finding of known) {
        const stored = review.findings.find(({ number, isDismissed }) => number === finding.number && !isDismissed);
        if (stored !== undefined && finding.effect === "listed") findings.push(finding);
        if (stored?.test === undefined || finding.effect === "listed") continue;
        const { outcome, output, message = "", run: last } = await suite.repeated(stored.test);
        if (last.status === "error")
          return { type: "held", reason: last.cause ?? "not_run", message: `A finding's test could not run. ${message}` };
        // Approved work may have removed what the test of a fixed finding calls.
        const isFixed = outcome === "passed" || (outcome === "incompatible" && stored.onFix?.outcome === "passed");
        findings.push(isFixed ? { ...finding, effect: "fixed" } : blocking(finding));
        if (isFixed) continue;
        const result = outcome === "failed" ? "fails" : "gives no result";
        notes.push({
          kind: "failed",
          text: `The reviewer's test ${stored.test.path} ${result} on the merge. ${message}`.trimEnd(),
          output,
        });
        failed.push(presentFinding(review, { ...stored, onFix: { outcome, output, seq: 0 } }));
        needsPerson ||= outcome !== "failed" || !mayPrompt(review, record, landing);
      }
    } finally {
      await runner.release(group);
    }
  }
  if (failed.length === 0) return { ...passed, findings };
  if (!needsPerson) return { ...repairFor(failed), findings, notes };
  return { type: "held", reason: "findings", message: `A review has reproduced a fault. ${claimsOf(failed)}`, findings, notes };
}

export function repairFor(reproduced: readonly Finding[]): LandingEvent {
  const summary = `A review has reproduced a fault. ${claimsOf(reproduced)}`;
  return { type: "needs_repair", repair: { summary, prompt: landingFixPrompt(reproduced) } };
}

/** Returns the first claim, and the number of the others. */
export function claimsOf([first, ...others]: readonly Pick<Finding, "path" | "claim">[]): string {
  const more = others.length === 0 ? "" : ` (and ${others.length} more)`;
  return first === undefined ? "" : `${shortened(`${first.path}: ${first.claim}`, CLAIM_LENGTH)}${more}`;
}

export function blocking({ reviewId, number, path, line, severity, claim }: Omit<LandingFinding, "effect">): LandingFinding {
  return { reviewId, number, path, ...omitUndefined({ line }), severity, claim, effect: "blocking" };
}

/** Returns the findings of a review that concern a landing. Those that it has found to be fixed stay so until its next test. */
function findingsOf(review: StoredReview, { findings: known = [] }: StoredLanding): LandingFinding[] {
  const reviewId = review.id;
  return review.findings.flatMap((stored) => {
    const finding = presentFinding(review, stored);
    if (finding.status === "dismissed" || finding.proof === "not_reproduced") return [];
    const isFixed = known.some((each) => each.reviewId === reviewId && each.number === finding.number && each.effect === "fixed");
    return { ...blocking({ ...finding, reviewId }), effect: finding.proof !== "reproduced" ? "listed" : isFixed ? "fixed" : "pending" };
  });
}

/** Whether findings may become a prompt. Those of other people must not direct an agent that may have its creator's accounts. */
export function mayPrompt(review: StoredReview, { authorship }: SessionRecord, { approval }: StoredLanding): boolean {
  return authorship === "others" || (review.createdBy === approval.requester.userId && !isInfluenced(review));
}
