/** Maximum number of times that the grace period doubles. */
const MAX_GRACE_DOUBLINGS = 3;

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
