import { execFile } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { minimalEnvironment } from "../../../../agents/process/process-environment.ts";
import { ScriptedAgents } from "../../../../agents/testing/scripted-agents.ts";
import { commitFiles } from "../../../../test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../../test/fixtures/test-gateway.ts";
import { GITHUB_TOKEN, MockGithub } from "../testing/mock-github.ts";
import { GITHUB_APP, MockGithubApp } from "../testing/mock-github-app.ts";

const run = promisify(execFile);
const { appId, clientId, privateKey } = GITHUB_APP;
const ISSUES = "/github/repositories/acme/website/issues";
const MINUTE_MS = 60_000;

/** A gateway, and an App that is installed on `acme/website`. */
async function start() {
  const github = await MockGithub.start();
  await github.addRepository("acme", "website");
  const app = new MockGithubApp(github);
  const installation = app.install("acme", ["website"]);
  const [agents, clock, shown] = [new ScriptedAgents(), { ahead: 0 }, [] as string[]];
  const gateway = await startTestGateway({
    catalogue: agents.catalogue,
    config: { integrationNetworks: ["127.0.0.1"] },
    now: () => Date.now() + clock.ahead,
    logLevel: "trace",
    logTo: (line) => shown.push(line),
  });
  const call = async (method: string, path: string, body?: object) => {
    const text = await (await gateway.request(method, `/api/v1${path}`, body === undefined ? {} : { body })).text();
    shown.push(text);
    return JSON.parse(text) as unknown;
  };
  const connect = (body: object = { appId, privateKey }) => call("PUT", "/integrations/github", { url: github.apiUrl, ...body });
  return { github, app, installation, agents, clock, shown, gateway, call, connect };
}

const problem = (code: string, text: string) => ({ code, detail: expect.stringContaining(text) });

test("an App is connected by either ID, and a wrong connection names its field and changes nothing", async () => {
  const { call, connect } = await start();
  expect(await connect()).toMatchObject({ account: "acme-agents[bot]", appId });
  const other = generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ type: "pkcs1", format: "pem" });
  for (const [field, body] of [
    ["privateKey", { appId, privateKey: other }],
    ["privateKey", { appId, privateKey: privateKey.replaceAll("\n", "") }],
    ["appId", { appId: "7" }],
    ["appId", { privateKey }],
    ["token", { appId, token: GITHUB_TOKEN }],
    ["token", { token: privateKey }],
  ] as const) {
    expect(await connect(body)).toMatchObject({ code: "INVALID_MESSAGE", details: [{ path: expect.stringContaining(field) }] });
  }
  expect(await call("GET", ISSUES)).toMatchObject({ items: [] });
  expect(await connect({ appId: clientId })).toMatchObject({ appId: clientId });
  expect(await connect({ token: GITHUB_TOKEN })).toMatchObject({ account: "acme-agents" });
  expect(await connect({ appId })).toMatchObject({ details: [{ path: expect.stringContaining("privateKey") }] });
});

test.each([-120, 120])("a token is shared, and renewed before it expires, with GitHub's clock %i minutes ahead", async (minutes) => {
  const { github, app, clock, call, connect } = await start();
  app.drift = minutes * MINUTE_MS;
  await connect();
  for (const [passed, tokens] of [
    [0, 1],
    [45, 1],
    [10, 2],
  ] as const) {
    clock.ahead += passed * MINUTE_MS;
    app.drift += passed * MINUTE_MS;
    for (const answer of await Promise.all([1, 2, 3].map(() => call("GET", ISSUES)))) expect(answer).toMatchObject({ items: [] });
    expect(app.tokens.size).toBe(tokens);
  }
  expect(github.arrived.filter(({ path, status }) => path.endsWith("/issues") && status === 401)).toEqual([]);
});

test("changes at GitHub are explained, and need no restart", async () => {
  const { github, app, installation, call, connect } = await start();
  await github.addRepository("globex", "shop");
  delete installation.permissions["issues"];
  await connect();
  expect(await call("GET", ISSUES)).toMatchObject(problem("INTEGRATION_REFUSED", "“issues: read” for acme/website"));
  installation.permissions["issues"] = "write";
  expect(await call("POST", ISSUES, { title: "Login", body: "" })).toMatchObject({ number: 1 });
  expect(await call("GET", "/github/repositories/globex/shop/issues")).toMatchObject(problem("NOT_FOUND", "not installed on globex/shop"));
  app.install("globex", ["shop"]);
  expect(await call("GET", "/github/repositories")).toMatchObject({ items: [{ name: "website-next" }, { name: "shop-next" }] });
  installation.isSuspended = true;
  expect(await call("GET", "/github/repositories")).toMatchObject({ items: [{ name: "shop-next" }] });
  expect(await call("GET", ISSUES)).toMatchObject(problem("INTEGRATION_REFUSED", "for acme is suspended"));
  expect(await call("GET", "/integrations/github")).toMatchObject({ failure: { message: expect.stringContaining("suspended") } });
  app.install("acme", ["website"]);
  app.lagging = 2;
  expect(await call("GET", ISSUES)).toMatchObject({ items: [{ number: 1 }] });
  app.installations.clear();
  expect(await call("GET", "/github/repositories")).toMatchObject(problem("INTEGRATION_REFUSED", "not installed yet"));
});

test("a session clones, fetches, pushes and gets a pull request, and neither key nor token leaves the gateway", async () => {
  const { app, installation, agents, shown, gateway, call, connect } = await start();
  installation.permissions["contents"] = "read";
  await connect();
  const client = await gateway.connect();
  const sessionId = await client.createSession("scripted", { repository: { owner: "acme", name: "website" } });
  await client.join(sessionId);
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "go" }, "ack");
  const turn = await agents.next();
  const { workspace = "", launchSettings } = agents.context ?? {};
  const env = { ...minimalEnvironment(process.env), ...launchSettings?.environment };
  const git = (...args: string[]) => run("git", args, { cwd: workspace, env });
  const commit = await commitFiles(workspace, { one: "1" });
  await expect(git("push", "origin", "HEAD:change")).rejects.toThrow("lacks the permission “contents: write”");
  installation.permissions["contents"] = "write";
  await git("push", "origin", "HEAD:change");
  app.tokens.clear();
  await git("fetch", "origin");
  app.install("acme", ["website"]);
  await git("fetch", "origin");
  turn.succeed();
  await client.turnEnd(turnId);
  expect(await call("PUT", `/sessions/${sessionId}/pull-request`, { commit, title: "One" })).toMatchObject({ number: 1 });
  for (const secret of [privateKey.split("\n")[5] ?? "", ...app.tokens.keys()]) {
    expect(JSON.stringify([env, client.heard, shown])).not.toContain(secret);
    const { stdout } = await run("grep", ["-rlaF", secret, gateway.dataDir]).catch((error: { stdout: string }) => error);
    expect(stdout).toBe("");
  }
});
