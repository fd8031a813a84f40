import { setTimeout as delay } from "node:timers/promises";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";

/** The files that would be lost with the disk of a drained gateway. */
export interface DrainedFiles {
  /** Tries to store them. Never rejects. */
  store(): Promise<void>;
  /** Returns the sessions whose files could not be stored. Never rejects. */
  failing(): Promise<string[]>;
}

const NO_FILES: DrainedFiles = { store: async () => undefined, failing: async () => [] };
/** Interval of checks for unstored files, in ms. */
const CHECK_MS = 250;
/** Time after a call of `poll` until which a drained gateway keeps running, in ms. */
const POLL_MS = 2000;

/** The drain of this gateway: it accepts no new work, and ends when its running work has, and its files are stored. */
export class Drain {
  /** Resolves when the gateway is drained, or the time for it is over, but not while files are only on its disk. Close the gateway then. */
  readonly done: Promise<void>;
  readonly #files: DrainedFiles;
  readonly #begun = Promise.withResolvers<void>();
  readonly #late = Promise.withResolvers<void>();
  #hasBegun = false;
  #isLate = false;
  #acceptsLoss = false;
  #isDone = false;
  #polledAt = Number.NEGATIVE_INFINITY;

  /**
   * @param finish gives up all work, and resolves when none is left
   * @param timeMs time limit of `finish`
   */
  constructor(finish: () => Promise<void>, timeMs: number, logger: Logger, files: DrainedFiles = NO_FILES) {
    this.#files = files;
    this.done = this.#begun.promise.then(async () => {
      logger.info({ timeMs }, "draining");
      const timer = setTimeout(() => {
        logger.warn({ timeMs }, "drain timed out");
        this.#isLate = true;
        this.#late.resolve();
      }, timeMs).unref();
      void this.whenBlocked().then((sessionIds) => sessionIds.length > 0 && logger.error({ sessionIds }, "drain waits for the bucket"));
      const finished = finish().catch((error: unknown) => {
        // Running turns still get their time.
        logger.error({ error }, "draining failed");
        return this.#late.promise;
      });
      await Promise.race([finished, this.#late.promise]);
      if (!this.#acceptsLoss) await files.store();
      while ((await this.#blockers()).length > 0) await delay(CHECK_MS, undefined, { ref: false });
      this.#isDone = true;
      clearTimeout(timer);
      const stayMs = this.#polledAt + POLL_MS - performance.now();
      if (stayMs > 0) await delay(stayMs);
    });
  }

  get hasBegun(): boolean {
    return this.#hasBegun;
  }

  /** Whether the time of the drain is over, and nobody has accepted the loss of unstored files. */
  get isLate(): boolean {
    return this.#isLate && !this.#acceptsLoss;
  }

  /** Returns whether the drain is complete. `done` waits for the caller's next poll, because an exit alone could be a crash. */
  poll(): boolean {
    this.#polledAt = performance.now();
    return this.#isDone;
  }

  /** Begins the drain unless it has begun. @param acceptsLoss whether it may end although files are only on this disk */
  begin(acceptsLoss = false): void {
    this.#hasBegun = true;
    this.#acceptsLoss ||= acceptsLoss;
    this.#begun.resolve();
  }

  /** Waits until the time of the drain is over. Returns the sessions for which the gateway keeps running; none if it does not. */
  async whenBlocked(): Promise<string[]> {
    for (await this.#late.promise; !this.#isDone; await delay(CHECK_MS, undefined, { ref: false })) {
      const sessionIds = await this.#blockers();
      if (sessionIds.length > 0) return sessionIds;
    }
    return [];
  }

  /** Checks the gateway for `/ready`. @throws GatewayError SHUTTING_DOWN */
  async check(): Promise<void> {
    if (this.#hasBegun) throw new GatewayError("SHUTTING_DOWN", "The gateway is being drained.");
  }

  async #blockers(): Promise<string[]> {
    return this.#acceptsLoss ? [] : this.#files.failing();
  }
}
