/** Time without received data after which a node is pinged, in ms: while calls are waiting, and otherwise. */
const PING_BUSY_MS = 1000;
const PING_IDLE_MS = 5000;
/** Time in which a ping must be answered, in ms. */
const RESPONSE_MS = 2000;
/**
 * Maximum time counted between two checks, in ms, so that a suspended process does not take its own delay for the node's silence.
 */
const MAX_COUNTED_MS = 500;

/** Distinguishes a dead connection from an idle one. */
export class LivenessMonitor {
  #hasReceived = false;
  #silentMs = 0;
  #unansweredMs: number | null = null;

  /** Whether a ping has not been answered yet. */
  get isUnresponsive(): boolean {
    return this.#unansweredMs !== null && !this.#hasReceived;
  }

  /** Records that data was received. */
  onReceived(): void {
    this.#hasReceived = true;
  }

  /**
   * Returns the action that is due.
   *
   * @param elapsed time since the last call, in ms
   * @param isBusy whether calls are waiting for responses
   */
  tick(elapsed: number, isBusy: boolean): "nothing" | "ping" | "dead" {
    if (this.#hasReceived) {
      this.#hasReceived = false;
      this.#silentMs = 0;
      this.#unansweredMs = null;
      return "nothing";
    }
    const counted = Math.min(elapsed, MAX_COUNTED_MS);
    this.#silentMs += counted;
    if (this.#unansweredMs !== null) {
      this.#unansweredMs += counted;
      return this.#unansweredMs >= RESPONSE_MS ? "dead" : "nothing";
    }
    if (this.#silentMs < (isBusy ? PING_BUSY_MS : PING_IDLE_MS)) return "nothing";
    this.#unansweredMs = 0;
    return "ping";
  }
}
