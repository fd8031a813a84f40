import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import type {
  AuditEntry,
  AuditPage,
  GithubIssue,
  GithubPullRequest,
  GithubRepository,
  ProblemDetails,
} from "../../../../generated/gateway/types.ts";
import { modelValidator } from "../../../../spec/test/reference-validators.ts";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { GITHUB_TOKEN, MockGithub } from "./testing/mock-github.ts";

const run = promisify(execFile);
const REPOSITORY = "/github/repositories/acme/website";
const IDENTITY = ["-c", "user.name=Ada", "-c", "user.email=ada@example.com"];

/** A gateway that is connected to GitHub. */
async function connected() {
  const github = await MockGithub.start();
  const agents = new ScriptedAgents();
  const gateway = await startTestGateway({ catalogue: agents.catalogue, config: { integrationNetworks: ["127.0.0.1"] } });
  const call = async <Body = ProblemDetails>(method: string, path: string, body?: unknown) => {
    const response = await gateway.request(method, `/api/v1${path}`, body === undefined ? {} : { body });
    return { status: response.status, headers: response.headers, body: (await response.json()) as Body };
  };
  const connect = () => call("PUT", "/integrations/github", { token: GITHUB_TOKEN, url: github.apiUrl });
  return { github, agents, gateway, call, connect };
}

/** The audit's entries about what was created at GitHub, the newest first. */
async function creations(call: Awaited<ReturnType<typeof connected>>["call"]): Promise<AuditEntry[]> {
  const types = "issue.created,comment.created,pull_request.created";
  return (await call<AuditPage>("GET", `/audit?subject=integrations/github&type=${types}`)).body.items;
}

test("repositories are found by their names, page by page, and asked for only once", async () => {
  const { github, call, connect } = await connected();
  expect((await call("GET", "/github/repositories")).body.code).toBe("INTEGRATION_NOT_CONNECTED");
  await connect();
  const names = Array.from({ length: 230 }, (_, index) => `service-${index}`);
  const found = (name: string) => ({
    name,
    owner: { login: "acme" },
    description: null,
    private: true,
    default_branch: "main",
  });
  github.listed.push(...[...names, "website"].map(found));
  const list = (query: string) => call<{ items: GithubRepository[]; nextCursor: string | null }>("GET", `/github/repositories?${query}`);
  const collected: string[] = [];
  for (let cursor: string | null = ""; cursor !== null;) {
    const { body } = await list(`limit=70${cursor && `&cursor=${cursor}`}`);
    expect(modelValidator("GithubRepositoryPage")(body)).toBe(true);
    collected.push(...body.items.map(({ name }) => name));
    cursor = body.nextCursor;
  }
  expect(collected).toEqual([...names, "website"]);
  expect((await list("query=ACME/Web")).body).toMatchObject({ items: [{ owner: "acme", name: "website" }], nextCursor: null });
  const { length } = github.arrived;
  await list("query=web");
  expect(github.arrived.slice(length).map(({ status }) => status)).toEqual([304, 304, 304]);
});

test("issues, comments and pull requests are read and written", async () => {
  const { github, call, connect } = await connected();
  const repository = await github.addRepository("acme", "website");
  await connect();
  expect((await call("GET", `${REPOSITORY}/branches`)).body).toMatchObject({ items: [{ name: "main" }] });
  const created = await call<GithubIssue>("POST", `${REPOSITORY}/issues`, { title: "It is broken", body: "Very" });
  expect(created).toMatchObject({ status: 201, body: { number: 1, title: "It is broken", body: "Very", state: "open" } });
  expect(created.headers.get("location")).toBe(created.body.url);
  expect((await call("GET", `${REPOSITORY}/issues/1`)).body).toEqual(created.body);
  expect((await call("GET", `${REPOSITORY}/issues`)).body).toEqual({ items: [created.body], nextCursor: null });
  const comment = await call("POST", `${REPOSITORY}/issues/1/comments`, { body: "Indeed" });
  expect((await call("GET", `${REPOSITORY}/issues/1/comments`)).body).toEqual({ items: [comment.body], nextCursor: null });
  repository.commit("change");
  const branches = { head: "change", base: "main" };
  const pullRequest = await call<GithubPullRequest>("POST", `${REPOSITORY}/pull-requests`, { title: "Repair it", ...branches });
  expect(pullRequest).toMatchObject({ status: 201, body: { state: "open", ...branches } });
  expect((await call("GET", `${REPOSITORY}/pull-requests`)).body).toEqual({ items: [pullRequest.body], nextCursor: null });
  const journal = await creations(call);
  expect(journal.toReversed()).toMatchObject([
    { type: "issue.created", data: { owner: "acme", repository: "website", number: 1 } },
    { type: "comment.created", data: { owner: "acme", repository: "website", number: 1 } },
    { type: "pull_request.created", data: { owner: "acme", repository: "website", number: pullRequest.body.number } },
  ]);
  expect(new Set(journal.map(({ actor }) => actor)).size).toBe(1);
  expect(journal[0]?.actor).toMatch(/^user:/);
  expect(JSON.stringify(journal)).not.toMatch(/broken|Very|Indeed|Repair/);
  for (const [type, value] of [
    ["GithubIssue", created.body],
    ["GithubComment", comment.body],
    ["GithubPullRequest", pullRequest.body],
  ] as const) {
    expect(modelValidator(type)(value), type).toBe(true);
  }
});

test("failures of GitHub have codes of their own, and are shown with the connection", async () => {
  const { github, call, connect } = await connected();
  await github.addRepository("acme", "website");
  await connect();
  const failure = async () => (await call("GET", "/integrations/github")).body as { failure?: object };
  const limited = { status: 403, body: { message: "You have exceeded a secondary rate limit" }, headers: { "retry-after": "60" } };
  for (const [answer, status, code] of [
    [{ status: 404, body: { message: "Not Found" } }, 404, "NOT_FOUND"],
    [{ status: 422, body: { message: "Validation Failed" } }, 400, "INVALID_MESSAGE"],
    [{ status: 502, body: { message: "Bad gateway" } }, 503, "INTEGRATION_UNAVAILABLE"],
    [{ status: 403, body: { message: "Resource not accessible by personal access token" } }, 409, "INTEGRATION_REFUSED"],
    [limited, 503, "INTEGRATION_UNAVAILABLE"],
  ] as const) {
    github.nextAnswers.push(answer);
    const { body } = await call("GET", `${REPOSITORY}/issues`);
    expect(body, answer.body.message).toMatchObject({ status, code });
    if (code === "INTEGRATION_REFUSED")
      expect(await failure()).toMatchObject({ failure: { message: expect.stringContaining("not accessible") } });
    if (answer === limited) expect(body.retryAfterMs).toBe(60_000);
  }
  // Until then GitHub is left alone.
  const { length } = github.arrived;
  expect((await call("GET", `${REPOSITORY}/issues`)).body.code).toBe("INTEGRATION_UNAVAILABLE");
  expect(github.arrived.length).toBe(length);
});

test("a pull request is made of the commits in a workspace, without running anything that its repository names", async () => {
  const { github, agents, gateway, call, connect } = await connected();
  await github.addRepository("acme", "website");
  await connect();
  const client = await gateway.connect();
  const { session } = await client.request(
    { type: "create_session", agentType: "scripted", repository: { owner: "acme", name: "website" } },
    "session_created",
  );
  await client.request({ type: "run_turn", sessionId: session.id, text: "go" }, "ack");
  (await agents.next()).succeed();
  const workspace = agents.context?.workspace ?? "";
  const git = (...args: string[]) => run("git", [...IDENTITY, ...args], { cwd: workspace });
  const path = `/sessions/${session.id}`;
  const marker = join(gateway.dataDir, "marker");
  await writeFile(join(workspace, ".git/config"), `\n[core]\n\tfsmonitor = touch ${marker}\n\tsshCommand = touch ${marker}\n`, {
    flag: "a",
  });
  await run("mkdir", ["-p", join(workspace, ".git/hooks")]);
  await writeFile(join(workspace, ".git/hooks/pre-push"), `#!/bin/sh\ntouch ${marker}\n`, { mode: 0o755 });
  await run("git", ["-c", "core.fsmonitor=false", ...IDENTITY, "commit", "-q", "--allow-empty", "-m", "Change"], { cwd: workspace });

  const propose = async (body: object) =>
    call("PUT", `${path}/pull-request`, { commit: (await git("rev-parse", "HEAD")).stdout.trim(), ...body });
  const created = await propose({ title: "Change it" });
  const branch = session.source?.branch ?? "";
  expect(created).toMatchObject({ status: 200, body: { title: "Change it", head: branch, base: "main" } });
  const { stdout } = await run("git", ["log", "-1", "--format=%s", branch], { cwd: github.pathOf("acme", "website") });
  expect(stdout).toBe("Change\n");
  await expect(run("ls", [marker])).rejects.toThrow();
  await run("git", ["branch", "next", "main"], { cwd: github.pathOf("acme", "website") });
  const elsewhere = await propose({ title: "Change it there", base: "next" });
  expect(elsewhere.body).toMatchObject({ head: branch, base: "next" });

  await git("-c", "core.fsmonitor=false", "commit", "-q", "--amend", "--allow-empty", "-m", "Another change");
  const refused = await propose({ title: "Change it" });
  expect(refused.body).toMatchObject({ code: "CONFLICT", detail: expect.stringContaining("other commits") });
});
