import type { NumberedMessage, Presence } from "../protocol.ts";
import { Handlers } from "./handlers.ts";

/** The handlers of one join of a room, and the history after which their events begin. */
export class RoomHandlers {
  history: readonly NumberedMessage[] = [];
  hasEnded = false;
  readonly onEvent = new Handlers<[NumberedMessage]>();
  readonly onPresence = new Handlers<[Presence]>();
  readonly onReset = new Handlers<[]>();
  readonly onLeft = new Handlers<[]>();
  /** Last event that `history` covers. */
  #afterSeq = 0;
  /** Events that arrive before the application has had its turn to add handlers; null afterwards. */
  #early: NumberedMessage[] | null = [];

  /** Starts delivering the events after those of a reply to `join`. */
  start({ history = [], seq }: { readonly history?: readonly NumberedMessage[]; readonly seq: number }): void {
    this.history = history;
    this.#afterSeq = seq;
    setTimeout(() => {
      const early = this.#early ?? [];
      this.#early = null;
      for (const message of early) this.receive(message);
    });
  }

  receive(message: NumberedMessage): void {
    if (this.#early !== null) this.#early.push(message);
    else if (!this.hasEnded && message.seq > this.#afterSeq) this.onEvent.call(message);
  }

  reset(): void {
    this.history = [];
    this.#afterSeq = 0;
    this.#early &&= [];
    this.onReset.call();
  }

  end(): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    this.onLeft.call();
  }
}
