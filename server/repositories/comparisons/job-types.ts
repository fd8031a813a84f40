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

const STEP = { removeWhenDone: true, cancelHint: "The job is a step of a comparison or a review. Stop that instead." } as const;

/** Terms of a job that waits for a turn. An agent can wait for a person for days. After the time limit, the job begins to wait again. */
export const TURN_JOB = { timeLimit: 21 * 86_400_000, waitsFor: "agents", ...STEP } as const;
/** Terms of a job that runs tests. The set-up and the test command have their own, shorter limits. */
export const COMMAND_JOB = { timeLimit: 6 * 3_600_000, waitsFor: "commands", ...STEP } as const;
/** Terms of a job that only calls the owner of a session. */
export const SHORT_JOB = { timeLimit: 120_000, waitsFor: "agents", removeWhenDone: true } as const;
