import { z } from "zod";
import type { PullRequestCheck } from "../../../../../generated/gateway/types.ts";
import { type CodeHost, GITEA_DRAFT, type HostedPullRequest, joinTitle, type PullRequestFields, splitTitle, toCheck } from "./code-host.ts";
import type { HostApi } from "./host-api.ts";

const BRANCH = z.object({ ref: z.string(), label: z.string(), sha: z.string(), repo_id: z.number() });
const PULL_REQUEST = z.object({
  number: z.int().positive(),
  html_url: z.url({ protocol: /^https?$/ }),
  title: z.string(),
  body: z.string().nullish(),
  state: z.string(),
  merged: z.boolean(),
  draft: z.boolean().optional(),
  head: BRANCH,
  base: BRANCH,
  user: z.object({ login: z.string() }).nullish(),
  created_at: z.string(),
});
const STATUSES = z.array(z.object({ id: z.number(), context: z.string(), status: z.string(), target_url: z.string().nullish() }));
const CHECK_STATES: Readonly<Record<string, PullRequestCheck["state"]>> = {
  success: "passed",
  error: "failed",
  failure: "failed",
  warning: "failed",
  skipped: "skipped",
};
/** The default of `MAX_RESPONSE_ITEMS`. */
const PAGE = "limit=50";

/** Pull requests and commit statuses at Gitea and Forgejo. */
export class GiteaHost implements CodeHost {
  readonly #api: HostApi;
  readonly #root: string;
  readonly #url: string;

  /** @param root URL of the installation @param path `OWNER/NAME` */
  constructor(api: HostApi, root: string, path: string) {
    this.#api = api;
    this.#root = root;
    this.#url = `${root}/api/v1/repos/${path}`;
  }

  async openFor(head: string): Promise<HostedPullRequest[]> {
    // The list has no filter for the head. A push counts as an update.
    const open = await this.#api.list(z.array(PULL_REQUEST), `${this.#url}/pulls?state=open&sort=recentupdate&${PAGE}`);
    return open.filter((found) => found.head.ref === head && found.head.repo_id === found.base.repo_id).map(toHostedPullRequest);
  }

  async read(number: number): Promise<HostedPullRequest> {
    return toHostedPullRequest(await this.#api.request(PULL_REQUEST, "GET", `${this.#url}/pulls/${number}`));
  }

  async create(head: string, fields: PullRequestFields): Promise<HostedPullRequest> {
    return toHostedPullRequest(await this.#api.request(PULL_REQUEST, "POST", `${this.#url}/pulls`, { head, ...requestBody(fields) }));
  }

  async update({ number }: HostedPullRequest, fields: PullRequestFields): Promise<HostedPullRequest> {
    await this.#api.request(PULL_REQUEST, "PATCH", `${this.#url}/pulls/${number}`, requestBody(fields));
    return this.read(number);
  }

  async checks({ commit }: { commit: string }): Promise<PullRequestCheck[]> {
    // The list has every report of a context. The newest one counts.
    const reports = (await this.#api.list(STATUSES, `${this.#url}/statuses/${commit}?${PAGE}`)).sort((one, other) => one.id - other.id);
    return [...new Map(reports.map((report) => [report.context, report])).values()].map(({ context, status, target_url: url }) =>
      // The links of Actions are paths.
      toCheck(context, CHECK_STATES[status] ?? "pending", url?.startsWith("/") ? new URL(this.#root).origin + url : url),
    );
  }
}

function requestBody(fields: PullRequestFields) {
  return { title: joinTitle(GITEA_DRAFT, fields), body: fields.body, base: fields.base };
}

function toHostedPullRequest(found: z.infer<typeof PULL_REQUEST>): HostedPullRequest {
  const { title, draft } = splitTitle(GITEA_DRAFT, found.title);
  const ended = found.merged ? "merged" : "closed";
  return {
    number: found.number,
    url: found.html_url,
    title,
    state: found.state === "open" ? "open" : ended,
    draft: found.draft ?? draft,
    // `ref` becomes `refs/pull/…` when the branch is deleted.
    head: found.head.label,
    base: found.base.label,
    commit: found.head.sha || null,
    body: found.body ?? "",
    author: found.user?.login ?? "ghost",
    createdAt: found.created_at,
  };
}
