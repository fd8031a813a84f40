import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdir, writeFile } from "node:fs/promises";
import { createServer, type IncomingMessage, type RequestListener, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { promisify } from "node:util";
import { expect, onTestFinished } from "vitest";
import { serveGit } from "../../../../test/fixtures/git-backend.ts";
import { temporaryFolder } from "../../../../test/fixtures/temporary-folder.ts";
import {
  type Answer,
  type Call,
  failure,
  GITHUB_LOGIN,
  type Handlers,
  type Item,
  NOT_ACCESSIBLE,
  ok,
  pager,
  Rejection,
  userOf,
} from "./mock-github-answers.ts";
import { answerGraphql } from "./mock-github-graphql.ts";
import { conformAnswer, findOperation, requestProblems } from "./mock-github-openapi.ts";
import { issueHandlers, pullHandlers } from "./mock-github-pulls.ts";
import { AUTHOR, MockRepository } from "./mock-github-repository.ts";

const run = promisify(execFile);
/** The only token that the mock accepts. Tests search for it where it must not be. */
export const GITHUB_TOKEN = "github_pat_MarkerOfTheTenantsToken0123456789";
const GIT_PATH = /^\/([^/]+)\/([^/]+?)(?:\.git)?(\/(?:info\/refs|git-[a-z-]+))$/;
const REPOSITORY_PATH = /^\/(?:repos\/([^/]+)\/([^/]+)|repositories\/(\d+))(.*)$/;
const SAML = "Resource protected by organization SAML enforcement. You must grant your Personal Access token access to this organization.";

/** A request that has arrived. */
export interface ArrivedRequest {
  readonly method: string;
  readonly path: string;
  readonly headers: IncomingMessage["headers"];
  /** Status of the answer. */
  status: number;
}

/** A request of the API with a valid token. */
export interface RouteRequest {
  readonly method: string;
  /** Has the first name of the repository, also after a redirect. */
  readonly path: string;
  readonly query: URLSearchParams;
  readonly body: string;
  /** Closes the connection without an answer. */
  readonly close: () => void;
}

/** The part of `MockGithubApp` that decides about requests. */
interface AppAccess {
  readonly now: number;
  answer(authorization: string, method: string, path: string, query: URLSearchParams): Answer | null;
  gitDenial(authorization: string, url: string): number | null;
}

/**
 * GitHub on loopback: a part of its APIs, and its repositories over HTTP by `git http-backend`. Both accept `GITHUB_TOKEN` only. It ends
 * with the test, which fails if a request or a response has violated GitHub's published descriptions.
 */
export class MockGithub {
  readonly arrived: ArrivedRequest[] = [];
  readonly violations: string[] = [];
  readonly repositories: MockRepository[] = [];
  /** The list of the user's repositories. */
  readonly listed: Item[] = [];
  /** Answers the next requests of the API in place of the mock. These faults need not be valid. */
  readonly nextAnswers: Answer[] = [];
  /** Further endpoints. Each returns undefined for the requests of others. */
  readonly routes: ((request: RouteRequest) => Promise<Answer | undefined> | Answer | undefined)[] = [];
  /** Requests of git wait for it. */
  gate: Promise<void> = Promise.resolve();
  /** Decides about requests without `GITHUB_TOKEN`. */
  app: AppAccess | undefined;
  /** A fine-grained token cannot use the Checks API. */
  isFineGrained = true;
  /** Further operations that the token may not use, by the prefix of their IDs, such as `actions/`. */
  readonly forbidden: string[] = [];
  /** While it is set, the token must be authorized for single sign-on at this URL. */
  ssoUrl: string | undefined;
  readonly url: string;
  readonly #root: string;
  readonly #storeUrl: string;
  readonly #logs: string[] = [];
  readonly #handlers = new Map<MockRepository, Handlers>();

  private constructor(url: string, storeUrl: string, root: string) {
    this.url = url;
    this.#storeUrl = storeUrl;
    this.#root = root;
  }

  /** URL of the API, as tenants configure it. */
  get apiUrl(): string {
    return `${this.url}/api/v3`;
  }

  static async start(): Promise<MockGithub> {
    const root = await temporaryFolder();
    const url = await listen((request, response) => void mock.#answer(request, response));
    const storeUrl = await listen((request, response) => mock.#serveLog(request, response));
    const mock: MockGithub = new MockGithub(url, storeUrl, root);
    onTestFinished(() => expect(mock.violations, "violations of GitHub's API").toEqual([]));
    return mock;
  }

  /**
   * Creates a company's repository with one commit on `main`, and renames it to `NAME-next`.
   *
   * @param files content by path
   * @param options with `parent`, it is a fork that has the commits of that repository, and no rules
   */
  async addRepository(
    owner: string,
    name: string,
    files: Readonly<Record<string, string | Buffer>> = { "README.md": "# Hello\n" },
    { isRenamed = true, parent }: { isRenamed?: boolean; parent?: MockRepository } = {},
  ): Promise<MockRepository> {
    const work = join(this.#root, "work", owner, name);
    for (const [path, content] of Object.entries(files)) {
      await mkdir(join(work, path, ".."), { recursive: true });
      await writeFile(join(work, path), content);
    }
    // One shell, because starting a process from a large one is expensive.
    const script = 'git init -q -b main; git add -A -f; git commit -q -m "First commit"; git clone -q --bare "$1" "$2"';
    const folder = this.pathOf(owner, name);
    await run("sh", ["-ec", script, "sh", parent?.folder ?? work, folder], { cwd: work, env: { ...process.env, ...AUTHOR } });
    const repository = new MockRepository(this.url, { owner, name: isRenamed ? `${name}-next` : name, firstName: name, folder });
    if (parent !== undefined) Object.assign(repository, { parent, rules: {} });
    this.repositories.push(repository);
    this.listed.push(repository.view);
    this.#handlers.set(repository, {
      ...repository.handlers(),
      ...repository.checks.handlers((log) => `${this.#storeUrl}/${this.#logs.push(log) - 1}`),
      ...issueHandlers(repository),
      ...pullHandlers(repository, this.repositories),
    });
    return repository;
  }

  /** Finds a repository by its current or its first name. */
  find(owner: string, name: string): MockRepository | undefined {
    return this.repositories.find(
      (each) => (isSame(each.owner, owner) || isSame(each.firstOwner, owner)) && (isSame(each.name, name) || isSame(each.firstName, name)),
    );
  }

  /** Path of a repository on disk. */
  pathOf(owner: string, name: string): string {
    return join(this.#root, "git", owner, `${name}.git`);
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const url = new URL(request.url ?? "/", this.url);
    const { pathname } = url;
    const arrived = { method: request.method ?? "", path: pathname, headers: request.headers, status: 0 };
    this.arrived.push(arrived);
    response.on("close", () => {
      arrived.status = response.statusCode;
    });
    if (!pathname.startsWith("/api/")) {
      await this.gate;
      return this.#git(request, response, pathname);
    }
    const sent = await text(request).catch(() => null);
    if (sent === null) return;
    const {
      status,
      body,
      headers = {},
    } = await this.#api(request, url, sent).catch((error: Error) => {
      this.violations.push(`${request.method} ${request.url}: ${error.message}`);
      return failure(400, `The mock reports a violation: ${error.message}`);
    });
    if (this.app !== undefined) response.setHeader("date", new Date(this.app.now).toUTCString());
    const content = body === undefined ? "" : JSON.stringify(body);
    const etag = `"${createHash("sha256").update(content).digest("hex")}"`;
    const isKnown = status === 200 && request.headers["if-none-match"] === etag;
    response.writeHead(isKnown ? 304 : status, { "content-type": "application/json", ...(status === 200 ? { etag } : {}), ...headers });
    response.end(isKnown ? "" : content);
  }

  /** Throws for a violation. */
  async #api(request: IncomingMessage, url: URL, body: string): Promise<Answer> {
    const [method, query, given] = [request.method ?? "", url.searchParams, url.pathname.replace(/^\/api(\/v3)?/, "")];
    const [, owner = "", name = "", id, rest] = REPOSITORY_PATH.exec(given) ?? [];
    const repository = this.find(owner, name) ?? this.repositories.find((each) => each.id === Number(id));
    const encoded = repository === undefined ? given : `/repos/${repository.owner}/${repository.firstName}${rest}`;
    const path = decodeURIComponent(encoded);
    const match = url.pathname === "/api/graphql" && method === "POST" ? null : findOperation(method, encoded);
    if (match === undefined) throw new Error("GitHub has no such operation");
    const problems = match === null ? [] : requestProblems(match, query, body);
    if (problems.length > 0) throw new Error(problems.join("; "));
    const conform = (answer: Answer) => (match === null ? answer : conformAnswer(match, answer));

    const { authorization = "" } = request.headers;
    const isPersonal = authorization.replace(/^(token|bearer) /i, "") === GITHUB_TOKEN;
    if (!isPersonal) {
      const answer = this.app === undefined ? failure(401, "Bad credentials") : this.app.answer(authorization, method, path, query);
      if (answer !== null) return conform(answer);
    }
    const next = this.nextAnswers.shift();
    if (next !== undefined) return next;
    if (repository !== undefined && id === undefined && !isSame(`${owner}/${name}`, `${repository.owner}/${repository.name}`)) {
      const location = `${this.apiUrl}/repositories/${repository.id}${rest}${url.search}`;
      return conform({
        status: method === "GET" ? 301 : 307,
        body: { message: "Moved Permanently", url: location },
        headers: { location },
      });
    }
    const denial = isPersonal && path !== "/user" ? this.#denial(match?.operation.operationId) : null;
    if (denial !== null) return conform(denial);

    for (const pull of this.repositories.flatMap(({ pulls }) => pulls)) pull.settle();
    for (const route of this.routes) {
      const answer = await route({ method, path, query, body, close: () => request.socket.destroy() });
      if (answer !== undefined) return conform(answer);
    }
    if (match === null) return answerGraphql(this, body);
    if (rest !== undefined && repository === undefined) return conform(failure(404, "Not Found"));
    const call = { params: match.params, query, fields: JSON.parse(body || "{}") as Item, page: pager(url) };
    return conform(this.#handle(match.operation.operationId, repository, call));
  }

  #handle(operation: string, repository: MockRepository | undefined, call: Call): Answer {
    if (operation === "users/get-authenticated") return ok({ ...userOf(GITHUB_LOGIN), user_view_type: "private" });
    if (operation === "repos/list-for-authenticated-user") return call.page(this.listed);
    const handler = repository && this.#handlers.get(repository)?.[operation];
    if (handler === undefined) throw new Error(`the mock lacks ${operation}`);
    try {
      return handler(call);
    } catch (error) {
      if (error instanceof Rejection) return error.answer;
      throw error;
    }
  }

  /** Returns the response if `GITHUB_TOKEN` may not be used. @param operation undefined for GraphQL */
  #denial(operation: string | undefined): Answer | null {
    if (this.ssoUrl !== undefined) {
      const answer = operation === undefined ? ok({ data: null, errors: [{ type: "FORBIDDEN", message: SAML }] }) : failure(403, SAML);
      return { ...answer, headers: { "x-github-sso": `required; url=${this.ssoUrl}` } };
    }
    const forbidden = [...this.forbidden, ...(this.isFineGrained ? ["checks/"] : [])];
    return forbidden.some((prefix) => operation?.startsWith(prefix)) ? failure(403, NOT_ACCESSIBLE) : null;
  }

  /** Answers for the object store, which is another origin. */
  #serveLog({ url = "", headers }: IncomingMessage, response: ServerResponse): void {
    if (headers.authorization !== undefined) this.violations.push("A token was sent to the store of logs.");
    response.writeHead(200, { "content-type": "text/plain" }).end(this.#logs[Number(url.slice(1))]);
  }

  #git(request: IncomingMessage, response: ServerResponse, pathname: string): void {
    const [, owner = "", name = "", rest] = GIT_PATH.exec(pathname) ?? [];
    const repository = this.find(owner, name);
    const { authorization = "" } = request.headers;
    const deny = (status: number, message = "") =>
      void response.writeHead(status, { "content-type": "text/plain", "www-authenticate": 'Basic realm="GitHub"' }).end(message);
    // With a personal token, the user name is ignored.
    const isPersonal = Buffer.from(authorization.replace("Basic ", ""), "base64").toString().endsWith(`:${GITHUB_TOKEN}`);
    const denialByApp = () => (this.app === undefined ? 401 : this.app.gitDenial(authorization, request.url ?? ""));
    const denial = isPersonal || rest === undefined ? null : denialByApp();
    if (denial !== null) deny(denial);
    else if (repository === undefined) deny(404, "Repository not found.");
    else if (isPersonal && this.ssoUrl !== undefined)
      deny(403, `The organization has enabled SAML SSO. Visit ${this.ssoUrl} and try again.`);
    else if (!repository.mayPush && request.url?.includes("receive-pack")) deny(403, "Write access to repository not granted.");
    else serveGit(request, response, repository.folder, rest ?? "");
  }
}

function isSame(one: string, other: string): boolean {
  return one.toLowerCase() === other.toLowerCase();
}

/** Serves on loopback until the test ends, and returns the URL. */
async function listen(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}
