import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import type { StepBuilder } from "./session-state.ts";

/* Steps of the state machine for queued turns. */

/** Change of a queued turn by a user. */
export interface TurnChange {
  readonly text?: string;
  /** Position in the queue, starting at 1. */
  readonly position?: number;
}

/** Inserts a turn by its position: interrupting turns first, then the others, each in the order of acceptance. */
export function insert(queue: readonly AcceptedTurn[], turn: AcceptedTurn): AcceptedTurn[] {
  const at = queue.findIndex((other) => turn.position < other.position);
  return at === -1 ? [...queue, turn] : [...queue.slice(0, at), turn, ...queue.slice(at)];
}

/** Changes the text of a queued turn, and moves it. No-op if the turn is not queued. */
export function changeTurn(builder: StepBuilder, turnId: string, { text, position }: TurnChange, userId: string): void {
  const { queue } = builder.state;
  const turn = queue.find((queued) => queued.turnId === turnId);
  if (turn === undefined) return;
  const { writtenBy: _, ...byUser } = turn;
  const changed = text === undefined ? turn : { ...byUser, text };
  const order = moved(queue, changed, position);
  if (text === undefined && order.every((queued, index) => queued === queue[index])) return;
  // The places stay the same, so that later turns are still inserted in the right order.
  const places = queue.map((queued) => queued.position);
  const next = order.map((queued, index) => ({ ...queued, position: places[index] ?? queued.position }));
  builder.set({ queue: next });
  builder.emit({ type: "queue.updated", order: queuedTurnIds(next), ...(text === undefined ? {} : { changed: { turnId, text } }), userId });
}

/** Removes a turn from the queue, or from the pause that it would end. No-op if the turn is not queued. */
export function withdrawTurn(builder: StepBuilder, turnId: string, userId: string): void {
  const { queue, withdrawn, pause } = builder.state;
  const turn = [...queue, pause?.turn].find((queued) => queued?.turnId === turnId);
  if (turn === undefined) return;
  if (turn === pause?.turn) builder.set({ pause: null });
  const rest = queue.filter((queued) => queued !== turn);
  builder.set({ queue: rest, withdrawn: [...withdrawn, { ...turn, withdrawnBy: userId }] });
  builder.emit({ type: "queue.updated", order: queuedTurnIds(rest), withdrawn: turnId, userId });
  builder.effect({ kind: "settle", turn, isWithdrawn: true });
}

/**
 * Adds the start and the end of withdrawn turns to the log, because every accepted turn has both. Waits until no turn is running, since
 * turns do not overlap in the log.
 */
export function closeWithdrawn(builder: StepBuilder): void {
  const { active, closing, withdrawn } = builder.state;
  if (withdrawn.length === 0 || active !== null || closing !== null) return;
  for (const { turnId, clientTurnId, text, userId, withdrawnBy } of withdrawn) {
    const client = clientTurnId === undefined ? {} : { clientTurnId };
    builder.emit({ type: "turn_started", turnId, text, userId, ...client, withdrawn: true });
    const stopped = { type: "turn_stopped", turnId, partialText: "", usage: { inputTokens: 0, outputTokens: 0 }, withdrawn: true } as const;
    builder.emit({ ...stopped, ...(withdrawnBy === undefined ? {} : { userId: withdrawnBy }) });
  }
  builder.set({ withdrawn: [] });
}

/** Returns the queue with a turn at another position. Interrupting turns stay at the front. */
function moved(queue: readonly AcceptedTurn[], turn: AcceptedTurn, position: number | undefined): AcceptedTurn[] {
  if (position === undefined || turn.interrupts) return queue.map((queued) => (queued.turnId === turn.turnId ? turn : queued));
  const others = queue.filter((queued) => queued.turnId !== turn.turnId);
  const first = others.filter(({ interrupts }) => interrupts).length;
  return others.toSpliced(Math.max(position - 1, first), 0, turn);
}

function queuedTurnIds(queue: readonly AcceptedTurn[]): string[] {
  return queue.map(({ turnId }) => turnId);
}
