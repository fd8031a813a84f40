import { CLOSE_CODES, type CloseCode } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { serializeHeartbeat } from "../../../generated/gateway/serializers.ts";
import { SUSPENSION_MS } from "../../../packages/async/timeout.ts";
import { textFrame } from "../../../packages/event-log/text-frame.ts";

/** Number of groups that connections are divided into, so that their heartbeats are spread over the interval. */
const GROUPS = 60;
const TICK_MS = LIMITS.heartbeatInterval / GROUPS;
/** A ping frame of RFC 6455 without a payload. */
const PING = Buffer.from([0x89, 0x00]);

/** A connection whose liveness is monitored. */
export interface WatchedConnection {
  /** Time of the last data from the client, on the clock of `performance.now()`. */
  readonly lastReceivedAt: number;
  /** Whether it receives `heartbeat` messages beside the pings of WebSocket. */
  readonly takesHeartbeats: boolean;
  /** Subtracts time in which the gateway could not read from the silence of the client. */
  forgive(ms: number): void;
  sendFrame(frame: Buffer): void;
  close(code: CloseCode, reason: string): void;
}

/**
 * Sends heartbeats to every authenticated connection, and closes silent ones. Time in which the gateway stood still does not count
 * as silence, and received data is read before a connection is closed.
 */
export class Heartbeat {
  readonly #groups: Set<WatchedConnection>[] = Array.from({ length: GROUPS }, () => new Set());
  readonly #groupOf = new Map<WatchedConnection, Set<WatchedConnection>>();
  readonly #now: () => number;
  #timer: NodeJS.Timeout | undefined;
  #next = 0;
  readonly #clock: () => number;
  #lastTick = 0;

  /**
   * @param now returns Unix milliseconds
   * @param clock returns monotonic time in ms
   */
  constructor(now: () => number, clock: () => number = () => performance.now()) {
    this.#now = now;
    this.#clock = clock;
  }

  start(): void {
    this.#lastTick = this.#clock();
    this.#timer = setInterval(() => this.#tick(), TICK_MS);
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  /** Adds a connection. Its first heartbeat is sent after one whole interval. */
  add(connection: WatchedConnection): void {
    const group = this.#groups[(this.#next + GROUPS - 1) % GROUPS];
    group?.add(connection);
    if (group !== undefined) this.#groupOf.set(connection, group);
  }

  remove(connection: WatchedConnection): void {
    this.#groupOf.get(connection)?.delete(connection);
    this.#groupOf.delete(connection);
  }

  #tick(): void {
    const now = this.#clock();
    const late = now - this.#lastTick - TICK_MS;
    this.#lastTick = now;
    if (late > SUSPENSION_MS) this.#forgive(late);
    if (this.#silent().length > 0) setImmediate(() => this.#closeSilent());
    this.#sendHeartbeat();
  }

  #forgive(ms: number): void {
    for (const connection of this.#groupOf.keys()) connection.forgive(ms);
  }

  #silent(): WatchedConnection[] {
    const deadline = this.#clock() - LIMITS.silenceTimeout;
    const silent: WatchedConnection[] = [];
    for (const connection of this.#groupOf.keys()) if (connection.lastReceivedAt <= deadline) silent.push(connection);
    return silent;
  }

  #closeSilent(): void {
    for (const connection of this.#silent())
      connection.close(CLOSE_CODES.SLOW_CONSUMER, "No data was received from the client for too long.");
  }

  #sendHeartbeat(): void {
    const group = this.#groups[this.#next];
    this.#next = (this.#next + 1) % GROUPS;
    if (group === undefined || group.size === 0) return;
    const heartbeat = Buffer.concat([textFrame(serializeHeartbeat({ ts: this.#now() })), PING]);
    for (const connection of group) connection.sendFrame(connection.takesHeartbeats ? heartbeat : PING);
  }
}
