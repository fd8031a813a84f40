import type { AskGithub } from "./github-client.ts";
import type { GithubIntegration } from "./github-integration.ts";

/** An attempt of GitHub to deliver a webhook. */
interface DeliveryAttempt {
  readonly id: number | bigint;
  /** Equal for all attempts of a delivery. */
  readonly guid: string;
  readonly delivered_at: string;
  /** 0 if nobody has answered. */
  readonly status_code: number;
  readonly event: string;
}

type Hook = { readonly owner: string; readonly repo: string; readonly hook_id: number; readonly request: { signal: AbortSignal } };

/** Time for which GitHub can repeat a delivery, in ms. */
const KEPT_MS = 3 * 24 * 60 * 60_000;
/** Pages of 100 attempts that are read of a webhook. */
const MAX_PAGES = 10;
/** Number of attempts after which a delivery is left to people. */
const MAX_ATTEMPTS = 10;

/**
 * Asks GitHub to repeat the missed deliveries of the webhooks whose URL contains `path`. Returns false if the repository has no such
 * webhook that the token may see.
 */
export async function redeliver(
  { github, now }: { readonly github: Pick<GithubIntegration, "askQuietly">; readonly now: () => number },
  { tenantId, repository, path, signal }: { tenantId: string; repository: string; path: string; signal: AbortSignal },
): Promise<boolean> {
  const [owner = "", repo = ""] = repository.split("/");
  const place = { owner, repo, request: { signal } };
  // Tokens need not have access to webhooks.
  const ask: AskGithub = (request) => github.askQuietly(tenantId, { owner, name: repo }, request);
  const hooks = await ask((octokit) => octokit.request("GET /repos/{owner}/{repo}/hooks", { ...place, per_page: 100 }));
  const own = hooks.filter(({ config }) => config.url?.includes(path));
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
