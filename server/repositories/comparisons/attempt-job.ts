import { randomUUID } from "node:crypto";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { JobDefinition } from "../../core/jobs/job.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { shortened } from "../../core/util/text.ts";
import { nullIfDeleted } from "../../sessions/api/background/background-sessions.ts";
import { runJobTurn } from "../../sessions/api/background/job-turn.ts";
import { memberCall } from "../../sessions/api/background/member-call.ts";
import type { SessionOperation } from "../../sessions/directory/owner-calls.ts";
import { lacksFiles } from "../../sessions/errors.ts";
import { returnGitError } from "../../sessions/git/git.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { lastingFailure } from "../jobs/job-failure.ts";
import { TURN_JOB } from "../jobs/job-kinds.ts";
import type { ComparisonParts } from "./comparison-parts.ts";
import { ATTEMPT_JOB, type AttemptInput } from "./job-types.ts";
import { attemptAt, updateAttempt } from "./progress.ts";
import type { AttemptStep, ComparisonKey, StoredAttempt, StoredComparison } from "./stored-comparison.ts";

/** Returns the job that forks an attempt, runs its turn, and reads its files. It skips what it has done before an interruption. */
export function attemptJob(parts: ComparisonParts, forkAttempt: ForkAttempt): JobDefinition<AttemptInput> {
  const { store, sessions } = parts;
  const workOnOwner = sessions.owners.define<AttemptInput, Partial<StoredAttempt>>("comparison.attempt", (session, input, signal) =>
    work(parts, session, input, signal),
  );
  const doStep = async (input: ComparisonKey & AttemptInput, signal: AbortSignal) => {
    const comparison = await store.read(input);
    if (comparison !== null && input.round === 1) await forkAttempt({ ...input, sessionId: comparison.sessionId }, signal);
    const attempt = attemptAt((await store.read(input))?.progress, input);
    return attempt?.fork === "done" ? workOnOwner({ ...input, sessionId: attempt.sessionId }, signal) : {};
  };
  return {
    ...TURN_JOB,
    type: ATTEMPT_JOB,
    async run(given, context) {
      const input = { ...given, tenantId: context.tenantId };
      const fields = await doStep(input, context.signal).catch(async (error: unknown): Promise<Partial<StoredAttempt>> => {
        // A stop ends the wait for a worker.
        const isStopped = lacksFiles(error) && attemptAt((await store.read(input))?.progress, input)?.step.isStopped;
        return isStopped
          ? { state: "stopped", snapshot: null }
          : { state: "failed", snapshot: null, error: lastingFailure(error, context, parts) };
      });
      await store.change(input, (progress) => updateAttempt(progress, input, { ...fields, step: null }));
    },
  };
}

/** Returns the fields of an attempt after its step. */
async function work(
  parts: ComparisonParts,
  session: SessionRuntime,
  input: ComparisonKey & AttemptInput,
  signal: AbortSignal,
): Promise<Partial<StoredAttempt>> {
  const { store, sessions } = parts;
  let comparison = await store.read(input);
  const attempt = attemptAt(comparison?.progress, input);
  if (comparison === null || attempt === undefined) return {};
  const call = await memberCall(parts, session, attempt.step.requester, input.comparisonId);
  const files = await parts.files();
  if (attempt.state === "starting") {
    await sessions.forker.whenCloned(call);
    const base = comparison.progress.base ?? (await files.readBase(input.tenantId, comparison, session, signal));
    comparison = await store.change(input, (progress) => {
      progress.base ??= base;
      updateAttempt(progress, input, { state: "running" });
    });
    if (comparison === null) return {};
  }
  const ofTurn = attempt.step.kind === "retest" ? {} : await runAttemptTurn(parts, { call, input, task: comparison.task, attempt, signal });
  const fields = { ...ofTurn, ...(await files.readAttempt(input.tenantId, comparison, session, signal)) };
  // An attempt that has done nothing must not appear to pass the existing tests.
  return { ...attempt, ...fields }.state !== "completed" && fields.changes?.files === 0 ? { ...fields, snapshot: null } : fields;
}

/** Creates the session of an attempt, unless it has one or was stopped. Runs on the owner of the comparison's session. */
export type ForkAttempt = SessionOperation<AttemptInput, null>;

export function attemptForks(parts: ComparisonParts): ForkAttempt {
  // The request and the job both ask for each fork.
  const queue = new SerialQueue();
  return parts.sessions.owners.define<AttemptInput, null>("comparison.fork", async (origin, input) => {
    origin.runningRequests++;
    await queue.run(input.comparisonId, () => fork(parts, origin, input)).finally(() => origin.runningRequests--);
    return null;
  });
}

async function fork(parts: ComparisonParts, origin: SessionRuntime, input: ComparisonKey & AttemptInput): Promise<void> {
  const { store, sessions } = parts;
  const comparison = await store.read(input);
  if (comparison === null) return;
  const { progress, task } = comparison;
  const attempt = attemptAt(progress, input);
  if (attempt === undefined || attempt.fork === "done") return;
  const planned = { tenantId: input.tenantId, sessionId: attempt.sessionId };
  const isComplete = attempt.fork === "begun" && (await sessions.background.summary(planned).catch(nullIfDeleted)) !== null;
  if (!isComplete) {
    if (attempt.step.isStopped) return;
    const call = await memberCall(parts, origin, attempt.step.requester, input.comparisonId);
    await origin.workspace.restoreFolder();
    const seq = progress.seq ?? (await presentSeq(parts, call));
    await origin.workspace.storeFolder();
    // An incomplete fork has been deleted, and the ID of a deleted session cannot be used again.
    const sessionId = attempt.fork === "begun" ? randomUUID() : attempt.sessionId;
    await store.change(input, (changed) => {
      changed.seq = seq;
      updateAttempt(changed, input, { sessionId, fork: "begun" });
    });
    const { agentType, settings } = attempt;
    const name = attemptSessionName(task, attempt);
    await sessions.forker.forkAttempt(call, omitUndefined({ seq, name, agentType, settings }), sessionId);
  }
  await store.change(input, (changed) => updateAttempt(changed, input, { fork: "done" }));
}

/** Returns the name that the session of an attempt has until it is kept. Pure. */
export function attemptSessionName(task: StoredComparison["task"], attempt: StoredAttempt): string {
  return shortened(`${task.name} (${attempt.name})`, SCALARS.SessionName.maxLength);
}

/** Returns an event as of which the log has the present files, so that all attempts begin with the same ones. */
async function presentSeq({ sessions }: ComparisonParts, call: SessionCall): Promise<number> {
  const { session, membership } = call;
  await sessions.forker.whenCloned(call);
  await sessions.git.checkpoints.take(membership.tenantId, session).catch(returnGitError);
  await session.log.whenPersisted();
  return session.log.committedSeq;
}

interface AttemptTurn {
  readonly call: SessionCall;
  readonly input: ComparisonKey & AttemptInput;
  readonly task: StoredComparison["task"];
  readonly attempt: StoredAttempt & { readonly step: AttemptStep };
  /** Ends the waiting, but not the turn. */
  readonly signal: AbortSignal;
}

type TurnFields = Pick<StoredAttempt, "state" | "error" | "usage" | "durationMs">;

/** Runs the turn of a step to its end, and returns the fields that it changes. */
async function runAttemptTurn(parts: ComparisonParts, { call, input, task, attempt, signal }: AttemptTurn): Promise<TurnFields> {
  const { store } = parts;
  const { end: _end, ...fields } = await runJobTurn(parts, {
    call,
    requester: attempt.step.requester,
    id: `${input.comparisonId}.${input.round}`,
    async prompt() {
      const attachments = attempt.step.kind === "task" ? await store.attachments(input) : [];
      // The member may have lost their access while the fork was cloned.
      await memberCall(parts, call.session, attempt.step.requester, input.comparisonId);
      if (attempt.step.text !== undefined) return { text: attempt.step.text, writtenBy: "gateway" };
      return { text: task.text, ...(attachments.length > 0 && { attachments }) };
    },
    permissions: task.permissions,
    usage: attempt.usage,
    isStopped: async () => attemptAt((await store.read(input))?.progress, input)?.step.isStopped === true,
    onWaiting: (isWaiting) =>
      store.change(input, (progress) => updateAttempt(progress, input, { state: isWaiting ? "waiting" : "running" })),
    signal,
  });
  return { ...fields, durationMs: fields.durationMs + (attempt.durationMs ?? 0) };
}
