import { setTimeout as delay } from "node:timers/promises";
import type { Transport } from "./wire.ts";

/** Sizes of the window, in bytes. */
const MIN_BYTES = 2 * 1024;
const INITIAL_BYTES = 16 * 1024;
const MAX_BYTES = 256 * 1024;
/** Round trip that is assumed until a shorter one is measured, in ms. It paces transports whose clients confirm nothing. */
const ASSUMED_TRIP_MS = 200;
/** Time beyond two round trips from which a confirmation is late, in ms. */
const TOLERANCE_MS = 50;

const windows = new WeakMap<Transport, DropWindow>();

/**
 * Limits the droppable events that are on their way to a client, and thereby the time that other events wait behind them. It counts until
 * the client confirms, because kernels and proxies buffer megabytes before a socket reports back-pressure.
 */
export class DropWindow {
  readonly #transport: Transport;
  #size = INITIAL_BYTES;
  #unconfirmed = 0;
  #shortestTripMs = ASSUMED_TRIP_MS;
  #isConfirming = false;

  /** Returns the window of a connection, which all its rooms share. */
  static of(transport: Transport): DropWindow {
    return windows.get(transport) ?? new DropWindow(transport);
  }

  private constructor(transport: Transport) {
    this.#transport = transport;
    windows.set(transport, this);
    // Measures the round trip before the first events are queued.
    if (transport.confirmRead !== undefined) void this.#confirm();
  }

  /** Counts the events that fit, of which the last may exceed the window. Returns their number. @param sizes in bytes */
  take(sizes: readonly number[]): number {
    let count = 0;
    while (count < sizes.length && this.#unconfirmed < this.#size) this.#unconfirmed += sizes[count++] ?? 0;
    return count;
  }

  /** Asks for a confirmation if one is due. Call it once the events are flushed. */
  sent(): void {
    if (!this.#isConfirming && this.#unconfirmed >= this.#size / 4) void this.#confirm();
  }

  async #confirm(): Promise<void> {
    const transport = this.#transport;
    const bytes = this.#unconfirmed;
    const start = performance.now();
    this.#isConfirming = true;
    if (transport.confirmRead === undefined) {
      do await delay(ASSUMED_TRIP_MS, undefined, { ref: false });
      while (transport.isBehind);
    } else {
      await transport.confirmRead();
      this.#resize(performance.now() - start, bytes);
    }
    this.#isConfirming = false;
    this.#unconfirmed -= bytes;
    this.sent();
  }

  /** Shrinks the window after a late confirmation. Grows it if it is full although the client reads without delay. */
  #resize(tripMs: number, confirmedBytes: number): void {
    this.#shortestTripMs = Math.min(this.#shortestTripMs, tripMs);
    if (tripMs > 2 * this.#shortestTripMs + TOLERANCE_MS) this.#size = Math.max(this.#size / 2, MIN_BYTES);
    else if (this.#unconfirmed >= this.#size && tripMs <= this.#shortestTripMs + TOLERANCE_MS / 2)
      this.#size = Math.min(this.#size + confirmedBytes, MAX_BYTES);
  }
}
