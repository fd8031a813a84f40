import type { SessionPause } from "../../../generated/gateway/types.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";

/** The reason why a session starts no queued turn. */
export interface Pause {
  readonly shown: SessionPause;
  /** Unix milliseconds. */
  readonly since: number;
  /** The turn that continues the interrupted work. Absent if the session only waits for a limit that its sign-in is known to have reached. */
  readonly turn?: AcceptedTurn;
  /** Whether the next turn may start, whatever the time. */
  readonly isEnded?: boolean;
}

/** A limit that rejects all requests of a sign-in. */
export interface ReachedLimit {
  readonly limit?: string;
  /** Time at which a turn has reached it, in Unix milliseconds. */
  readonly since: number;
  /** Unix milliseconds. */
  readonly resetsAt: number;
}

/** Facts from outside of the state machine that decide about pauses. */
export interface PauseContext {
  readonly agentType: string;
  /** The last limit that the session's sign-in has reached. It may have reset since. */
  readonly reached: ReachedLimit | undefined;
  /** Whether a user wants to be asked before their work continues. */
  asks(userId: string): boolean;
  newTurnId(): string;
}

/** Returns the pause that a stored turn stands for; null if it is an ordinary turn. */
export function pauseOf(turn: AcceptedTurn | undefined): Pause | null {
  if (turn?.resumption === undefined) return null;
  const { pause, since } = turn.resumption;
  return { shown: { ...pause, turnId: turn.turnId }, since, turn };
}

/** Returns the pause of a session that waits for the limit of its sign-in. */
export function waitFor({ limit, resetsAt }: ReachedLimit): SessionPause {
  const time = new Date(resetsAt).toISOString();
  return { reason: "usageLimit", resumesAt: time, ...(limit !== undefined && { limit }), resetsAt: time };
}

/** Whether a limit is known that has not reset yet. */
export function isBeforeReset({ resetsAt, resumesAt = resetsAt }: SessionPause, now: number): boolean {
  return resumesAt !== undefined && Date.parse(resumesAt) > now;
}

/** Returns the pause for which a new turn would wait; undefined if there is none. */
export function pauseAhead(pause: Pause | null, { reached }: PauseContext, now: number): SessionPause | undefined {
  const shown = pause?.shown ?? (reached && waitFor(reached));
  return shown !== undefined && isBeforeReset(shown, now) ? shown : undefined;
}

/** Whether there is a pause that only a person can end. */
export function isHeldPause(pause: SessionPause | undefined): boolean {
  return pause !== undefined && pause.resumesAt === undefined;
}
