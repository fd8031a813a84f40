import { z } from "zod";
import type { MergeBlocker, MergeMethod, MergeStatus, PullRequestCheck } from "../../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../../core/request/gateway-error.ts";
import { safeMessage } from "../../../../core/security/error-message.ts";
import { orElse } from "../../failures.ts";
import {
  blockedBy,
  type CodeHost,
  GITLAB_DRAFT,
  type HostedCheck,
  type HostedPullRequest,
  type HostedThread,
  joinTitle,
  type MergeRequest,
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
  updated_at: z.string().nullish(),
  detailed_merge_status: z.string().nullish(),
  user: z.object({ can_merge: z.boolean() }).nullish(),
});
const COMMIT = z.object({ parent_ids: z.array(z.string()) });
const PROJECT = z.object({
  merge_method: z.string().nullish(),
  squash_option: z.string().nullish(),
  merge_trains_enabled: z.boolean().nullish(),
});
const LINE = z.object({ new_line: z.int().nullish(), old_line: z.int().nullish() });
const NOTE = z.object({
  id: z.int(),
  body: z.string(),
  author: z.object({ username: z.string(), bot: z.boolean().nullish() }).nullish(),
  system: z.boolean(),
  internal: z.boolean().nullish(),
  resolved: z.boolean().nullish(),
  position: LINE.extend({
    head_sha: z.string().nullish(),
    new_path: z.string().nullish(),
    line_range: z.object({ start: LINE }).nullish(),
  }).nullish(),
});
const DISCUSSIONS = z.array(z.object({ id: z.string(), notes: z.array(NOTE) }));
/** Accounts of access tokens and services. */
const BOT = /^(?:(?:project|group)_\d+_bot|service_account_)/;
/** By `detailed_merge_status`. */
const BLOCKERS: Readonly<Record<string, readonly [blocker: MergeBlocker | undefined, message?: string]>> = {
  mergeable: [undefined],
  draft_status: ["draft"],
  conflict: ["conflict"],
  need_rebase: ["behind", "It must be rebased on its base."],
  ci_must_pass: ["checks"],
  ci_still_running: ["checks"],
  status_checks_must_pass: ["checks"],
  not_approved: ["review"],
  requested_changes: ["review", "A reviewer has requested changes."],
  discussions_not_resolved: ["review", "All threads must be resolved."],
  unchecked: ["checking"],
  checking: ["checking"],
  preparing: ["checking"],
  approvals_syncing: ["checking"],
};
const JOBS = z.array(
  z.object({
    id: z.int().optional(),
    name: z.string(),
    status: z.string(),
    allow_failure: z.boolean().nullish(),
    web_url: z.string().nullish(),
  }),
);
const CHECK_STATES: Readonly<Record<string, PullRequestCheck["state"]>> = {
  success: "passed",
  failed: "failed",
  canceled: "failed",
  skipped: "skipped",
};
const FORK = z.object({ id: z.int(), forked_from_project: z.object({}).nullish() });
const PAGE = "per_page=100";

/** Merge requests and the jobs of their pipelines at GitLab. */
export class GitlabHost implements CodeHost {
  readonly #api: HostApi;
  readonly #projects: string;
  readonly #url: string;
  readonly #root: string;
  /** ID of the project that has the heads; see `upstream`. */
  readonly #fork: number | undefined;
  #self: z.infer<typeof FORK> | undefined;

  private constructor(api: HostApi, root: string, path: string, fork?: number) {
    this.#root = root;
    this.#fork = fork;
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

  async upstream(path: string): Promise<CodeHost | null> {
    this.#self ??= await this.#api.request(FORK, "GET", this.#url);
    // Only a web address has the relative URL root.
    const start = `${URL.parse(this.#root)?.pathname.slice(1)}/`;
    const project = path.startsWith(start) ? path.slice(start.length) : path;
    return this.#self.forked_from_project ? new GitlabHost(this.#api, this.#root, project, this.#self.id) : null;
  }

  openFor(head: string): Promise<HostedPullRequest[]> {
    return this.#list(head, "opened");
  }

  mergedFor(head: string): Promise<HostedPullRequest[]> {
    return this.#list(head, "merged");
  }

  async #list(head: string, state: "opened" | "merged"): Promise<HostedPullRequest[]> {
    const query = `state=${state}&source_branch=${encodeURIComponent(head)}&${PAGE}`;
    const listed = await this.#api.list(z.array(MERGE_REQUEST), `${this.#url}/merge_requests?${query}`);
    return listed.filter((found) => found.source_project_id === (this.#fork ?? found.target_project_id)).map(toHostedPullRequest);
  }

  async read(number: number): Promise<HostedPullRequest> {
    return toHostedPullRequest(await this.#read(number));
  }

  async create(head: string, fields: PullRequestFields): Promise<HostedPullRequest> {
    const target = this.#fork === undefined ? undefined : await this.#api.request(FORK, "GET", this.#url);
    const body = { source_branch: head, ...requestBody(fields), ...(target && { target_project_id: target.id }) };
    const source = target === undefined ? this.#url : `${this.#projects}/${this.#fork}`;
    return toHostedPullRequest(await this.#api.request(MERGE_REQUEST, "POST", `${source}/merge_requests`, body));
  }

  async update({ number }: HostedPullRequest, fields: PullRequestFields): Promise<HostedPullRequest> {
    return toHostedPullRequest(await this.#api.request(MERGE_REQUEST, "PUT", `${this.#url}/merge_requests/${number}`, requestBody(fields)));
  }

  async checks({ number, commit }: { number: number; commit: string }): Promise<HostedCheck[]> {
    const { sha, head_pipeline: pipeline } = await this.#read(number);
    if (!pipeline || sha !== commit || !(await this.#isPipelineOf(commit, pipeline))) return [];
    const project = `${this.#projects}/${pipeline.project_id}`;
    const list = (kind: string) => this.#api.list(JOBS, `${project}/pipelines/${pipeline.id}/${kind}?${PAGE}`);
    const checks = [
      ...(await list("jobs")).map((job) => ({ ...jobCheck(job), readLog: () => this.#api.log(`${project}/jobs/${job.id}/trace`) })),
      ...(await list("bridges")).map(jobCheck),
    ];
    // No job explains the state of a pipeline whose configuration is invalid, or to which another service reports.
    const whole = toCheck("pipeline", CHECK_STATES[pipeline.status] ?? "pending", pipeline.web_url);
    return checks.some(({ state }) => state === whole.state) ? checks : [...checks, whole];
  }

  async threads({ number, url }: { number: number; url: string }): Promise<HostedThread[]> {
    const discussions = await this.#api.list(DISCUSSIONS, `${this.#url}/merge_requests/${number}/discussions?${PAGE}`);
    return discussions.flatMap(({ id, notes }) => {
      // Readers of the session may not be allowed to see internal notes.
      const written = notes.filter(({ system, internal }) => !system && !internal);
      return written.slice(0, 1).map((first) => ({
        key: id,
        isResolved: first.resolved === true,
        url: `${url}#note_${first.id}`,
        ...placeOf(first),
        comments: written.map(toComment),
      }));
    });
  }

  async mergeStatus({ number }: { number: number }): Promise<MergeStatus> {
    const [found, project] = [await this.#read(number), await this.#api.request(PROJECT, "GET", this.#url)];
    const status = { methods: methodsOf(project), ...(project.merge_trains_enabled && { usesQueue: true }) };
    if (found.user?.can_merge === false) return { ...status, ...blockedBy("permission") };
    if (status.usesQueue && (await this.#isOnTrain(number))) return { ...status, ...blockedBy("queued") };
    // Versions before 15.6 lack the field, and decide at the merge.
    const reason = found.detailed_merge_status ?? "mergeable";
    return { ...status, ...blockedBy(...(BLOCKERS[reason] ?? ["other", safeMessage(`GitLab reports: ${reason.replaceAll("_", " ")}.`)])) };
  }

  async merge({ number, commit, method, usesQueue }: MergeRequest): Promise<void> {
    const body = { sha: commit, squash: method === "squash" };
    if (usesQueue) await this.#api.request(z.unknown(), "POST", `${this.#url}/merge_trains/merge_requests/${number}`, body);
    else await this.#api.request(z.unknown(), "PUT", `${this.#url}/merge_requests/${number}/merge`, body);
  }

  /** After a push, a merge request keeps its pipeline until the next one exists. That of a train or a merged result has a commit of its own. */
  async #isPipelineOf(commit: string, { sha, ref, project_id: project }: z.infer<typeof PIPELINE>): Promise<boolean> {
    const kind = /^refs\/merge-requests\/\d+\/(merge|train)$/.exec(ref)?.[1];
    if (sha === commit || kind !== "merge") return sha === commit || kind === "train";
    const merged = this.#api.request(COMMIT, "GET", `${this.#projects}/${project}/repository/commits/${encodeURIComponent(sha)}`);
    return merged.then(({ parent_ids: parents }) => parents.includes(commit), orElse(true, "NOT_FOUND", "INTEGRATION_REFUSED"));
  }

  #isOnTrain(number: number): Promise<boolean> {
    const url = `${this.#url}/merge_trains/merge_requests/${number}`;
    return this.#api.request(z.unknown(), "GET", url).then(() => true, orElse(false, "NOT_FOUND"));
  }

  #read(number: number) {
    return this.#api.request(MERGE_REQUEST, "GET", `${this.#url}/merge_requests/${number}`);
  }
}

function jobCheck({ name, status, allow_failure: isOptional, web_url: page }: z.infer<typeof JOBS>[number]): PullRequestCheck {
  const state = CHECK_STATES[status] ?? "pending";
  if (isOptional && state === "failed") return { ...toCheck(name, "skipped", page), optional: true };
  return toCheck(name, isOptional && status === "manual" ? "skipped" : state, page);
}

function toComment({ author, body }: z.infer<typeof NOTE>): HostedThread["comments"][number] {
  const name = author?.username ?? "ghost";
  return { author: name, body, ...((author?.bot || BOT.test(name)) && { isBot: true }) };
}

function placeOf({ position }: z.infer<typeof NOTE>): Pick<HostedThread, "path" | "lines"> {
  if (!position?.new_path) return {};
  const side = position.new_line ? "new" : "old";
  const [line, startLine] = [position[`${side}_line`], position.line_range?.start[`${side}_line`]];
  return { path: position.new_path, lines: line ? { side, line, startLine, commit: position.head_sha } : undefined };
}

/** A project has one method, and squashing is an option of it. */
function methodsOf({ merge_method: method, squash_option: squash }: z.infer<typeof PROJECT>): MergeMethod[] {
  const plain = method === "ff" ? "fastForward" : "merge";
  if (squash === "never") return [plain];
  if (squash === "always") return ["squash"];
  return squash === "default_on" ? ["squash", plain] : [plain, "squash"];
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
    revision: `${found.updated_at} ${found.detailed_merge_status}`,
  };
}
