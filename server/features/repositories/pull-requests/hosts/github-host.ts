import type { PullRequestCheck } from "../../../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../../../core/request/gateway-error.ts";
import { safeMessage } from "../../../../core/security/error-message.ts";
import type { GithubRequest } from "../../../integrations/github/github-client.ts";
import { toPullRequest } from "../../../integrations/github/github-views.ts";
import { type CodeHost, type HostedPullRequest, MAX_PAGES, type PullRequestFields, toCheck } from "./code-host.ts";

/** Sends a request with a token. */
export type AskGithub = <Answer>(request: GithubRequest<Answer>) => Promise<Answer>;

const PER_PAGE = 100;
/** By the conclusion of a check run. All others count as failures. */
const CONCLUSIONS: Readonly<Record<string, PullRequestCheck["state"]>> = { success: "passed", neutral: "skipped", skipped: "skipped" };
/** By the state of a commit status. */
const STATES: Readonly<Record<string, PullRequestCheck["state"]>> = { success: "passed", pending: "pending" };

/** Pull requests, check runs and commit statuses at GitHub. */
export class GithubHost implements CodeHost {
  readonly #ask: AskGithub;
  /** Like `#ask`, but a rejection is no failure of the tenant's integration: tokens need not have access to checks. */
  readonly #askForChecks: AskGithub;
  readonly #repository: { readonly owner: string; readonly repo: string };

  /** @param path `OWNER/NAME` */
  constructor(ask: AskGithub, askForChecks: AskGithub, path: string) {
    const [owner = "", repo = ""] = path.split("/");
    this.#ask = ask;
    this.#askForChecks = askForChecks;
    this.#repository = { owner, repo };
  }

  async openFor(head: string): Promise<HostedPullRequest[]> {
    const query = { ...this.#repository, state: "open", head: `${this.#repository.owner}:${head}`, per_page: PER_PAGE } as const;
    const open = await this.#ask((octokit) => octokit.request("GET /repos/{owner}/{repo}/pulls", query));
    return open.map(toHostedPullRequest).filter((found) => found.head === head && found.state === "open");
  }

  async read(number: number): Promise<HostedPullRequest> {
    return toHostedPullRequest(await this.#read(number));
  }

  async create(head: string, fields: PullRequestFields): Promise<HostedPullRequest> {
    return toHostedPullRequest(
      await this.#ask((octokit) => octokit.request("POST /repos/{owner}/{repo}/pulls", { ...this.#repository, head, ...fields })),
    );
  }

  async update(current: HostedPullRequest, { draft, title, body, base }: PullRequestFields): Promise<HostedPullRequest> {
    if (draft !== current.draft) await this.#setDraft(current.number, draft);
    const change = { ...this.#repository, pull_number: current.number, title, body, ...(base !== current.base && { base }) };
    return toHostedPullRequest(await this.#ask((octokit) => octokit.request("PATCH /repos/{owner}/{repo}/pulls/{pull_number}", change)));
  }

  async checks({ commit }: { commit: string }): Promise<PullRequestCheck[]> {
    const lists = await Promise.allSettled([this.#checkRuns(commit), this.#statuses(commit)]);
    const failures = lists.flatMap((list) => (list.status === "rejected" ? [list.reason as unknown] : []));
    // A token may have access to only one of the two.
    const isForbidden = (error: unknown) => error instanceof GatewayError && error.code === "INTEGRATION_REFUSED";
    if (failures.length === lists.length || !failures.every(isForbidden)) throw failures[0];
    return lists.flatMap((list) => (list.status === "fulfilled" ? list.value : []));
  }

  #checkRuns(ref: string): Promise<PullRequestCheck[]> {
    return allPages(async (paging) => {
      const { check_runs: runs } = await this.#askForChecks((octokit) =>
        octokit.request("GET /repos/{owner}/{repo}/commits/{ref}/check-runs", { ...this.#repository, ref, ...paging }),
      );
      return runs.map(({ name, status, conclusion, html_url: url }) =>
        toCheck(name, status === "completed" ? (CONCLUSIONS[conclusion ?? ""] ?? "failed") : "pending", url),
      );
    });
  }

  #statuses(ref: string): Promise<PullRequestCheck[]> {
    return allPages(async (paging) => {
      const { statuses } = await this.#askForChecks((octokit) =>
        octokit.request("GET /repos/{owner}/{repo}/commits/{ref}/status", { ...this.#repository, ref, ...paging }),
      );
      return statuses.map(({ context, state, target_url: url }) => toCheck(context, STATES[state] ?? "failed", url));
    });
  }

  #read(number: number) {
    return this.#ask((octokit) =>
      octokit.request("GET /repos/{owner}/{repo}/pulls/{pull_number}", { ...this.#repository, pull_number: number }),
    );
  }

  /** Only GitHub's GraphQL API can change this. */
  async #setDraft(number: number, draft: boolean): Promise<void> {
    const { node_id: id } = await this.#read(number);
    const mutation = draft ? "convertPullRequestToDraft" : "markPullRequestReadyForReview";
    const query = `mutation ($id: ID!) { ${mutation}(input: { pullRequestId: $id }) { clientMutationId } }`;
    await this.#ask(async (octokit) => ({
      data: await octokit.graphql(query, { id }).catch((error: Error) => {
        if (error.name !== "GraphqlResponseError") throw error;
        throw invalidField("/draft", "cannot be changed", `GitHub rejects the request: ${safeMessage(error.message)}`);
      }),
    }));
  }
}

async function allPages<Item>(read: (paging: { page: number; per_page: number }) => Promise<Item[]>): Promise<Item[]> {
  const items: Item[] = [];
  for (let page = 1; page <= MAX_PAGES && items.length === (page - 1) * PER_PAGE; page++) {
    items.push(...(await read({ page, per_page: PER_PAGE })));
  }
  return items;
}

function toHostedPullRequest(found: Parameters<typeof toPullRequest>[0] & { readonly head: { readonly sha?: string } }): HostedPullRequest {
  return { ...toPullRequest(found), commit: found.head.sha ?? null };
}
