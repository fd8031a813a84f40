import { LIMITS } from "../../../generated/gateway/limits.ts";
import { serializeSessionSynced } from "../../../generated/gateway/serializers.ts";
import type { Committed } from "../../../packages/event-log/event-log.ts";
import { payloads } from "../../../packages/event-log/text-frame.ts";
import { eventTypeOf } from "../../core/storage/projections/event-json.ts";
import type { ActivityReader } from "../log/broadcaster.ts";

/** The stream of one client, with a buffer of what the client has not read yet. */
export class EventStream implements ActivityReader, AsyncIterable<string> {
  sessionId = "";
  /** See `Subscriber`. */
  userId = "";
  readonly #chunks: string[] = [];
  #size = 0;
  #ended = false;
  #wake: (() => void) | undefined;
  #drained: (() => void) | undefined;
  readonly #onEnd: () => Promise<void>;
  readonly #onEvents: ((committed: Committed) => void) | undefined;

  /** @param onEvents receives the events of a log that the stream has joined */
  constructor(onEnd: () => Promise<void>, onEvents?: (committed: Committed) => void) {
    this.#onEnd = onEnd;
    this.#onEvents = onEvents;
  }

  deliverEvents(committed: Committed): void {
    this.#onEvents?.(committed);
  }

  deliverMessage(frame: Buffer): void {
    for (const json of payloads(frame)) this.push(sse(eventTypeOf(json), json));
  }

  leave(): void {
    void this.end();
  }

  flush(): void {
    // Nothing to do: `push` wakes the reader.
  }

  write(frames: Buffer, lastSeq: number): void {
    const events = [...payloads(frames)];
    const firstSeq = lastSeq - events.length + 1;
    this.push(events.map((json, index) => `id: ${firstSeq + index}\n${sse(eventTypeOf(json), json)}`).join(""));
  }

  get isBehind(): boolean {
    return this.#chunks.length > 0 && !this.#ended;
  }

  async drained(): Promise<void> {
    if (this.isBehind) await new Promise<void>((resolve) => (this.#drained = resolve));
  }

  synced(seq: number): void {
    this.push(sse("session_synced", serializeSessionSynced({ sessionId: this.sessionId, seq })));
  }

  push(chunk: string): void {
    if (this.#ended) return;
    this.#size += chunk.length;
    this.#chunks.push(chunk);
    if (this.#size > LIMITS.sendBufferBytes) {
      // Close the stream of a slow client. It reconnects with Last-Event-ID, so that no event is lost.
      this.#chunks.length = 0;
      void this.end();
    }
    this.#wake?.();
  }

  /** Ends the stream once its buffer is read. Resolves when the response has ended. */
  end(): Promise<void> {
    if (!this.#ended) {
      this.#ended = true;
      this.#wake?.();
      this.#drained?.();
    }
    return this.#onEnd();
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<string> {
    for (;;) {
      while (this.#chunks.length > 0) {
        const chunk = this.#chunks.splice(0).join("");
        this.#size -= chunk.length;
        yield chunk;
      }
      if (this.#ended) return;
      this.#drained?.();
      await new Promise<void>((resolve) => (this.#wake = resolve));
    }
  }
}

/** Formats a server-sent event. */
export function sse(type: string, json: string): string {
  return `event: ${type}\ndata: ${json}\n\n`;
}
