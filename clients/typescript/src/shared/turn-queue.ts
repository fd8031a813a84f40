import type { QueuedTurn, QueueUpdated } from "../generated/types.ts";

/** Returns the queue with a turn at a position, starting at 1. A turn that is queued already stays unchanged. Pure. */
export function withQueued(queue: readonly QueuedTurn[], turn: QueuedTurn, position: number): readonly QueuedTurn[] {
  return queue.some(({ turnId }) => turnId === turn.turnId) ? queue : queue.toSpliced(position - 1, 0, turn);
}

/** Returns the queue without a turn. Pure. */
export function withoutTurn(queue: readonly QueuedTurn[], id: string): readonly QueuedTurn[] {
  const rest = queue.filter(({ turnId }) => turnId !== id);
  return rest.length === queue.length ? queue : rest;
}

/** Returns the queue after a change by a user. Pure. */
export function withChange(queue: readonly QueuedTurn[], { order, changed }: QueueUpdated): readonly QueuedTurn[] {
  return order.flatMap((id) => {
    const turn = queue.find(({ turnId }) => turnId === id);
    if (turn === undefined) return [];
    const { writtenBy: _, ...byUser } = turn;
    return [changed?.turnId === id ? { ...byUser, text: changed.text } : turn];
  });
}
