import type { Statement } from "../storage/requests.ts";

/** Name of a kind of job, for example `webhook.deliver`. The type parameter is the input of its jobs, a JSON value. */
export type JobType<Input> = string & { readonly inputOf?: Input };

/** A job, as its handler sees it. */
export interface Job {
  /** Stays the same for all attempts. Handlers use it to recognize what an earlier attempt has done. */
  readonly id: string;
  readonly type: string;
  /** 1 for the first attempt. */
  readonly attempt: number;
  /** User on whose behalf the job runs; null if there is none. */
  readonly userId: string | null;
  /** Time for which the job was added, in Unix milliseconds. */
  readonly plannedAt: number;
}

/** Second argument of the handler of a job. */
export interface JobContext {
  readonly job: Job;
  readonly tenantId: string;
  /** Aborted when the job is cancelled, exceeds its time limit, or when the gateway shuts down. */
  readonly signal: AbortSignal;
  /** Reports the progress, from 0 to 1. People read the message. */
  progress(fraction: number, message?: string): void;
}

/** A kind of job. */
export interface JobDefinition<Input> {
  readonly type: JobType<Input>;
  /** Time after which an attempt is aborted, in ms. */
  readonly timeLimit: number;
  /**
   * Set if the job does little but wait for others. It then takes no place of other jobs. Many wait for agents and endpoints at a time, but
   * few for commands, which use the CPU of the gateway's host. Jobs that wait for `turns` which run without them have no limit.
   */
  readonly waitsFor?: "agents" | "endpoints" | "commands" | "turns";
  /** Whether fronts leave the job to other gateways. Not together with `waitsFor`. */
  readonly needsWorker?: boolean;
  /** Whether a job is removed as soon as it is done, because there are many, and something else records them. */
  readonly removeWhenDone?: boolean;
  /** Set if people cannot cancel the job, for example because it adds the next one: the message that explains what to do instead. */
  readonly cancelHint?: string;
  /**
   * Does the work of a job. An attempt that was interrupted is repeated, so effects outside of the registry may happen again.
   *
   * @returns statements for the registry of the tenant. They are committed together with the end of the job, so they take effect once.
   * @throws FinalError if further attempts are useless
   * @throws LaterError if the job has to wait
   * @throws any other error if the job has to be tried again
   */
  // biome-ignore lint/suspicious/noConfusingVoidType: Most handlers return nothing.
  run(input: Input, context: JobContext): Promise<readonly Statement[] | void>;
  /**
   * Returns statements for the registry that are committed when the job becomes dead, or when a person cancels it. It may run again all the
   * same.
   */
  givenUp?(input: Input, job: Job, outcome: "dead" | "cancelled"): readonly Statement[];
}

/** A failed attempt. Its message is shown to people, unlike that of other errors. */
export class JobError extends Error {
  override readonly name: string = "JobError";
}

/** A failure that further attempts cannot change. The job is dead at once. */
export class FinalError extends JobError {
  override readonly name = "FinalError";
}

/** The job cannot run before a time. The attempt does not count. */
export class LaterError extends JobError {
  override readonly name = "LaterError";
  /** Unix milliseconds. */
  readonly at: number;

  constructor(at: number, message = "The job waits.") {
    super(message);
    this.at = at;
  }
}
