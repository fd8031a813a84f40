import type { NewTurn, TurnUsage } from "../../../generated/gateway/types.ts";
import { toMicros } from "../../billing/credits.ts";
import { readTurnDuration, type TurnEnd, upToDateQuery } from "../../sessions/history/history.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { type AgentTurnResult, turnOutcome } from "../automations/turns/turn-outcome.ts";
import { answerByPolicy, answerRequests, type RequestPolicy } from "../turn-calls/request-policy.ts";
import { addUsage } from "../turn-calls/turn-result.ts";
import { TurnSupervisor } from "../turn-calls/turn-supervisor.ts";
import type { JobParts } from "./comparison-parts.ts";

/** Number of times that a turn is started if its agent exits with the gateway. */
const MAX_TURN_STARTS = 3;
const CLIENT_TURN_ID = /^[0-9a-f-]{36}(\.\d+){2,}$/;

/** A turn that a comparison or a review runs for a member. */
export interface JobTurn {
  readonly call: SessionCall;
  /** ID of the comparison or review, followed by `.NUMBER` at least once. It is the prefix of the `clientTurnId`. */
  readonly id: string;
  /** Called only if the turn has not been accepted yet. @param isRepeated whether a restart has ended an earlier start */
  readonly prompt: (isRepeated: boolean) => Promise<Pick<NewTurn, "text" | "attachments">>;
  readonly permissions: RequestPolicy["permissions"];
  /** Usage of earlier turns, to which that of this one is added. */
  readonly usage?: TurnUsage | undefined;
  /** Millionths of a credit beyond which the turn is stopped, and fails. `usage` counts. */
  readonly maxCost?: number | undefined;
  readonly isStopped: () => Promise<boolean>;
  /** Stores whether the agent waits for a person. */
  readonly onWaiting?: (isWaiting: boolean) => Promise<unknown>;
  /** Ends the waiting, but not the turn. */
  readonly signal: AbortSignal;
}

export interface JobTurnResult {
  readonly state: AgentTurnResult["outcome"];
  readonly error?: string;
  readonly usage?: TurnUsage;
  readonly durationMs: number;
  /** Null if the turn was stopped before it began. */
  readonly end: TurnEnd | null;
}

/** Whether `runJobTurn` has started a turn. Pure. */
export function isJobTurn(clientTurnId: string | null | undefined): boolean {
  return CLIENT_TURN_ID.test(clientTurnId ?? "");
}

/** Returns the cost of turns in millionths of a credit, whether or not it was charged. Pure. */
export function costOf(usage: TurnUsage | undefined): number {
  return toMicros(usage?.credits ?? "0") + toMicros(usage?.unchargedCredits ?? "0");
}

/** Runs a turn to its end, on the owner of its session. A repeated call waits for the same turn. @throws GatewayError */
export async function runJobTurn(parts: JobParts, turn: JobTurn): Promise<JobTurnResult> {
  const { maxCost = Number.POSITIVE_INFINITY } = turn;
  let [usage, durationMs] = [turn.usage, 0];
  for (let start = 1; ; start++) {
    const allowance = maxCost - costOf(usage);
    const end = allowance > 0 ? await runOnce(parts, turn, start, allowance) : null;
    if (end !== null) {
      durationMs += await readTurnDuration(await upToDateQuery(parts.storage, end.sessionId), end);
      if (end.usage !== undefined) usage = usage === undefined ? end.usage : addUsage(usage, end.usage);
    }
    const { outcome: state, error } = end === null ? ({ outcome: "stopped", error: null } as const) : turnOutcome(end);
    const totals = { end, durationMs, ...(usage && { usage }) };
    if (state === "stopped" && costOf(usage) >= maxCost) return { ...totals, state: "failed", error: "The cost limit is reached." };
    const isInterrupted = error?.code === "GATEWAY_RESTARTED" || error?.code === "SHUTTING_DOWN";
    if (!isInterrupted || start === MAX_TURN_STARTS) return { ...totals, state, ...(error && { error: error.message }) };
  }
}

async function runOnce({ storage, sessions, logger }: JobParts, turn: JobTurn, start: number, allowance: number): Promise<TurnEnd | null> {
  const { call, permissions, isStopped, signal } = turn;
  const { session, membership } = call;
  const [sessionId, clientTurnId] = [session.record.id, `${turn.id}.${start}`];
  const policy = { permissions, questions: permissions === "ask" ? "ask" : "dismiss" } as const;
  const warn = (error: unknown) => logger.warn({ sessionId, error }, "following the turn of a job failed");
  const supervisor = new TurnSupervisor({ storage, turns: sessions.turns, broadcaster: sessions.broadcaster }, session);
  try {
    const earlier = await supervisor.find(clientTurnId);
    if (earlier === undefined && (await isStopped())) return null;
    signal.throwIfAborted();
    const turnId = earlier ?? (await supervisor.begin(call, { clientTurnId, ...(await turn.prompt(start > 1)) }));
    const stop = new AbortController();
    const ending = supervisor.end({
      ...{ turnId, userId: membership.userId, stop: stop.signal, interrupted: signal },
      onSpent: (credits) => toMicros(credits) > allowance && stop.abort(),
      onChange() {
        answerRequests(call, turnId, policy);
        turn.onWaiting?.([...session.state.requests.values()].some((request) => answerByPolicy(request, policy) === null)).catch(warn);
      },
    });
    // A stop during the acceptance has found no turn.
    const [end] = await Promise.all([ending, isStopped().then((wasStopped) => wasStopped && stop.abort())]);
    return end;
  } finally {
    supervisor.close();
  }
}
