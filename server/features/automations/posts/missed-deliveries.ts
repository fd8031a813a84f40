import { addJob } from "../../../core/jobs/add-job.ts";
import type { JobType } from "../../../core/jobs/job.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { StoredAutomation } from "../automation.ts";
import { hasGithubWebhook } from "./check-github.ts";

/** Type of the jobs that ask GitHub to repeat the webhooks that have not arrived. Their key is the ID of the automation. */
export const REDELIVER_JOB: JobType<{ readonly automationId: string }> = "automation.redeliver";

/** Time between two looks at the deliveries, in ms. */
export const LOOK_MS = 5 * 60_000;
/** Whether the gateway fetches the webhooks that an automation has missed. Pure. */
export function catchesUp({ definition }: StoredAutomation): boolean {
  return definition.github !== undefined && definition.catchUp !== "none" && hasGithubWebhook(definition);
}

/** Returns the statements that let the gateway look at the deliveries of an automation, unless it does already. */
export function watchDeliveries(automation: StoredAutomation, now: number, waitMs = LOOK_MS): Statement[] {
  if (!catchesUp(automation)) return [];
  const { id: automationId } = automation;
  return addJob({ type: REDELIVER_JOB, input: { automationId }, dedupeKey: automationId, runAt: now + waitMs, priority: "low" });
}
