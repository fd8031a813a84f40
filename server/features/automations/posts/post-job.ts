import { ERROR_CODES } from "../../../../generated/gateway/error-codes.ts";
import { addJob } from "../../../core/jobs/add-job.ts";
import { FinalError, type JobDefinition, LaterError } from "../../../core/jobs/job.ts";
import { classifyFailure } from "../../../core/jobs/retries.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { BY_GATEWAY, journalEntry } from "../../../core/storage/journal-entry.ts";
import type { AutomationStore } from "../automation-store.ts";
import { WITHOUT_OWNER } from "../run-job.ts";
import type { RunStore } from "../run-store.ts";
import { PostAttempt, type PostAttemptOptions } from "./post-attempt.ts";
import { POST_JOB, type PostInput } from "./post-result.ts";
import { failPost } from "./stored-post.ts";

export interface PostJobOptions extends PostAttemptOptions {
  readonly automations: Pick<AutomationStore, "read">;
  readonly runs: Pick<RunStore, "read">;
}

/** Enough for the hooks of a commit and a push, in ms. */
const TIME_LIMIT_MS = 30 * 60_000;
/** Number of failed attempts after which a result lets the later ones pass. */
const ATTEMPTS_IN_LANE = 3;

/** Returns the jobs that post the results of runs at GitHub. */
export function postJob(options: PostJobOptions): JobDefinition<PostInput> {
  const { runs, automations, now } = options;
  return {
    type: POST_JOB,
    timeLimit: TIME_LIMIT_MS,
    waitsFor: "endpoints",
    removeWhenDone: true,
    givenUp: ({ runId }, _job, outcome) => [failPost(runId, outcome === "cancelled" ? "Somebody has cancelled the job." : null)],
    async run(input, { tenantId, job, signal }) {
      const { runId } = input;
      const run = await runs.read(tenantId, runId);
      const automation = run === null ? null : await automations.read(tenantId, run.automationId);
      if (run === null || automation === null || run.github === null || run.github.status === "posted") return [];
      const attempt = new PostAttempt(options, { tenantId, automation, run, post: run.github, input, signal });
      try {
        // The successor of a removed member has not agreed to this result.
        if (job.userId !== null && job.userId !== automation.createdBy) throw new GatewayError("FORBIDDEN", WITHOUT_OWNER);
        const { post, statement } = await attempt.run();
        if (post.url === undefined) return [statement];
        const entry = { type: "automation_run.posted", subject: `automations/${automation.id}`, data: { runId, url: post.url } } as const;
        return [statement, journalEntry(BY_GATEWAY, entry)];
      } catch (error) {
        if (signal.aborted || error instanceof LaterError) throw error;
        const { message } = classifyFailure(error);
        await attempt.store({ status: "pending", problem: message });
        if (error instanceof GatewayError) {
          const { retryAfterMs } = error.data;
          if (retryAfterMs !== undefined) throw new LaterError(now() + retryAfterMs, message);
          if (!ERROR_CODES[error.code].retryable) throw new FinalError(message);
        }
        if (input.isAside || job.attempt < ATTEMPTS_IN_LANE) throw error;
        return addJob({ type: POST_JOB, input: { ...input, isAside: true }, dedupeKey: runId, userId: automation.createdBy });
      }
    },
  };
}
