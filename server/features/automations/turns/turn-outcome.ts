import type { ErrorCode, TurnComplete } from "../../../../generated/gateway/types.ts";
import type { TurnEnd } from "../../../sessions/history/history.ts";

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
  if (end.stopReason === "end_turn") return { outcome: "completed", cost, error: null };
  return { outcome: "failed", cost, error: { code: "OUTPUT_INVALID", message: UNFINISHED[end.stopReason] } };
}
