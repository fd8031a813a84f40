import { setTimeout as delay } from "node:timers/promises";
import { ConnectionError, OutcomeUnknownError } from "#concordance-client";
import type { ConnectionState } from "../../configuration/store-connection.ts";

export interface StoreLinkOptions {
  /** Runs a statement once. */
  readonly run: (sql: string, params: unknown[]) => Promise<readonly unknown[]>;
  /** Returns the time limit of a call with all its attempts, in ms. */
  readonly timeoutMs: () => number;
  readonly onState: (state: ConnectionState) => void;
}

/** Delay before a statement is sent again, in ms. */
const PAUSE_MS = 100;
/** Errors which prove that a statement had no effect: it was not sent, or the server does not accept writes at present. */
const NOT_APPLIED = /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|57P03|53300|25006)$/;

/** Runs the statements of the configuration store within a time limit. Each returns one row with a JSON column `result`. */
export class StoreLink {
  readonly #options: StoreLinkOptions;
  #isReachable: boolean | null = null;
  #isClosed = false;

  constructor(options: StoreLinkOptions) {
    this.#options = options;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Runs a statement that may be repeated. @throws ConnectionError */
  async read<Result>(sql: string, params: unknown[], deadline = this.#deadline()): Promise<Result> {
    let cause: unknown;
    while (!this.#isClosed && performance.now() < deadline) {
      try {
        return await this.#attempt<Result>(sql, params, deadline);
      } catch (error) {
        cause = error;
        await pause(deadline);
      }
    }
    throw new ConnectionError("The database did not answer in time.", { cause });
  }

  /** Runs a statement at most once. @throws ConnectionError if it had no effect; OutcomeUnknownError */
  async write<Result>(sql: string, params: unknown[]): Promise<Result> {
    const deadline = this.#deadline();
    for (;;) {
      // A write that is not sent has a known outcome.
      if (this.#isReachable !== true || this.#isClosed) await this.read("SELECT true AS result", [], deadline);
      try {
        return await this.#attempt<Result>(sql, params, deadline);
      } catch (error) {
        if (!NOT_APPLIED.test(String((error as { code?: unknown }).code))) throw new OutcomeUnknownError("a write", error as Error);
        await pause(deadline);
        if (performance.now() >= deadline) throw new ConnectionError("The database did not accept the write in time.", { cause: error });
      }
    }
  }

  close(): void {
    this.#isClosed = true;
  }

  #deadline(): number {
    return performance.now() + this.#options.timeoutMs();
  }

  async #attempt<Result>(sql: string, params: unknown[], deadline: number): Promise<Result> {
    const late = Promise.withResolvers<never>();
    const timer = setTimeout(() => late.reject(new Error("The database did not answer in time.")), deadline - performance.now());
    try {
      const [row] = (await Promise.race([this.#options.run(sql, params), late.promise])) as [{ result: Result }];
      this.#report(null);
      return row.result;
    } catch (error) {
      this.#report((error as Error).message);
      throw error;
    } finally {
      clearTimeout(timer);
    }
  }

  #report(problem: string | null): void {
    const isReachable = problem === null;
    if (isReachable === this.#isReachable || this.#isClosed) return;
    this.#isReachable = isReachable;
    this.#options.onState({ isReachable, hasLost: !isReachable, problem });
  }
}

function pause(deadline: number): Promise<void> {
  return delay(Math.max(0, Math.min(PAUSE_MS, deadline - performance.now())));
}
