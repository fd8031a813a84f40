import { addJob } from "../../../core/jobs/add-job.ts";
import type { JobType } from "../../../core/jobs/job.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { StoredAutomation } from "../automation.ts";
import { hasGithubWebhook } from "./check-github.ts";

/** Type of the jobs that ask GitHub to repeat the webhooks that have not arrived. Their key is the ID of the automation. */
export const REDELIVER_JOB: JobType<{ readonly automationId: string }> = "automation.redeliver";

/** An attempt of GitHub to deliver a webhook. */
export interface DeliveryAttempt {
  readonly id: number | bigint;
  /** Equal for all attempts of a delivery. */
  readonly guid: string;
  readonly delivered_at: string;
  /** 0 if nobody has answered. */
  readonly status_code: number;
  readonly event: string;
}

/** Time between two looks at the deliveries, in ms. */
export const LOOK_MS = 5 * 60_000;
/** Number of attempts after which a delivery is left to people. */
const MAX_ATTEMPTS = 10;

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

/**
 * Returns an attempt of each delivery that the gateway has never decided on, the oldest first. One that it has rejected, for example during a
 * pause, stays rejected. Pure.
 *
 * @param attempts newest first
 */
export function missedDeliveries(attempts: readonly DeliveryAttempt[]): DeliveryAttempt[] {
  const isMissed = ({ status_code: status, event }: DeliveryAttempt) =>
    event !== "ping" && (status < 200 || status === 429 || status >= 500);
  const deliveries = Map.groupBy(attempts.toReversed(), ({ guid }) => guid).values();
  return [...deliveries].filter((all) => all.length < MAX_ATTEMPTS && all.every(isMissed)).flatMap((all) => all.slice(0, 1));
}
