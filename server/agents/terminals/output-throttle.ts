import { setTimeout as delay } from "node:timers/promises";
import { LIMITS } from "../../../generated/gateway/limits.ts";

/** Number of bytes a process may write at once before it is throttled. */
const THROTTLE_BURST_BYTES = 4 * 1024 * 1024;

/** Limits the rate at which the output of a process is read to `agentOutputRate`. A faster process blocks on its full pipe. */
export class OutputThrottle {
  /** Bytes read in excess of the rate, as of `#at`. */
  #ahead = 0;
  #at = performance.now();

  /** Records that `bytes` were read. Returns a promise if the next read has to wait. */
  read(bytes: number): Promise<void> | undefined {
    const now = performance.now();
    const refilled = ((now - this.#at) / 1000) * LIMITS.agentOutputRate;
    this.#ahead = Math.max(0, this.#ahead - refilled) + bytes;
    this.#at = now;
    const excess = this.#ahead - THROTTLE_BURST_BYTES;
    return excess > 0 ? delay((excess / LIMITS.agentOutputRate) * 1000) : undefined;
  }
}
