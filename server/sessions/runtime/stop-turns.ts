import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import { SYSTEM_USER, type WorkOrigin } from "../state/session-state.ts";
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

/** Stops some turns, and the work that they have left in the background, in one tick, so that none of them starts in between. */
export async function stopTurns(
  session: SessionRuntime,
  isAffected: (turn: WorkOrigin) => boolean,
  userId: string = SYSTEM_USER,
): Promise<void> {
  const { origin, awaited } = session.state;
  const isOriginAffected = origin !== null && isAffected(origin);
  const turns = openTurnsOf(session).filter((turn) => isAffected(turn) || (isOriginAffected && turn.startedBy === "agent"));
  const stops = turns.map(({ turnId }) => stopTurn(session, turnId, userId));
  await Promise.all([...stops, isOriginAffected && awaited !== null && session.state.awaited === awaited && session.turn.stop(userId)]);
}
