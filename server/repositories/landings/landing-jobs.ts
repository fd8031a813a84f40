import type { ErrorCode, LandingStatus } from "../../../generated/gateway/types.ts";
import { untilAborted } from "../../../packages/async/timeout.ts";
import { addJob } from "../../core/jobs/add-job.ts";
import { type JobContext, type JobDefinition, LaterError } from "../../core/jobs/job.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { hasMetFullDisk } from "../../core/util/full-disk.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { lacksFiles } from "../../sessions/errors.ts";
import { lastingFailure } from "../jobs/job-failure.ts";
import { COMMAND_JOB, SHORT_JOB, TURN_JOB } from "../jobs/job-kinds.ts";
import { announcer, runWhile } from "../jobs/job-parts.ts";
import { onTestWorker, withTestRuns } from "../test-runs/test-worker.ts";
import type { LandingEvent } from "./landing-events.ts";
import type { LandingParts, StepRequest } from "./landing-parts.ts";
import { effectsOf, planOf } from "./landing-queue.ts";
import { ADMIT_JOB, type AdmitInput, ANNOUNCE_JOB, admitNext, FIX_JOB, STEP_JOB, type StepInput, TEST_JOB } from "./landing-store.ts";
import type { Landings } from "./landings.ts";
import { SETTLE_MS } from "./pull-request-rules.ts";
import { hasEnded, type StoredLanding } from "./stored-landing.ts";

type StepKey = StepInput & { readonly tenantId: string };
/** Does the work of a step. Returns null if the landing has left it, or has ended. */
type StepWork = (key: StepKey, context: JobContext) => Promise<LandingEvent | null>;

/** Errors whose cause ends by itself. */
const TEMPORARY: readonly ErrorCode[] = ["INTEGRATION_UNAVAILABLE", "TURN_IN_PROGRESS", "OWNER_UNAVAILABLE"];
/** Bounds of the time between two attempts of a step that waits, in ms. */
const MIN_DELAY_MS = 2000;
const MAX_DELAY_MS = 300_000;
/** A review is read from the gateway's own storage, so asking often is cheap. */
const MAX_REVIEW_DELAY_MS = 10_000;
/** The same bound for asking whether a red base has a new commit. */
const MAX_BASE_DELAY_MS = 60_000;

export function stepRuns(parts: LandingParts): LandingParts["runStep"] {
  // An attempt can outlive the gateway that has asked for it. The next one has to see its result.
  const attempts = new SerialQueue();
  const run = parts.sessions.owners.define<StepRequest, LandingEvent | null>(STEP_JOB, (session, key, signal) =>
    attempts.run(`${key.landingId}.${key.step}`, async () => (await import("./steps/run-phase.ts")).runPhase(parts, session, key, signal)),
  );
  return (key, given) => {
    const { tenantId, landingId } = key;
    const exists = () => parts.store.isAt({ tenantId, landingId });
    // The queue must not wait for a hook of a deleted session.
    return runWhile(parts, { tenantId, signal: given }, exists, (signal, deleted) => untilAborted(run(key, signal), deleted));
  };
}

export function stepJobs(parts: LandingParts): JobDefinition<StepInput>[] {
  const work: StepWork = (key, { signal }) => parts.runStep(key, signal);
  // A stop ends the fix command, like a test run.
  const fix: StepWork = (key, context) =>
    runWhile(
      parts,
      context,
      () => parts.store.isAt(key),
      (signal) => parts.runStep(key, signal),
    );
  return [
    { ...TURN_JOB, type: STEP_JOB, ...stepHandlers(parts, work) },
    { ...COMMAND_JOB, type: FIX_JOB, ...stepHandlers(parts, fix) },
  ];
}

export function fixRuns(parts: LandingParts): LandingParts["runFix"] {
  return onTestWorker(parts, `${FIX_JOB}.run`, async ({ tree, ...key }, signal) => {
    const landing = await parts.store.read(key);
    if (landing === null) return { status: "error", output: "" };
    const { id, step, work, approval } = landing;
    const settings = { ...approval.tests, command: approval.fixCommand ?? null };
    const request = { ...key, checkpoint: work.checkpoint, settings, group: `${id}.${step}`, isFix: true, signal } as const;
    return withTestRuns(parts, request, (run) => run(tree, tree));
  });
}

export function testJob(parts: LandingParts): JobDefinition<StepInput> {
  const test = onTestWorker(parts, TEST_JOB, async (key: StepKey, signal) => {
    const landing = await parts.store.read(key);
    if (landing === null) return null;
    const event = await (await import("./steps/test-candidate.ts")).testCandidate(parts, key.tenantId, landing, signal);
    if (event.type !== "tests_passed" || !landing.findings?.some(({ effect }) => effect !== "listed")) return event;
    return (await import("./steps/findings.ts")).testFindings(parts, key.tenantId, landing, event, signal);
  });
  const work: StepWork = async (key, context) => {
    const { store } = parts;
    const members = (await store.read(key))?.candidate?.members ?? [];
    const isWhole = async () => (await Promise.all([key, ...members].map((each) => store.isAt({ ...key, ...each })))).every(Boolean);
    // A batch that has lost a member cannot be merged, so its run would be wasted.
    return runWhile(parts, context, isWhole, (signal) => test(key, signal)).catch(async (error: unknown) => {
      if (await isWhole()) throw error;
      return { type: "regrouped" };
    });
  };
  return { ...COMMAND_JOB, type: TEST_JOB, ...stepHandlers(parts, work) };
}

export function admitJob({ store }: LandingParts): JobDefinition<AdmitInput> {
  return {
    ...SHORT_JOB,
    type: ADMIT_JOB,
    async run({ queue, causeId }, { tenantId }) {
      const cause = causeId === undefined ? null : await store.read({ tenantId, landingId: causeId });
      for (const [{ id }, event] of cause === null ? [] : effectsOf(cause, await store.queue(tenantId, queue)))
        await store.apply({ tenantId, landingId: id }, event);
      for (const [{ id, step }, event] of planOf(await store.queue(tenantId, queue))) {
        // The deletion of a session adds no job.
        if ((await store.apply({ tenantId, landingId: id, step }, event)) === null) return admitNext(queue);
      }
      return [];
    },
  };
}

export function announceJob(parts: LandingParts, landings: Landings): JobDefinition<{ sessionId: string; landing: LandingStatus }> {
  const run = announcer<{ sessionId: string; landing: LandingStatus }>(parts, ANNOUNCE_JOB, async ({ landing }, session) => {
    await landings.updateRecord(session);
    return { type: "landing.updated", landing };
  });
  return { ...SHORT_JOB, type: ANNOUNCE_JOB, run };
}

/** Returns the handlers of a job that repeats its work until the landing has left the step. */
function stepHandlers(parts: LandingParts, work: StepWork): Pick<JobDefinition<StepInput>, "run" | "givenUp"> {
  const { store, logger, now } = parts;
  return {
    async run(input, context) {
      const key = { ...input, tenantId: context.tenantId };
      let failure = undefined as GatewayError | undefined;
      const event = input.isGivenUp
        ? ({ type: "held", reason: "blocked", message: "A step has failed repeatedly. The gateway's log has the reason." } as const)
        : await work(key, context).catch(async (error: unknown) => {
            if (error instanceof GatewayError) failure = error;
            return (await store.isAt(key)) ? eventFor(error, context, parts) : null;
          });
      const landing = event && (await store.apply(key, event));
      // The landing may have been deleted with its session, while it had the lane.
      if (landing === null) return admitNext(input.queue);
      const facts = { tenantId: key.tenantId, landingId: key.landingId, phase: landing.phase, reason: landing.reason, code: failure?.code };
      if (landing.step !== input.step || failure !== undefined) logger.info(facts, "landing step ended");
      // The step of an ended landing archives its session or stops its repair, and may have to wait too.
      if (landing.step !== input.step || (hasEnded(landing.phase) && event?.type !== "waiting")) return [];
      throw new LaterError(now() + Math.max(failure?.data.retryAfterMs ?? 0, retryDelay(landing, now())), landing.message);
    },
    givenUp: (input) => (input.isGivenUp ? [] : addJob({ type: STEP_JOB, input: { ...input, isGivenUp: true } })),
  };
}

/** The delay grows with the time for which nothing has changed. */
function retryDelay({ phase, waiting, pushed, updatedAt, delay }: StoredLanding, now: number): number {
  if (phase === "wait" && delay !== undefined) {
    const forBase = delay.base === undefined ? Number.POSITIVE_INFINITY : Math.min((now - updatedAt) / 5, MAX_BASE_DELAY_MS);
    return Math.round(Math.max(Math.min(delay.until - now, forBase), MIN_DELAY_MS));
  }
  const most = phase === "await_review" || phase === "review" ? MAX_REVIEW_DELAY_MS : MAX_DELAY_MS;
  const least = phase === "watch" || pushed?.usesQueue ? SETTLE_MS : MIN_DELAY_MS;
  return Math.round(Math.min(Math.max((now - (waiting?.since ?? updatedAt)) / 5, least), most));
}

/** @throws the error, if the job has to run again */
async function eventFor(error: unknown, context: JobContext, parts: LandingParts): Promise<LandingEvent> {
  context.signal.throwIfAborted();
  const known = error instanceof GatewayError ? error : null;
  const details = known?.data.details ?? [];
  if (known && (TEMPORARY.includes(known.code) || lacksFiles(known) || details.some(({ path }) => path === "/connection"))) {
    return { type: "waiting", message: known.message };
  }
  // These details have the files that are in the way, and the output of a hook.
  const lines = details
    .filter(({ path }) => path === "/how" || path === "")
    .map(({ path, message }) => (path === "" ? message : `In the way: ${message}`));
  const reason = known?.code === "INSUFFICIENT_CREDITS" || known?.code === "BUDGET_EXCEEDED" ? "limit" : "blocked";
  const message = [lastingFailure(error, context, parts), ...lines.slice(-5)].join("\n");
  if (reason === "blocked" && (await hasMetFullDisk(parts.storage.layout.files, `${error}\n${message}`)))
    return { type: "held", reason: "disk_full", message: `The gateway's disk is full. ${message}` };
  return { type: "held", reason, message };
}
