import { LIMITS } from "../../../generated/gateway/limits.ts";

/** Replaces `lastWordsQuiet` for an agent that sent nothing after its last response, in ms. */
const BRIEF_QUIET_MS = 10;

/** An agent's own report of its state. */
export interface WorkSignal {
  /** `delegating` if only its sub-agents work. */
  readonly state: "working" | "delegating" | "idle";
  /** Monotonic time of the report, in ms. */
  readonly at: number;
  /** Whether background work has ended during the turn, so that the agent may start again right after it has finished. */
  readonly mayResume: boolean;
}

/** State of a turn without a running prompt. Times are monotonic, in ms. */
export interface SilentTurn {
  /** Whether the agent has completed a prompt of this turn. False if the agent works without a prompt. */
  readonly isAnswered: boolean;
  /** Start of the wait, or time of the last answer from a user. */
  readonly since: number;
  /** Time of the agent's last activity. */
  readonly activeAt: number;
  readonly hasOpenTools: boolean;
  readonly isCancelled: boolean;
  /** Time from which another turn has been waiting for this one; null if none is waiting. */
  readonly awaitedSince: number | null;
  /** Whether the agent sent nothing after its last response. */
  readonly endsWithResponse: boolean;
  /** Undefined for an agent that does not report its state. */
  readonly signal?: WorkSignal | undefined;
}

/** Returns the time at which a turn ends unless the agent becomes active before. No turn ends while the agent waits for a user. */
export function endOfSilentTurn(turn: SilentTurn): number {
  return turn.isAnswered ? afterAnswer(turn) : ofOwnTurn(turn);
}

/**
 * Some agents send their last messages after their response. Others are recognized by their last turn and waited for only
 * briefly, to end their turns sooner.
 */
function afterAnswer({ since, activeAt, hasOpenTools, isCancelled, endsWithResponse, signal }: SilentTurn): number {
  const latest = since + LIMITS.lastWordsTime;
  if (isCancelled ? signal?.state === "working" : hasOpenTools || signal?.mayResume) return latest;
  return Math.min(Math.max(since, activeAt) + (endsWithResponse ? BRIEF_QUIET_MS : LIMITS.lastWordsQuiet), latest);
}

function ofOwnTurn({ since, activeAt, hasOpenTools, isCancelled, awaitedSince, signal }: SilentTurn): number {
  const silentSince = Math.max(since, activeAt);
  // An agent that does not become silent is killed, like any other that does not stop.
  if (isCancelled) return silentSince + LIMITS.lastWordsQuiet;
  if (signal?.state === "working" || (signal?.state === "delegating" && awaitedSince === null)) {
    // If the report of the end never comes, the driver ends the turn after `silenceMs`.
    return awaitedSince === null || hasOpenTools ? Number.POSITIVE_INFINITY : Math.max(silentSince, signal.at) + LIMITS.unpromptedHold;
  }
  if (signal?.state === "idle" && signal.at >= since && !hasOpenTools) {
    return Math.max(silentSince, signal.at) + (signal.mayResume ? LIMITS.unpromptedQuiet : LIMITS.lastWordsQuiet);
  }
  if (awaitedSince === null) return silentSince + (hasOpenTools ? LIMITS.unpromptedHold : LIMITS.unpromptedQuiet);
  return hasOpenTools
    ? Math.min(silentSince + LIMITS.unpromptedQuiet, awaitedSince + LIMITS.agentStopTimeout)
    : Math.min(silentSince + LIMITS.lastWordsQuiet, awaitedSince + LIMITS.unpromptedQuiet);
}
