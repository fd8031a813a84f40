import { execFile } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { loadChecks } from "../../checks/load-checks.ts";
import { MUTANTS } from "../../mutants/all-mutants.ts";
import type { FrameHandlers, Mutant } from "../../mutants/mutant.ts";
import { MutantProxy } from "../../mutants/proxy.ts";
import { runChecks } from "../../runner/run-checks.ts";
import { readSpec } from "../../spec/spec.ts";
import type { Json } from "../../trace/format.ts";
import { objectMembers } from "../../trace/match.ts";
import { call } from "../../wire/http.ts";
import { TemporaryFolder } from "../cleanup.ts";
import { GatewayServer } from "../gateway-server.ts";
import { Issuer } from "../issuer.ts";
import { OWN_GATEWAY } from "../own-servers.ts";
import { RemoteTarget } from "../remote-target.ts";
import { probeGateway } from "./probe.ts";

const MAIN = fileURLToPath(new URL("../../main.ts", import.meta.url));
const LONG = { timeout: 300_000 };
const ECHO = ["--only", "gateway/turns/echo"];
const SCRIPTED = ["--only", "gateway/turns/scripted"];

function suite(...args: string[]): Promise<{ status: unknown; output: string }> {
  return new Promise((resolve) => {
    execFile(process.execPath, [MAIN, ...args], (error, stdout, stderr) => resolve({ status: error?.code ?? 0, output: stdout + stderr }));
  });
}

async function api(url: string, token: string, method: string, path: string, body?: Json) {
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  const answer = await call({ url: `${url}/api/v1/${path}`, method, headers, ...(body !== undefined && { body: JSON.stringify(body) }) });
  expect(answer.status, JSON.stringify(answer.body)).toBeLessThan(300);
  return objectMembers(answer.body);
}

describe("a gateway in dev mode", async () => {
  const gateway = await GatewayServer.start(OWN_GATEWAY, {});
  const { url } = gateway.process;
  afterAll(() => gateway.end());

  test("no check blames it, and its data is the same afterwards", LONG, async () => {
    const { id } = await api(url, "any", "POST", "sessions", { agentType: "echo", name: "Mine" });
    await api(url, "any", "POST", "projects", { name: "Mine" });
    await api(url, "any", "PATCH", "settings", { settings: { kept: "Mine" } });
    const paths = ["sessions?includeArchived=true", `sessions/${id}/events`, "projects", "settings", "me/preferences", "rooms", "api-keys"];
    const state = () => Promise.all(paths.map((path) => api(url, "any", "GET", path)));
    const before = await state();
    const spec = await readSpec();
    const offer = await probeGateway(spec, url, new Map());
    const target = new RemoteTarget({ gateway: { url, protocol: spec.gateway, offer }, concordance: [], tokens: new Map(), tenant: null });
    const checks = (await loadChecks()).filter(({ id, waits }) => !waits && !id.startsWith("concordance"));

    const outcomes = await runChecks(spec, target, checks);

    expect(outcomes.filter(({ status }) => status === "failed" || status === "broken")).toEqual([]);
    expect(outcomes.filter(({ status }) => status === "passed").length).toBeGreaterThanOrEqual(45);
    expect(await state()).toEqual(before);
  });

  test("the report says what it offers and how to provide the rest", LONG, async () => {
    const { status, output } = await suite("--url", url, ...ECHO, ...SCRIPTED, "--only", "gateway/connection/hello");
    expect(output).toMatch(/authentication +off\n +owner +user dev-user-001, owner of tenant dev/);
    expect(output).toMatch(/AGENTS_FILE=agents.json.\n +gateway\/turns\/scripted/);
    expect(output).toMatch(/NODE_ENV=production.*\n +gateway\/connection\/hello/);
    expect([status, output.trim().split("\n").at(-1)]).toEqual([3, "1 passed, 0 failed, 2 skipped"]);
  });

  test("an interrupted run deletes its sessions", LONG, async () => {
    const list = () => api(url, "any", "GET", "sessions");
    const before = await list();
    const hasSession = Promise.withResolvers<void>();
    const withholdJoin: FrameHandlers = {
      toServer(frame) {
        if (frame["type"] !== "join_session") return frame;
        hasSession.resolve();
        return null;
      },
    };
    const proxy = await MutantProxy.start(url, { socket: () => withholdJoin });
    onTestFinished(() => proxy.end());
    const run = execFile(process.execPath, [MAIN, "--url", proxy.url, ...ECHO]);
    await hasSession.promise;
    expect(await list()).not.toEqual(before);
    run.kill("SIGINT");
    expect(await once(run, "exit")).toEqual([130, null]);
    expect(await list()).toEqual(before);
  });

  test("it is blamed if it violates a rule", LONG, async () => {
    const proxy = await MutantProxy.start(url, (MUTANTS.find(({ name }) => name === "pong-without-ts") as Mutant).begin());
    onTestFinished(() => proxy.end());
    const { status, output } = await suite("--url", proxy.url, "--only", "gateway/connection/ping", ...SCRIPTED);
    expect([status, output]).toEqual([1, expect.stringMatching(/rule +WS-PING-1/)]);
  });
});

describe("a gateway with authentication and the test agents", async () => {
  const [issuer, folder] = await Promise.all([Issuer.start(), TemporaryFolder.make("agents")]);
  const agents = join(folder.path, "agents.json");
  await writeFile(agents, (await suite("agents")).output);
  const gateway = await GatewayServer.start(OWN_GATEWAY, {
    DEV_MODE: "false",
    AUTH_URL: issuer.url,
    AUTH_AUDIENCE: "*",
    AGENTS_FILE: agents,
  });
  const { url } = gateway.process;
  const [ada, ben] = await Promise.all([issuer.token({ user: "ada", tenant: "acme" }), issuer.token({ user: "ben", tenant: "globex" })]);
  afterAll(async () => void (await Promise.all([gateway.end(), issuer.end(), folder.remove()])));

  test("the tokens of its users take the parts of the identities", LONG, async () => {
    const only = [...SCRIPTED, "--only", "gateway/connection/hello", "--only", "gateway/connection/authenticate-again"];
    const { status, output } = await suite("--url", url, "--token", ada, "--token", `stranger=${ben}`, ...only);
    expect([status, output]).toEqual([0, expect.stringContaining("3 passed, 0 failed")]);
    expect(output).toMatch(/authentication +required/);
    expect(await api(url, ada, "GET", "sessions")).toMatchObject({ items: [] });
  });

  test("a permission that an API key lacks is no violation", LONG, async () => {
    const { key } = await api(url, ada, "POST", "api-keys", { name: "Reader", permissions: ["session:read"] });
    const { status, output } = await suite("--url", url, "--token", String(key), ...ECHO);
    expect([status, output]).toEqual([3, expect.stringContaining("The permission session:create")]);
  });

  test.each([
    ["no token", [], "requires authentication"],
    ["a wrong token", [["owner", "wrong"]], 'rejects the token of "owner" with 401 AUTH_FAILED'],
    [
      "a stranger of the same tenant",
      [
        ["owner", ada],
        ["stranger", ada],
      ],
      "must be of the owner of another tenant than acme",
    ],
  ] as [string, [string, string][], string][])("with %s, no check runs", async (_case, tokens, message) => {
    await expect(probeGateway(await readSpec(), url, new Map(tokens))).rejects.toThrow(message);
  });
});
