import { z } from "zod";
import type { MergeMethod, MergeStatus, PullRequestCheck, SessionPullRequest } from "../../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { orElse } from "../../failures.ts";
import {
  type CodeHost,
  failedNames,
  GITEA_DRAFT,
  type HostedCheck,
  type HostedChecks,
  type HostedPullRequest,
  type HostedThread,
  joinTitle,
  lastLineOf,
  MAX_PAGES,
  type MergeRequest,
  type PullRequestFields,
  splitTitle,
  toCheck,
} from "../code-host.ts";
import type { HostApi } from "../host-api.ts";
import { type Blocked, blockedBy } from "../merge-blockers.ts";
import { hasWriteAccess } from "./gitea-access.ts";
import { HIDDEN_RULES, likelyRule, PROTECTION, revealedRules, unmetRule } from "./gitea-rules.ts";

const BRANCH = z.object({ ref: z.string(), label: z.string(), sha: z.string(), repo_id: z.number() });
const FORK = z.object({ id: z.number(), full_name: z.string(), fork: z.boolean(), owner: z.object({ login: z.string() }) });
const USER = z.object({ id: z.int().optional(), login: z.string() }).nullish();
const PULL_REQUEST = z.object({
  number: z.int().positive(),
  html_url: z.url({ protocol: /^https?$/ }),
  title: z.string(),
  body: z.string().nullish(),
  state: z.string(),
  merged: z.boolean(),
  draft: z.boolean().optional(),
  head: BRANCH,
  base: BRANCH.extend({ repo: z.object({ owner: USER }).nullish() }),
  user: USER,
  created_at: z.string(),
  updated_at: z.string().nullish(),
  mergeable: z.boolean().optional(),
  merge_base: z.string().optional(),
});
const COMMENT = z.object({ id: z.int(), user: USER, body: z.string(), html_url: z.string(), created_at: z.string() });
const REVIEWS = z.array(
  COMMENT.omit({ created_at: true }).extend({
    state: z.string(),
    official: z.boolean(),
    dismissed: z.boolean(),
    stale: z.boolean(),
    comments_count: z.int(),
    commit_id: z.string(),
    submitted_at: z.string(),
    team: z.object({ name: z.string() }).nullish(),
  }),
);
const LINE_COMMENTS = z.array(
  COMMENT.extend({ resolver: USER, path: z.string(), diff_hunk: z.string(), position: z.int(), original_position: z.int() }),
);
const REPOSITORY = z.looseObject({ default_merge_style: z.string().optional() });
const TIMELINE = z.array(z.object({ type: z.string() }).nullable()).nullable();
const TIP = z.object({ commit: z.object({ id: z.string() }) });
const REFS = z.array(z.object({ ref: z.string(), object: z.object({ sha: z.string() }) }));
const PAGES = z.array(z.object({ id: z.int(), html_url: z.string() }));
/** Styles of merging, with the setting of the repository that permits each. */
const STYLES: readonly { readonly style: string; readonly method: MergeMethod; readonly setting: string }[] = [
  { style: "merge", method: "merge", setting: "allow_merge_commits" },
  { style: "squash", method: "squash", setting: "allow_squash_merge" },
  { style: "rebase", method: "rebase", setting: "allow_rebase" },
  { style: "rebase-merge", method: "rebase", setting: "allow_rebase_explicit" },
  { style: "fast-forward-only", method: "fastForward", setting: "allow_fast_forward_only_merge" },
];
const REVIEW_RESULTS: Readonly<Record<string, HostedThread["review"]>> = { APPROVED: "approved", REQUEST_CHANGES: "changesRequested" };
/** Time that Gitea may take to look for conflicts, in ms. */
const CHECK_MS = 30_000;
/** Time for which a rule counts that only a rejected merge has revealed, in ms. */
const REVEALED_MS = 300_000;
/** First releases whose API has an operation. 26 stands for 1.26. */
const RELEASES = { resolve: 26, rerun: 26, reply: 27 };
/** End of the URL of a job's page, with that of its run. The numbers are not the IDs that the API takes. */
const JOB_PAGE = /(\/actions\/runs\/\d+)\/jobs\/\d+$/;
/** ID of the account as which Actions write. */
const ACTIONS_USER = -2;
const STATUSES = z.array(
  z.object({
    id: z.number(),
    context: z.string(),
    status: z.string(),
    target_url: z.string().nullish(),
    description: z.string().nullish(),
  }),
);
const CHECK_STATES: Readonly<Record<string, PullRequestCheck["state"]>> = {
  success: "passed",
  error: "failed",
  failure: "failed",
  warning: "failed",
  skipped: "skipped",
};
/** The default of `MAX_RESPONSE_ITEMS`. */
const PAGE = "limit=50";
/** Number of empty pages in a row that count as the end of a timeline. */
const EMPTY_PAGES_AT_END = 2;

/** Pull requests, reviews, commit statuses and logs of Actions at Gitea and Forgejo. */
export class GiteaHost implements CodeHost {
  readonly #api: HostApi;
  readonly #root: string;
  readonly #url: string;
  /** URL of the repository that has the heads. */
  readonly #headsUrl: string;
  readonly #fork: z.infer<typeof FORK> | undefined;
  #self: z.infer<typeof FORK> | undefined;
  #version: string | undefined;
  /** The last merge that Gitea has rejected. */
  #rejection: { readonly number: number; readonly message: string; readonly until: number } | undefined;

  /** @param root URL of the installation @param path `OWNER/NAME` @param fork see `upstream` */
  constructor(api: HostApi, root: string, path: string, fork?: z.infer<typeof FORK>) {
    this.#fork = fork;
    this.#api = api;
    this.#root = root;
    this.#url = `${root}/api/v1/repos/${path}`;
    this.#headsUrl = `${root}/api/v1/repos/${fork?.full_name ?? path}`;
  }

  async upstream(path: string): Promise<CodeHost | null> {
    this.#self ??= await this.#api.request(FORK, "GET", this.#url);
    return this.#self.fork ? new GiteaHost(this.#api, this.#root, path.split("/").slice(-2).join("/"), this.#self) : null;
  }

  async openFor(head: string): Promise<HostedPullRequest[]> {
    // The list has no filter for the head. A push counts as an update.
    const open = await this.#api.list(z.array(PULL_REQUEST), `${this.#url}/pulls?state=open&sort=recentupdate&${PAGE}`);
    return this.#ofBranch(open, head);
  }

  async mergedFor(head: string): Promise<HostedPullRequest[]> {
    const closed = await this.#api.request(z.array(PULL_REQUEST), "GET", `${this.#url}/pulls?state=closed&sort=recentupdate&${PAGE}`);
    const merged = this.#ofBranch(closed, head).filter(({ state }) => state === "merged");
    return Promise.all(merged.map((each) => this.#withMergedCommit(each)));
  }

  /** Gitea reports the current tip of the branch even after the merge. Only the ref of the pull request stays at the merged commit. */
  async #withMergedCommit(merged: HostedPullRequest): Promise<HostedPullRequest> {
    const name = `refs/pull/${merged.number}/head`;
    const refs = await this.#api.request(REFS, "GET", `${this.#url}/git/${name}`).catch(orElse([], "NOT_FOUND"));
    return { ...merged, commit: refs.find(({ ref }) => ref === name)?.object.sha ?? null };
  }

  #ofBranch(listed: z.infer<typeof PULL_REQUEST>[], head: string): HostedPullRequest[] {
    return listed
      .filter((found) => found.head.label === head && found.head.repo_id === (this.#fork?.id ?? found.base.repo_id))
      .map(toHostedPullRequest);
  }

  async read(number: number): Promise<HostedPullRequest> {
    const found = toHostedPullRequest(await this.#api.request(PULL_REQUEST, "GET", `${this.#url}/pulls/${number}`));
    return found.state === "merged" ? this.#withMergedCommit(found) : found;
  }

  async create(branch: string, fields: PullRequestFields): Promise<HostedPullRequest> {
    const head = this.#fork === undefined ? branch : `${this.#fork.owner.login}:${branch}`;
    return toHostedPullRequest(await this.#api.request(PULL_REQUEST, "POST", `${this.#url}/pulls`, { head, ...requestBody(fields) }));
  }

  async update({ number }: HostedPullRequest, fields: PullRequestFields): Promise<HostedPullRequest> {
    await this.#api.request(PULL_REQUEST, "PATCH", `${this.#url}/pulls/${number}`, requestBody(fields));
    return this.read(number);
  }

  async checks({ commit }: { commit: string }): Promise<HostedChecks> {
    const reports = await this.#api.list(STATUSES, `${this.#url}/statuses/${commit}?${PAGE}`);
    // The list has every report of a context. The newest one counts.
    const newest = new Map(reports.sort((one, other) => one.id - other.id).map((report) => [report.context, report]));
    const checks: HostedCheck[] = [];
    for (const { context, status, target_url: url, description } of newest.values()) {
      const run = JOB_PAGE.exec(url ?? "")?.[1];
      const isFailedJob = run !== undefined && CHECK_STATES[status] === "failed";
      // Actions report a cancellation as a failure, and their links are paths.
      const cancelled = isFailedJob && /^(has been )?cancell?ed/i.test(description ?? "");
      const page = url?.startsWith("/") ? new URL(this.#root).origin + url : url;
      checks.push({
        ...toCheck(context, cancelled ? "cancelled" : (CHECK_STATES[status] ?? "pending"), page),
        description,
        rerunKey: isFailedJob && (await this.#has("rerun")) ? `${commit} ${run}` : undefined,
        readLog: () => this.#log(commit, url ?? ""),
      });
    }
    return { checks };
  }

  async failedOnBranch(_branch: string, commit: string): Promise<string[]> {
    // Actions append the event to a job's name. A pull request has the jobs of both events.
    const names = failedNames(await this.checks({ commit }));
    return [...new Set(names.flatMap((name) => [name, name.replace(/ \(push\)$/, " (pull_request)")]))];
  }

  async rerun(key: string): Promise<void> {
    const [commit = "", page = ""] = key.split(" ");
    const run = await this.#runUrl(commit, page);
    if (run === null) throw new GatewayError("NOT_FOUND", "Gitea no longer has the run of this check.");
    await this.#api.change("POST", `${run}/rerun-failed-jobs`);
  }

  async threads({ number }: { number: number }): Promise<HostedThread[]> {
    const reviews = (await this.#reviews(number)).filter(({ state }) => state !== "PENDING" && state !== "REQUEST_REVIEW");
    // Neither kind of comments has pages.
    const general = await this.#api.request(z.array(COMMENT), "GET", `${this.#url}/issues/${number}/comments`);
    const onLines = await this.#lineComments(number, reviews);
    const canResolve = onLines.length > 0 && (await this.#has("resolve"));
    // A reply is another comment on the same line. It can belong to any review.
    const groups = Map.groupBy(onLines, ({ path, position, original_position: old }) => `${position} ${old} ${path}`);
    return [
      ...reviews.map((each) => ({
        ...toThread("review", { ...each, created_at: each.submitted_at }),
        isResolved: each.dismissed,
        review: REVIEW_RESULTS[each.state],
      })),
      ...[...groups.values()].flatMap((group) => toLineThreads(group, canResolve)),
      ...general.map((each) => toThread("comment", each)),
    ];
  }

  canWrite(account: string): Promise<boolean> {
    return hasWriteAccess(this.#api, this.#root, this.#url, account);
  }

  async reply(number: number, { key, resolveKey, path, lines, url }: HostedThread, body: string): Promise<void> {
    const pull = `${this.#url}/pulls/${number}`;
    if (resolveKey !== undefined && (await this.#has("reply")))
      return this.#api.change("POST", `${pull}/comments/${resolveKey}/replies`, { body });
    if (lines !== undefined && (await this.#canReplyByReview(number, key))) {
      const comments = [{ path, body, [`${lines.side}_position`]: lines.line }];
      return this.#api.change("POST", `${pull}/reviews`, { event: "COMMENT", comments });
    }
    return this.#api.change("POST", `${this.#url}/issues/${number}/comments`, { body: lines ? `In reply to ${url}\n\n${body}` : body });
  }

  resolve(_number: number, key: string): Promise<void> {
    return this.#api.change("POST", `${this.#url}/pulls/comments/${key}/resolve`);
  }

  async requestReview(number: number, reviewers: readonly string[]): Promise<void> {
    const body = {
      reviewers: reviewers.filter((name) => !name.includes("/")),
      team_reviewers: reviewers.flatMap((name) => name.split("/").slice(1)),
    };
    const result = await this.#api
      .change("POST", `${this.#url}/pulls/${number}/requested_reviewers`, body)
      .catch(orElse(null, "NOT_FOUND"));
    if (result === null) throw invalidField("/reviewers", "must be users or teams", `Gitea has no user or team ${reviewers.join(" or ")}.`);
  }

  async mergeStatus({ number, checks }: Pick<SessionPullRequest, "number" | "checks">): Promise<MergeStatus> {
    const found = await this.#api.request(PULL_REQUEST, "GET", `${this.#url}/pulls/${number}`);
    const methods = [...new Set((await this.#styles()).map(({ method }) => method))];
    const reviews = await this.#reviews(number);
    const requestedReviewers = awaitedReviewers(reviews, found.base.repo?.owner?.login);
    const isScheduled = await this.hasAutoMerge(number).catch(orElse(null, "NOT_FOUND", "INTEGRATION_REFUSED"));
    const status = {
      methods,
      ...(await this.#blocker(found, checks, reviews, isScheduled === true)),
      ...(requestedReviewers.length > 0 && { requestedReviewers }),
    };
    if (isScheduled) return { ...status, autoMerge: "enabled" };
    return isScheduled === false && (status.blocker === "checks" || status.blocker === "review")
      ? { ...status, autoMerge: "available" }
      : status;
  }

  merge(request: MergeRequest): Promise<void> {
    return this.#merge(request, {}).catch((error: unknown) => {
      if (error instanceof GatewayError)
        this.#rejection = { number: request.number, message: error.message, until: Date.now() + REVEALED_MS };
      throw error;
    });
  }

  async enableAutoMerge(request: MergeRequest): Promise<void> {
    // Gitea compares the commit only if it merges at once.
    if ((await this.read(request.number)).commit !== request.commit)
      throw invalidField("/commit", "must be the newest commit", "The pull request has a newer commit.");
    return this.#merge(request, { merge_when_checks_succeed: true });
  }

  /**
   * Reads the timeline, because the pull request has no field for it. Its pages do not show whether more follow. Gitea removes the comments
   * on lines from each page, so a large review can leave one empty.
   */
  async hasAutoMerge(number: number): Promise<boolean> {
    let last: string | undefined;
    for (let page = 1, empty = 0; empty < EMPTY_PAGES_AT_END; page++) {
      if (page > MAX_PAGES) throw new GatewayError("INTEGRATION_REFUSED", "The pull request has too many events to read them all.");
      const events = await this.#api.request(TIMELINE, "GET", `${this.#url}/issues/${number}/timeline?${PAGE}&page=${page}`);
      last = events?.findLast((event) => event?.type.endsWith("_scheduled_merge"))?.type ?? last;
      empty = events?.length ? 0 : empty + 1;
    }
    return last === "pull_scheduled_merge";
  }

  cancelAutoMerge(number: number): Promise<void> {
    return this.#api.change("DELETE", `${this.#url}/pulls/${number}/merge`);
  }

  async leaveQueue(): Promise<void> {
    // Gitea has no merge queue.
  }

  branchCommit(branch: string): Promise<string | null> {
    return this.#api.request(TIP, "GET", this.#branchUrl(branch)).then(({ commit }) => commit.id, orElse(null, "NOT_FOUND"));
  }

  async basedOn(branch: string): Promise<HostedPullRequest[]> {
    // Older versions ignore the filter.
    const url = `${this.#headsUrl}/pulls?state=open&base_branch=${encodeURIComponent(branch)}&${PAGE}`;
    // A fork can have pull requests turned off.
    const open = await this.#api.list(z.array(PULL_REQUEST), url).catch(orElse([], "NOT_FOUND"));
    return open.map(toHostedPullRequest).filter(({ base }) => base === branch);
  }

  deleteBranch(branch: string): Promise<void> {
    return this.#api.change("DELETE", this.#branchUrl(branch));
  }

  #branchUrl(branch: string): string {
    return `${this.#headsUrl}/branches/${encodeURIComponent(branch)}`;
  }

  async #merge({ number, commit, method }: MergeRequest, options: object): Promise<void> {
    const style = (await this.#styles()).find((each) => each.method === method)?.style;
    await this.#api.change("POST", `${this.#url}/pulls/${number}/merge`, { Do: style, head_commit_id: commit, ...options });
  }

  async #blocker(
    found: z.infer<typeof PULL_REQUEST>,
    checks: readonly PullRequestCheck[],
    reviews: z.infer<typeof REVIEWS>,
    isScheduled: boolean,
  ): Promise<Blocked> {
    if (toHostedPullRequest(found).draft) return blockedBy("draft");
    const isBehind = found.merge_base !== found.base.sha;
    // It is also false while Gitea checks, as after a push. A branch that contains its base cannot conflict.
    const isRecent = Math.abs(Date.now() - Date.parse(found.updated_at ?? "")) < CHECK_MS;
    if (found.mergeable === false) return blockedBy(isRecent || !isBehind ? "checking" : "conflict");
    const rules = await this.#api.request(PROTECTION, "GET", `${this.#url}/branches/${encodeURIComponent(found.base.label)}`);
    const name = rules.effective_branch_protection_name;
    const hidden = name
      ? await this.#api.request(HIDDEN_RULES, "GET", `${this.#url}/branch_protections/${encodeURIComponent(name)}`)
      : revealedRules(this.#rejection?.number === found.number && this.#rejection.until > Date.now() ? this.#rejection.message : "");
    const candidate = { checks, reviews, isBehind };
    const unmet = unmetRule({ ...rules, ...hidden }, candidate);
    return unmet.blocker === undefined && isScheduled && !name ? likelyRule(rules, candidate) : unmet;
  }

  /** A new review counts lines in the newest commit, and would publish the pending review of the token's account. */
  async #canReplyByReview(number: number, key: string): Promise<boolean> {
    const [{ commit }, reviews] = [await this.read(number), await this.#reviews(number)];
    if (reviews.some(({ state }) => state === "PENDING")) return false;
    const current = reviews.filter((review) => review.commit_id === commit);
    return (await this.#lineComments(number, current)).some((comment) => toThread("comment", comment).key === key);
  }

  async #lineComments(number: number, reviews: z.infer<typeof REVIEWS>): Promise<z.infer<typeof LINE_COMMENTS>> {
    const comments: z.infer<typeof LINE_COMMENTS> = [];
    for (const { id } of reviews.filter((review) => review.comments_count > 0)) {
      comments.push(...(await this.#api.request(LINE_COMMENTS, "GET", `${this.#url}/pulls/${number}/reviews/${id}/comments`)));
    }
    return comments.sort((one, other) => one.id - other.id);
  }

  /** Versions look like `1.26.0` or `28.0.0`. Those of Forgejo end with the one that they are compatible with, as in `+gitea-1.22.0`. */
  async #has(operation: keyof typeof RELEASES): Promise<boolean> {
    this.#version ??= (await this.#api.request(z.object({ version: z.string() }), "GET", `${this.#root}/api/v1/version`)).version;
    return Number(/^(?:.*gitea-)?(?:1\.)?(\d+)\./.exec(this.#version)?.[1]) >= RELEASES[operation];
  }

  #reviews(number: number): Promise<z.infer<typeof REVIEWS>> {
    return this.#api.list(REVIEWS, `${this.#url}/pulls/${number}/reviews?${PAGE}`);
  }

  /** Returns the styles that the repository permits, with its default first. */
  async #styles(): Promise<typeof STYLES> {
    const settings = await this.#api.request(REPOSITORY, "GET", this.#url);
    const rank = ({ style }: { style: string }) => Number(style !== settings.default_merge_style);
    return STYLES.filter(({ setting }) => settings[setting] === true).sort((one, other) => rank(one) - rank(other));
  }

  /** Reads the log of a job of Actions. Needs Gitea 1.25. */
  async #log(commit: string, page: string): Promise<string | null> {
    const [ofJob = "", ofRun] = JOB_PAGE.exec(page) ?? [];
    const run = ofRun === undefined ? null : await this.#runUrl(commit, ofRun);
    if (run === null) return null;
    const { jobs } = await this.#api.request(z.object({ jobs: PAGES }), "GET", `${run}/jobs?${PAGE}`);
    const job = jobs.find(({ html_url: url }) => url.endsWith(ofJob));
    return job === undefined ? null : this.#api.log(`${this.#url}/actions/jobs/${job.id}/logs`);
  }

  /** Finds a run in the API. @param page end of the URL of its page */
  async #runUrl(commit: string, page: string): Promise<string | null> {
    const runs = `${this.#url}/actions/runs`;
    const listed = await this.#api.request(z.object({ workflow_runs: PAGES }), "GET", `${runs}?head_sha=${commit}&${PAGE}`);
    const run = listed.workflow_runs.find(({ html_url: url }) => url.endsWith(page));
    return run === undefined ? null : `${runs}/${run.id}`;
  }
}

/** Returns those who have not reviewed since they were asked. The pull request's own list also has those who have. */
function awaitedReviewers(reviews: z.infer<typeof REVIEWS>, organization: string | undefined): string[] {
  const decisive = reviews.filter(({ state }) => state !== "COMMENT" && state !== "PENDING");
  const newest = new Map(
    decisive.map(({ team, user, state }) => [team ? `${organization}/${team.name}` : (user?.login ?? "ghost"), state]),
  );
  return [...newest].filter(([, state]) => state === "REQUEST_REVIEW").map(([name]) => name);
}

function toComment({ user, body, created_at: createdAt }: z.infer<typeof COMMENT>): HostedThread["comments"][number] {
  return { author: user?.login ?? "ghost", body, createdAt, ...(user?.id === ACTIONS_USER && { isBot: true }) };
}

function toThread(kind: string, found: z.infer<typeof COMMENT>): HostedThread {
  return { key: `${kind} ${found.id}`, isResolved: false, url: found.html_url, comments: [toComment(found)] };
}

/** Splits the comments on one line number into threads: a later commit can have another line there. Gitea resolves the first comment. */
function toLineThreads(comments: z.infer<typeof LINE_COMMENTS>, canResolve: boolean): HostedThread[] {
  const quoteOf = ({ diff_hunk: hunk }: { diff_hunk: string }) => lastLineOf(hunk);
  return [...Map.groupBy(comments, quoteOf)].flatMap(([quote, thread]) =>
    thread.slice(0, 1).map((first) => ({
      ...toThread("comment", first),
      isResolved: first.resolver != null,
      resolveKey: canResolve ? String(first.id) : undefined,
      path: first.path,
      lines: { side: first.position > 0 ? "new" : "old", line: first.position || first.original_position, quote },
      comments: thread.map(toComment),
    })),
  );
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
    revision: found.updated_at ? `${found.updated_at} ${found.mergeable}` : undefined,
  };
}
