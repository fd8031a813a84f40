import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";

/** The drain of this gateway: it accepts no new work, and ends when its running work has. */
export class Drain {
  /** Resolves when the gateway is drained, or the time for it is over. The gateway has to be closed then. */
  readonly done: Promise<void>;
  readonly #begun = Promise.withResolvers<void>();
  #hasBegun = false;

  /**
   * @param finish gives up all work, and resolves when none is left
   * @param timeMs time limit of `finish`
   */
  constructor(finish: () => Promise<void>, timeMs: number, logger: Logger) {
    this.done = this.#begun.promise.then(async () => {
      logger.info({ timeMs }, "draining");
      const late = Promise.withResolvers<boolean>();
      const timer = setTimeout(late.resolve, timeMs, true).unref();
      const finished = finish().then(
        () => false,
        (error: unknown) => {
          // Running turns still get their time.
          logger.error({ error }, "draining failed");
          return late.promise;
        },
      );
      if (await Promise.race([finished, late.promise])) logger.warn({ timeMs }, "drain timed out");
      clearTimeout(timer);
    });
  }

  get hasBegun(): boolean {
    return this.#hasBegun;
  }

  /** Does nothing if the drain has begun. */
  begin(): void {
    this.#hasBegun = true;
    this.#begun.resolve();
  }

  /** Checks the gateway for `/ready`. @throws GatewayError SHUTTING_DOWN */
  async check(): Promise<void> {
    if (this.#hasBegun) throw new GatewayError("SHUTTING_DOWN", "The gateway is being drained.");
  }
}
