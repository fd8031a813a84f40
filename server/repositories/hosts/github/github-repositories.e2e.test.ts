import { execFile } from "node:child_process";
import { randomBytes } from "node:crypto";
import { access, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import type { Session } from "../../../../generated/gateway/types.ts";
import { minimalEnvironment } from "../../../agents/process/process-environment.ts";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import { GatewayProcess } from "../../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { TestClient } from "../../../test/fixtures/test-client.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { GITHUB_TOKEN, MockGithub } from "./testing/mock-github.ts";

const run = promisify(execFile);
const REPOSITORY = { owner: "acme", name: "website" };

/** A gateway that is connected to GitHub, and a client that hears of everything. */
async function connected() {
  const github = await MockGithub.start();
  const agents = new ScriptedAgents();
  const lines: string[] = [];
  const config = { integrationNetworks: ["127.0.0.1"] };
  const gateway = await startTestGateway({ catalogue: agents.catalogue, config, logLevel: "trace", logTo: (line) => lines.push(line) });
  await connect(github, gateway.url);
  const client = await gateway.connect();
  return { github, agents, gateway, client, lines };
}

async function connect(github: MockGithub, url: string): Promise<void> {
  const body = JSON.stringify({ token: GITHUB_TOKEN, url: github.apiUrl });
  const headers = { "content-type": "application/json" };
  expect((await fetch(`${url}/api/v1/integrations/github`, { method: "PUT", headers, body })).status).toBe(200);
}

async function create(client: TestClient, repository: object): Promise<Session> {
  const { session } = await client.request({ type: "create_session", agentType: "scripted", repository } as never, "session_created");
  return session;
}

const settled = (client: TestClient, id: string) =>
  client.next("session_updated", ({ session }) => session.id === id && session.source?.state !== "cloning");

async function fileNames(folder: string): Promise<string[]> {
  return (await readdir(folder)).sort();
}

test("an agent works in a clone, fetches and pushes 20 MB, reaches no other repository, never has the token, and is forked", async () => {
  const { github, agents, gateway, client, lines } = await connected();
  await github.addRepository("acme", "website", { "README.md": "# Website\n", "src/index.html": "<p>Hello</p>\n" });
  await github.addRepository("acme", "secrets");
  const session = await create(client, REPOSITORY);
  expect(session.source).toMatchObject({ kind: "github", name: "acme/website-next", ref: "main", state: "cloning" });
  expect((await settled(client, session.id)).session.source).toEqual({ ...session.source, state: "ready" });

  await client.join(session.id);
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId: session.id, text: "go" }, "ack");
  const turn = await agents.next();
  const { workspace = "", launchSettings } = agents.context ?? {};
  const env = { ...minimalEnvironment(process.env), ...launchSettings?.environment };
  const git = (...args: string[]) => run("git", args, { cwd: workspace, env });
  expect(await fileNames(workspace)).toEqual([".git", "README.md", "src"]);
  expect((await git("remote", "get-url", "--all", "origin")).stdout).toContain("127.0.0.1");
  expect(await readFile(join(workspace, ".git/config"), "utf8")).toContain(`url = ${github.url}/acme/website-next.git`);

  // The large file is neither compressed nor left in the workspace, where each checkpoint and file version would copy it.
  await writeFile(join(workspace, "large"), randomBytes(20 * 1024 * 1024));
  const push = "git checkout -qb change; git add large; git commit -qm 'Add a large file'; git push -q origin change; git checkout -q -";
  await run("sh", ["-ec", push], { cwd: workspace, env: { ...env, GIT_CONFIG_PARAMETERS: "'core.compression=0' 'pack.window=0'" } });
  await writeFile(join(workspace, "README.md"), "# Better\n");
  const { stdout: pushed } = await run("git", ["log", "-1", "--format=%ae %s", "change"], { cwd: github.pathOf("acme", "website") });
  expect(pushed).toMatch(/^\S+@?\S* Add a large file$/m);
  await git("fetch", "-q", "origin");

  const base = /http:\/\/127\.0\.0\.1:\d+\/git\/[\w-]+/.exec(JSON.stringify(launchSettings?.environment))?.[0];
  await expect(git("clone", "-q", `${base}/acme/secrets`, "other")).rejects.toThrow("access to acme/website-next only");
  expect((await fetch(`${base}/acme/secrets/info/refs?service=git-upload-pack`)).status).toBe(403);
  for (const path of ["info/refs", "HEAD", "objects/info/packs", "git-upload-archive"]) {
    expect((await fetch(`${base}/acme/website-next/${path}`)).status, path).toBe(403);
  }

  turn.output.text("done");
  turn.succeed();
  await client.turnEnd(turnId);
  const changed = client.heard.flatMap((event) => (event.type === "file_changed" ? [event.path] : []));
  expect(changed).toEqual(["README.md"]);
  const { stdout: found } = await run("grep", ["-rlaF", GITHUB_TOKEN, gateway.dataDir]).catch((error: { stdout: string }) => error);
  expect(found).toBe("");
  for (const text of [JSON.stringify(env), JSON.stringify(client.heard), lines.join()]) expect(text).not.toContain(GITHUB_TOKEN);

  const fork = (await (await gateway.request("POST", `/api/v1/sessions/${session.id}/fork`, { body: {} })).json()) as Session;
  await client.request({ type: "run_turn", sessionId: fork.id, text: "go" }, "ack");
  (await agents.next()).succeed();
  expect(agents.context?.workspace).toContain(fork.id);
  expect((await run("git", ["status", "--porcelain"], { cwd: agents.context?.workspace })).stdout).toBe(" M README.md\n");

  await client.request({ type: "delete_session", sessionId: session.id }, "session_deleted");
  expect((await fetch(`${base}/acme/website-next/info/refs?service=git-upload-pack`)).status).toBe(403);
});

test("a missing repository or branch is rejected at once, and a clone that fails says why and is tried again", async () => {
  const { github, agents, client } = await connected();
  await github.addRepository("acme", "website");
  for (const [repository, path] of [
    [{ owner: "acme", name: "nothing" }, "/repository"],
    [{ ...REPOSITORY, ref: "nothing" }, "/repository/ref"],
  ] as const) {
    const refused = await client.request({ type: "create_session", agentType: "scripted", repository }, "error");
    expect(refused).toMatchObject({ code: "NOT_FOUND", details: [{ path }] });
  }
  await run("mv", [github.pathOf("acme", "website"), github.pathOf("acme", "hidden")]);
  const { id } = await create(client, REPOSITORY);
  const { source } = (await settled(client, id)).session;
  expect(source).toMatchObject({
    state: "failed",
    message: expect.stringMatching(/^Cloning failed\. The repository cannot be read\./),
  });
  expect(source?.message).not.toContain("/git/");
  await run("mv", [github.pathOf("acme", "hidden"), github.pathOf("acme", "website")]);
  await client.request({ type: "run_turn", sessionId: id, text: "go" }, "ack");
  (await agents.next()).succeed();
  expect(await fileNames(agents.context?.workspace ?? "")).toEqual([".git", "README.md"]);
});

test("a session that is deleted during its clone leaves nothing behind, and a repository without commits is cloned", async () => {
  const { github, gateway, client } = await connected();
  await github.addRepository("acme", "website");
  await run("git", ["update-ref", "-d", "refs/heads/main"], { cwd: github.pathOf("acme", "website") });
  const { promise, resolve } = Promise.withResolvers<void>();
  github.gate = promise;
  const { id } = await create(client, REPOSITORY);
  await expect.poll(() => github.arrived.some(({ path }) => path.endsWith("/info/refs"))).toBe(true);
  await client.request({ type: "delete_session", sessionId: id }, "session_deleted");
  resolve();
  await expect
    .poll(() =>
      access(join(gateway.dataDir, "sessions", id)).then(
        () => true,
        () => false,
      ),
    )
    .toBe(false);
  expect((await settled(client, (await create(client, REPOSITORY)).id)).session.source).toMatchObject({ state: "ready" });
});

test("a gateway that is killed in the middle of a clone clones again", async () => {
  const github = await MockGithub.start();
  await github.addRepository("acme", "website");
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env: { INTEGRATION_NETWORKS: "127.0.0.1" } });
  await connect(github, gateway.url);
  const { promise, resolve } = Promise.withResolvers<void>();
  github.gate = promise;
  const client = await TestClient.connect(gateway.url);
  const { session } = await client.request({ type: "create_session", agentType: "echo", repository: REPOSITORY }, "session_created");
  await expect.poll(() => github.arrived.some(({ path }) => path.endsWith("/info/refs"))).toBe(true);
  await gateway.end("SIGKILL");
  resolve();
  await gateway.restart();
  const state = async () => {
    const response = await fetch(`${gateway.url}/api/v1/sessions/${session.id}`);
    return ((await response.json()) as Session).source?.state;
  };
  await expect.poll(state).toBe("ready");
  const folder = join(gateway.dataDir, "sessions", session.id);
  expect(await fileNames(join(folder, "workspace"))).toEqual([".git", "README.md"]);
  expect((await readdir(folder, { recursive: true })).filter((name) => /^git-[^/]+\/clone$/.test(name))).toEqual([]);
});
