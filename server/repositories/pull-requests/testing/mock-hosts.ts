import type { IncomingMessage, ServerResponse } from "node:http";
import { text } from "node:stream/consumers";
import { GitServer, git } from "../../../test/fixtures/git-repository.ts";
import { type Answer, CREATED_AT, type Fields, LOG, MockGitlab, NOT_FOUND, QUICK_ACTION } from "../../hosts/gitlab/testing/mock-gitlab.ts";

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
  isOpen: boolean;
  isMerged?: boolean;
}

const TOKEN = "made-up-token-of-the-host";
/** Maximum lengths of a title and of a description, in characters. */
const MAX_LENGTHS = [255, 1_048_576] as const;
const QUERY_FIELDS = ["state", "source_branch", "target_branch", "username", "ref", "sha"];

/** The merge requests of GitLab, over a repository that git serves. Also rejects fields that GitLab would ignore, and the quick actions that it would run. */
export class MockHost implements TestHost {
  readonly kind = "gitlab";
  readonly token = TOKEN;
  readonly location: string;
  readonly pushUrl: string;
  /** Requests to the API, as `METHOD PATH STATUS`. */
  readonly answered: string[] = [];
  readonly gitlab = new MockGitlab();
  readonly #pulls: Stored[] = [];
  readonly #failed = new Set<string>();

  private constructor(location: string, path: string) {
    this.location = location;
    this.pushUrl = path;
  }

  static async start(): Promise<MockHost> {
    const server = await GitServer.start({ password: TOKEN });
    const host = new MockHost(await server.add("acme/website"), server.pathOf("acme/website"));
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

  /** Lets the merge train merge a merge request. */
  async completeTrain(number: number): Promise<void> {
    const found = this.#pulls[number - 1];
    if (found !== undefined) await this.#merge(found, await this.#tip(found.head), this.gitlab.isOnTrain);
    this.gitlab.isOnTrain = false;
  }

  async close(number: number): Promise<void> {
    Object.assign(this.#pulls[number - 1] ?? {}, { isOpen: false });
  }

  async comment(number: number, path: string, body: string): Promise<void> {
    const found = this.#pulls[number - 1];
    if (found === undefined) return;
    const commit = await this.#tip(found.head);
    this.gitlab.note(number, { body, resolvable: true, position: { new_path: path, new_line: 1, head_sha: commit } });
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname, searchParams } = new URL(request.url ?? "", this.location);
    const fields = JSON.parse((await text(request)) || "{}") as Fields;
    const route = `${request.method} ${pathname}`;
    const isAuthorized = request.headers.authorization === `Bearer ${TOKEN}`;
    const isKnownField = ([name, value]: [string, string]) =>
      name === "page" || name === "per_page" ? /^([1-9]\d?|100)$/.test(value) : QUERY_FIELDS.includes(name);
    const answer = (): Answer | Promise<Answer> => {
      if (![...searchParams].every(isKnownField)) return [400, { message: "The query is invalid." }];
      return (
        this.gitlab.answer(route, searchParams, fields) ??
        this.#gitlabRepository(route, fields) ??
        this.#gitlab(route, searchParams, fields)
      );
    };
    const [status, body] = isAuthorized ? await answer() : [401, { message: "Unauthorized" }];
    if (status === 301) return void response.writeHead(status, { location: String(body) }).end();
    if (body === LOG) return void response.end(LOG);
    const content = JSON.stringify(body);
    const etag = `"${Buffer.from(content).toString("base64url")}"`;
    const isKnown = request.method === "GET" && request.headers["if-none-match"] === etag;
    this.answered.push(`${route} ${isKnown ? 304 : status}`);
    response.writeHead(isKnown ? 304 : status, { "content-type": "application/json", etag }).end(isKnown ? "" : content);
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
    if (!isPermitted || !found.isOpen || found.title.startsWith("Draft:")) return [405, { message: "Method Not Allowed" }];
    if (commit !== (await this.#tip(found.head))) return [409, { message: "The head branch was modified." }];
    const tree = await git(this.pushUrl, "merge-tree", "--write-tree", found.base, found.head).catch(() => null);
    if (tree === null) return [422, { message: "Branch cannot be merged" }];
    const squashed = await git(this.pushUrl, "commit-tree", tree, "-p", found.base, "-m", found.title);
    await git(this.pushUrl, "update-ref", `refs/heads/${found.base}`, squashed);
    Object.assign(found, { isOpen: false, isMerged: true });
    return [200, { merged: true }];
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
      const isWanted = ({ head, base }: Stored) =>
        head === (query.get("source_branch") ?? head) && base === (query.get("target_branch") ?? base);
      const all = await Promise.all(this.#pulls.filter(isWanted).map(view));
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
    const [ofTitle, ofBody] = MAX_LENGTHS;
    if ([...String(title)].length > ofTitle) return { field: "title", max: ofTitle };
    return [...String(body)].length > ofBody ? { field: "description", max: ofBody } : null;
  }

  #add(fields: Fields): Stored {
    const added = { number: this.#pulls.length + 1, body: null, isOpen: true, ...fields } as Stored;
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
  const isKnown = ([name, value]: [string, unknown]) => [...required, ...optional].includes(name) && typeof value === "string";
  return required.every((name) => fields[name]) && Object.entries(fields).every(isKnown);
}
