import { ERROR_CODES } from "../../../../generated/gateway/error-codes.ts";
import type { JobDefinition } from "../../../core/jobs/job.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { GithubIntegration } from "../../../repositories/hosts/github/github-integration.ts";
import { webhookSubject } from "../../../repositories/hosts/github/webhook-body.ts";
import { redeliver } from "../../../repositories/hosts/github/webhook-deliveries.ts";
import type { AutomationStore } from "../automation-store.ts";
import { catchesUp, LOOK_MS, REDELIVER_JOB, watchDeliveries } from "./missed-deliveries.ts";

export interface RedeliverJobOptions extends Pick<ModuleContext, "storage" | "now"> {
  readonly automations: Pick<AutomationStore, "read">;
  readonly github: Pick<GithubIntegration, "askQuietly">;
}

const REPOSITORIES = `
  SELECT DISTINCT coalesce(github ->> 'repository', input ->> '$.body.repository.full_name') AS name
  FROM (SELECT github, input FROM automation_runs WHERE automation_id = ? ORDER BY number DESC LIMIT 100) AS latest`;

/** Returns the jobs that ask GitHub to repeat the webhooks that have not arrived, because it does not do so by itself. */
export function redeliverJob(options: RedeliverJobOptions): JobDefinition<{ readonly automationId: string }> {
  const { storage, automations, now } = options;
  return {
    type: REDELIVER_JOB,
    timeLimit: 30 * 60_000,
    waitsFor: "endpoints",
    removeWhenDone: true,
    cancelHint: "The job runs a schedule. Pause, change or delete its automation instead.",
    async run({ automationId }, { tenantId, signal }) {
      const automation = await automations.read(tenantId, automationId);
      if (automation === null || !catchesUp(automation)) return [];
      if (automation.state === "paused") return watchDeliveries(automation, now());
      const rows = await storage.query<{ name: string | null }>({ kind: "registry", tenantId }, REPOSITORIES, [automationId]);
      const names = new Set([automation.definition.github?.repository, ...rows.map(({ name }) => name)]);
      const repositories = [...names].flatMap((name) => webhookSubject({ repository: { full_name: name } }).repository ?? []);
      const waits: number[] = [];
      for (const repository of repositories) {
        try {
          if (await redeliver(options, { tenantId, repository, path: `/hooks/${automationId}/`, signal })) waits.push(LOOK_MS);
        } catch (error) {
          if (!(error instanceof GatewayError)) throw error;
          if (ERROR_CODES[error.code].retryable) waits.push(Math.max(LOOK_MS, error.data.retryAfterMs ?? 0));
        }
      }
      // Without a webhook to look at, the next result or start of the gateway begins again.
      return waits.length === 0 ? [] : watchDeliveries(automation, now(), Math.max(...waits));
    },
  };
}
