import type { Comparison } from "../../../generated/gateway/types.ts";
import { untilAborted } from "../../../packages/async/timeout.ts";
import type { JobDefinition } from "../../core/jobs/job.ts";
import { finishAll, SerialQueue } from "../../core/util/queues.ts";
import { nullIfDeleted } from "../../sessions/api/background/background-sessions.ts";
import { memberCall } from "../../sessions/api/background/member-call.ts";
import { stopTurns } from "../../sessions/runtime/stop-turns.ts";
import { isWorking } from "../../sessions/state/session-state.ts";
import { SHORT_JOB } from "../jobs/job-kinds.ts";
import { announcer } from "../jobs/job-parts.ts";
import { attemptSessionName } from "./attempt-job.ts";
import type { ComparisonParts } from "./comparison-parts.ts";
import { ANNOUNCE_JOB, type ComparisonInput, END_JOB, type EndInput } from "./job-types.ts";
import type { ComparisonKey } from "./stored-comparison.ts";

/** Applies a stop or a choice to the sessions of the attempts. A choice leaves one session, which has the name of the task. */
export type EndAttempts = (input: ComparisonKey & EndInput, signal?: AbortSignal) => Promise<void>;

export function attemptEnds(parts: ComparisonParts): EndAttempts {
  const { store, sessions } = parts;
  // The request and the job both ask for it.
  const archiving = new SerialQueue();
  const end = sessions.owners.define<EndInput & { archives: boolean }, null>("comparison.end", async (session, input, signal) => {
    const { sessionId, comparisonId, requester, archives } = input;
    await stopTurns(session, ({ clientTurnId }) => archives || clientTurnId?.startsWith(comparisonId) === true, requester.userId);
    if (!archives) return null;
    await untilAborted(session.whenNoTurnRuns(), signal);
    const call = await memberCall(parts, session, requester, input.comparisonId);
    await archiving.run(sessionId, () => sessions.sessions.archiveSession({ type: "archive_session", sessionId }, call));
    return null;
  });
  const rename = sessions.owners.define<EndInput & { from: string; to: string }, null>("comparison.rename", async (session, input) => {
    const { sessionId, comparisonId, requester, from, to } = input;
    if (session.record.name !== from || session.record.archived) return null;
    const call = await memberCall(parts, session, requester, comparisonId);
    await sessions.sessions.renameSession({ type: "rename_session", sessionId, name: to }, call);
    return null;
  });
  // A new task that begins as a comparison has an origin in which nothing else happens.
  const archiveEmpty = sessions.owners.define<EndInput, null>("comparison.archiveEmpty", async (session, input) => {
    const { sessionId, comparisonId, requester } = input;
    if (session.workspace.hasRunTurns || session.record.changes?.files || isWorking(session.state)) return null;
    const call = await memberCall(parts, session, requester, comparisonId);
    await archiving.run(sessionId, () => sessions.sessions.archiveSession({ type: "archive_session", sessionId }, call));
    return null;
  });
  return async (input, signal) => {
    const comparison = await store.read(input);
    if (comparison === null) return;
    const { task, progress } = comparison;
    const { attempts, keptSessionId } = progress;
    const ends = attempts.map(async (attempt) => {
      const { sessionId, step, fork } = attempt;
      if (sessionId === keptSessionId) {
        await rename({ ...input, sessionId, from: attemptSessionName(task, attempt), to: task.name }, signal).catch(nullIfDeleted);
        await archiveEmpty({ ...input, sessionId: comparison.sessionId }, signal).catch(nullIfDeleted);
      }
      const archives = keptSessionId !== null && keptSessionId !== sessionId;
      if (fork === "done" && (archives || step?.isStopped)) await end({ ...input, sessionId, archives }, signal).catch(nullIfDeleted);
    });
    // One session that fails must not keep the others running.
    await finishAll(ends);
  };
}

/** Returns the job that ends the attempts if the request could not. */
export function endJob(endAttempts: EndAttempts): JobDefinition<EndInput> {
  return { ...SHORT_JOB, type: END_JOB, run: (input, { tenantId, signal }) => endAttempts({ ...input, tenantId }, signal) };
}

export function announceJob(parts: ComparisonParts): JobDefinition<ComparisonInput> {
  type Update = ComparisonInput & Pick<Comparison, "sessionId" | "state">;
  const announce = announcer<Update>(parts, ANNOUNCE_JOB, ({ comparisonId, state }) => ({
    type: "comparison.updated",
    comparisonId,
    state,
  }));
  return {
    ...SHORT_JOB,
    type: ANNOUNCE_JOB,
    async run({ comparisonId }, context) {
      const comparison = await parts.store.read({ tenantId: context.tenantId, comparisonId });
      if (comparison !== null) await announce({ comparisonId, sessionId: comparison.sessionId, state: comparison.state }, context);
    },
  };
}
