import { isConditionFailure } from "../../../packages/event-log/storage-error.ts";
import { parseExact } from "../../../packages/json/exact-json.ts";
import type { Logger } from "../observability/logger.ts";
import { BY_GATEWAY, journalEntry } from "../storage/journal-entry.ts";
import type { Statement } from "../storage/requests.ts";
import type { Storage } from "../storage/storage.ts";
import { MAX_TIMER_MS } from "../util/durations.ts";
import { FinalError, type JobDefinition, JobError } from "./job.ts";
import { buryJob, endJob, givenUp, jobOf, postponeJob, removeDoneJob, reportProgress, retryJob, type TakenJob } from "./job-store.ts";
import { type AttemptFailure, classifyFailure, MAX_ATTEMPTS, REVIVE_AFTER_MS, retryDelay } from "./retries.ts";

/** Time that a handler has to end after its signal was aborted, in ms. */
const GRACE_MS = 10_000;
/** Shortest time between two reports of the progress of a job, in ms. */
const REPORT_MS = 500;
/** Delay before the result of an attempt is stored again if that failed, in ms. */
const STORE_AGAIN_MS = 1000;

export interface RunningJobOptions {
  readonly tenantId: string;
  readonly taken: TakenJob;
  /** Value of the column `owner`, by which the attempt is recognized. */
  readonly owner: string;
  readonly storage: Pick<Storage, "transact">;
  readonly logger: Logger;
  /** Returns the time in Unix milliseconds. */
  readonly now: () => number;
  /** Whether the storage is about to close, so that no result can be stored anymore. */
  readonly isOver: () => boolean;
  /** Returns the delay after an attempt that failed, in ms. `retryDelay` by default. */
  readonly delayAfter?: ((attempt: number) => number) | undefined;
}

/** Result of an attempt. */
export interface AttemptResult {
  readonly outcome: "done" | "failed" | "dead" | "postponed" | "cancelled";
  /** Time of the next attempt in Unix milliseconds; 0 if it has to be read; null if there is none. */
  readonly next: number | null;
}

/** One attempt to run a job. */
export class RunningJob {
  readonly #options: RunningJobOptions;
  readonly #controller = new AbortController();
  #reportTimer: NodeJS.Timeout | undefined;
  #unreported: { fraction: number; message: string | null } | undefined;

  constructor(options: RunningJobOptions) {
    this.#options = options;
  }

  /** Runs the job, and stores the result. */
  async run(definition: JobDefinition<never>): Promise<AttemptResult> {
    const { taken, owner, now } = this.#options;
    try {
      const statements = await this.#attempt(definition);
      const end = definition.removeWhenDone ? removeDoneJob(taken.id, owner) : endJob(taken.id, owner, now());
      await this.#transact([end, ...statements]);
      return { outcome: "done", next: null };
    } catch (error) {
      return this.#fail(definition, error);
    }
  }

  /** Type of the job. */
  get type(): string {
    return this.#options.taken.type;
  }

  /** Asks the handler to end. */
  abort(reason: Error): void {
    this.#controller.abort(reason);
  }

  /**
   * Calls the handler. Returns when it has ended, or has ignored for too long that it is aborted.
   *
   * @returns statements to commit together with the end of the job
   * @throws the reason of an abort, or the error of the handler
   */
  async #attempt(definition: JobDefinition<never>): Promise<readonly Statement[]> {
    const { tenantId, taken } = this.#options;
    const { attempt, revivals } = taken;
    if (attempt > MAX_ATTEMPTS + revivals) throw new FinalError("The gateway exited whenever the job ran.");
    const { signal } = this.#controller;
    const { timeLimit } = definition;
    const limit = setTimeout(
      () => this.abort(new JobError(`The attempt exceeded its time limit of ${timeLimit / 1000} s.`)),
      Math.min(timeLimit, MAX_TIMER_MS),
    );
    let grace: NodeJS.Timeout | undefined;
    const ignored = new Promise<never>((_, reject) => {
      signal.addEventListener("abort", () => {
        grace = setTimeout(() => reject(signal.reason), GRACE_MS);
      });
    });
    const progress = (fraction: number, message?: string) => this.#report(fraction, message ?? null);
    try {
      const running = definition.run(parseExact(taken.input) as never, { job: jobOf(taken), tenantId, signal, progress });
      return (await Promise.race([running, ignored])) ?? [];
    } catch (error) {
      throw signal.aborted ? signal.reason : error;
    } finally {
      clearTimeout(limit);
      clearTimeout(grace);
      clearTimeout(this.#reportTimer);
    }
  }

  /** Stores that the attempt has failed. Repeats that until it succeeds, or until it is known that the job was cancelled. */
  async #fail(definition: JobDefinition<never>, error: unknown): Promise<AttemptResult> {
    const { tenantId, taken, logger } = this.#options;
    const failure = classifyFailure(error);
    const { statements, ...result } = this.#afterFailure(definition, failure);
    for (;;) {
      try {
        await this.#transact(statements);
        if (failure.kind === "retry" && failure.isUnexpected) logger.warn({ tenantId, jobType: taken.type, error }, "job failed");
        return result;
      } catch (reason) {
        if (isConditionFailure(reason)) return { outcome: "cancelled", next: null };
        // The next start repeats the job.
        if (this.#options.isOver()) return { outcome: "postponed", next: null };
        logger.warn({ tenantId, error: reason }, "storing the result of a job failed");
        await new Promise((resolve) => setTimeout(resolve, STORE_AGAIN_MS).unref());
      }
    }
  }

  #afterFailure(definition: JobDefinition<never>, failure: AttemptFailure): AttemptResult & { statements: readonly Statement[] } {
    const { taken, owner, delayAfter = retryDelay } = this.#options;
    const { id, type, attempt, revivals, user_id: userId } = taken;
    const now = this.#options.now();
    const { kind, message } = failure;
    if (kind === "later") return { outcome: "postponed", statements: [postponeJob(id, owner, message, failure.at)], next: 0 };
    if (kind === "retry" && attempt < MAX_ATTEMPTS + revivals) {
      const next = now + Math.max(delayAfter(attempt), failure.leastDelayMs);
      return { outcome: "failed", statements: [retryJob(id, owner, message, next)], next };
    }
    const wait = REVIVE_AFTER_MS[revivals];
    const next = wait === undefined ? null : now + wait;
    const data = { type, ...(userId === null ? {} : { userId }) };
    const entries = next === null ? [journalEntry(BY_GATEWAY, { type: "job.dead", subject: `jobs/${id}`, data }, now)] : [];
    const statements = [buryJob(id, owner, message, now, next), ...entries, ...givenUp(definition, taken, "dead")];
    return { outcome: "dead", statements, next };
  }

  #report(fraction: number, message: string | null): void {
    if (this.#controller.signal.aborted) return;
    this.#unreported = { fraction: Math.min(1, Math.max(0, fraction)), message };
    if (this.#reportTimer === undefined) this.#storeReport();
  }

  #storeReport(): void {
    const { tenantId, taken, owner, logger } = this.#options;
    const latest = this.#unreported;
    this.#unreported = undefined;
    this.#reportTimer = undefined;
    if (latest === undefined) return;
    this.#transact([reportProgress(taken.id, owner, latest.fraction, latest.message)]).catch((error: unknown) => {
      logger.warn({ tenantId, error }, "storing the progress of a job failed");
    });
    this.#reportTimer = setTimeout(() => this.#storeReport(), REPORT_MS);
  }

  #transact(statements: readonly Statement[]): Promise<number[]> {
    return this.#options.storage.transact({ kind: "registry", tenantId: this.#options.tenantId }, statements);
  }
}
