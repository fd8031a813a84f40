import { z } from "zod";
import type {
  MergeBlocker,
  MergeMethod,
  MergeStatus,
  PullRequestCheck,
  SessionPullRequest,
} from "../../../../../generated/gateway/types.ts";
import {
  blockedBy,
  type CodeHost,
  GITEA_DRAFT,
  type HostedCheck,
  type HostedPullRequest,
  type HostedThread,
  joinTitle,
  lastLineOf,
  type MergeRequest,
  type PullRequestFields,
  splitTitle,
  toCheck,
} from "./code-host.ts";
import type { HostApi } from "./host-api.ts";

const BRANCH = z.object({ ref: z.string(), label: z.string(), sha: z.string(), repo_id: z.number() });
const FORK = z.object({ id: z.number(), fork: z.boolean(), owner: z.object({ login: z.string() }) });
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
  base: BRANCH,
  user: USER,
  created_at: z.string(),
  updated_at: z.string().nullish(),
  mergeable: z.boolean().optional(),
  merge_base: z.string().optional(),
});
const COMMENT = z.object({ id: z.int(), user: USER, body: z.string(), html_url: z.string() });
const REVIEWS = z.array(
  COMMENT.extend({ state: z.string(), official: z.boolean(), dismissed: z.boolean(), stale: z.boolean(), comments_count: z.int() }),
);
const LINE_COMMENTS = z.array(
  COMMENT.extend({ resolver: USER, path: z.string(), diff_hunk: z.string(), position: z.int(), original_position: z.int() }),
);
const REPOSITORY = z.looseObject({ default_merge_style: z.string().optional() });
const PROTECTION = z.object({
  required_approvals: z.int(),
  enable_status_check: z.boolean(),
  status_check_contexts: z.array(z.string()).nullish(),
  user_can_merge: z.boolean(),
});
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

/** Pull requests, reviews, commit statuses and logs of Actions at Gitea and Forgejo. */
export class GiteaHost implements CodeHost {
  readonly #api: HostApi;
  readonly #root: string;
  readonly #url: string;
  readonly #fork: z.infer<typeof FORK> | undefined;
  #self: z.infer<typeof FORK> | undefined;

  /** @param root URL of the installation @param path `OWNER/NAME` @param fork see `upstream` */
  constructor(api: HostApi, root: string, path: string, fork?: z.infer<typeof FORK>) {
    this.#fork = fork;
    this.#api = api;
    this.#root = root;
    this.#url = `${root}/api/v1/repos/${path}`;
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
    return this.#ofBranch(
      closed.filter(({ merged }) => merged),
      head,
    );
  }

  #ofBranch(listed: z.infer<typeof PULL_REQUEST>[], head: string): HostedPullRequest[] {
    return listed
      .filter((found) => found.head.label === head && found.head.repo_id === (this.#fork?.id ?? found.base.repo_id))
      .map(toHostedPullRequest);
  }

  async read(number: number): Promise<HostedPullRequest> {
    return toHostedPullRequest(await this.#api.request(PULL_REQUEST, "GET", `${this.#url}/pulls/${number}`));
  }

  async create(branch: string, fields: PullRequestFields): Promise<HostedPullRequest> {
    const head = this.#fork === undefined ? branch : `${this.#fork.owner.login}:${branch}`;
    return toHostedPullRequest(await this.#api.request(PULL_REQUEST, "POST", `${this.#url}/pulls`, { head, ...requestBody(fields) }));
  }

  async update({ number }: HostedPullRequest, fields: PullRequestFields): Promise<HostedPullRequest> {
    await this.#api.request(PULL_REQUEST, "PATCH", `${this.#url}/pulls/${number}`, requestBody(fields));
    return this.read(number);
  }

  async checks({ commit }: { commit: string }): Promise<HostedCheck[]> {
    // The list has every report of a context. The newest one counts.
    const reports = (await this.#api.list(STATUSES, `${this.#url}/statuses/${commit}?${PAGE}`)).sort((one, other) => one.id - other.id);
    return [...new Map(reports.map((report) => [report.context, report])).values()].map(
      ({ context, status, target_url: url, description }) => ({
        // The links of Actions are paths.
        ...toCheck(context, CHECK_STATES[status] ?? "pending", url?.startsWith("/") ? new URL(this.#root).origin + url : url),
        description,
        readLog: () => this.#log(commit, url ?? ""),
      }),
    );
  }

  async threads({ number }: { number: number }): Promise<HostedThread[]> {
    const reviews = (await this.#reviews(number)).filter(({ state }) => state !== "PENDING");
    // Neither kind of comments has pages.
    const general = await this.#api.request(z.array(COMMENT), "GET", `${this.#url}/issues/${number}/comments`);
    const onLines: z.infer<typeof LINE_COMMENTS> = [];
    for (const { id } of reviews.filter((review) => review.comments_count > 0)) {
      onLines.push(...(await this.#api.request(LINE_COMMENTS, "GET", `${this.#url}/pulls/${number}/reviews/${id}/comments`)));
    }
    onLines.sort((one, other) => one.id - other.id);
    // A reply is another comment on the same line. It can belong to any review.
    const groups = Map.groupBy(onLines, ({ path, position, original_position: old }) => `${position} ${old} ${path}`);
    return [
      ...reviews.map((each) => ({ ...toThread("review", each), isResolved: each.dismissed, review: REVIEW_RESULTS[each.state] })),
      ...[...groups.values()].flatMap(toLineThreads),
      ...general.map((each) => toThread("comment", each)),
    ];
  }

  async mergeStatus({ number, checks }: Pick<SessionPullRequest, "number" | "checks">): Promise<MergeStatus> {
    const found = await this.#api.request(PULL_REQUEST, "GET", `${this.#url}/pulls/${number}`);
    const methods = [...new Set((await this.#styles()).map(({ method }) => method))];
    return { methods, ...blockedBy(await this.#blocker(found, checks)) };
  }

  async merge({ number, commit, method }: MergeRequest): Promise<void> {
    const style = (await this.#styles()).find((each) => each.method === method)?.style;
    await this.#api.request(z.unknown(), "POST", `${this.#url}/pulls/${number}/merge`, { Do: style, head_commit_id: commit });
  }

  async #blocker(found: z.infer<typeof PULL_REQUEST>, checks: readonly PullRequestCheck[]): Promise<MergeBlocker | undefined> {
    if (toHostedPullRequest(found).draft) return "draft";
    // It is also false while Gitea checks, as after a push. A branch that contains its base cannot conflict.
    const isRecent = Math.abs(Date.now() - Date.parse(found.updated_at ?? "")) < CHECK_MS;
    if (found.mergeable === false) return isRecent || found.merge_base === found.base.sha ? "checking" : "conflict";
    const rules = await this.#api.request(PROTECTION, "GET", `${this.#url}/branches/${encodeURIComponent(found.base.label)}`);
    if (!rules.user_can_merge) return "permission";
    if (rules.enable_status_check && !hasPassed(rules.status_check_contexts ?? [], checks)) return "checks";
    if (rules.required_approvals === 0) return undefined;
    const approvals = (await this.#reviews(found.number)).filter((each) => each.state === "APPROVED" && each.official && !each.dismissed);
    return approvals.length < rules.required_approvals ? "review" : undefined;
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

  /** Reads the log of a job of Actions. The numbers in the URL of its page are not the IDs that the API takes. Needs Gitea 1.25. */
  async #log(commit: string, page: string): Promise<string | null> {
    const [ofJob, ofRun] = /(\/actions\/runs\/\d+)\/jobs\/\d+$/.exec(page) ?? [];
    if (ofJob === undefined || ofRun === undefined) return null;
    const actions = `${this.#url}/actions`;
    const runs = await this.#api.request(z.object({ workflow_runs: PAGES }), "GET", `${actions}/runs?head_sha=${commit}&${PAGE}`);
    const run = runs.workflow_runs.find(({ html_url: url }) => url.endsWith(ofRun));
    if (run === undefined) return null;
    const { jobs } = await this.#api.request(z.object({ jobs: PAGES }), "GET", `${actions}/runs/${run.id}/jobs?${PAGE}`);
    const job = jobs.find(({ html_url: url }) => url.endsWith(ofJob));
    return job === undefined ? null : this.#api.log(`${actions}/jobs/${job.id}/logs`);
  }
}

/** Whether the checks that a protected branch requires have passed. Its patterns with other wildcards than `*` are left to Gitea. */
function hasPassed(patterns: readonly string[], checks: readonly PullRequestCheck[]): boolean {
  return (patterns.length === 0 ? ["*"] : patterns.filter((pattern) => !/[[{\\?]/.test(pattern))).every((pattern) => {
    const required = checks.filter(({ name }) => matches(pattern, name));
    return required.length > 0 && required.every(({ state }) => state === "passed" || state === "skipped");
  });
}

/** Whether a name matches a pattern in which `*` is any text. Does not backtrack. */
function matches(pattern: string, name: string): boolean {
  const [first = "", ...parts] = pattern.split("*");
  const last = parts.pop();
  if (last === undefined) return name === pattern;
  let position = first.length;
  for (const part of parts) {
    const found = name.indexOf(part, position);
    if (found < 0) return false;
    position = found + part.length;
  }
  return name.startsWith(first) && name.slice(position).endsWith(last);
}

function toComment({ user, body }: z.infer<typeof COMMENT>): HostedThread["comments"][number] {
  return { author: user?.login ?? "ghost", body, ...(user?.id === ACTIONS_USER && { isBot: true }) };
}

function toThread(kind: string, found: z.infer<typeof COMMENT>): HostedThread {
  return { key: `${kind} ${found.id}`, isResolved: false, url: found.html_url, comments: [toComment(found)] };
}

/** Splits the comments on one line number into threads: a later commit can have another line there. Gitea resolves the first comment. */
function toLineThreads(comments: z.infer<typeof LINE_COMMENTS>): HostedThread[] {
  const quoteOf = ({ diff_hunk: hunk }: { diff_hunk: string }) => lastLineOf(hunk);
  return [...Map.groupBy(comments, quoteOf)].flatMap(([quote, thread]) =>
    thread.slice(0, 1).map((first) => ({
      ...toThread("comment", first),
      isResolved: first.resolver != null,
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
