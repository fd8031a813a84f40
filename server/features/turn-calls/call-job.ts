import { type JobDefinition, JobError, LaterError } from "../../core/jobs/job.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Queue } from "../../core/util/queues.ts";
import { memberCall, nullIfDenied } from "../../sessions/api/background/member-call.ts";
import type { SessionsService } from "../../sessions/api/sessions-service.ts";
import type { OwnerCalls } from "../../sessions/directory/owner-calls.ts";
import { unlessDeleted } from "../../sessions/errors.ts";
import { hasOtherTurns, hasTurn, upToDateQuery } from "../../sessions/history/history.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import { isOpenTurn, openTurnsOf } from "../../sessions/runtime/stop-turns.ts";
import { CALL_JOB, type StoredCall } from "./stored-call.ts";
import { isOutcome, TurnCall, type TurnCallOptions } from "./turn-call.ts";

export interface CallJobOptions extends TurnCallOptions {
  readonly owners: Pick<OwnerCalls, "define" | "whileOwned">;
  readonly sessions: Pick<SessionsService, "deleteSession">;
  /** Has the requests, by the ID of their turn, from before they store their job until the turn is accepted or rejected. */
  readonly starting: Queue;
}

/** Exceeds the maximum of `timeLimitMs`. */
const ATTEMPT_MS = 86_400_000;
/** Delay before a session is looked for that is moving to another gateway, in ms. */
const MOVE_MS = 500;

/** Returns the job that takes a call to its end, whether or not a request waits for it. */
export function callJob(options: CallJobOptions): JobDefinition<StoredCall> {
  const complete = options.owners.define<StoredCall, null>(CALL_JOB, async (session, call, signal) => {
    try {
      if (await options.starting.run(call.turnId, () => wasAccepted(options, session, call.turnId))) {
        await new TurnCall(options, session, call).run(signal);
      } else if (call.createsSession) await deleteUnused(options, session, call);
    } catch (error) {
      if (!isOutcome(error)) throw await unlessDeleted(error, session);
    }
    return null;
  });
  return {
    type: CALL_JOB,
    timeLimit: ATTEMPT_MS,
    waitsFor: "turns",
    removeWhenDone: true,
    cancelHint: "The job enforces the limits of a turn. Stop the turn instead.",
    async run(call, { tenantId, signal }) {
      await complete({ ...call, tenantId }, signal).catch((error: unknown) => {
        if (!(error instanceof GatewayError)) throw error;
        if (error.code === "SHUTTING_DOWN" || error.code === "OWNER_UNAVAILABLE") throw new LaterError(options.now() + MOVE_MS);
        // Without the message, because those who see the job may not see the session.
        if (error.code !== "SESSION_NOT_FOUND") throw new JobError(`Following the turn failed with ${error.code}.`);
      });
    },
  };
}

async function wasAccepted({ storage }: CallJobOptions, session: SessionRuntime, turnId: string): Promise<boolean> {
  if (isOpenTurn(session, turnId)) return true;
  // A session without events has no database yet.
  return session.log.lastSeq > 0 && hasTurn(await upToDateQuery(storage, session.record.id), turnId);
}

/** Deletes the session of a call whose gateway was killed before it accepted the turn, unless somebody has used it since. */
async function deleteUnused(options: CallJobOptions, session: SessionRuntime, { sessionId, turnId, userId }: StoredCall): Promise<void> {
  const call = await memberCall(options, session, { userId, isAutomatic: true }, turnId).catch(nullIfDenied);
  const wasUsed = session.log.lastSeq > 0 && (await hasOtherTurns(await upToDateQuery(options.storage, sessionId), turnId));
  if (call === null || wasUsed || openTurnsOf(session).length > 0 || session.deletion !== null) return;
  await options.sessions.deleteSession({ type: "delete_session", sessionId }, call);
}
