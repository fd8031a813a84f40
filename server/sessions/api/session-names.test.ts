import { expect, test } from "vitest";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import type { Reply } from "../../agents/model/testing/model-endpoint.ts";
import { startEndpoint } from "../../agents/model/testing/start-endpoint.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { startTestGateway, type TestGateway } from "../../test/fixtures/test-gateway.ts";

const nameOf = async (gateway: TestGateway, sessionId: string) =>
  ((await (await gateway.request("GET", `/api/v1/sessions/${sessionId}`)).json()) as { name: string }).name;

test("a session without a name is named after its first prompt, once", async () => {
  const gateway = await useGateway();
  const client = await gateway.connect();
  const sessionId = await client.createSession();
  await client.join(sessionId);
  const { headers } = await gateway.request("GET", `/api/v1/sessions/${sessionId}`);
  await client.runTurn(sessionId, "# Fix the login test\nIt fails");
  // The name is stored in the background, and the turn may end first.
  await expect.poll(() => nameOf(gateway, sessionId)).toBe("Fix the login test");
  await client.runTurn(sessionId, "Thanks");
  expect(await nameOf(gateway, sessionId)).toBe("Fix the login test");
  // A client that changes the session by its ETag is not disturbed.
  const changed = await gateway.request("PATCH", `/api/v1/sessions/${sessionId}`, {
    body: { metadata: {} },
    headers: { "if-match": headers.get("etag") ?? "" },
  });
  expect(changed.status).toBe(200);
  expect(client.heard.map(({ type }) => type)).not.toContain("error");
});

test("the connection that prompts sees the name while the agent is silent", async () => {
  const agents = new ScriptedAgents();
  const client = await (await useGateway({ catalogue: agents.catalogue })).connect();
  const sessionId = await client.createSession("scripted");
  await client.request({ type: "watch_sessions" }, "ack");
  await client.request({ type: "run_turn", sessionId, text: "Fix the login" }, "ack");
  const turn = await agents.next();
  await client.next("session_activity", ({ session }) => session.name === "Fix the login");
  expect(client.heard.map(({ type }) => type)).not.toContain("session_updated");
  turn.complete();
});

test("a name that somebody gave stays, even if it is the default one", async () => {
  const gateway = await useGateway();
  const client = await gateway.connect();
  const named = await client.createSession("echo", { name: "Mine" });
  const renamed = await client.createSession();
  await client.request({ type: "rename_session", sessionId: renamed, name: "New session" }, "session_updated");
  for (const sessionId of [named, renamed]) {
    await client.join(sessionId);
    await client.runTurn(sessionId, "Something else");
  }
  expect([await nameOf(gateway, named), await nameOf(gateway, renamed)]).toEqual(["Mine", "New session"]);
});

test("sessions are found by words of their names, in pages and in their tenant only", async () => {
  const gateway = await useGateway({ withTokens: true });
  const [ada, eve] = [await gateway.connect("acme~ada"), await gateway.connect("umbrella~eve")];
  for (const name of ["Überprüfe den Login", "Login-Test", "Something else", "login again"]) await ada.createSession("echo", { name });
  await eve.createSession("echo", { name: "login of umbrella" });
  const names: string[] = [];
  for (let cursor: string | null | undefined; cursor !== null;) {
    const page = await ada.request({ type: "list_sessions", query: "LOGIN", limit: 2, ...(cursor ? { cursor } : {}) }, "session_list");
    names.push(...page.sessions.map(({ name }) => name));
    cursor = page.nextCursor;
  }
  expect(names).toEqual(["login again", "Login-Test", "Überprüfe den Login"]);
  const response = await gateway.request("GET", `/api/v1/sessions?query=${encodeURIComponent("login uberprufe")}`, { token: "acme~ada" });
  expect(((await response.json()) as { items: { name: string }[] }).items.map(({ name }) => name)).toEqual(["Überprüfe den Login"]);
  expect((await ada.request({ type: "list_sessions", query: " " }, "session_list")).sessions).toHaveLength(4);
});

test("the model that names sessions does so after their first turn, unless a budget rejects it, somebody has named it or the model fails", async () => {
  const titles: Reply[] = [
    { steps: [{ text: '"Broken **login** test"' }], usage: { input: 70, cached: 0, output: 4 } },
    { steps: [{ text: "Never used" }] },
    { status: 400 },
  ];
  const renamed = Promise.withResolvers<void>();
  const endpoint = await startEndpoint("openai", async (_, index) => {
    if (index === 1) await renamed.promise;
    return titles[index] ?? {};
  });
  const entry = { runtime: "ensemble", api: "openai", url: endpoint.url, model: "m" } as const;
  const unasked = { ...entry, url: "http://127.0.0.1:1" };
  const priced = { runtime: "demo", script: "echo", pricing: { reserve: "2", turn: "2" } } as const;
  const gateway = await startTestGateway({ catalogue: new AgentCatalogue({ unasked, priced, namer: { ...entry, namesSessions: true } }) });
  const client = await gateway.connect();
  const run = async (text: string, agentType = "echo") => {
    const sessionId = await client.createSession(agentType);
    await client.join(sessionId);
    await client.runTurn(sessionId, text);
    return sessionId;
  };
  await gateway.request("PUT", "/api/v1/billing/budget", { body: { tenant: { day: { hard: "1" } } } });
  await expect(run("Too dear", "priced")).rejects.toThrow("BUDGET_EXCEEDED");
  const named = await run("Fix it");
  await expect.poll(() => nameOf(gateway, named)).toBe("Broken login test");
  expect(JSON.stringify(endpoint.requests[0]?.body.messages)).toContain("Fix it");
  const { items } = (await (await gateway.request("GET", "/api/v1/billing/usage?by=model")).json()) as { items: unknown[] };
  expect(items).toContainEqual(expect.objectContaining({ key: "m", turns: 0, inputTokens: 70, outputTokens: 4, credits: "0" }));
  const byUser = await run("Second");
  await expect.poll(() => endpoint.requests.length).toBe(2);
  await client.request({ type: "rename_session", sessionId: byUser, name: "Mine" }, "session_updated");
  renamed.resolve();
  const failed = await run("Third");
  await expect.poll(() => endpoint.requests.length).toBe(3);
  expect([await nameOf(gateway, byUser), await nameOf(gateway, failed)]).toEqual(["Mine", "Third"]);
});
