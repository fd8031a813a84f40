import type { Socket } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import { parseExact } from "../../../packages/json/exact-json.ts";

/** Interval in which a full connection is checked, in ms. */
const DRAIN_MS = 1;
/** Length of queued lines from which they are written without waiting, in UTF-16 units. */
const QUEUE_UNITS = 64 * 1024;

/** Exchanges JSON values with a process of the same machine, one on each line. */
export class JsonChannel<Sent, Received> {
  /** Resolves when the connection has ended, for any reason. */
  readonly closed: Promise<void>;
  readonly #socket: Socket;
  #queued = "";
  #writtenAt = Number.NEGATIVE_INFINITY;
  #timer: NodeJS.Timeout | undefined;
  #immediate: NodeJS.Immediate | undefined;

  /** @param receive called with all values that arrived together */
  constructor(socket: Socket, receive: (values: readonly Received[]) => void) {
    this.#socket = socket;
    // Both ends are the gateway's own programs: a limit would only break long turns.
    let incomplete = "";
    socket.setNoDelay?.(true);
    socket.setEncoding("utf8").on("data", (chunk: string) => {
      const lines = chunk.split("\n");
      lines[0] = incomplete + lines[0];
      incomplete = lines.pop() ?? "";
      if (lines.length > 0) receive(lines.map((line) => parseExact(line) as Received));
    });
    socket.on("error", () => undefined);
    this.closed = new Promise((resolve) => socket.once("close", () => resolve()));
  }

  /** Sends a value now, after those that are queued. It is lost if the connection has ended. */
  send(value: Sent): void {
    this.queue(value);
    this.flush();
  }

  /** Adds a value to the next write. */
  queue(value: Sent): void {
    this.#queued += `${JSON.stringify(value)}\n`;
  }

  /**
   * Sends a value together with the others of this event-loop tick.
   *
   * @param intervalMs lets it wait until the previous write is this old
   */
  sendSoon(value: Sent, intervalMs = 0): void {
    this.sendJsonSoon(JSON.stringify(value), intervalMs);
  }

  /** Like `sendSoon`, for a value that is serialized on one line. */
  sendJsonSoon(json: string, intervalMs = 0): void {
    this.#queued += `${json}\n`;
    if (this.#queued.length >= QUEUE_UNITS) {
      this.flush();
    } else if (this.#immediate === undefined && (this.#timer === undefined || intervalMs === 0)) {
      const left = Math.round(this.#writtenAt + intervalMs - performance.now());
      if (left > 0) this.#timer = setTimeout(() => this.flush(), left);
      else this.#immediate = setImmediate(() => this.flush());
    }
  }

  /** Writes the queued values. Returns whether the operating system has everything, so that it also arrives if this process is killed. */
  flush(): boolean {
    if (this.#queued !== "") {
      clearTimeout(this.#timer);
      clearImmediate(this.#immediate);
      this.#timer = undefined;
      this.#immediate = undefined;
      this.#writtenAt = performance.now();
      if (this.#socket.writable) this.#socket.write(this.#queued);
      this.#queued = "";
    }
    return this.#socket.writableLength === 0;
  }

  /** Resolves when the operating system has everything that was sent, or the connection has ended. */
  async drained(): Promise<void> {
    while (this.#socket.writable && this.#socket.writableLength > 0) await Promise.race([delay(DRAIN_MS), this.closed]);
  }

  end(): void {
    this.flush();
    this.#socket.destroy();
  }
}
