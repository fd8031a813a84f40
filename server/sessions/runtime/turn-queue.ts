import { LIMITS } from "../../../generated/gateway/limits.ts";
import { serializeTurnQueued } from "../../../generated/gateway/serializers.ts";
import type { QueuedTurn } from "../../../generated/gateway/types.ts";
import { jsonBytes } from "../../../generated/runtime/validation.ts";
import { textFrame } from "../../../packages/event-log/text-frame.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import type { Broadcaster, Subscriber } from "../log/broadcaster.ts";
import type { SessionLog } from "../log/session-log.ts";
import type { TurnChange } from "../state/queue-steps.ts";
import type { SessionLoop } from "./session-loop.ts";
import type { TurnControl } from "./turn-control.ts";

/** Length to which texts are cut if the queued turns exceed the size of a reply, in UTF-16 units. */
const CUT_UNITS = 1000;

export interface TurnQueueOptions {
  readonly loop: SessionLoop;
  readonly log: SessionLog;
  readonly control: TurnControl;
  readonly broadcaster: Broadcaster;
}

/** The queued turns of a session. */
export class TurnQueue {
  readonly #options: TurnQueueOptions;

  constructor(options: TurnQueueOptions) {
    this.#options = options;
  }

  /** The queued turns in the order in which they run. Long texts are cut if the turns exceed `listBytes`. */
  get turns(): QueuedTurn[] {
    let room: number = LIMITS.listBytes;
    return this.#options.loop.state.queue.map((turn) => {
      const queued = toQueuedTurn(turn);
      room -= jsonBytes(queued);
      if (room >= 0) return queued;
      const { attachments, ...rest } = queued;
      return { ...rest, text: queued.text.slice(0, CUT_UNITS), truncated: true };
    });
  }

  /** Returns the position of a queued turn, starting at 1; 0 if the turn is not queued. */
  positionOf(turnId: string): number {
    return this.#options.loop.state.queue.findIndex((turn) => turn.turnId === turnId) + 1;
  }

  /** Sends `turn_queued` to the participants of the session, except to the sender of the turn. No-op if the turn is not queued. */
  announce(turnId: string, sender: Subscriber | null): void {
    const { loop, log, broadcaster } = this.#options;
    const position = this.positionOf(turnId);
    const turn = loop.state.queue[position - 1];
    if (turn === undefined) return;
    broadcaster.sendToSessions([log.id], textFrame(serializeTurnQueued({ sessionId: log.id, turn: toQueuedTurn(turn), position })), sender);
  }

  /**
   * Changes a queued turn. Resolves with its position once the change is committed.
   *
   * @throws GatewayError TURN_NOT_QUEUED
   */
  async change(turnId: string, change: TurnChange, userId: string): Promise<number> {
    this.#check(turnId);
    // An agent must not execute the words of one user on the machine of another.
    if (change.text !== undefined) this.#options.control.releaseForeignHost(turnId, userId);
    this.#options.loop.dispatch({ kind: "change_turn", turnId, change, userId });
    const position = this.positionOf(turnId);
    await this.#options.log.whenPersisted();
    return position;
  }

  /**
   * Withdraws a queued turn. Resolves once the change is committed.
   *
   * @throws GatewayError TURN_NOT_QUEUED
   */
  async withdraw(turnId: string, userId: string): Promise<void> {
    this.#check(turnId);
    this.#options.loop.dispatch({ kind: "withdraw", turnId, userId });
    await this.#options.log.whenPersisted();
  }

  #check(turnId: string): void {
    if (this.positionOf(turnId) === 0) {
      throw new GatewayError("TURN_NOT_QUEUED", "No queued turn has this ID. It may have started, ended or been withdrawn already.");
    }
    this.#options.log.assertNotStalled();
  }
}

/** Converts an accepted turn to the representation sent to clients. */
function toQueuedTurn({ turnId, clientTurnId, text, userId, writtenBy, shown = [] }: AcceptedTurn): QueuedTurn {
  return {
    turnId,
    text,
    userId,
    ...(writtenBy && { writtenBy }),
    ...(clientTurnId === undefined ? {} : { clientTurnId }),
    ...(shown.length === 0 ? {} : { attachments: [...shown] }),
  };
}
