import { z } from "zod";
import type { PullRequestCheck } from "../../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../../core/request/gateway-error.ts";
import {
  type CodeHost,
  GITLAB_DRAFT,
  type HostedPullRequest,
  joinTitle,
  type PullRequestFields,
  splitTitle,
  toCheck,
} from "./code-host.ts";
import type { HostApi } from "./host-api.ts";

const PIPELINE = z.object({ id: z.int(), project_id: z.int(), sha: z.string(), ref: z.string(), status: z.string(), web_url: z.string() });
const MERGE_REQUEST = z.object({
  iid: z.int().positive(),
  web_url: z.url({ protocol: /^https?$/ }),
  title: z.string(),
  description: z.string().nullish(),
  state: z.string(),
  source_branch: z.string(),
  target_branch: z.string(),
  source_project_id: z.int().nullish(),
  target_project_id: z.int(),
  sha: z.string().nullish(),
  author: z.object({ username: z.string() }).nullish(),
  created_at: z.string(),
  head_pipeline: PIPELINE.nullish(),
});
const JOBS = z.array(
  z.object({ name: z.string(), status: z.string(), allow_failure: z.boolean().nullish(), web_url: z.string().nullish() }),
);
const CHECK_STATES: Readonly<Record<string, PullRequestCheck["state"]>> = {
  success: "passed",
  failed: "failed",
  canceled: "failed",
  skipped: "skipped",
};
const PAGE = "per_page=100";

/** Merge requests and the jobs of their pipelines at GitLab. */
export class GitlabHost implements CodeHost {
  readonly #api: HostApi;
  readonly #projects: string;
  readonly #url: string;

  private constructor(api: HostApi, root: string, path: string) {
    this.#api = api;
    this.#projects = `${root}/api/v4/projects`;
    this.#url = `${this.#projects}/${encodeURIComponent(path)}`;
  }

  /**
   * Finds a project. Its URL does not show which of its first segments are a relative URL root and which are groups, so each split is tried.
   *
   * @param origin scheme, host and port
   * @param path the rest of the project's URL, without `.git`
   */
  static async find(api: HostApi, origin: string, path: string): Promise<GitlabHost> {
    const segments = path.split("/");
    const failures: GatewayError[] = [];
    for (let split = 0; split <= Math.max(0, segments.length - 2); split++) {
      const host = new GitlabHost(api, [origin, ...segments.slice(0, split)].join("/"), segments.slice(split).join("/"));
      try {
        await api.request(z.object({ path_with_namespace: z.string() }), "GET", host.#url);
        return host;
      } catch (error) {
        if (!(error instanceof GatewayError) || error.data.retryAfterMs !== undefined) throw error;
        failures.push(error);
      }
    }
    throw failures.find(({ code }) => code === "INTEGRATION_REFUSED") ?? failures[0];
  }

  async openFor(head: string): Promise<HostedPullRequest[]> {
    const query = `state=opened&source_branch=${encodeURIComponent(head)}&${PAGE}`;
    const open = await this.#api.list(z.array(MERGE_REQUEST), `${this.#url}/merge_requests?${query}`);
    return open.filter((found) => found.source_project_id === found.target_project_id).map(toHostedPullRequest);
  }

  async read(number: number): Promise<HostedPullRequest> {
    return toHostedPullRequest(await this.#read(number));
  }

  async create(head: string, fields: PullRequestFields): Promise<HostedPullRequest> {
    const body = { source_branch: head, ...requestBody(fields) };
    return toHostedPullRequest(await this.#api.request(MERGE_REQUEST, "POST", `${this.#url}/merge_requests`, body));
  }

  async update({ number }: HostedPullRequest, fields: PullRequestFields): Promise<HostedPullRequest> {
    return toHostedPullRequest(await this.#api.request(MERGE_REQUEST, "PUT", `${this.#url}/merge_requests/${number}`, requestBody(fields)));
  }

  async checks({ number, commit }: { number: number; commit: string }): Promise<PullRequestCheck[]> {
    const { sha, head_pipeline: pipeline } = await this.#read(number);
    // A pipeline for the merged result runs on a commit of its own.
    if (!pipeline || sha !== commit || (pipeline.sha !== commit && !/^refs\/merge-requests\/\d+\/(merge|train)$/.test(pipeline.ref)))
      return [];
    const url = `${this.#projects}/${pipeline.project_id}/pipelines/${pipeline.id}`;
    const jobs = [...(await this.#api.list(JOBS, `${url}/jobs?${PAGE}`)), ...(await this.#api.list(JOBS, `${url}/bridges?${PAGE}`))];
    const checks = jobs.map(({ name, status, allow_failure: isOptional, web_url: page }) =>
      toCheck(name, status === "manual" && isOptional ? "skipped" : (CHECK_STATES[status] ?? "pending"), page),
    );
    // No job explains the state of a pipeline whose configuration is invalid, or to which another service reports.
    const whole = toCheck("pipeline", CHECK_STATES[pipeline.status] ?? "pending", pipeline.web_url);
    return checks.some(({ state }) => state === whole.state) ? checks : [...checks, whole];
  }

  #read(number: number) {
    return this.#api.request(MERGE_REQUEST, "GET", `${this.#url}/merge_requests/${number}`);
  }
}

function requestBody(fields: PullRequestFields) {
  return { title: joinTitle(GITLAB_DRAFT, fields), description: withoutQuickActions(fields.body), target_branch: fields.base };
}

/**
 * Indents lines such as `/approve` by a space, which Markdown does not show. GitLab would remove them from a description, and run them with
 * the rights of the token. It ignores carriage returns when it looks for them.
 */
function withoutQuickActions(text: string): string {
  return text.replaceAll("\r", "").replace(/^\/\w+(?=\s|$)/gm, " $&");
}

function toHostedPullRequest(found: z.infer<typeof MERGE_REQUEST>): HostedPullRequest {
  return {
    number: found.iid,
    url: found.web_url,
    ...splitTitle(GITLAB_DRAFT, found.title),
    // It is `locked` while it is being merged.
    state: found.state === "merged" || found.state === "closed" ? found.state : "open",
    head: found.source_branch,
    base: found.target_branch,
    commit: found.sha ?? null,
    body: found.description ?? "",
    author: found.author?.username ?? "ghost",
    createdAt: found.created_at,
  };
}
