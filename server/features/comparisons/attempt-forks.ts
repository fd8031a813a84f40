import { randomUUID } from "node:crypto";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import { omitUndefined } from "../../core/util/omit-undefined.ts";
import { SerialQueue } from "../../core/util/serial-queue.ts";
import { shortened } from "../../core/util/shortened.ts";
import { GitError } from "../../sessions/git/git.ts";
import { nullIfDeleted } from "../../sessions/owners/background-sessions.ts";
import type { SessionOperation } from "../../sessions/owners/owner-calls.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import type { SessionRuntime } from "../../sessions/session-runtime.ts";
import { type ComparisonParts, callFor } from "./comparison-parts.ts";
import type { AttemptInput } from "./job-types.ts";
import { attemptAt, updateAttempt } from "./progress.ts";
import type { ComparisonKey } from "./stored-comparison.ts";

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
    const call = await callFor(parts, input, attempt.step.requester, origin);
    const seq = progress.seq ?? (await presentSeq(parts, call));
    // An incomplete fork has been deleted, and the ID of a deleted session cannot be used again.
    const sessionId = attempt.fork === "begun" ? randomUUID() : attempt.sessionId;
    await store.change(input, (changed) => {
      changed.seq = seq;
      updateAttempt(changed, input, { sessionId, fork: "begun" });
    });
    const { agentType, settings } = attempt;
    const name = shortened(`${task.name} (${attempt.name})`, SCALARS.SessionName.maxLength);
    await sessions.forker.forkAttempt(call, omitUndefined({ seq, name, agentType, settings }), sessionId);
  }
  await store.change(input, (changed) => updateAttempt(changed, input, { fork: "done" }));
}

/** Returns an event as of which the log has the present files, so that all attempts begin with the same ones. */
async function presentSeq({ sessions }: ComparisonParts, call: SessionCall): Promise<number> {
  const { session, membership } = call;
  await sessions.forker.whenCloned(call);
  await sessions.git.checkpoints.take(membership.tenantId, session).catch((error: unknown) => {
    if (!(error instanceof GitError)) throw error;
  });
  await session.log.whenPersisted();
  return session.log.committedSeq;
}
