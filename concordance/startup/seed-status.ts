import { ERROR_CODES } from "../../generated/concordance/error-codes.ts";
import type { ClusterStatus } from "../../generated/concordance/types.ts";
import { Backoff } from "../../packages/async/backoff.ts";
import { type LeaderLink, UnreachableError } from "../api/leader-link.ts";
import { ConcordanceError } from "../errors.ts";
import type { Logger } from "../observability/logger.ts";
import { RepeatFilter } from "../observability/repeat-filter.ts";

const BACKOFF = { firstMs: 100, maxMs: 2_000 };

export interface SeedOptions {
  readonly link: Pick<LeaderLink, "call">;
  readonly logger: Logger;
  /** Ends the wait for the node of `--join`. */
  readonly stopped: AbortSignal;
  /** Called each time that the node of `--join` was not available. */
  readonly onWaiting: () => void;
}

/**
 * Returns the status of the node of `--join`, and waits for it without a time limit. Each attempt looks up its name again.
 *
 * @throws Error if only other settings can help, or if the wait is stopped
 */
export async function seedStatus(seed: string, { link, logger, stopped, onWaiting }: SeedOptions): Promise<ClusterStatus> {
  const backoff = new Backoff(BACKOFF);
  const repeats = new RepeatFilter();
  for (;;) {
    try {
      return (await link.call(seed, "cluster/status", {})) as ClusterStatus;
    } catch (error) {
      if (!(error instanceof ConcordanceError) || !ERROR_CODES[error.code].retryable) throw error;
      if (error instanceof UnreachableError && error.isFinal) throw error;
      const reason = error.code === "PROPOSAL_TIMEOUT" ? `The node at ${seed} did not respond.` : error.message;
      onWaiting();
      if (repeats.isDue(reason)) logger.warn({ reason }, "waiting for the node of --join");
    }
    await backoff.wait({ signal: stopped });
  }
}
