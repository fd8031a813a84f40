import type { JobType } from "../../core/jobs/job.ts";
import type { Requester } from "../../sessions/api/background/member-call.ts";

export interface ComparisonInput {
  readonly comparisonId: string;
}

export interface AttemptInput extends ComparisonInput {
  readonly index: number;
  readonly round: number;
}

export interface RunInput extends ComparisonInput {
  readonly runId: string;
}

export interface EndInput extends ComparisonInput {
  readonly requester: Requester;
}

/** Does the step of an attempt. */
export const ATTEMPT_JOB: JobType<AttemptInput> = "comparison.attempt";
/** Runs the test command once. */
export const TEST_JOB: JobType<RunInput> = "comparison.test";
/** Stops the turns of attempts, and archives those that were not kept. */
export const END_JOB: JobType<EndInput> = "comparison.end";
/** Appends `comparison.updated`. */
export const ANNOUNCE_JOB: JobType<ComparisonInput> = "comparison.announce";
