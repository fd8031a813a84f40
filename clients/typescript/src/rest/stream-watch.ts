import { LIMITS } from "../generated/limits.ts";

/** Time in which response headers must arrive, in ms. A reused connection may be dead. */
const OPENING_MS = 10_000;
/** Maximum delay of a heartbeat before a stream is considered dead, in ms. */
const HEARTBEAT_GRACE_MS = 5000;

/**
 * Aborts a stream whose connection is dead: no response headers, heartbeats or expected events arrive in time. It also ends the
 * stream when a browser is online again, because the network may have changed.
 */
export class StreamWatch {
  readonly #end: () => void;
  readonly #dueMs: number;
  #silence: ReturnType<typeof setTimeout> | undefined;
  #due: ReturnType<typeof setTimeout> | undefined;
  #lastReceivedAt = 0;

  /** @param dueMs time in which expected events must arrive, in ms; Infinity for no limit */
  constructor(end: () => void, dueMs: number) {
    this.#end = end;
    this.#dueMs = dueMs;
    this.#silence = setTimeout(end, OPENING_MS);
    globalThis.addEventListener?.("online", end);
  }

  /** The reader is waiting for data. */
  reading(): void {
    clearTimeout(this.#silence);
    this.#silence = setTimeout(this.#end, LIMITS.heartbeatInterval + HEARTBEAT_GRACE_MS);
  }

  /** Data was received. No limit applies while the reader processes it. */
  onReceived(): void {
    clearTimeout(this.#silence);
    clearTimeout(this.#due);
    this.#due = undefined;
    this.#lastReceivedAt = performance.now();
  }

  /** Events are expected because of a request sent at `sentAt`. */
  expect(sentAt: number): void {
    if (this.#lastReceivedAt >= sentAt || this.#due !== undefined || this.#dueMs === Number.POSITIVE_INFINITY) return;
    this.#due = setTimeout(this.#end, this.#dueMs);
  }

  stop(): void {
    clearTimeout(this.#silence);
    clearTimeout(this.#due);
    globalThis.removeEventListener?.("online", this.#end);
  }
}
