import { setTimeout as delay } from "node:timers/promises";
import { ConnectionError, OutcomeUnknownError } from "#concordance-client";
import { startTimeout } from "../../../packages/async/timeout.ts";
import { ConnectError } from "../../core/util/postgres/open-connection.ts";
import type { ConnectionState } from "../../features/settings/store-connection.ts";

export interface StoreLinkOptions {
  /** Runs a statement once. */
  readonly run: (sql: string, params: unknown[]) => Promise<readonly unknown[]>;
  /** Returns the time limit of a call with all its attempts, in ms. */
  readonly timeoutMs: () => number;
  readonly onState: (state: ConnectionState) => void;
}

/** Time limit of a call. */
interface Limit {
  readonly isOver: boolean;
  readonly over: Promise<void>;
}

const LATE = "The database did not answer in time.";
/** Delay before a statement is sent again, in ms. */
const PAUSE_MS = 100;
/** SQLSTATE of a write to a standby. */
const READ_ONLY = "25006";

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
  read<Result>(sql: string, params: unknown[]): Promise<Result> {
    return this.#limited((limit) => this.#repeat(sql, params, limit));
  }

  /** Runs a statement at most once. @throws ConnectionError if it had no effect; OutcomeUnknownError */
  write<Result>(sql: string, params: unknown[]): Promise<Result> {
    return this.#limited(async (limit) => {
      for (;;) {
        // A write that is not sent has a known outcome.
        if (this.#isReachable !== true || this.#isClosed) await this.#repeat("SELECT true AS result", [], limit);
        try {
          return await this.#attempt<Result>(sql, params, limit);
        } catch (error) {
          const hadNoEffect = error instanceof ConnectError || (error as { code?: unknown }).code === READ_ONLY;
          if (!hadNoEffect) throw new OutcomeUnknownError("a write", error as Error);
          await delay(PAUSE_MS);
          if (limit.isOver) throw new ConnectionError("The database did not accept the write in time.", { cause: error });
        }
      }
    });
  }

  close(): void {
    this.#isClosed = true;
  }

  async #limited<Result>(call: (limit: Limit) => Promise<Result>): Promise<Result> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const limit = { isOver: false, over: promise };
    const cancel = startTimeout(this.#options.timeoutMs(), () => {
      limit.isOver = true;
      resolve();
    });
    return call(limit).finally(cancel);
  }

  async #repeat<Result>(sql: string, params: unknown[], limit: Limit): Promise<Result> {
    let cause: unknown;
    while (!this.#isClosed && !limit.isOver) {
      try {
        return await this.#attempt<Result>(sql, params, limit);
      } catch (error) {
        cause = error;
        await Promise.race([delay(PAUSE_MS), limit.over]);
      }
    }
    throw new ConnectionError(LATE, { cause });
  }

  async #attempt<Result>(sql: string, params: unknown[], { over }: Limit): Promise<Result> {
    try {
      const rows = await Promise.race([this.#options.run(sql, params), over]);
      if (rows === undefined) throw new Error(LATE);
      this.#report(null);
      return (rows[0] as { result: Result }).result;
    } catch (error) {
      this.#report((error as Error).message);
      throw error;
    }
  }

  #report(problem: string | null): void {
    const isReachable = problem === null;
    if (isReachable === this.#isReachable || this.#isClosed) return;
    this.#isReachable = isReachable;
    this.#options.onState({ isReachable, hasLost: !isReachable, problem });
  }
}
