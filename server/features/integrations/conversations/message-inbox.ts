import { ERROR_CODES } from "../../../../generated/gateway/error-codes.ts";
import { Backoff } from "../../../../packages/async/backoff.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { SerialQueue } from "../../../core/util/queues.ts";
import type { IncomingMessage } from "./channel.ts";
import type { ConversationStore } from "./conversation-store.ts";

export interface MessageInboxOptions extends Pick<ModuleContext, "logger" | "now"> {
  readonly store: Pick<ConversationStore, "ofThread" | "receive" | "handled" | "unhandled">;
  /** Handles a message. Called again if it fails for a reason that may pass. */
  readonly handle: (message: IncomingMessage) => Promise<void>;
  /** Called when a message cannot be handled. Must not reject. */
  readonly onFailure: (message: IncomingMessage, error: unknown) => Promise<void>;
}

/** Number of attempts to handle a message, and the delays between them. */
const ATTEMPTS = 8;
const BACKOFF = { firstMs: 500, maxMs: 60_000 };

/** Messages of a service. Each is stored before the service learns that it has arrived, and handled once, in the order of its thread. */
export class MessageInbox {
  readonly #options: MessageInboxOptions;
  readonly #closing = new AbortController();
  readonly #arriving = new SerialQueue();
  readonly #threads = new SerialQueue();
  /** IDs of the messages that are being handled or wait, by thread. */
  readonly #waiting = new Map<string, Set<string>>();

  constructor(options: MessageInboxOptions) {
    this.#options = options;
  }

  /** Handles the messages that an earlier process has left. */
  async open(): Promise<void> {
    for (const message of await this.#options.store.unhandled()) this.#enqueue(message);
  }

  /** Whether a thread has a session, or is about to get one. */
  async has(thread: string): Promise<boolean> {
    return this.#waiting.has(thread) || (await this.#options.store.ofThread(thread)) !== null;
  }

  /**
   * Receives messages. Resolves once they are stored. One that was received before is ignored, and so is one in a thread without session that
   * does not start one.
   *
   * @throws Error if they have to be sent again
   */
  async receive(messages: readonly IncomingMessage[]): Promise<void> {
    const { store, now } = this.#options;
    await this.#arriving.run("", async () => {
      this.#closing.signal.throwIfAborted();
      const wanted: IncomingMessage[] = [];
      for (const message of messages) {
        if (message.starts || (await this.has(message.thread))) wanted.push(message);
      }
      if (wanted.length === 0) return;
      for (const message of await store.receive(wanted, now())) this.#enqueue(message);
    });
  }

  /** Stops. Messages that are not handled yet stay stored. */
  async close(): Promise<void> {
    this.#closing.abort();
    await this.#arriving.run("", async () => undefined);
    await Promise.all([...this.#waiting.keys()].map((thread) => this.#threads.run(thread, async () => undefined)));
  }

  #enqueue(message: IncomingMessage): void {
    const { id, thread } = message;
    const waiting = this.#waiting.get(thread) ?? new Set();
    if (waiting.has(id)) return;
    this.#waiting.set(thread, waiting.add(id));
    void this.#threads.run(thread, async () => {
      try {
        await this.#handle(message);
      } catch (error) {
        if (!this.#closing.signal.aborted) this.#options.logger.error({ error }, "handling a message failed");
      }
      waiting.delete(id);
      if (waiting.size === 0) this.#waiting.delete(thread);
    });
  }

  async #handle(message: IncomingMessage): Promise<void> {
    const { store, handle, onFailure } = this.#options;
    const { signal } = this.#closing;
    const backoff = new Backoff(BACKOFF);
    for (let attempt = 1; ; attempt++) {
      signal.throwIfAborted();
      try {
        await handle(message);
        break;
      } catch (error) {
        signal.throwIfAborted();
        const isFinal = error instanceof GatewayError && !ERROR_CODES[error.code].retryable;
        if (isFinal || attempt === ATTEMPTS) {
          await onFailure(message, error);
          break;
        }
      }
      await backoff.wait({ signal });
    }
    await store.handled(message.id);
  }
}
