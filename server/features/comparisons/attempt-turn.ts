import { readTurnDuration, readTurnId, type TurnEnd } from "../../sessions/history/history.ts";
import { upToDateQuery } from "../../sessions/history/session-query.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { sessionNotFound } from "../../sessions/session-not-found.ts";
import { stopTurn } from "../../sessions/stop-turns.ts";
import { TurnFollower } from "../../sessions/turn-follower.ts";
import { turnOutcome } from "../automations/turns/turn-outcome.ts";
import { answerByPolicy, answerRequests } from "../turn-calls/request-policy.ts";
import { addUsage } from "../turn-calls/turn-result.ts";
import { type ComparisonParts, callFor } from "./comparison-parts.ts";
import type { AttemptInput } from "./job-types.ts";
import { attemptAt, updateAttempt } from "./progress.ts";
import type { AttemptStep, ComparisonKey, StoredAttempt, StoredComparison } from "./stored-comparison.ts";

export interface AttemptTurn {
  readonly call: SessionCall;
  readonly input: ComparisonKey & AttemptInput;
  readonly task: StoredComparison["task"];
  readonly attempt: StoredAttempt & { readonly step: AttemptStep };
  /** Ends the waiting, but not the turn. */
  readonly signal: AbortSignal;
}

type TurnFields = Pick<StoredAttempt, "state" | "error" | "usage" | "durationMs">;

/** Number of times that a turn is started if its agent exits with the gateway. */
const MAX_TURN_STARTS = 3;

/** Runs the turn of a step to its end, and returns the fields that it changes. A repeated call waits for the same turn. */
export async function runAttemptTurn(parts: ComparisonParts, turn: AttemptTurn): Promise<TurnFields> {
  const { comparisonId, round } = turn.input;
  let { usage, durationMs = 0 } = turn.attempt;
  for (let start = 1; ; start++) {
    const end = await runTurnOnce(parts, turn, `${comparisonId}.${round}.${start}`);
    if (end !== null) {
      durationMs += await readTurnDuration(await upToDateQuery(parts.storage, end.sessionId), end);
      if (end.usage !== undefined) usage = usage === undefined ? end.usage : addUsage(usage, end.usage);
    }
    const { outcome: state, error } = end === null ? ({ outcome: "stopped", error: null } as const) : turnOutcome(end);
    const isInterrupted = error?.code === "GATEWAY_RESTARTED" || error?.code === "SHUTTING_DOWN";
    if (!isInterrupted || start === MAX_TURN_STARTS)
      return { state, durationMs, ...(usage && { usage }), ...(error && { error: error.message }) };
  }
}

/** Returns null if the step was stopped before the turn began. */
async function runTurnOnce(parts: ComparisonParts, turn: AttemptTurn, clientTurnId: string): Promise<TurnEnd | null> {
  const { store, storage, sessions, log } = parts;
  const { call, input, task, attempt, signal } = turn;
  const { session } = call;
  const sessionId = session.record.id;
  const policy = { permissions: task.permissions, questions: task.permissions === "ask" ? "ask" : "dismiss" } as const;
  const isStopped = async () => attemptAt((await store.read(input))?.progress, input)?.step.isStopped === true;
  // A session without events has no database yet.
  let turnId = session.log.lastSeq === 0 ? undefined : await readTurnId(await upToDateQuery(storage, sessionId), clientTurnId);
  const onChange = () => {
    if (turnId === undefined) return;
    answerRequests(call, turnId, policy);
    const isWaiting = [...session.state.requests.values()].some((request) => answerByPolicy(request, policy) === null);
    store
      .change(input, (progress) => updateAttempt(progress, input, { state: isWaiting ? "waiting" : "running" }))
      .catch((error: unknown) => log.warn({ sessionId, error }, "storing the state of an attempt failed"));
  };
  const follower = new TurnFollower({ session, broadcaster: sessions.broadcaster, storage, onChange });
  try {
    if (turnId === undefined) {
      if (await isStopped()) return null;
      signal.throwIfAborted();
      const attachments = attempt.step.kind === "task" ? await store.attachments(input) : [];
      const prompt = { text: attempt.step.text ?? task.text, ...(attachments.length > 0 && { attachments }) };
      // The member may have lost their access while the fork was cloned.
      await callFor(parts, input, attempt.step.requester, session);
      ({ turnId } = await sessions.turns.acceptTurn({ type: "run_turn", sessionId, clientTurnId, whenBusy: "queue", ...prompt }, call));
      call.replied();
    }
    onChange();
    // A stop during the acceptance has found no turn.
    if (await isStopped()) await stopTurn(session, turnId, call.membership.userId);
    const end = await follower.end(turnId, true, signal);
    if (end === null) throw sessionNotFound(sessionId);
    return end;
  } finally {
    follower.close();
  }
}
