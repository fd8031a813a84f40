import { LIMITS } from "../../../generated/gateway/limits.ts";
import { serializeTurnQueued } from "../../../generated/gateway/serializers.ts";
import type { QueuedTurn, SessionPause } from "../../../generated/gateway/types.ts";
import { jsonBytes } from "../../../generated/runtime/validation.ts";
import { textFrame } from "../../../packages/event-log/text-frame.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import type { Broadcaster, Subscriber } from "../log/broadcaster.ts";
import type { SessionLog } from "../log/session-log.ts";
import type { TurnChange } from "../state/queue-steps.ts";
import type { Input } from "../state/session-machine.ts";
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
    const { loop, log, control } = this.#options;
    if (this.positionOf(turnId) === 0) await log.reject(turnNotQueued());
    log.assertNotStalled();
    // An agent must not execute the words of one user on the machine of another.
    if (change.text !== undefined) control.releaseForeignHost(turnId, userId);
    loop.dispatch({ kind: "change_turn", turnId, change, userId });
    const position = this.positionOf(turnId);
    await log.whenPersisted();
    return position;
  }

  /**
   * Withdraws a queued turn. Resolves once the change is committed.
   *
   * @throws GatewayError TURN_NOT_QUEUED
   */
  async withdraw(turnId: string, userId: string): Promise<void> {
    const { loop, log } = this.#options;
    if (!this.has(turnId)) await log.reject(turnNotQueued());
    log.assertNotStalled();
    loop.dispatch({ kind: "withdraw", turnId, userId });
    await log.whenPersisted();
  }

  /** Whether a turn is queued, or will continue the work after a pause. */
  has(turnId: string): boolean {
    return this.positionOf(turnId) > 0 || this.#options.loop.state.pause?.turn?.turnId === turnId;
  }

  /** Returns the pause of the session. @throws GatewayError INVALID_STATE if it has none */
  assertPaused(): SessionPause {
    const { pause } = this.#options.loop.state;
    if (pause === null) throw notPaused();
    return pause.shown;
  }

  /** Ends the pause. Resolves once the change is committed. @throws as `assertPaused` */
  async endPause(input: Extract<Input, { kind: "end_pause" | "stop_pause" }>): Promise<void> {
    const { loop, log } = this.#options;
    if (loop.state.pause === null) await log.reject(notPaused());
    log.assertNotStalled();
    loop.dispatch(input);
    await log.whenPersisted();
  }
}

function turnNotQueued(): GatewayError {
  return new GatewayError("TURN_NOT_QUEUED", "No queued turn has this ID. It may have started, ended or been withdrawn already.");
}

function notPaused(): GatewayError {
  return new GatewayError("INVALID_STATE", "The session is not paused. It may have continued already.");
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
