import type { JobDefinition } from "../../core/jobs/job.ts";
import type { SessionRuntime } from "../../sessions/session-runtime.ts";
import type { ForkAttempt } from "./attempt-forks.ts";
import { runAttemptTurn } from "./attempt-turn.ts";
import { type ComparisonParts, callFor } from "./comparison-parts.ts";
import { lastingFailure } from "./job-failure.ts";
import { ATTEMPT_JOB, type AttemptInput } from "./job-types.ts";
import { attemptAt, updateAttempt } from "./progress.ts";
import type { ComparisonKey, StoredAttempt } from "./stored-comparison.ts";

/** An agent can wait for a person for days. After this time in ms, the job begins to wait again. */
const TIME_LIMIT_MS = 21 * 86_400_000;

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
    type: ATTEMPT_JOB,
    timeLimit: TIME_LIMIT_MS,
    waitsFor: "agents",
    isChain: true,
    removeWhenDone: true,
    async run(given, context) {
      const input = { ...given, tenantId: context.tenantId };
      const fields = await doStep(input, context.signal).catch(
        (error: unknown) => ({ state: "failed", snapshot: null, error: lastingFailure(error, context, parts) }) as const,
      );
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
  const call = await callFor(parts, input, attempt.step.requester, session);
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
