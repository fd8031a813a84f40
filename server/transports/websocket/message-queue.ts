import type { GatewaySocket } from "./gateway-socket.ts";

/** Number of queued messages at which reading from the connection pauses. */
const HIGH_WATERMARK = 16;
/** Size of the queued messages at which reading pauses, in bytes, including the message that is being handled. */
const HIGH_WATERMARK_BYTES = 1024 * 1024;

interface QueuedMessage {
  readonly bytes: number;
  readonly handle: () => Promise<unknown>;
}

/** Handles the messages of one connection one after the other, in order of arrival. */
export class MessageQueue {
  readonly #socket: GatewaySocket;
  readonly #waiting: QueuedMessage[] = [];
  #bytes = 0;
  #busy = false;

  constructor(socket: GatewaySocket) {
    this.#socket = socket;
  }

  /** Adds a message. `handle` must never reject. */
  add(bytes: number, handle: () => Promise<unknown>): void {
    this.#waiting.push({ bytes, handle });
    this.#bytes += bytes;
    if (this.#isFull && !this.#socket.isPaused) this.#socket.pause();
    if (!this.#busy) void this.#work();
  }

  get #isFull(): boolean {
    return this.#waiting.length >= HIGH_WATERMARK || this.#bytes > HIGH_WATERMARK_BYTES;
  }

  async #work(): Promise<void> {
    this.#busy = true;
    for (let next = this.#waiting.shift(); next !== undefined; next = this.#waiting.shift()) {
      await next.handle();
      this.#bytes -= next.bytes;
      if (!this.#isFull && this.#socket.isPaused) this.#socket.resume();
    }
    this.#busy = false;
  }
}
