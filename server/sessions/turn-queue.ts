import { LIMITS } from "../../generated/gateway/limits.ts";
import type { QueuedTurn } from "../../generated/gateway/types.ts";
import { jsonBytes } from "../../generated/runtime/validation.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import type { AcceptedTurn } from "../core/storage/accepted-turn.ts";
import type { SessionLog } from "./log/session-log.ts";
import type { TurnChange } from "./state/queue-steps.ts";
import type { Input } from "./state/session-machine.ts";
import type { SessionState } from "./state/session-state.ts";

/** Length to which texts are cut if the queued turns exceed the size of a reply, in UTF-16 units. */
const CUT_UNITS = 1000;

export interface TurnQueueOptions {
  readonly state: () => SessionState;
  readonly log: Pick<SessionLog, "assertNotStalled" | "whenPersisted">;
  readonly dispatch: (input: Input) => void;
  /** Moves file and terminal access to the gateway if the turn belongs to another user. */
  readonly releaseForeignHost: (turnId: string, userId: string) => void;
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
    return this.#options.state().queue.map((turn) => {
      const queued = toQueuedTurn(turn);
      room -= jsonBytes(queued);
      if (room >= 0) return queued;
      const { attachments, ...rest } = queued;
      return { ...rest, text: queued.text.slice(0, CUT_UNITS), truncated: true };
    });
  }

  /** Returns the position of a queued turn, starting at 1; 0 if the turn is not queued. */
  positionOf(turnId: string): number {
    return this.#options.state().queue.findIndex((turn) => turn.turnId === turnId) + 1;
  }

  /**
   * Changes a queued turn. Resolves with its position once the change is committed.
   *
   * @throws GatewayError TURN_NOT_QUEUED
   */
  async change(turnId: string, change: TurnChange, userId: string): Promise<number> {
    this.#check(turnId);
    // An agent must not execute the words of one user on the machine of another.
    if (change.text !== undefined) this.#options.releaseForeignHost(turnId, userId);
    this.#options.dispatch({ kind: "change_turn", turnId, change, userId });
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
    this.#options.dispatch({ kind: "withdraw", turnId, userId });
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
export function toQueuedTurn({ turnId, clientTurnId, text, userId, shown = [] }: AcceptedTurn): QueuedTurn {
  return {
    turnId,
    text,
    userId,
    ...(clientTurnId === undefined ? {} : { clientTurnId }),
    ...(shown.length === 0 ? {} : { attachments: [...shown] }),
  };
}
