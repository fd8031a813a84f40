/** Minimum upload speed assumed when waiting for a response to a large message, in bytes per ms. */
const SLOWEST_UPLINK = 128;
/** Delay of a timer that indicates a suspended process, in ms. Received data must be read before silence is judged. */
export const STANDSTILL_MS = 1000;

/** Maximum number of times that the grace period doubles. */
const MAX_GRACE_DOUBLINGS = 3;

/** The connection as a ResponseWatch uses it. */
export interface WatchPorts {
  /** Whether a call is waiting for its response. */
  isAwaited(): boolean;
  /** Number of bytes received, including partial messages; 0 where the runtime does not report it. */
  received(): number;
  /** Number of bytes waiting to be sent. */
  buffered(): number;
  /** Sends a ping. */
  ask(): void;
  /** Closes the connection because it is dead. */
  died(error: Error): void;
}

/**
 * Detects a connection that died without being closed: a call is waiting, nothing is received, and a ping is not answered. Any
 * received message proves that the connection is alive, and so do bytes of a partial one. No timer runs while no call is waiting.
 */
export class ResponseWatch {
  readonly #silenceLimits: SilenceLimits;
  readonly #ports: WatchPorts;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #lastReceivedAt = 0;
  /** Deadline for the response to a ping; null if none is pending. */
  #dueAt: number | null = null;
  /** Number of characters sent since something was last received. */
  #sent = 0;
  #received = 0;
  #buffered = 0;

  constructor(silenceLimits: SilenceLimits, ports: WatchPorts) {
    this.#silenceLimits = silenceLimits;
    this.#ports = ports;
  }

  /** A call was sent. @param size length of its JSON, in characters */
  sent(size: number): void {
    this.#sent += size;
    if (this.#timer !== undefined || this.#silenceLimits.probeAfterMs === Number.POSITIVE_INFINITY) return;
    this.#hasProgress();
    this.#lastReceivedAt = performance.now();
    this.#wait(this.#silenceLimits.probeAfterMs);
  }

  /** Something was received. */
  onReceived(): void {
    this.#lastReceivedAt = performance.now();
    this.#sent = 0;
    // Only bytes that arrive from now on belong to another message.
    this.#received = this.#ports.received();
    if (this.#dueAt === null) return;
    this.#dueAt = null;
    this.#silenceLimits.answered();
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  #wait(ms: number): void {
    this.#timer = setTimeout(() => this.#check(), ms);
  }

  #check(): void {
    this.#timer = undefined;
    if (!this.#ports.isAwaited()) {
      this.#dueAt = null;
      return;
    }
    if (this.#hasProgress()) this.onReceived();
    const now = performance.now();
    const { probeAfterMs, graceMs } = this.#silenceLimits;
    if (this.#dueAt !== null && now < this.#dueAt + STANDSTILL_MS) {
      this.#silenceLimits.died();
      this.#ports.died(new Error(`Connection timed out: no data received for ${Math.round(now - this.#lastReceivedAt)} ms.`));
    } else if (this.#dueAt === null && now - this.#lastReceivedAt < probeAfterMs) {
      this.#wait(probeAfterMs - (now - this.#lastReceivedAt));
    } else {
      const ms = graceMs + this.#sent / SLOWEST_UPLINK;
      this.#ports.ask();
      this.#dueAt = now + ms;
      this.#wait(ms);
    }
  }

  /** Whether bytes were received or sent since the last check. */
  #hasProgress(): boolean {
    const [received, buffered] = [this.#received, this.#buffered];
    this.#received = this.#ports.received();
    this.#buffered = this.#ports.buffered();
    return this.#received > received || (this.#buffered > 0 && this.#buffered < buffered);
  }
}

/**
 * The time limits after which a silent connection is considered dead. The grace period doubles with each consecutive dead
 * connection, so that a large response on a slow link arrives eventually, also where partial messages cannot be observed.
 */
export class SilenceLimits {
  /** Time that a call waits without receiving anything before the gateway is pinged, in ms. */
  readonly probeAfterMs: number;
  readonly #graceMs: number;
  #deaths = 0;

  constructor(probeAfterMs: number, graceMs: number) {
    this.probeAfterMs = probeAfterMs;
    this.#graceMs = graceMs;
  }

  /** Time in which the gateway must answer the ping, in ms. */
  get graceMs(): number {
    return this.#graceMs * 2 ** Math.min(this.#deaths, MAX_GRACE_DOUBLINGS);
  }

  /** A connection was considered dead. */
  died(): void {
    this.#deaths++;
  }

  /** The gateway answered a ping: resets the grace period. */
  answered(): void {
    this.#deaths = 0;
  }
}
