import type { ErrorCode, ModelUsage, TurnComplete, TurnUsage } from "../../../../generated/gateway/types.ts";
import { MAX_MODELS } from "../../../agents/runtime/token-counts.ts";
import { toMicros } from "../../../billing/credits.ts";
import { addDecimals } from "../../../core/util/money.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import type { TurnEnd, WorkEnd } from "../../history/history.ts";
import { NO_USAGE } from "../../state/session-state.ts";

/** Outcome of a turn that the gateway has run for a member. */
export interface AgentTurnResult {
  readonly sessionId: string;
  readonly turnId: string;
  readonly outcome: "completed" | "stopped" | "failed";
  /** The last message of the agent; empty unless it has completed the turn. */
  readonly text: string;
  /** In credits, whether or not they were charged; null if the turn was free. */
  readonly cost: string | null;
  /** Null unless the turn has failed. */
  readonly error: { readonly code: ErrorCode; readonly message: string } | null;
}

const MAX_TURN_STARTS = 3;

/** Reasons why a complete turn has no result that somebody could rely on. */
const UNFINISHED: Readonly<Record<Exclude<TurnComplete["stopReason"], "end_turn">, string>> = {
  max_tokens: "The agent reached its token limit before it finished.",
  max_turn_requests: "The agent reached its limit of requests in one turn before it finished.",
  refusal: "The agent refused the task.",
};

/** Returns what the end of a turn means for work that nobody watches. Pure. */
export function turnOutcome(end: TurnEnd): Pick<AgentTurnResult, "outcome" | "cost" | "error"> {
  const cost = end.usage?.credits ?? end.usage?.unchargedCredits ?? null;
  if (end.type === "turn_stopped") return { outcome: "stopped", cost, error: null };
  if (end.type === "turn_error") return { outcome: "failed", cost, error: { code: end.code, message: end.message } };
  if (end.emptyReason !== undefined) return { outcome: "failed", cost, error: { code: "OUTPUT_INVALID", message: end.emptyReason } };
  if (end.stopReason === "end_turn") return { outcome: "completed", cost, error: null };
  return { outcome: "failed", cost, error: { code: "OUTPUT_INVALID", message: UNFINISHED[end.stopReason] } };
}

/** Whether a turn is started again, because its agent has exited with the gateway. Pure. @param starts number of its starts so far */
export function needsRestart({ error }: Pick<AgentTurnResult, "error">, starts: number): boolean {
  return starts < MAX_TURN_STARTS && (error?.code === "GATEWAY_RESTARTED" || error?.code === "SHUTTING_DOWN");
}

/** Combines the end of a turn with those of its continuations. Pure. */
export function workEnd(first: WorkEnd, later: readonly WorkEnd[]): WorkEnd {
  const ends = [first, ...later].flatMap((end) => [...(end.earlier ?? []), end]);
  const usage = later.reduce((sum, end) => addUsage(sum, end.usage ?? NO_USAGE), first.usage ?? NO_USAGE);
  return { ...(later.at(-1) ?? first), usage, earlier: ends.slice(0, -1) };
}

/** Returns work that has not reached its own end as stopped, or as failed. Pure. @param cause end of another prompt that has ended it */
export function cutShort(work: WorkEnd, cause?: TurnEnd): WorkEnd {
  if (cause?.type !== "turn_error") return { ...work, type: "turn_stopped", partialText: "", usage: work.usage ?? NO_USAGE };
  const { type, code, message, retryable } = cause;
  return { ...work, type, code, message, retryable };
}

/** Returns the cost of turns in millionths of a credit, whether or not it was charged. Pure. */
export function costOf(usage: TurnUsage | undefined): number {
  return toMicros(usage?.credits ?? "0") + toMicros(usage?.unchargedCredits ?? "0");
}

export function addUsage(left: TurnUsage, right: TurnUsage): TurnUsage {
  const byModel = Map.groupBy([...(left.models ?? []), ...(right.models ?? [])], ({ model }) => model);
  const models = [...byModel].map(([model, all]) => all.reduce((sum, next) => ({ model, ...addAmounts(sum, next) })));
  return {
    ...addAmounts(left, right),
    ...omitUndefined({
      models: models.length === 0 ? undefined : models.slice(0, MAX_MODELS),
      cost: combine(left.cost, right.cost, (a, b) => (a.currency === b.currency ? { ...a, amount: addDecimals(a.amount, b.amount) } : a)),
      meteredByProxy: combine(left.meteredByProxy, right.meteredByProxy, (a, b) => a && b),
    }),
  };
}

type Amounts = Omit<ModelUsage, "model">;

function addAmounts(left: Amounts, right: Amounts): Amounts {
  const add = (a: number, b: number) => Math.min(a + b, Number.MAX_SAFE_INTEGER);
  return {
    inputTokens: add(left.inputTokens, right.inputTokens),
    outputTokens: add(left.outputTokens, right.outputTokens),
    ...omitUndefined({
      cachedInputTokens: combine(left.cachedInputTokens, right.cachedInputTokens, add),
      cacheWriteTokens: combine(left.cacheWriteTokens, right.cacheWriteTokens, add),
      credits: combine(left.credits, right.credits, addDecimals),
      unchargedCredits: combine(left.unchargedCredits, right.unchargedCredits, addDecimals),
    }),
  };
}

function combine<T>(left: T | undefined, right: T | undefined, both: (left: T, right: T) => T): T | undefined {
  return left === undefined || right === undefined ? (left ?? right) : both(left, right);
}
