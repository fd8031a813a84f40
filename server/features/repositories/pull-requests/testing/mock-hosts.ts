import type { IncomingMessage, ServerResponse } from "node:http";
import { text } from "node:stream/consumers";
import { GitServer, git } from "../../../../test/fixtures/git-repository.ts";
import { type Answer, CREATED_AT, type Fields, LOG, MockGitlab, NOT_FOUND, QUICK_ACTION } from "./mock-gitlab.ts";

/** A host with the repository `acme/website`, and what other people do there. */
export interface TestHost {
  readonly kind: "github" | "gitlab" | "gitea";
  readonly location: string;
  readonly token: string;
  /** URL by which a colleague pushes. */
  readonly pushUrl: string;
  reportFailure(commit: string): Promise<unknown>;
  close(number: number): Promise<unknown>;
  /** Comments on the first line of a file, whose text is its name. */
  comment(number: number, path: string, body: string): Promise<unknown>;
}

interface Stored {
  readonly number: number;
  readonly head: string;
  base: string;
  title: string;
  body: string | null;
  draft: boolean;
  isOpen: boolean;
  isMerged?: boolean;
  comments?: { readonly path: string; readonly body: string; readonly commit: string | null }[];
}

const TOKEN = "made-up-token-of-the-host";
/** Maximum lengths of a title and of a description, in characters. */
const MAX_LENGTHS = { github: [256, 65_536], gitlab: [255, 1_048_576] } as const;
const QUERY_FIELDS = { github: ["state", "head"], gitlab: ["state", "source_branch", "username"] };

/** The pull requests of GitHub or GitLab, over a repository that git serves. Also rejects fields that the services would ignore, and the quick actions that GitLab would run. */
export class MockHost implements TestHost {
  readonly kind: "github" | "gitlab";
  readonly token = TOKEN;
  readonly location: string;
  readonly pushUrl: string;
  /** Requests to the API, as `METHOD PATH STATUS`. */
  readonly answered: string[] = [];
  readonly gitlab = new MockGitlab();
  readonly #logUrl: string;
  readonly #pulls: Stored[] = [];
  readonly #failed = new Set<string>();

  private constructor(kind: MockHost["kind"], location: string, path: string, logUrl: string) {
    this.#logUrl = logUrl;
    this.kind = kind;
    this.location = location;
    this.pushUrl = path;
  }

  static async start(kind: MockHost["kind"]): Promise<MockHost> {
    const server = await GitServer.start({ password: TOKEN });
    const store = await GitServer.start();
    // Like an object store, it rejects a signed URL with a token.
    store.intercept = ({ headers }, response) => Boolean(response.writeHead(headers.authorization === undefined ? 200 : 400).end(LOG));
    const host = new MockHost(kind, await server.add("acme/website"), server.pathOf("acme/website"), `${store.url}/log`);
    server.intercept = (request, response) => {
      if (!request.url?.startsWith("/api/")) return false;
      void host.#answer(request, response);
      return true;
    };
    return host;
  }

  async reportFailure(commit: string): Promise<void> {
    this.#failed.add(commit);
  }

  async close(number: number): Promise<void> {
    Object.assign(this.#pulls[number - 1] ?? {}, { isOpen: false });
  }

  async comment(number: number, path: string, body: string): Promise<void> {
    const found = this.#pulls[number - 1];
    if (found === undefined) return;
    const commit = await this.#tip(found.head);
    found.comments = [...(found.comments ?? []), { path, body, commit }];
    this.gitlab.note(number, { body, resolvable: true, position: { new_path: path, new_line: 1, head_sha: commit } });
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname, searchParams } = new URL(request.url ?? "", this.location);
    const fields = JSON.parse((await text(request)) || "{}") as Fields;
    const route = `${request.method} ${pathname}`;
    const isAuthorized = request.headers.authorization === `${this.kind === "github" ? "token" : "Bearer"} ${TOKEN}`;
    const isKnownField = ([name, value]: [string, string]) =>
      name === "page" || name === "per_page" ? /^([1-9]\d?|100)$/.test(value) : QUERY_FIELDS[this.kind].includes(name);
    const answer = (): Answer | Promise<Answer> => {
      if (![...searchParams].every(isKnownField)) return [400, { message: "The query is invalid." }];
      if (this.kind === "github") return this.#githubReview(route, fields) ?? this.#github(route, searchParams, fields);
      return (
        this.gitlab.answer(route, searchParams, fields) ??
        this.#gitlabRepository(route, fields) ??
        this.#gitlab(route, searchParams, fields)
      );
    };
    const [status, body] = isAuthorized ? await answer() : [401, { message: "Unauthorized" }];
    if (status === 301 || status === 302) return void response.writeHead(status, { location: String(body) }).end();
    if (body === LOG) return void response.end(LOG);
    const content = JSON.stringify(body);
    const etag = `"${Buffer.from(content).toString("base64url")}"`;
    const isKnown = request.method === "GET" && request.headers["if-none-match"] === etag;
    this.answered.push(`${route} ${isKnown ? 304 : status}`);
    response.writeHead(isKnown ? 304 : status, { "content-type": "application/json", etag }).end(isKnown ? "" : content);
  }

  /** Answers about comments, logs and merges; null for other requests. The repository permits only squashing. */
  #githubReview(fullRoute: string, fields: Fields): Answer | Promise<Answer> | null {
    const found = this.#pulls[Number(/\/(?:pulls|issues)\/(\d+)\//.exec(fullRoute)?.[1]) - 1];
    const route = fullRoute.replace("/api/v3/repos/acme/website", "").replace(/\/\d+\//, "/N/");
    if (route === "GET ") return [200, { allow_merge_commit: false, allow_squash_merge: true, allow_rebase_merge: false }];
    if (route.startsWith("GET /rules/branches/")) return [200, []];
    if (route === "GET /actions/jobs/N/logs") return [302, this.#logUrl];
    if (route === "POST /api/graphql" && String(fields["query"]).startsWith("query")) {
      const pullRequest = { isMergeQueueEnabled: false, reviewThreads: { pageInfo: { hasNextPage: false }, nodes: [] } };
      return [200, { data: { repository: { pullRequest } } }];
    }
    if (found === undefined) return null;
    if (route === "PUT /pulls/N/merge")
      return this.#merge(found, fields["sha"], fits(fields, ["sha"], ["merge_method"]) && fields["merge_method"] === "squash");
    const onLines = (found.comments ?? []).map(({ path, body }, id) => ({
      ...{ id, node_id: `C_${id}`, path, body, line: 1, side: "RIGHT", diff_hunk: `@@ -0,0 +1 @@\n+${path}` },
      ...{ user: { login: "grace", type: "User" }, html_url: `${this.location}/pull/${found.number}#discussion_r${id}` },
    }));
    if (route === "GET /pulls/N/comments") return [200, onLines];
    return route === "GET /pulls/N/reviews" || route === "GET /issues/N/comments" ? [200, []] : null;
  }

  /** Answers about merges and branches; null for other requests. */
  #gitlabRepository(fullRoute: string, fields: Fields): Answer | Promise<Answer> | null {
    const route = fullRoute.replace("/api/v4/projects/7", "");
    const [, method, branch] = /^(GET|DELETE) \/repository\/branches\/([^/]+)$/.exec(route) ?? [];
    if (branch !== undefined) return this.#gitlabBranch(decodeURIComponent(branch), method === "DELETE");
    const [, plain, train] = /^PUT \/merge_requests\/(\d+)\/merge$|^POST \/merge_trains\/merge_requests\/(\d+)$/.exec(route) ?? [];
    const found = this.#pulls[Number(plain ?? train) - 1];
    if (found === undefined) return null;
    return this.#tip(found.head).then((tip) => {
      if (fields["sha"] !== tip) return [409, { message: "SHA does not match HEAD of source branch" }];
      return this.gitlab.deferMerge(train !== undefined, fields) ?? this.#merge(found, tip, fields["squash"] === true);
    });
  }

  async #gitlabBranch(branch: string, isDeletion: boolean): Promise<Answer> {
    const id = await this.#tip(branch);
    if (id === null) return NOT_FOUND;
    return isDeletion ? [204, await git(this.pushUrl, "branch", "-D", branch)] : [200, { commit: { id } }];
  }

  async #merge(found: Stored, commit: unknown, isPermitted: boolean): Promise<Answer> {
    if (!isPermitted || !found.isOpen || found.draft || found.title.startsWith("Draft:")) return [405, { message: "Method Not Allowed" }];
    if (commit !== (await this.#tip(found.head))) return [409, { message: "The head branch was modified." }];
    Object.assign(found, { isOpen: false, isMerged: true });
    return [200, { merged: true }];
  }

  async #github(fullRoute: string, query: URLSearchParams, fields: Fields): Promise<Answer> {
    const route = fullRoute.replace("/api/v3/repos/acme/website", "");
    const invalid = (message: string): Answer => [422, { message: "Validation Failed", errors: [{ code: "custom", message }] }];
    const view = async ({ number, title, body, draft, head, base, isOpen, isMerged }: Stored) => ({
      ...{
        number,
        node_id: `PR_${number}`,
        title,
        body,
        draft,
        state: isOpen ? "open" : "closed",
        merged_at: isMerged ? CREATED_AT : null,
      },
      ...{ html_url: `${this.location}/pull/${number}`, user: { login: "acme-agents" }, created_at: CREATED_AT },
      ...{ head: { ref: head, sha: await this.#tip(head) }, base: { ref: base }, mergeable_state: draft ? "draft" : "clean" },
    });
    const [, commit = "", list] = /^GET \/commits\/(\w+)\/(check-runs|status)$/.exec(route) ?? [];
    const runs = this.#failed.has(commit)
      ? [{ id: 5, name: "test", status: "completed", conclusion: "failure", html_url: null, app: { slug: "github-actions" } }]
      : [];
    if (list !== undefined) return [200, list === "status" ? { statuses: [] } : { check_runs: runs }];
    const long = this.#tooLong(fields["title"], fields["body"]);
    if (long !== null) return invalid(`${long.field} is too long (maximum is ${long.max} characters)`);
    if (route === "POST /api/graphql") {
      const found = this.#pulls.find(({ number }) => `PR_${number}` === (fields["variables"] as Fields)["id"]);
      const [, mutation] =
        /\b(convertPullRequestToDraft|markPullRequestReadyForReview)\(input: \{ pullRequestId: /.exec(String(fields["query"])) ?? [];
      if (found === undefined || mutation === undefined) return [200, { errors: [{ message: "The mutation is invalid." }] }];
      found.draft = mutation === "convertPullRequestToDraft";
      return [200, { data: {} }];
    }
    if (route === "GET /pulls") {
      const listed = this.#pulls.filter(
        ({ isOpen, head }) => isOpen === (query.get("state") === "open") && `acme:${head}` === query.get("head"),
      );
      return [200, await Promise.all(listed.map(view))];
    }
    if (route === "POST /pulls") {
      if (!fits(fields, ["head", "base", "title"], ["body", "draft"])) return invalid("Invalid request.");
      const [head, base] = [String(fields["head"]), String(fields["base"])];
      const [from, to] = [await this.#tip(head), await this.#tip(base)];
      if (from === null || to === null) return invalid("A branch does not exist.");
      if ((await git(this.pushUrl, "rev-list", `${to}..${from}`)) === "") return invalid(`No commits between ${base} and ${head}`);
      if (this.#hasOpen(head, base)) return invalid(`A pull request already exists for acme:${head}.`);
      return [201, await view(this.#add({ ...fields, head, base }))];
    }
    const found = this.#pulls[Number(/^(?:GET|PATCH) \/pulls\/(\d+)$/.exec(route)?.[1]) - 1];
    if (found === undefined) return NOT_FOUND;
    if (!fits(fields, [], ["title", "body", "base"])) return invalid("Invalid request.");
    if ((await this.#tip(String(fields["base"] ?? found.base))) === null) return invalid("Proposed base branch was not found");
    return [200, await view(Object.assign(found, fields))];
  }

  async #gitlab(fullRoute: string, query: URLSearchParams, fields: Fields): Promise<Answer> {
    const route = fullRoute.replace("/api/v4/projects/7", "");
    const view = async ({ number, title, body, head, base, isOpen, isMerged }: Stored) => {
      const sha = (await this.#tip(head)) ?? "";
      const pipeline = this.#failed.has(sha) ? this.gitlab.pipeline(1, sha, head) : null;
      return {
        ...{
          iid: number,
          title,
          description: body,
          state: isOpen ? "opened" : isMerged ? "merged" : "closed",
          source_branch: head,
          target_branch: base,
          sha,
        },
        ...{ source_project_id: 7, target_project_id: 7, author: { username: "acme-agents" }, created_at: CREATED_AT },
        ...{ web_url: `${this.location}/-/merge_requests/${number}`, head_pipeline: this.gitlab.canReadPipelines ? pipeline : undefined },
        detailed_merge_status: title.startsWith("Draft:") ? "draft_status" : this.gitlab.status(),
        merge_when_pipeline_succeeds: this.gitlab.hasAutoMerge || this.gitlab.isOnTrain,
      };
    };
    const stored = { title: fields["title"], body: fields["description"], base: fields["target_branch"] };
    if (route === "GET /merge_requests") {
      const all = await Promise.all(this.#pulls.filter(({ head }) => head === query.get("source_branch")).map(view));
      return [200, all.filter(({ state }) => state === query.get("state")).map(({ head_pipeline: _omitted, ...basic }) => basic)];
    }
    if (route === "POST /merge_requests") {
      const { target_project_id: target = 7, ...texts } = fields;
      if (target !== 7 || !fits(texts, ["source_branch", "target_branch", "title"], ["description"]))
        return [400, { error: "a field is invalid" }];
      const head = String(fields["source_branch"]);
      return this.#gitlabRejection(fields, head) ?? [201, await view(this.#add({ ...stored, head }))];
    }
    const found = this.#pulls[Number(/^(?:GET|PUT) \/merge_requests\/(\d+)$/.exec(route)?.[1]) - 1];
    if (found === undefined) return NOT_FOUND;
    if (route.startsWith("GET")) return [200, await view(found)];
    if (!fits(fields, ["title", "target_branch"], ["description"])) return [400, { error: "a field is invalid" }];
    return this.#gitlabRejection(fields, found.head, found) ?? [200, await view(Object.assign(found, stored))];
  }

  /** Validates a merge request that is created or changed. */
  #gitlabRejection({ title, description, target_branch: base }: Fields, head: string, current?: Stored): Answer | null {
    if (head === base) return [422, { message: ["You can't use same project/branch for source and target"] }];
    if (base !== current?.base && this.#hasOpen(head, String(base)))
      return [409, { message: ["Another open merge request already exists"] }];
    if (String(title).trim() === "") return [400, { message: { title: ["can't be blank"] } }];
    if (QUICK_ACTION.test(String(description).replaceAll("\r", ""))) return [400, { error: "a quick action would run" }];
    const long = this.#tooLong(title, description);
    return long && [400, { message: { [long.field]: [`is too long (maximum is ${long.max} characters)`] } }];
  }

  #tooLong(title: unknown, body: unknown): { field: string; max: number } | null {
    const [ofTitle, ofBody] = MAX_LENGTHS[this.kind];
    if ([...String(title)].length > ofTitle) return { field: "title", max: ofTitle };
    return [...String(body)].length > ofBody ? { field: this.kind === "github" ? "body" : "description", max: ofBody } : null;
  }

  #add(fields: Fields): Stored {
    const added = { number: this.#pulls.length + 1, body: null, draft: false, isOpen: true, ...fields } as Stored;
    this.#pulls.push(added);
    return added;
  }

  #hasOpen(head: string, base: string): boolean {
    return this.#pulls.some((each) => each.isOpen && each.head === head && each.base === base);
  }

  #tip(branch: string): Promise<string | null> {
    return git(this.pushUrl, "rev-parse", "--verify", `refs/heads/${branch}`).catch(() => null);
  }
}

function fits(fields: Fields, required: readonly string[], optional: readonly string[]): boolean {
  const isKnown = ([name, value]: [string, unknown]) =>
    [...required, ...optional].includes(name) && typeof value === (name === "draft" ? "boolean" : "string");
  return required.every((name) => fields[name]) && Object.entries(fields).every(isKnown);
}
