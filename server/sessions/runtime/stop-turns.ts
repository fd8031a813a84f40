import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import { SYSTEM_USER } from "../state/session-state.ts";
import type { SessionRuntime } from "./session-runtime.ts";

/** Returns the queued turns of a session, the one that would end its pause, and then the running one. */
export function openTurnsOf({ state: { queue, pause, active } }: SessionRuntime): AcceptedTurn[] {
  return [...queue, pause?.turn, active?.turn].filter((turn) => turn !== undefined);
}

/** Whether a turn is queued or running. */
export function isOpenTurn(session: SessionRuntime, turnId: string): boolean {
  return openTurnsOf(session).some((turn) => turn.turnId === turnId);
}

/** Stops a turn, or withdraws it if it is queued. Does nothing if it has ended or is being stopped. */
export async function stopTurn(session: SessionRuntime, turnId: string, userId: string): Promise<void> {
  if (session.queue.has(turnId)) await session.queue.withdraw(turnId, userId);
  else if (session.state.active?.turn.turnId === turnId && session.state.active.phase !== "stopping") await session.turn.stop(userId);
}

/** Stops some turns in one tick, so that none of them starts in between. */
export async function stopTurns(session: SessionRuntime, isAffected: (turn: AcceptedTurn) => boolean): Promise<void> {
  const turns = openTurnsOf(session).filter(isAffected);
  await Promise.all(turns.map(({ turnId }) => stopTurn(session, turnId, SYSTEM_USER)));
}
