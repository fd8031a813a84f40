import type { AcceptedTurn } from "../core/storage/accepted-turn.ts";
import { stopTurn } from "./owners/background-sessions.ts";
import type { SessionRuntime } from "./session-runtime.ts";
import { SYSTEM_USER } from "./state/session-state.ts";

/** Returns the queued turns of a session, and then the running one. */
export function openTurnsOf({ state: { queue, active } }: SessionRuntime): AcceptedTurn[] {
  return [...queue, ...(active === null ? [] : [active.turn])];
}

/** Stops some turns in one tick, so that none of them starts in between. */
export async function stopTurns(session: SessionRuntime, isAffected: (turn: AcceptedTurn) => boolean): Promise<void> {
  const turns = openTurnsOf(session).filter(isAffected);
  await Promise.all(turns.map(({ turnId }) => stopTurn(session, turnId, SYSTEM_USER)));
}
