import { readFact, writeFact } from "../core/platform/gateway-facts.ts";
import type { PlatformDatabase } from "../core/platform/platform-database.ts";
import { type Gateways, OwnedElsewhereError } from "../core/util/gateways.ts";

export interface DailySweepOptions {
  readonly gateways: Gateways;
  readonly platform: PlatformDatabase;
  /** Removes old data of all tenants. */
  readonly sweep: () => Promise<void>;
  /** Returns the time in Unix milliseconds. */
  readonly now: () => number;
}

const HOUR_MS = 60 * 60 * 1000;
const DAY_MS = 24 * HOUR_MS;
const SWEEP_CLAIM = { key: "sweep/daily", tenantId: "" };

/** Removes old data once a day. A gateway that is alone also does so at each start; in a cluster, the first one that finds it due does. */
export class DailySweep {
  /** Interval at which to call `run`, in ms. */
  readonly intervalMs: number;
  readonly #options: DailySweepOptions;
  #isRunning = false;

  constructor(options: DailySweepOptions) {
    this.#options = options;
    this.intervalMs = options.gateways.isCluster ? HOUR_MS : DAY_MS;
  }

  async run(): Promise<void> {
    const { gateways, sweep } = this.#options;
    if (!gateways.isCluster) return sweep();
    if (this.#isRunning) return;
    this.#isRunning = true;
    try {
      if (await this.#isDue()) await this.#runClaimed();
    } catch (error) {
      if (!(error instanceof OwnedElsewhereError)) throw error;
    } finally {
      this.#isRunning = false;
    }
  }

  /** @throws OwnedElsewhereError */
  async #runClaimed(): Promise<void> {
    const { gateways, platform, sweep, now } = this.#options;
    await gateways.claim(SWEEP_CLAIM);
    try {
      // Another gateway may have finished meanwhile.
      if (!(await this.#isDue())) return;
      const began = now();
      await sweep();
      await writeFact(platform, "sweptAt", String(began));
    } finally {
      await gateways.release(SWEEP_CLAIM.key);
    }
  }

  async #isDue(): Promise<boolean> {
    const { platform, now } = this.#options;
    // A time far ahead comes from a clock that was wrong.
    return Math.abs(now() - Number(await readFact(platform, "sweptAt"))) >= DAY_MS;
  }
}
