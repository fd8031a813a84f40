import { expect, test } from "vitest";
import type { AgentSettings, Project, Session } from "../../../generated/gateway/types.ts";
import { testAgentEntry } from "../../agents/acp/testing/start-test-agent.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { TransferClient } from "../../features/import-export/testing/transfer-client.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";

const DEMO = { runtime: "demo", script: "coding-agent" } as const;
const COMMANDS = { sessionUpdate: "available_commands_update", availableCommands: [{ name: "review", description: "Reviews" }] };
const CATALOGUE = new AgentCatalogue({
  late: testAgentEntry(["--late-updates", `--setup=${JSON.stringify({ updates: [COMMANDS] })}`]),
  coder: { ...DEMO, settings: { modeId: "auto", options: { greeting: "good-day", comment: false } } },
  misspelt: { ...DEMO, settings: { modeId: "atuo" } },
});

async function start() {
  const gateway = await useGateway({ catalogue: CATALOGUE });
  const client = await gateway.connect();
  const call = async <Body>(method: string, path: string, body?: object) =>
    (await (await gateway.request(method, `/api/v1/${path}`, body === undefined ? {} : { body })).json()) as Body;
  const create = async (body: object) => (await call<Session>("POST", "sessions", body)).id;
  /** Runs a turn. Returns the values of the agent, or the error of the turn. */
  const run = async (sessionId: string) => {
    await client.join(sessionId);
    const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "/plan" }, "ack");
    const end = await client.turnEnd(turnId);
    return end.type === "turn_error" ? end.message : valuesIn(await call("GET", `sessions/${sessionId}/settings`));
  };
  return { gateway, client, call, create, run };
}

function valuesIn({ modes, options }: AgentSettings): unknown[] {
  return [modes?.currentModeId, ...options.map(({ value }) => value)];
}

test("the session takes precedence over its project, and that over the catalogue", async () => {
  const { call, create, run } = await start();
  expect(valuesIn(await call("GET", "agents/coder/settings"))).toEqual(["auto", "good-day", false]);
  const settings = { modeId: "ask", options: { comment: true } };
  const { id: projectId } = await call<Project>("POST", "projects", { name: "Website", agentType: "coder", settings });
  const sessionId = await create({ projectId, settings: { options: { comment: false } } });
  const fork = await call<Session>("POST", `sessions/${sessionId}/fork`, {});
  await call("PATCH", `projects/${projectId}`, { settings: { modeId: "auto" } });
  expect(await run(sessionId)).toEqual(["ask", "good-day", false]);
  expect(await run(fork.id)).toEqual(["ask", "good-day", false]);
  expect(await run(await create({ projectId, agentType: "coding-agent" }))).toEqual(["ask", "hello", true]);
});

test("an agent offers the commands that it reports after its session has opened", async () => {
  const { call } = await start();
  expect(await call("GET", "agents/late/settings")).toMatchObject({ commands: [{ name: "review" }] });
});

test("a fork adds its settings to those of the original, unless it has another agent", async () => {
  const { call, create, run } = await start();
  const sessionId = await create({ agentType: "coding-agent", settings: { modeId: "ask", options: { greeting: "hello" } } });
  await run(sessionId);
  const fork = (body: object) => call<Session>("POST", `sessions/${sessionId}/fork`, body);
  expect(await run((await fork({ settings: { options: { comment: false } } })).id)).toEqual(["ask", "hello", false]);
  expect(await run((await fork({ agentType: "coder", settings: { options: { comment: true } } })).id)).toEqual(["auto", "good-day", true]);
  const { id, agentType } = await fork({ agentType: "echo" });
  expect([agentType, await call("GET", `sessions/${id}/settings`)]).toEqual(["echo", { modes: null, options: [], commands: [] }]);
  expect(await run(id)).toEqual([undefined]);
  expect(await fork({ agentType: "nobody" })).toMatchObject({ code: "AGENT_NOT_FOUND" });
  expect(await fork({ settings: { mode: "ask" } })).toMatchObject({ code: "INVALID_MESSAGE" });
  expect(await call("GET", "sessions")).toHaveProperty("items.length", 4);
  const beforeChange = await call<Session>("POST", `sessions/${id}/fork`, { seq: 1 });
  expect(await run(beforeChange.id)).toEqual([undefined]);
});

test("a value that is not on offer fails turns with the values that are, until it is replaced or reset", async () => {
  const { call, create, run } = await start();
  const sessionId = await create({ agentType: "coding-agent", settings: { options: { greeting: "hi", volume: "11" } } });
  expect(await run(sessionId)).toContain('"greeting" could not be set to "hi". It offers: hello, good-day.');
  await call("PATCH", `sessions/${sessionId}/settings`, { options: { greeting: "hello" } });
  expect(await run(sessionId)).toContain("Its options are: greeting, comment.");
  await call("PATCH", `sessions/${sessionId}/settings`, { reset: true, modeId: "auto" });
  expect(await run(sessionId)).toEqual(["auto", "hello", true]);
  expect(await run(await create({ agentType: "echo", settings: { modeId: "plan" } }))).toContain("It has no modes.");
  expect(await call("POST", "agents/coder/check")).toMatchObject({ ready: true });
  expect(await call("POST", "agents/misspelt/check")).toMatchObject({ ready: false, message: expect.stringContaining("ask, auto") });
});

test("a misspelt field or mode is rejected, and changes nothing", async () => {
  const { client, call, create, run } = await start();
  const rejected = { code: "INVALID_MESSAGE", message: 'The field "mode" is unknown. Use: modeId, options.' };
  const settings = { mode: "ask" };
  const { id: projectId } = await call<Project>("POST", "projects", { name: "Website" });
  const sessionId = await create({ agentType: "coder", settings: { modeId: "ask" } });
  expect(await client.ask({ type: "create_session", agentType: "coder", settings })).toMatchObject(rejected);
  for (const [method, path, body] of [
    ["POST", "sessions", { agentType: "coder", settings }],
    ["POST", "projects", { name: "Other", settings }],
    ["PATCH", `projects/${projectId}`, { settings }],
    ["PATCH", `sessions/${sessionId}/settings`, { ...settings, reset: true }],
  ] as const) {
    expect(await call(method, path, body), path).toMatchObject({
      code: "INVALID_MESSAGE",
      detail: expect.stringMatching(/^"mode" is not a known field.* modeId\.$/),
    });
  }
  expect(await call("PATCH", `sessions/${sessionId}/settings`, { modeId: "ask" })).toHaveProperty("modes");
  expect(await call("PATCH", `sessions/${sessionId}/settings`, { reset: true, modeId: "aks" })).toMatchObject({ code: "INVALID_MESSAGE" });
  expect(await run(sessionId)).toEqual(["ask", "good-day", false]);
  expect(await call("GET", "sessions")).toMatchObject({ items: [{ id: sessionId }] });
});

test("the choices of a session and of its project survive an export and an import", async () => {
  const [here, there] = [await start(), await start()];
  const project = { name: "Website", agentType: "coder", settings: { modeId: "ask" } };
  const { id: projectId } = await here.call<Project>("POST", "projects", project);
  const sessionId = await here.create({ projectId, settings: { options: { comment: true } } });
  const { archive } = await new TransferClient(here.gateway).export();
  expect((await new TransferClient(there.gateway).import(archive)).problems).toEqual([]);
  expect(await there.run(sessionId)).toEqual(["ask", "good-day", true]);
  expect(await there.run(await there.create({ projectId }))).toEqual(["ask", "good-day", false]);
});
