import type { NewTurn, TurnUsage } from "../../../../generated/gateway/types.ts";
import { toMicros } from "../../../billing/credits.ts";
import { safeMessage } from "../../../core/security/error-message.ts";
import { WITHHELD_REASON, withholdsAccounts } from "../../credential-scope.ts";
import { readTurnDuration, upToDateQuery, type WorkEnd } from "../../history/history.ts";
import type { SessionCall } from "../../session-call.ts";
import { isHeldPause } from "../../state/pause.ts";
import type { SessionState } from "../../state/session-state.ts";
import { type MemberCallParts, memberCall, type Requester } from "./member-call.ts";
import type { SelectivePolicy } from "./request-policy.ts";
import { type AgentTurnResult, addUsage, costOf, needsRestart, turnOutcome } from "./turn-outcome.ts";
import { findTurn, runSupervised, type SupervisorParts } from "./turn-supervisor.ts";

const CLIENT_TURN_ID = /^[0-9a-f-]{36}(\.\d+){2,}$/;

/** Error of a turn for which `countToday` has left no credits. */
export const DAILY_LIMIT_REACHED = "The daily cost limit of the automation is reached.";

/** See `runSupervised`. */
interface Ends {
  readonly end: WorkEnd | null;
  readonly ends: readonly WorkEnd[];
}

const NOT_RUN: Ends = { end: null, ends: [] };

interface JobTurnParts extends Pick<SupervisorParts, "storage">, MemberCallParts {
  readonly sessions: Omit<SupervisorParts, "storage">;
}

/** A turn that a comparison, a review or a landing runs for a member. */
export interface JobTurn extends Omit<SelectivePolicy, "questions"> {
  readonly call: SessionCall;
  /** Origin of `call`. Its access is checked again before each answer to a request of the agent. */
  readonly requester: Requester;
  /** ID of the comparison, review or landing, followed by `.NUMBER` at least once. It is the prefix of the `clientTurnId`. */
  readonly id: string;
  /** Called only if the turn has not been accepted yet. @param isRepeated whether a restart has ended an earlier start */
  readonly prompt: (isRepeated: boolean) => Promise<Pick<NewTurn, "text" | "attachments" | "writtenBy">>;
  /** Usage of earlier turns, to which that of this one is added. */
  readonly usage?: TurnUsage | undefined;
  /** Millionths of a credit beyond which the turn is stopped, and fails. `usage` counts. */
  readonly maxCost?: number | undefined;
  /**
   * Counts the cost so far, including that of `usage`, towards a daily limit that other work shares. Called before, during and after the
   * turn, so it has to be idempotent. Returns what is left of the limit. Amounts are millionths of a credit.
   */
  readonly countToday?: ((cost: number) => Promise<number>) | undefined;
  readonly isStopped: () => Promise<boolean>;
  /** Stores whether the agent waits for a person: for an answer, or in a pause that does not end by itself. */
  readonly onWaiting?: (isWaiting: boolean) => Promise<unknown>;
  /** Stops the turn. */
  readonly stop?: AbortSignal;
  /** Ends the waiting, but not the turn. */
  readonly signal: AbortSignal;
}

export interface JobTurnResult {
  readonly state: AgentTurnResult["outcome"];
  readonly error?: string;
  readonly usage?: TurnUsage;
  readonly durationMs: number;
  /** Null if the turn was stopped before it began. */
  readonly end: WorkEnd | null;
}

/** Whether `runJobTurn` has started a turn. Pure. */
export function isJobTurn(clientTurnId: string | null | undefined): boolean {
  return CLIENT_TURN_ID.test(clientTurnId ?? "");
}

/** Runs a turn to its end, on the owner of its session. A repeated call waits for the same turn. @throws GatewayError */
export async function runJobTurn(parts: JobTurnParts, turn: JobTurn): Promise<JobTurnResult> {
  const { maxCost = Number.POSITIVE_INFINITY } = turn;
  let [usage, durationMs] = [turn.usage, 0];
  for (let start = 1; ; start++) {
    const allowance = maxCost - costOf(usage);
    const { end, ends } = allowance > 0 ? await runOnce(parts, turn, start, allowance, costOf(usage)) : NOT_RUN;
    if (end !== null) {
      for (const part of ends) durationMs += await readTurnDuration(await upToDateQuery(parts.storage, end.sessionId), part);
      if (end.usage !== undefined) usage = usage === undefined ? end.usage : addUsage(usage, end.usage);
    }
    const { outcome: state, error } = end === null ? ({ outcome: "stopped", error: null } as const) : turnOutcome(end);
    const totals = { end, durationMs, ...(usage && { usage }) };
    const isDayOver = await isUsedUp(turn, costOf(usage));
    if (state === "stopped" && isDayOver) return { ...totals, state: "failed", error: DAILY_LIMIT_REACHED };
    if (state === "stopped" && costOf(usage) >= maxCost) return { ...totals, state: "failed", error: "The cost limit is reached." };
    if (needsRestart({ error }, start)) continue;
    const mayLackAccount = error?.code === "AGENT_UNAVAILABLE" && withholdsAccounts(turn.call.session.record);
    return {
      ...totals,
      state,
      ...(error && { error: mayLackAccount ? safeMessage(`${error.message} ${WITHHELD_REASON}`) : error.message }),
    };
  }
}

/** Whether the agent waits for an answer, or in a pause that does not end by itself. Pure. */
export function needsPerson({ requests, pause }: SessionState): boolean {
  return requests.size > 0 || isHeldPause(pause?.shown);
}

async function isUsedUp({ countToday }: JobTurn, cost: number): Promise<boolean> {
  return countToday !== undefined && (await countToday(cost)) <= 0;
}

/** @param earlier cost before this start, in millionths of a credit */
async function runOnce(parts: JobTurnParts, turn: JobTurn, start: number, maxCost: number, earlier: number): Promise<Ends> {
  const { storage, sessions } = parts;
  const { call, permissions, allows, isStopped, signal: interrupted } = turn;
  const { session } = call;
  const clientTurnId = `${turn.id}.${start}`;
  const isUnwanted = (await isStopped()) || (await isUsedUp(turn, earlier));
  if (isUnwanted && (await findTurn(storage, session, clientTurnId)) === undefined) return NOT_RUN;
  const policy = { permissions, allows, questions: permissions === "ask" ? "ask" : "dismiss" } as const;
  const prompt = () => turn.prompt(start > 1);
  const warn = (error: unknown) => call.logger.warn({ sessionId: session.record.id, error }, "following the turn of a job failed");
  const onSettled = () => void turn.onWaiting?.(needsPerson(session.state)).catch(warn);
  const currentCall = () => memberCall(parts, session, turn.requester, turn.id);
  const overspent = new AbortController();
  const onSpent = (credits: string) =>
    void turn.countToday?.(earlier + toMicros(credits)).then((left) => left < 0 && overspent.abort(), warn);
  const stop = AbortSignal.any([overspent.signal, ...(turn.stop ? [turn.stop] : [])]);
  const supervised = { clientTurnId, prompt, policy, currentCall, maxCost, isStopped, interrupted, onSettled };
  return runSupervised({ ...sessions, storage }, call, { ...supervised, onSpent, stop });
}
