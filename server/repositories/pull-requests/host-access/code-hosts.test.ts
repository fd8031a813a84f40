import { expect, test, vi } from "vitest";
import { z } from "zod";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { outcomeOf, stub } from "../../../core/request/testing/access-checks.ts";
import { GitServer } from "../../../test/fixtures/git-repository.ts";
import { GITEA_DRAFT, GITLAB_DRAFT, type HostedChecks, joinTitle, splitTitle, toCheck } from "../../hosts/code-host.ts";
import { GiteaHost } from "../../hosts/gitea/gitea-host.ts";
import type { AskGithub } from "../../hosts/github/github-client.ts";
import { GithubHost } from "../../hosts/github/github-host.ts";
import { GitlabHost } from "../../hosts/gitlab/gitlab-host.ts";
import { HostApi } from "../../hosts/host-api.ts";
import type { Remote } from "../../remotes/remote.ts";
import { CodeHosts, githubApiOf, type KnownServer, serverOfRemote, splitLocation } from "./code-hosts.ts";

const PAGE = "https://git.example/page";
const FIELDS = { title: "Title", body: "Why", base: "main", draft: true };
const statesOf = ({ checks }: HostedChecks) => checks.map(({ name, state }) => `${name} ${state}`);

test("a draft is marked once in its title, and a check links only to a web page", () => {
  const titles = ["Fix", "[Draft] Fix", "Fix draft: x"];
  expect(titles.map((title) => joinTitle(GITLAB_DRAFT, { title, draft: true }))).toEqual([
    "Draft: Fix",
    "[Draft] Fix",
    "Draft: Fix draft: x",
  ]);
  expect(splitTitle(GITLAB_DRAFT, "(draft) DRAFT: Fix")).toEqual({ title: "Fix", draft: true });
  expect(["[WIP] wip: Fix", "WIP:", "No WIP: Fix"].map((title) => splitTitle(GITEA_DRAFT, title))).toEqual([
    { title: "Fix", draft: true },
    { title: "WIP:", draft: true },
    { title: "No WIP: Fix", draft: false },
  ]);
  const urls = [PAGE, "HTTP://a", "javascript:'https://a'", null];
  expect(urls.map((url) => toCheck("test", "passed", url).url)).toEqual([PAGE, "HTTP://a", undefined, undefined]);
});

test("the API and the server of a repository follow from its address", () => {
  expect(splitLocation("https://git.example/a/b/acme/shop.git/")).toEqual({ root: "https://git.example/a/b", path: "acme/shop" });
  expect(["https://github.com", "https://acme.ghe.com", "https://github.com.example"].map(githubApiOf)).toEqual([
    "https://api.github.com",
    "https://api.acme.ghe.com",
    "https://github.com.example/api/v3",
  ]);
  const servers: KnownServer[] = [
    { kind: "gitea", location: "https://tea.example:8443/root/acme/first.git" },
    { kind: "gitea", location: "https://tea.example:8443/root/acme/Shop.git" },
    { kind: "gitlab", location: "https://lab.example/group/sub/first" },
  ];
  const expected = {
    "git@TEA.example:ACME/shop.git": "https://tea.example:8443/root/acme/Shop.git",
    "ssh://git@tea.example:22/me/shop": "https://tea.example:8443/root/me/shop",
    "https://tea.example:8443/root/acme/new.git": "https://tea.example:8443/root/acme/new",
    "lab.example:group/new.git": "https://lab.example/group/new",
    "https://tea.example/root/acme/shop.git": null,
    "git@other.example:acme/shop.git": null,
    "git@tea.example:shop.git": null,
    "../acme/shop": null,
  };
  for (const [remote, location] of Object.entries(expected))
    expect(serverOfRemote(remote, servers)?.location ?? null, remote).toBe(location);
});

/** Starts a server whose answers a function chooses. */
async function answering(answer: (url: URL) => readonly [status: number, body: unknown, headers?: Record<string, string>]) {
  const server = await GitServer.start();
  server.intercept = (request, response) => {
    const [status, body, headers] = answer(new URL(request.url ?? "", server.url));
    response.writeHead(status, { "content-type": "application/json", ...headers }).end(JSON.stringify(body));
    return true;
  };
  return server;
}

const apiIn = (networks = ["127.0.0.1"]) => new HostApi({ service: "Host", authorization: "token", networks });

test("each failure of a host has its code and reason", async () => {
  const bodies: Record<string, object> = { 400: { message: { title: ["a", "b"] } }, 403: { error_description: "scope", error: "no" } };
  const { url } = await answering(({ pathname }) => [Number(pathname.slice(1)), bodies[pathname.slice(1)] ?? { error: "locked" }]);
  const outcomes = {
    200: /^INTEGRATION_UNAVAILABLE.*not that of Host/,
    301: /^INTEGRATION_UNAVAILABLE.*redirects/,
    400: /^INVALID_MESSAGE.*: title a; b$/,
    401: /^INTEGRATION_REFUSED.*rejects the token/,
    403: /^INTEGRATION_REFUSED.*: scope$/,
    404: /^NOT_FOUND/,
    423: /^INTEGRATION_REFUSED.*: locked$/,
    500: /^INTEGRATION_UNAVAILABLE.*status 500/,
  };
  for (const [status, outcome] of Object.entries(outcomes)) {
    expect(await outcomeOf(() => apiIn().request(z.string(), "GET", `${url}/${status}`))).toMatch(outcome);
  }
  expect(await outcomeOf(() => apiIn([]).request(z.string(), "GET", `${url}/200`))).toContain("INTEGRATION_NETWORKS");
});

test.each([
  ["5", 5000],
  ["soon", 60_000],
  ["9999", 3_600_000],
])("a host that asks to retry after %s is left alone for %i ms", async (after, retryAfterMs) => {
  const { url, arrived } = await answering(() => [429, {}, { "retry-after": after }]);
  const now = vi.spyOn(Date, "now").mockReturnValue(0);
  const api = apiIn();
  for (const [time, wait, requests] of [
    [0, retryAfterMs, 1],
    [retryAfterMs - 1, 1, 1],
    [retryAfterMs, retryAfterMs, 2],
  ] as const) {
    now.mockReturnValue(time);
    await expect(api.request(z.string(), "GET", url)).rejects.toMatchObject({ data: { retryAfterMs: wait } });
    expect(arrived).toHaveLength(requests);
  }
});

test("a huge log is cut while it is read, and the host to which it redirects gets no token", async () => {
  const store = await answering(() => [200, `${"x".repeat(2_000_000)} token end`]);
  const host = await answering(() => [302, "", { location: `${store.url}/log` }]);
  const log = await apiIn().log(host.url);
  expect([log.slice(-16), log.length < 700_000]).toEqual([' [redacted] end"', true]);
  expect([host, store].map(({ arrived }) => arrived[0]?.authorization || null)).toEqual(["token", null]);
});

test("the repositories of a token share its rate limit", async () => {
  const { url, arrived } = await answering(() => [429, {}, { "retry-after": new Date(Date.now() + 600_000).toUTCString() }]);
  const hosts = new CodeHosts(stub({ gitAccess: { token: async () => "one" }, networks: ["127.0.0.1"] }));
  for (const name of ["shop", "site"]) {
    const host = await hosts.of(stub({ tenantId: "acme", kind: "gitea", location: `${url}/acme/${name}`, credential: "one" }));
    await expect(host.read(1)).rejects.toThrow(/Retry in (59\d|600) s/);
  }
  expect(arrived).toHaveLength(1);
});

test("a list ends with its last, an empty or its twentieth page", async () => {
  const { url } = await answering(({ searchParams: query }) => {
    const page = query.get("page");
    return [200, page === query.get("empty") ? [] : [Number(page)], { link: `<x>; rel="${page === query.get("last") ? "prev" : "next"}"` }];
  });
  const list = (query: string) => apiIn().list(z.array(z.number()), `${url}/?${query}`);
  expect([await list("last=2"), await list("empty=2"), (await list("x")).length]).toEqual([[1, 2], [1], 20]);
});

test("a host gets the token of its own repository, and the integration serves only its own server", async () => {
  const server = await answering(() => [404, {}]);
  const remote = (kind: string, name: string, credential: string | null, root = server.url): Remote =>
    stub({ tenantId: "acme", kind, location: `${root}/acme/${name}.git`, credential });
  const ask = vi.fn((..._given: unknown[]) => Promise.reject(new GatewayError("NOT_FOUND", "By the integration.")));
  const apiUrl = vi.fn(async () => `${server.url}/api/v3`);
  const registered = [remote("git", "new", "plain"), remote("gitea", "new", null), remote("gitea", "shop", "one")];
  const hosts = new CodeHosts({
    github: stub({ ask, apiUrl }),
    remotes: { list: async () => registered },
    gitAccess: { token: async ({ credential }) => credential },
    networks: ["127.0.0.1"],
  });
  const read = (given: Remote | string) =>
    outcomeOf(async () => (await (typeof given === "string" ? hosts.ofRemote("acme", given) : hosts.of(given)))?.read(1));
  const sent = async (given: Remote | string) => {
    await read(given);
    return server.arrived.splice(0).map(({ path, authorization }) => `${path} ${authorization}`);
  };
  const pull = "/api/v1/repos/acme/shop/pulls/1";
  expect(await sent(remote("gitea", "shop", "one"))).toEqual([`${pull} token one`]);
  expect(await sent(remote("gitea", "shop", "ada:pw"))).toEqual([`${pull} Basic ${btoa("ada:pw")}`]);
  expect(await sent(remote("gitlab", "shop", "ada:pw"))).toEqual(["/api/v4/projects/acme%2Fshop Bearer pw"]);
  expect(await hosts.of(remote("gitea", "shop", "one"))).toBe(await hosts.of(remote("gitea", "shop", "one")));
  expect(await read(remote("git", "shop", "one"))).toContain("has no pull requests");
  for (const without of [remote("gitea", "shop", null), remote("github", "shop", null, `${server.url}/other`)]) {
    expect(await read(without)).toMatch(/^INTEGRATION_NOT_CONNECTED/);
  }
  for (const given of [remote("github", "shop", null), `${server.url}/acme/new`]) expect(await read(given)).toContain("By the integration");
  await read({ ...remote("github", "shop", null), tenantId: "globex" });
  expect(ask.mock.calls.map((call) => call.slice(0, 2))).toEqual([
    ["acme", { owner: "acme", name: "shop" }],
    ["acme", { owner: "acme", name: "new" }],
    ["globex", { owner: "acme", name: "shop" }],
  ]);
  expect(await sent(`${server.url}/acme/shop`)).toEqual([`${pull} token one`]);
  apiUrl.mockRejectedValue(new GatewayError("INTEGRATION_NOT_CONNECTED", ""));
  expect(await sent(`${server.url}/acme/new`)).toEqual(["/api/v1/repos/acme/new/pulls/1 token one"]);
  apiUrl.mockRejectedValue(new GatewayError("CONFIG_UNAVAILABLE", ""));
  expect(await read(`${server.url}/acme/new`)).toMatch(/^CONFIG_UNAVAILABLE/);
});

/** Returns an API whose answers a function chooses, and the requests to it. */
function apiWith(answer: (url: string) => unknown) {
  const requests: unknown[][] = [];
  const request = async (schema: z.ZodType, method: string, url: string, body?: object) => {
    requests.push([method, url, body]);
    return schema.parse(answer(url));
  };
  const change = async (...sent: unknown[]) => void requests.push(sent);
  const api: HostApi = stub({ request, change, list: (schema: z.ZodType, url: string) => request(schema, "GET", url) });
  return { api, requests };
}

test("Gitea's pull requests are those of the repository's own branch, and the newest report of a check counts", async () => {
  const branch = (ref: string, repository = 1) => ({ ref, label: ref, sha: "", repo_id: repository });
  const pull = { number: 1, html_url: PAGE, title: "WIP: Title", state: "open", merged: false, created_at: "then" };
  const open = { ...pull, head: branch("own"), base: branch("main") };
  let answer: unknown = [open, { ...open, head: branch("own", 2) }, { ...open, head: branch("other") }];
  const refs = [{ ref: "refs/pull/1/head", object: { sha: "merged-commit" } }];
  const { api, requests } = apiWith((url) => (url.includes("/git/refs/") ? refs : answer));
  const host = new GiteaHost(api, "https://git.example/root", "acme/shop");
  expect(await host.openFor("own")).toEqual([
    { ...FIELDS, number: 1, url: PAGE, state: "open", head: "own", commit: null, body: "", author: "ghost", createdAt: "then" },
  ]);
  answer = { ...open, state: "closed", merged: true, draft: false, head: { ...branch("own"), ref: "refs/pull/1/head", sha: "tip" } };
  const merged = await host.create("own", FIELDS);
  expect(merged).toMatchObject({ state: "merged", draft: false, head: "own", commit: "tip" });
  answer = { ...open, state: "closed" };
  expect(await host.update(merged, { ...FIELDS, draft: false })).toMatchObject({ state: "closed" });
  const pulls = "https://git.example/root/api/v1/repos/acme/shop/pulls";
  expect(requests.slice(0, 3)).toEqual([
    ["GET", expect.stringContaining(`${pulls}?state=open&`), undefined],
    ["POST", pulls, { head: "own", title: "WIP: Title", body: "Why", base: "main" }],
    ["PATCH", `${pulls}/1`, { title: "Title", body: "Why", base: "main" }],
  ]);
  answer = [true, false].map((merged) => ({ ...open, state: "closed", merged, head: { ...branch("own"), ref: "refs/pull/1/head" } }));
  expect(await host.mergedFor("own")).toMatchObject([{ state: "merged", commit: "merged-commit" }]);
  const reports = ["success", "error", "failure", "warning", "skipped", "pending"];
  answer = [
    ...reports.map((status, id) => ({ id, context: status, status, target_url: "/page" })),
    { id: -1, context: "success", status: "error" },
  ];
  const checks = await host.checks({ commit: "tip" });
  expect(statesOf(checks)).toEqual([
    "success passed",
    "error failed",
    "failure failed",
    "warning failed",
    "skipped skipped",
    "pending pending",
  ]);
  expect(checks.checks[0]?.url).toBe(PAGE);
});

test("a project of GitLab is found below a relative root, and a rejected token or a limit is the reason if it is not", async () => {
  const find = async (...failures: GatewayError[]) => {
    const { api, requests } = apiWith(() => {
      const failure = failures.shift();
      if (failure !== undefined) throw failure;
      return { id: 7, path_with_namespace: "" };
    });
    return [await outcomeOf(() => GitlabHost.find(api, "", "a/b/c")), ...requests.map(([, url]) => url)];
  };
  const tried = ["/api/v4/projects/a%2Fb%2Fc", "/a/api/v4/projects/b%2Fc"];
  const missing = new GatewayError("NOT_FOUND", "Missing.");
  expect(await find(missing)).toEqual(["passed", ...tried]);
  expect(await find(missing, new GatewayError("INTEGRATION_REFUSED", "No."))).toEqual(["INTEGRATION_REFUSED: No.", ...tried]);
  expect(await find(new GatewayError("INTEGRATION_UNAVAILABLE", "Wait.", { retryAfterMs: 1 }))).toHaveLength(2);
});

test("GitLab's merge requests leave out forks, and their checks are the jobs of the commit's pipeline", async () => {
  const pipeline = { id: 3, project_id: 8, sha: "tip", ref: "own", status: "running", web_url: PAGE };
  const own = {
    ...{ iid: 1, web_url: PAGE, title: "Title", state: "locked", source_branch: "own", target_branch: "main", created_at: "" },
    ...{ source_project_id: 7, target_project_id: 7, sha: "tip", head_pipeline: pipeline },
  };
  let current: object = own;
  const jobs = ["success", "failed", "canceled", "skipped", "manual"].map((status) => ({ name: status, status }));
  const { api } = apiWith((url) => {
    if (url.includes("/8/repository/commits/")) return { parent_ids: ["base", url.endsWith("/other") ? "tip" : "replaced"] };
    if (url.includes("/8/pipelines/3/jobs")) return jobs;
    if (url.includes("/8/pipelines/3/bridges"))
      return [
        { name: "optional", status: "manual", allow_failure: true },
        { name: "flaky", status: "failed", allow_failure: true },
      ];
    if (url.includes("source_branch=a%26b")) return [own, { ...own, iid: 2, source_project_id: 8 }, { ...own, iid: 3, state: "merged" }];
    return { ...current, id: 7, path_with_namespace: "" };
  });
  const host = await GitlabHost.find(api, "", "acme/shop");
  expect(await host.openFor("a&b")).toMatchObject([
    { number: 1, state: "open" },
    { number: 3, state: "merged" },
  ]);
  const checksWith = async (change: object, sha = "tip") => {
    current = { ...own, sha, head_pipeline: { ...pipeline, ...change } };
    return statesOf(await host.checks({ number: 1, commit: "tip" }));
  };
  const states = [
    "success passed",
    "failed failed",
    "canceled skipped",
    "skipped skipped",
    "manual pending",
    "optional skipped",
    "flaky skipped",
  ];
  expect(await checksWith({})).toEqual(states);
  for (const end of ["merge", "train"]) expect(await checksWith({ sha: "other", ref: `refs/merge-requests/1/${end}` })).toEqual(states);
  expect(await checksWith({ sha: "earlier", ref: "refs/merge-requests/1/merge" })).toEqual([]);
  expect([await checksWith({ sha: "other", ref: "refs/merge-requests/1/head" }), await checksWith({}, "other")]).toEqual([[], []]);
});

/** Returns a GitHub whose answers a function chooses. */
function githubWith(answer: (route: string, fields: { page?: number }) => unknown) {
  const withName = (route: string, data: unknown) =>
    route.endsWith("{repo}") ? { owner: { login: "acme" }, name: "shop", ...(data as object) } : data;
  const octokit = {
    request: async (route: string, fields: object) => ({ data: withName(route, answer(route, fields)) }),
    graphql: async (query: string, variables: object) => answer(`${query} ${JSON.stringify(variables)}`, {}),
  };
  const ask: AskGithub = async (request) => (await request(stub(octokit))).data;
  return new GithubHost(ask, ask, "acme/shop", []);
}

test("GitHub's checks are all pages of its runs and statuses, or the one list that the token may read", async () => {
  const runs = ["success", "neutral", "skipped", "timed_out", null].map((conclusion) => ({
    name: String(conclusion),
    status: conclusion ? "completed" : "queued",
    conclusion,
    output: {},
  }));
  const statuses = ["success", "pending", "error"].map((state) => ({ context: state, state }));
  const checks = async (ofRuns?: Error, ofStatuses?: Error) => {
    const host = githubWith((route, { page }) => {
      const failure = route.endsWith("/status") ? ofStatuses : ofRuns;
      if (failure !== undefined) throw failure;
      return { check_runs: page === 1 ? Array(100).fill(runs[0]) : runs, statuses, workflow_runs: [] };
    });
    return statesOf(await host.checks({ number: 1, commit: "tip" }));
  };
  const ofStatuses = ["success passed", "pending pending", "error failed"];
  expect((await checks()).slice(100)).toEqual([
    "success passed",
    "neutral skipped",
    "skipped skipped",
    "timed_out failed",
    "null pending",
    ...ofStatuses,
  ]);
  const refused = new GatewayError("INTEGRATION_REFUSED", "Refused.");
  expect(await checks(refused)).toEqual(ofStatuses);
  await expect(checks(undefined, new GatewayError("INTEGRATION_UNAVAILABLE", "Down."))).rejects.toThrow("Down.");
});

test("the upstream of a fork gets the fork's branch as the head, and another repository has none", async () => {
  const sent: unknown[] = [];
  const github = (fork: boolean) =>
    githubWith((route, fields) => {
      if (route.startsWith("POST")) sent.push(fields);
      return { fork, head: {}, base: {} };
    });
  expect(await github(false).upstream("team/shop")).toBeNull();
  await (await github(true).upstream("team/shop"))?.create("own", FIELDS);
  expect(sent).toMatchObject([{ owner: "team", head: "acme:own" }]);

  const opened = { iid: 1, web_url: PAGE, title: "", state: "opened", source_branch: "own", target_branch: "main", created_at: "" };
  const project = (url: string) => ({ id: url.includes("team") ? 7 : 8, path_with_namespace: "", forked_from_project: {} });
  const { api, requests } = apiWith((url) => ({ ...opened, target_project_id: 7, ...project(url) }));
  await (await (await GitlabHost.find(api, "", "acme/shop")).upstream("team/shop"))?.create("own", FIELDS);
  expect(JSON.stringify(requests.at(-1))).toMatch(/projects\/8\/merge_requests.*target_project_id\W+7/);
});

test("GitHub is sent the base and the state of a draft only if they change", async () => {
  const pull = { number: 1, state: "open", head: { ref: "own", sha: "tip" }, base: { ref: "main" } };
  const sent: unknown[] = [];
  const host = githubWith((route, fields) => {
    if (route.startsWith("PATCH")) sent.push("base" in fields && fields.base);
    if (route.startsWith("mutation")) sent.push(/\{ (\w+)/.exec(route)?.[1]);
    return route.endsWith("/pulls") ? [pull, { ...pull, state: "closed" }, { ...pull, head: { ref: "other" } }] : pull;
  });
  expect(await host.openFor("own")).toMatchObject([{ head: "own", state: "open", commit: "tip" }]);
  expect(await host.mergedFor("own")).toMatchObject([{ state: "merged" }]);
  const current = await host.read(1);
  await host.update(current, { ...FIELDS, draft: false });
  await host.update(current, { ...FIELDS, base: "next" });
  expect(sent).toEqual([false, "convertPullRequestToDraft", "next"]);
});

test("GitHub's methods obey the rules of the base, and its status names the blocker or uses the queue", async () => {
  const rules = [{ type: "required_linear_history" }, { type: "pull_request", parameters: { allowed_merge_methods: ["merge", "squash"] } }];
  const sent: string[] = [];
  const hostWith = (state: string, pullRequest: object = {}, permissions = { pull: false, push: false }) =>
    githubWith((route) => {
      sent.push(route);
      if (pullRequest instanceof Error && route.startsWith("query")) throw pullRequest;
      return route.includes("/rules/")
        ? rules
        : { mergeable_state: state, base: { ref: "main" }, repository: { pullRequest }, permissions };
    });
  const status = (host: GithubHost) => host.mergeStatus({ number: 1, checks: [{ name: "test", state: "pending" }] });
  expect(await status(hostWith("unstable"))).toEqual({ methods: ["squash"] });
  const blocked = [
    ...["dirty", "behind", "unknown", "blocked"].map((state) => hostWith(state)),
    hostWith("blocked", { reviewDecision: "REVIEW_REQUIRED" }),
    hostWith("clean", { isMergeQueueEnabled: true, isInMergeQueue: true }),
    hostWith("clean", {}, { pull: true, push: false }),
  ];
  const blockers = (await Promise.all(blocked.map(status))).map(({ blocker }) => blocker);
  expect(blockers).toEqual(["conflict", "behind", "checking", "checks", "review", "queued", "permission"]);
  await hostWith("clean").merge({ number: 1, commit: "tip", method: "squash", usesQueue: true });
  expect(sent.at(-1)).toMatch(/enqueuePullRequest.*expectedHeadOid/);
  const limited = hostWith("clean", Object.assign(new Error(""), { errors: [{ type: "RATE_LIMITED" }] }));
  sent.length = 0;
  for (const _attempt of [1, 2]) await expect(status(limited)).rejects.toThrow("Retry in 60 s");
  expect(sent.filter((route) => route.startsWith("query"))).toHaveLength(1);
});

test("GitLab's threads leave out its own and internal notes, and a project with merge trains uses them", async () => {
  const note = (fields: object) => ({
    id: 1,
    body: "Why?",
    system: false,
    created_at: "",
    author: { username: "project_7_bot_a" },
    ...fields,
  });
  const position = { new_path: "a.ts", old_line: 5, line_range: { start: { old_line: 3 } } };
  const discussions = [{ system: true }, { internal: true }, { position, resolved: true }].map((each) => ({ id: "", notes: [note(each)] }));
  const { api, requests } = apiWith((url) => {
    if (url.includes("/discussions")) return discussions;
    if (url.includes("/reviewers")) return [];
    const request = {
      iid: 1,
      web_url: PAGE,
      title: "",
      state: "opened",
      source_branch: "",
      target_branch: "",
      target_project_id: 7,
      status: "fresh",
      created_at: "",
    };
    return { ...request, id: 7, path_with_namespace: "", merge_method: "ff", squash_option: "default_on", merge_trains_enabled: true };
  });
  const host = await GitlabHost.find(api, "", "acme/shop");
  expect(await host.threads({ number: 1, url: PAGE })).toMatchObject([
    { isResolved: true, path: "a.ts", lines: { side: "old", line: 5, startLine: 3 }, comments: [{ isBot: true }] },
  ]);
  expect(await host.mergeStatus({ number: 1 })).toMatchObject({ methods: ["squash", "fastForward"], usesQueue: true, blocker: "queued" });
  await host.merge({ number: 1, commit: "tip", method: "squash", usesQueue: true });
  expect(requests.at(-1)).toEqual(["POST", expect.stringMatching(/merge_trains\/merge_requests\/1$/), { sha: "tip", squash: true }]);
});
