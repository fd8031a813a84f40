import { expect, test } from "vitest";
import type { Agent, AgentPage } from "../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { startEndpoint } from "../../agents/model/testing/start-endpoint.ts";
import { startTestGateway, type TestGateway } from "../../test/fixtures/test-gateway.ts";
import { TransferClient } from "../import-export/testing/transfer-client.ts";

const KEY = "made-up-key-of-the-tenant";
const ADA = "acme~ada";
const LOOPBACK = { INTEGRATION_NETWORKS: "127.0.0.1" };

const answering = (text: string) => startEndpoint("openai", () => ({ steps: [{ text }] }));

function restOf(gateway: TestGateway, token?: string) {
  const call = async (method: string, path: string, body?: unknown) => {
    const response = await gateway.request(method, `/api/v1${path}`, { body, ...(token && { token }) });
    return { status: response.status, body: response.status === 204 ? null : await response.json() };
  };
  const agent = async (type: string): Promise<Agent | undefined> =>
    ((await call("GET", "/agents")).body as AgentPage).items.find(({ agentType }) => agentType === type);
  return { call, agent };
}

async function openSession(gateway: TestGateway, token?: string, id?: string) {
  const client = await gateway.connect(token);
  const sessionId = id ?? (await client.createSession("mine", { name: "Named" }));
  await client.join(sessionId);
  return { client, sessionId, turn: () => client.runTurn(sessionId, "Hello") };
}

test("from a first start, an added model becomes the default and works, also after a restart, until it is replaced or deleted", async () => {
  const [first, second] = [await answering("First"), await answering("Second")];
  const started = await startTestGateway();
  const setUp = restOf(started);
  const added = await setUp.call("PUT", "/agents/mine", { api: "openai", url: first.url, model: "m", key: KEY });
  const definition = { api: "openai", url: first.url, model: "m", apiKey: "AGENT_MINE_KEY" };
  expect(added).toMatchObject({ status: 201, body: { editable: true, isDefault: true, kind: "ensemble", definition } });
  expect((await setUp.call("POST", "/agents/mine/check")).body).toMatchObject({ ready: true });
  const { body: settings } = await setUp.call("GET", "/agents/mine/settings");
  expect(await setUp.agent("mine")).toEqual({ ...(added.body as Agent), settings });
  const { sessionId, turn } = await openSession(started);
  expect(await turn()).toMatchObject({ finalText: "First" });
  expect(first.requests.map(({ headers }) => headers.authorization)).toEqual([`Bearer ${KEY}`, `Bearer ${KEY}`]);
  const shown = [added, await setUp.call("GET", "/credentials"), await setUp.call("GET", "/audit")];
  expect(shown[1]?.body).toMatchObject({ items: [{ name: "AGENT_MINE_KEY", usedBy: ["agents/mine"] }] });
  expect(JSON.stringify(shown[2])).toContain("agent.changed");
  expect(JSON.stringify(shown)).not.toContain(KEY);
  await started.close();

  const gateway = await startTestGateway({ dataDir: started.dataDir });
  const { call } = restOf(gateway);
  const session = await openSession(gateway, undefined, sessionId);
  expect(await session.turn()).toMatchObject({ finalText: "First" });
  expect((await call("PUT", "/agents/mine", { ...definition, url: second.url })).status).toBe(200);
  expect(await session.turn()).toMatchObject({ finalText: "Second" });
  expect((await call("DELETE", "/agents/mine")).status).toBe(204);
  expect(await session.turn()).toMatchObject({ type: "turn_error", code: "AGENT_NOT_FOUND" });
  expect(await session.client.refusal({ type: "create_session", agentType: "mine" })).toBe("AGENT_NOT_FOUND");
});

test("a tenant's model receives no key of the operator, exists for no other tenant, and obeys INTEGRATION_NETWORKS", async () => {
  const endpoint = await answering("Hi");
  const model = { api: "openai", url: endpoint.url, model: "m" };
  const gateway = await startTestGateway({ withTokens: true, env: LOOPBACK });
  const { call } = restOf(gateway, ADA);
  const missing = expect.stringMatching(/is missing. Store the credential PATH.$/);
  // Every gateway has this variable. It stands for a key.
  for (const fields of [{ apiKey: "PATH" }, { secretHeaders: { "x-key": "PATH" } }]) {
    expect((await call("PUT", "/agents/mine", { ...model, ...fields })).body).toMatchObject({ problem: missing });
    expect((await call("POST", "/agents/mine/check")).body).toMatchObject({ ready: false, message: missing });
    expect(await (await openSession(gateway, ADA)).turn()).toMatchObject({ code: "AGENT_UNAVAILABLE", message: missing });
  }
  expect(endpoint.requests).toEqual([]);

  await call("PUT", "/agents/mine", model);
  expect(await (await openSession(gateway, ADA)).turn()).toMatchObject({ finalText: "Hi" });
  // Without a sandbox, a command could read the gateway's environment.
  const tools = JSON.stringify(endpoint.requests[0]?.body.tools);
  expect([tools.includes("read_file"), tools.includes('"name":"run_command"')]).toEqual([true, false]);
  const other = restOf(gateway, "globex~bob");
  expect(await other.agent("mine")).toBeUndefined();
  const attempts = [other.call("POST", "/agents/mine/check"), other.call("POST", "/sessions", { agentType: "mine" })];
  for (const { body } of await Promise.all(attempts)) expect(body).toMatchObject({ code: "AGENT_NOT_FOUND" });
  await gateway.close();

  const closed = restOf(await startTestGateway({ withTokens: true, dataDir: gateway.dataDir }), ADA);
  const rejected = { ready: false, message: expect.stringContaining("INTEGRATION_NETWORKS") };
  expect((await closed.call("POST", "/agents/mine/check")).body).toMatchObject(rejected);
  expect((await closed.call("PUT", "/agents/mine", model)).body).toMatchObject({ details: [{ path: "/body/url" }] });
  expect(endpoint.requests).toHaveLength(1);
});

test("with `test`, the working key stays until the new one has passed", async () => {
  const endpoint = await startEndpoint("openai", ({ headers }) =>
    headers.authorization?.includes("mistyped") ? { status: 401 } : { steps: [{ text: "Hello" }] },
  );
  const { call } = restOf(await startTestGateway());
  const write = (key: string) => call("PUT", "/agents/mine", { api: "openai", url: endpoint.url, model: "m", key, test: true });
  const usedKey = async () => (await call("POST", "/agents/mine/check")) && endpoint.requests.at(-1)?.headers.authorization;
  expect((await write(KEY)).status).toBe(201);
  const rejected = await write("mistyped-key");
  expect([rejected.status, JSON.stringify(rejected.body).includes("mistyped"), await usedKey()]).toEqual([409, false, `Bearer ${KEY}`]);
  expect([(await write("another-key")).status, await usedKey()]).toEqual([200, "Bearer another-key"]);
});

test("an agent in use is not deleted, and the error names its users, except for a private room", async () => {
  const { call } = restOf(await startTestGateway());
  const agentType = "mine";
  await call("PUT", "/agents/mine", { api: "openai", url: (await answering("Hi")).url, model: "m" });
  await call("POST", "/projects", { name: "Shop", agentType });
  for (const visibility of ["public", "private"]) {
    const room = { id: visibility, name: visibility, visibility, events: [{ name: "message" }] };
    expect((await call("POST", "/rooms", { ...room, agents: [{ agentType, events: ["message"], answerEvent: "message" }] })).status).toBe(
      201,
    );
  }
  const detail = 'The agent is used by the project "Shop", the room "public", and 1 other resource. Change or delete them first.';
  expect(await call("DELETE", "/agents/mine")).toMatchObject({ status: 409, body: { detail } });
});

test("the report of an export names the agents that its archive lacks", async () => {
  const gateway = await startTestGateway({ withTokens: true, env: LOOPBACK });
  const { url } = await answering("Hi");
  for (const name of ["large", "small"]) await restOf(gateway, ADA).call("PUT", `/agents/${name}`, { api: "openai", url, model: "m" });
  expect((await new TransferClient(gateway).export()).problems).toEqual([
    "warning agents/ Agents are not exported. Add them again after an import: large, small.",
  ]);
});

test("a request that is rejected stores neither an agent nor a key", async () => {
  const { url } = await answering("");
  const catalogue = new AgentCatalogue({ theirs: { runtime: "demo", script: "echo" } });
  const { call, agent } = restOf(await startTestGateway({ withTokens: true, env: LOOPBACK, catalogue }), ADA);
  const model = { api: "openai", url, model: "m", key: KEY };
  const keys = { SOME_KEY: KEY };
  const requests: [agentType: string, body: object, code: string][] = [
    ["theirs", model, "CONFLICT"],
    ["echo", model, "CONFLICT"],
    ["mine", { command: "some-agent", keys }, "FORBIDDEN"],
    ["mine", { programId: "codex", keys }, "FORBIDDEN"],
    ["mine", { ...model, tools: ["run"] }, "FORBIDDEN"],
    ...[
      { passEnv: ["OPERATORS_KEY"] },
      { pricing: { reserve: "-1" } },
      { sandbox: false },
      { command: "some-agent" },
      { runtime: "acp" },
      { api: undefined },
      { deployment: "d" },
      { keys: { "no name": KEY } },
      { keys: { EMPTY: "" } },
      { key: "a\0b" },
    ].map((fields): [string, object, string] => ["mine", { ...model, ...fields }, "INVALID_MESSAGE"]),
    ["mine", { programId: "unknown", keys }, "INVALID_MESSAGE"],
    ["mine", {}, "INVALID_MESSAGE"],
  ];
  for (const [agentType, body, code] of requests) {
    expect((await call("PUT", `/agents/${agentType}`, body)).body, JSON.stringify(body)).toMatchObject({ code });
  }
  expect((await call("DELETE", "/agents/theirs")).body).toMatchObject({ code: "CONFLICT" });
  expect([await agent("mine"), await agent("theirs")]).toMatchObject([undefined, { editable: false }]);
  expect((await call("GET", "/credentials")).body).toMatchObject({ items: [] });
});
