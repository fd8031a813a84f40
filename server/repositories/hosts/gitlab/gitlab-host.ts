import { z } from "zod";
import type { MergeMethod, MergeStatus } from "../../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { safeMessage } from "../../../core/security/error-message.ts";
import { orElse } from "../../failures.ts";
import {
  type CodeHost,
  failedNames,
  GITLAB_DRAFT,
  type HostedChecks,
  type HostedPullRequest,
  type HostedThread,
  joinTitle,
  type MergeRequest,
  type PullRequestFields,
  splitTitle,
} from "../code-host.ts";
import type { HostApi } from "../host-api.ts";
import { type Blocked, blockedBy, CHANGES_REQUESTED, OPEN_THREADS } from "../merge-blockers.ts";
import { PIPELINE, pipelineChecks } from "./gitlab-pipelines.ts";

const MERGE_REQUEST = z.object({
  iid: z.int().positive(),
  web_url: z.url({ protocol: /^https?$/ }),
  title: z.string(),
  description: z.string().nullish(),
  state: z.string(),
  source_branch: z.string(),
  target_branch: z.string(),
  source_project_id: z.int().nullish(),
  sha: z.string().nullish(),
  author: z.object({ username: z.string() }).nullish(),
  created_at: z.string(),
  head_pipeline: PIPELINE.nullish(),
  updated_at: z.string().nullish(),
  detailed_merge_status: z.string().nullish(),
  /** True with any kind of automatic merge. */
  merge_when_pipeline_succeeds: z.boolean().nullish(),
  user: z.object({ can_merge: z.boolean() }).nullish(),
});
const COMMIT = z.object({ parent_ids: z.array(z.string()) });
const PROJECT = z.object({
  id: z.int(),
  path_with_namespace: z.string(),
  forked_from_project: z.object({}).nullish(),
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
  created_at: z.string(),
  resolvable: z.boolean().nullish(),
  resolved: z.boolean().nullish(),
  position: LINE.extend({
    head_sha: z.string().nullish(),
    new_path: z.string().nullish(),
    /** GitLab returns it as its author has sent it, possibly without a start. */
    line_range: z.object({ start: LINE }).nullish().catch(null),
  }).nullish(),
});
const DISCUSSIONS = z.array(z.object({ id: z.string(), notes: z.array(NOTE) }));
const USER = z.object({ id: z.int(), username: z.string() });
const MEMBER = z.object({ access_level: z.int(), state: z.string() });
/** Lowest access level that can push. */
const DEVELOPER = 30;
const REVIEWERS = z.array(z.object({ user: USER, state: z.string() }));
const BRANCH = z.object({ commit: z.object({ id: z.string() }) });
/** The REST API has neither of these two operations. */
const REVIEW_AGAIN = `mutation($path: ID!, $iid: String!, $user: UserID!) {
  mergeRequestReviewerRereview(input: { projectPath: $path, iid: $iid, userId: $user }) { errors } }`;
const READ_STRATEGIES = `query($path: ID!, $iid: String!) {
  project(fullPath: $path) { mergeRequest(iid: $iid) { availableAutoMergeStrategies } } }`;
/** A failure has the status 200 too. A mutation has further errors in its result. */
const GRAPHQL_RESPONSE = z.object({
  data: z.record(z.string(), z.looseObject({ errors: z.array(z.string()).optional() }).nullable()).nullish(),
  errors: z.array(z.object({ message: z.string() })).nullish(),
});
const HAS_STRATEGY = z.object({
  project: z.object({ mergeRequest: z.object({ availableAutoMergeStrategies: z.array(z.string()).min(1) }) }),
});
/** System notes, which GitLab does not translate. */
const APPROVAL = "approved this merge request";
const REVIEW_NOTES = [APPROVAL, "unapproved this merge request", "requested changes"];
/** Accounts of access tokens and services. */
const BOT = /^(?:(?:project|group)_\d+_bot|service_account_)/;
/** By `detailed_merge_status`. */
const BLOCKERS: Readonly<Record<string, Blocked>> = {
  mergeable: {},
  draft_status: blockedBy("draft"),
  conflict: blockedBy("conflict"),
  need_rebase: blockedBy("behind", "It must be rebased on its base."),
  ci_must_pass: blockedBy("checks", "Its pipeline must succeed."),
  ci_still_running: blockedBy("checks", "Its pipeline is still running."),
  status_checks_must_pass: blockedBy("checks", "All external status checks must pass."),
  security_policy_pipeline_check: blockedBy("checks", "A security policy requires all pipelines of the commit to succeed."),
  not_approved: blockedBy("review"),
  requested_changes: CHANGES_REQUESTED,
  discussions_not_resolved: OPEN_THREADS,
  unchecked: blockedBy("checking"),
  checking: blockedBy("checking"),
  preparing: blockedBy("checking"),
  approvals_syncing: blockedBy("checking"),
  commits_status: blockedBy("other", "Its branch is missing or has no commits."),
  jira_association_missing: blockedBy("other", "Its title or description must name a Jira issue."),
  merge_request_blocked: blockedBy("other", "Another merge request must be merged first."),
  merge_time: blockedBy("other", "It is scheduled to be merged later."),
  security_policy_violations: blockedBy("other", "It violates a security policy."),
  locked_paths: blockedBy("other", "It changes paths that somebody else has locked."),
  locked_lfs_files: blockedBy("other", "It changes LFS files that somebody else has locked."),
  title_regex: blockedBy("other", "Its title does not match the pattern that the project requires."),
  not_open: blockedBy("other", "It is not open."),
};
const PAGE = "per_page=100";

/** Merge requests and the jobs of their pipelines at GitLab. */
export class GitlabHost implements CodeHost {
  readonly #api: HostApi;
  readonly #projects: string;
  readonly #url: string;
  readonly #root: string;
  /** Path by which the project was found. It may be a former one. */
  readonly #path: string;
  readonly #project: z.infer<typeof PROJECT>;
  /** ID of the project that has the heads; see `upstream`. */
  readonly #source: number;

  private constructor(api: HostApi, root: string, path: string, project: z.infer<typeof PROJECT>, source = project.id) {
    this.#root = root;
    this.#path = path;
    this.#project = project;
    this.#source = source;
    this.#api = api;
    this.#projects = `${root}/api/v4/projects`;
    // The former path of a moved project only serves reads. Its ID stays.
    this.#url = `${this.#projects}/${project.id}`;
  }

  static async #at(api: HostApi, root: string, path: string, source?: number): Promise<GitlabHost> {
    const project = await api.request(PROJECT, "GET", `${root}/api/v4/projects/${encodeURIComponent(path)}`);
    return new GitlabHost(api, root, path, project, source);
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
      try {
        return await GitlabHost.#at(api, [origin, ...segments.slice(0, split)].join("/"), segments.slice(split).join("/"));
      } catch (error) {
        if (!(error instanceof GatewayError) || error.data.retryAfterMs !== undefined) throw error;
        failures.push(error);
      }
    }
    throw failures.find(({ code }) => code === "INTEGRATION_REFUSED") ?? failures[0];
  }

  reopen(): Promise<CodeHost> {
    return GitlabHost.#at(this.#api, this.#root, this.#path);
  }

  async upstream(path: string): Promise<CodeHost | null> {
    // Only a web address has the relative URL root.
    const start = `${URL.parse(this.#root)?.pathname.slice(1)}/`;
    const project = path.startsWith(start) ? path.slice(start.length) : path;
    return this.#project.forked_from_project ? GitlabHost.#at(this.#api, this.#root, project, this.#project.id) : null;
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
    return listed.filter((found) => found.source_project_id === this.#source).map(toHostedPullRequest);
  }

  async read(number: number): Promise<HostedPullRequest> {
    return toHostedPullRequest(await this.#read(number));
  }

  async create(head: string, fields: PullRequestFields): Promise<HostedPullRequest> {
    const body = { source_branch: head, ...requestBody(fields), target_project_id: this.#project.id };
    return toHostedPullRequest(await this.#api.request(MERGE_REQUEST, "POST", `${this.#projects}/${this.#source}/merge_requests`, body));
  }

  async update({ number }: HostedPullRequest, fields: PullRequestFields): Promise<HostedPullRequest> {
    return toHostedPullRequest(await this.#api.request(MERGE_REQUEST, "PUT", `${this.#url}/merge_requests/${number}`, requestBody(fields)));
  }

  async checks({ number, commit }: { number: number; commit: string }): Promise<HostedChecks> {
    const { sha, head_pipeline: pipeline } = await this.#read(number);
    // The field is null without a pipeline, and absent without the permission.
    if (pipeline === undefined) return { checks: [], problem: "The token may not read the pipelines of this project." };
    if (pipeline === null || sha !== commit || !(await this.#isPipelineOf(commit, pipeline))) return { checks: [] };
    return pipelineChecks(this.#api, this.#projects, pipeline);
  }

  async failedOnBranch(branch: string, commit: string): Promise<string[]> {
    const url = `${this.#url}/pipelines?ref=${encodeURIComponent(branch)}&sha=${commit}&${PAGE}`;
    const newestFirst = await this.#api.list(z.array(PIPELINE.extend({ source: z.string() })), url);
    // Scheduled and manual pipelines can have other jobs and variables.
    const pipeline = newestFirst.find(({ source }) => source === "push" || source === "external");
    return pipeline === undefined ? [] : failedNames(await pipelineChecks(this.#api, this.#projects, pipeline));
  }

  rerun(key: string): Promise<void> {
    return this.#api.change("POST", `${this.#projects}/${key}/retry`);
  }

  async threads({ number, url }: { number: number; url: string }): Promise<HostedThread[]> {
    const discussions = await this.#discussions(number);
    const reviews = discussions.flatMap(({ notes }) => notes).filter(({ system, body }) => system && REVIEW_NOTES.includes(body));
    const approvals = [...new Map(reviews.map((note) => [note.author?.username, note])).values()].filter(({ body }) => body === APPROVAL);
    return discussions.flatMap(({ id, notes }) => {
      // Readers of the session may not be allowed to see internal notes.
      const written = notes.filter((note) => approvals.includes(note) || !(note.system || note.internal));
      return written.slice(0, 1).map((first) => ({
        key: id,
        isResolved: first.resolved === true,
        resolveKey: first.resolvable ? id : undefined,
        review: first.system ? ("approved" as const) : undefined,
        url: `${url}#note_${first.id}`,
        ...placeOf(first),
        comments: written.map(toComment),
      }));
    });
  }

  async canWrite(account: string): Promise<boolean> {
    const [user] = await this.#usersNamed(account);
    const member = user && (await this.#api.request(MEMBER, "GET", `${this.#url}/members/all/${user.id}`).catch(orElse(null, "NOT_FOUND")));
    return member?.state === "active" && member.access_level >= DEVELOPER;
  }

  reply(number: number, { resolveKey: key }: HostedThread, body: string): Promise<void> {
    // A reply would turn a single comment into an open thread, which can block the merge.
    const notes = key === undefined ? "notes" : `discussions/${key}/notes`;
    return this.#api.change("POST", `${this.#url}/merge_requests/${number}/${notes}`, { body: withoutQuickActions(body) });
  }

  resolve(number: number, key: string): Promise<void> {
    return this.#api.change("PUT", `${this.#url}/merge_requests/${number}/discussions/${key}`, { resolved: true });
  }

  async requestReview(number: number, reviewers: readonly string[]): Promise<void> {
    const asked = await Promise.all(reviewers.map((name) => this.#userId(name)));
    const current = (await this.#reviewers(number)).map(({ user }) => user.id);
    await this.#api.change("PUT", `${this.#url}/merge_requests/${number}`, { reviewer_ids: [...new Set([...current, ...asked])] });
    for (const id of current.filter((each) => asked.includes(each)))
      await this.#graphql(REVIEW_AGAIN, number, { user: `gid://gitlab/User/${id}` });
  }

  async mergeStatus({ number }: { number: number }): Promise<MergeStatus> {
    const found = await this.#read(number);
    const awaited = (await this.#reviewers(number)).filter(({ state }) => state === "unreviewed" || state === "review_started");
    const status = {
      methods: methodsOf(this.#project),
      ...(this.#project.merge_trains_enabled && { usesQueue: true }),
      ...(awaited.length > 0 && { requestedReviewers: awaited.map(({ user }) => user.username) }),
    };
    if (status.usesQueue && (await this.#isOnTrain(number))) return { ...status, ...blockedBy("queued") };
    const enabled = found.merge_when_pipeline_succeeds && ({ autoMerge: "enabled" } as const);
    if (found.user?.can_merge === false) return { ...status, ...blockedBy("permission"), ...enabled };
    // Versions before 15.6 lack the field, and decide at the merge.
    const reason = found.detailed_merge_status ?? "mergeable";
    return {
      ...status,
      ...(BLOCKERS[reason] ?? blockedBy("other", safeMessage(`GitLab reports: ${reason.replaceAll("_", " ")}.`))),
      ...(enabled || (await this.#autoMerge(found))),
      ...(status.usesQueue && removalFromTrain(await this.#discussions(number))),
    };
  }

  merge(request: MergeRequest): Promise<void> {
    return this.#merge(request, {});
  }

  enableAutoMerge(request: MergeRequest): Promise<void> {
    // Versions before 17.11 ignore `auto_merge`.
    return this.#merge(request, {
      auto_merge: true,
      [request.usesQueue ? "when_pipeline_succeeds" : "merge_when_pipeline_succeeds"]: true,
    });
  }

  async hasAutoMerge(number: number): Promise<boolean> {
    return (await this.#read(number)).merge_when_pipeline_succeeds === true;
  }

  cancelAutoMerge(number: number): Promise<void> {
    return this.#api.change("POST", `${this.#url}/merge_requests/${number}/cancel_merge_when_pipeline_succeeds`);
  }

  async leaveQueue(number: number): Promise<void> {
    // GitLab treats a merge train as a kind of automatic merge.
    if (this.#project.merge_trains_enabled && (await this.#isOnTrain(number))) await this.cancelAutoMerge(number);
  }

  branchCommit(branch: string): Promise<string | null> {
    return this.#api.request(BRANCH, "GET", this.#branchUrl(branch)).then(({ commit }) => commit.id, orElse(null, "NOT_FOUND"));
  }

  async basedOn(branch: string): Promise<HostedPullRequest[]> {
    const url = `${this.#projects}/${this.#source}/merge_requests?state=opened&target_branch=${encodeURIComponent(branch)}`;
    // A fork can have merge requests turned off.
    const open = await this.#api.request(z.array(MERGE_REQUEST), "GET", url).catch(orElse([], "INTEGRATION_REFUSED"));
    return open.map(toHostedPullRequest);
  }

  deleteBranch(branch: string): Promise<void> {
    return this.#api.change("DELETE", this.#branchUrl(branch));
  }

  #branchUrl(branch: string): string {
    return `${this.#projects}/${this.#source}/repository/branches/${encodeURIComponent(branch)}`;
  }

  #merge({ number, commit, method, usesQueue }: MergeRequest, options: object): Promise<void> {
    const body = { sha: commit, squash: method === "squash", ...options };
    if (usesQueue) return this.#api.change("POST", `${this.#url}/merge_trains/merge_requests/${number}`, body);
    return this.#api.change("PUT", `${this.#url}/merge_requests/${number}/merge`, body);
  }

  /** Asks GitLab, because the rules that an automatic merge can wait for depend on its version. */
  async #autoMerge(found: z.infer<typeof MERGE_REQUEST>): Promise<Pick<MergeStatus, "autoMerge">> {
    if (found.detailed_merge_status === "mergeable") return {};
    const data = await this.#graphql(READ_STRATEGIES, found.iid).catch(orElse(null));
    return HAS_STRATEGY.safeParse(data).success ? { autoMerge: "available" } : {};
  }

  /** Runs an operation on a merge request. It needs the current path of the project. */
  async #graphql(query: string, number: number, more: object = {}): Promise<unknown> {
    const body = { query, variables: { path: this.#project.path_with_namespace, iid: String(number), ...more } };
    const { data, errors } = await this.#api.request(GRAPHQL_RESPONSE, "POST", `${this.#root}/api/graphql`, body);
    const reason = errors?.[0]?.message ?? Object.values(data ?? {})[0]?.errors?.[0];
    if (reason !== undefined) throw this.#api.invalid(reason);
    return data;
  }

  #usersNamed(name: string): Promise<z.infer<typeof USER>[]> {
    return this.#api.request(z.array(USER), "GET", `${this.#root}/api/v4/users?username=${encodeURIComponent(name)}`);
  }

  async #userId(name: string): Promise<number> {
    const [user] = await this.#usersNamed(name);
    if (user === undefined) throw invalidField("/reviewers", "must be names of users", `GitLab has no user ${name}.`);
    return user.id;
  }

  #reviewers(number: number): Promise<z.infer<typeof REVIEWERS>> {
    return this.#api.list(REVIEWERS, `${this.#url}/merge_requests/${number}/reviewers?${PAGE}`);
  }

  #discussions(number: number): Promise<z.infer<typeof DISCUSSIONS>> {
    return this.#api.list(DISCUSSIONS, `${this.#url}/merge_requests/${number}/discussions?${PAGE}`);
  }

  /** After a push, a merge request keeps its pipeline until the next one exists. That of a train or a merged result has its own commit. */
  async #isPipelineOf(commit: string, { sha, ref, project_id: project }: z.infer<typeof PIPELINE>): Promise<boolean> {
    const kind = /^refs\/merge-requests\/\d+\/(merge|train)$/.exec(ref)?.[1];
    if (sha === commit || kind !== "merge") return sha === commit || kind === "train";
    const merged = this.#api.request(COMMIT, "GET", `${this.#projects}/${project}/repository/commits/${encodeURIComponent(sha)}`);
    return merged.then(({ parent_ids: parents }) => parents.includes(commit), orElse(true, "NOT_FOUND", "INTEGRATION_REFUSED"));
  }

  #isOnTrain(number: number): Promise<boolean> {
    const url = `${this.#url}/merge_trains/merge_requests/${number}`;
    return this.#api.request(z.object({ status: z.string() }), "GET", url).then(() => true, orElse(false, "NOT_FOUND"));
  }

  #read(number: number) {
    return this.#api.request(MERGE_REQUEST, "GET", `${this.#url}/merge_requests/${number}`);
  }
}

/** Finds a removal from the merge train since the last push. Only a system note has its reason. */
function removalFromTrain(discussions: z.infer<typeof DISCUSSIONS>): Pick<MergeStatus, "removedFromQueue"> {
  const last = discussions.flatMap(({ notes }) => notes).findLast(({ system, body }) => system && /merge train|^added \d+ /.test(body));
  const [removal, reason = ""] = /^removed this merge request from the merge train(.*)/.exec(last?.body ?? "") ?? [];
  if (removal === undefined || reason.includes("source branch was updated")) return {};
  return { removedFromQueue: safeMessage(`It was removed from the merge train${reason.replace(/\.$/, "")}.`) };
}

function toComment({ author, body, system, created_at: createdAt }: z.infer<typeof NOTE>): HostedThread["comments"][number] {
  const name = author?.username ?? "ghost";
  return { author: name, body: system ? "" : body, createdAt, ...((author?.bot || BOT.test(name)) && { isBot: true }) };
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
 * Indents lines such as `/approve` by a space, which Markdown does not show. GitLab would remove them from a description or a note, and run them with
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
