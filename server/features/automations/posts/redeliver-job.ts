import { ERROR_CODES } from "../../../../generated/gateway/error-codes.ts";
import type { JobDefinition } from "../../../core/jobs/job.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { AskGithub } from "../../../repositories/hosts/github/github-client.ts";
import type { GithubIntegration } from "../../../repositories/hosts/github/github-integration.ts";
import { webhookSubject } from "../../../repositories/hosts/github/webhook-body.ts";
import type { StoredAutomation } from "../automation.ts";
import type { AutomationStore } from "../automation-store.ts";
import { catchesUp, type DeliveryAttempt, LOOK_MS, missedDeliveries, REDELIVER_JOB, watchDeliveries } from "./missed-deliveries.ts";

export interface RedeliverJobOptions extends Pick<ModuleContext, "storage" | "now"> {
  readonly automations: Pick<AutomationStore, "read">;
  readonly github: Pick<GithubIntegration, "askQuietly">;
}

type Hook = { readonly owner: string; readonly repo: string; readonly hook_id: number; readonly request: { signal: AbortSignal } };

/** Time for which GitHub can repeat a delivery, in ms. */
const KEPT_MS = 3 * 24 * 60 * 60_000;
/** Pages of 100 attempts that are read of a webhook. */
const MAX_PAGES = 10;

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
          if (await redeliver(options, { tenantId, automation, repository, signal })) waits.push(LOOK_MS);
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

/** Returns false if the repository has no webhook for the automation that the token may see. */
async function redeliver(
  { github, now }: RedeliverJobOptions,
  { tenantId, automation, repository, signal }: { tenantId: string; automation: StoredAutomation; repository: string; signal: AbortSignal },
): Promise<boolean> {
  const [owner = "", repo = ""] = repository.split("/");
  const place = { owner, repo, request: { signal } };
  // Tokens need not have access to webhooks.
  const ask: AskGithub = (request) => github.askQuietly(tenantId, { owner, name: repo }, request);
  const hooks = await ask((octokit) => octokit.request("GET /repos/{owner}/{repo}/hooks", { ...place, per_page: 100 }));
  const own = hooks.filter(({ config }) => config.url?.includes(`/hooks/${automation.id}/`));
  for (const { id } of own) {
    const hook = { ...place, hook_id: id };
    for (const missed of missedDeliveries(await attemptsSince(ask, hook, now() - KEPT_MS))) {
      // IDs exceed the safe integers.
      const delivery = { ...hook, delivery_id: String(missed.id) as unknown as number };
      await ask((octokit) => octokit.request("POST /repos/{owner}/{repo}/hooks/{hook_id}/deliveries/{delivery_id}/attempts", delivery));
    }
  }
  return own.length > 0;
}

async function attemptsSince(ask: AskGithub, hook: Hook, since: number): Promise<DeliveryAttempt[]> {
  const attempts: DeliveryAttempt[] = [];
  let cursor: string | undefined;
  for (let page = 0; page < MAX_PAGES; page++) {
    const query = { ...hook, per_page: 100, ...(cursor !== undefined && { cursor }) };
    const { data, headers } = await ask(async (octokit) => ({
      data: await octokit.request("GET /repos/{owner}/{repo}/hooks/{hook_id}/deliveries", query),
    }));
    const recent = data.filter(({ delivered_at: time }) => Date.parse(time) > since);
    attempts.push(...recent);
    cursor = URL.parse(/<([^<>]+)>;\s*rel="next"/.exec(headers.link ?? "")?.[1] ?? "")?.searchParams.get("cursor") ?? undefined;
    if (cursor === undefined || recent.length < data.length) break;
  }
  return attempts;
}
