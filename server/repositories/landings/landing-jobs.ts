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
import type { LandingEvent } from "./landing-machine.ts";
import type { LandingParts } from "./landing-parts.ts";
import { ADMIT_JOB, ANNOUNCE_JOB, admitNext, FIX_JOB, STEP_JOB, type StepInput, TEST_JOB } from "./landing-store.ts";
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

export function stepJobs(parts: LandingParts): JobDefinition<StepInput>[] {
  // An attempt can outlive the gateway that has asked for it. The next one has to see its result.
  const attempts = new SerialQueue();
  const run = parts.sessions.owners.define<StepInput, LandingEvent | null>(STEP_JOB, (session, key, signal) =>
    attempts.run(`${key.landingId}.${key.step}`, async () => (await import("./steps/run-phase.ts")).runPhase(parts, session, key, signal)),
  );
  const work: StepWork = (key, context) => {
    const exists = () => parts.store.isAt({ tenantId: key.tenantId, landingId: key.landingId });
    // The queue must not wait for a hook of a deleted session.
    return runWhile(parts, context, exists, (signal, deleted) => untilAborted(run(key, signal), deleted));
  };
  // A stop ends the fix command, like a test run.
  const fix: StepWork = (key, context) =>
    runWhile(
      parts,
      context,
      () => parts.store.isAt(key),
      (signal) => run(key, signal),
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
  const work: StepWork = (key, context) =>
    runWhile(
      parts,
      context,
      () => parts.store.isAt(key),
      (signal) => test(key, signal),
    );
  return { ...COMMAND_JOB, type: TEST_JOB, ...stepHandlers(parts, work) };
}

export function admitJob({ store }: LandingParts): JobDefinition<{ queue: string }> {
  return {
    ...SHORT_JOB,
    type: ADMIT_JOB,
    async run({ queue }, { tenantId }) {
      const landingId = await store.nextIn(tenantId, queue);
      const isDeleted = landingId !== undefined && (await store.apply({ tenantId, landingId }, { type: "admitted" })) === null;
      return isDeleted ? admitNext(queue) : [];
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
function retryDelay({ phase, waiting, pushed, updatedAt }: StoredLanding, now: number): number {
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
