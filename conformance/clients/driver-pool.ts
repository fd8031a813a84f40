import { ConditionWaiter } from "./condition-waiter.ts";
import { Driver } from "./driver.ts";

/** Outcome of a scenario: a description of its failure, null on success, or that the SDK lacks what it needs. */
export type Played = string | null | typeof SKIPPED;

export const SKIPPED = Symbol("skipped");

/** Starts a driver for each scenario, unless an earlier one is unused or reusable. */
export class DriverPool {
  readonly #idle: Driver[] = [];
  readonly #command: readonly string[];
  readonly #timeoutMs: number;

  constructor(command: readonly string[], timeoutMs: number) {
    this.#command = command;
    this.#timeoutMs = timeoutMs;
  }

  async use(play: (driver: Driver) => Promise<Played>): Promise<Played> {
    const driver = this.#idle.pop() ?? new Driver(this.#command, new ConditionWaiter(this.#timeoutMs));
    const played = await driver
      .ready()
      .then(() => play(driver))
      .catch((error: Error) => error.message);
    if (played === SKIPPED || (played === null && driver.isReusable)) this.#idle.push(driver);
    else driver.kill();
    return played;
  }

  async close(): Promise<void> {
    await Promise.all(this.#idle.map((driver) => driver.end().finally(() => driver.kill())));
  }
}
