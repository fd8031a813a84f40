import type { DurableEvent, QueuedTurn, StateSnapshot, TurnQueued } from "../generated/types.ts";
import { withChange, withoutTurn, withQueued } from "../shared/turn-queue.ts";

/** The turn queue, after a change that is not in the log: a turn was queued, or the session was joined again. */
export interface QueueChange {
  readonly type: "queue";
  readonly sessionId: string;
  /** `seq` of the last event before the change. */
  readonly seq: number;
  /** All queued turns, in the order in which they will run. */
  readonly turns: readonly QueuedTurn[];
}

/** Follows the turn queue of a session, to report to its loops what they cannot derive from the log. */
export class KnownQueue {
  readonly #sessionId: string;
  #turns: readonly QueuedTurn[];
  /** `seq` of the last event that the snapshot includes. Replayed events up to it concern an earlier queue. */
  #snapshotSeq: number;
  #hasChanged: boolean;

  constructor({ session, queuedTurns = [], replayFrom, lastSeq }: StateSnapshot) {
    this.#sessionId = session.id;
    this.#turns = queuedTurns;
    this.#snapshotSeq = lastSeq;
    this.#hasChanged = queuedTurns.length > 0 && replayFrom <= lastSeq;
  }

  rejoined({ queuedTurns = [], lastSeq }: StateSnapshot): void {
    this.#hasChanged ||= this.#turns.length + queuedTurns.length > 0;
    this.#turns = queuedTurns;
    this.#snapshotSeq = lastSeq;
  }

  queued({ turn, position }: Pick<TurnQueued, "turn" | "position">): void {
    const turns = withQueued(this.#turns, turn, position);
    this.#hasChanged ||= turns !== this.#turns;
    this.#turns = turns;
  }

  receive(event: DurableEvent): void {
    if (event.seq <= this.#snapshotSeq) return;
    if (event.type === "turn_started") this.#turns = withoutTurn(this.#turns, event.turnId);
    if (event.type === "queue.updated") this.#turns = withChange(this.#turns, event);
  }

  /** Returns the change that is due after an event, once; null if there is none, or if the replay has not reached the snapshot. */
  takeChange(seq: number): QueueChange | null {
    if (!this.#hasChanged || seq < this.#snapshotSeq) return null;
    this.#hasChanged = false;
    return { type: "queue", sessionId: this.#sessionId, seq, turns: this.#turns };
  }
}
