import { expect, test } from "vitest";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { changeRows, readRows, registryPath } from "../../test/fixtures/disk-state.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { startTestGateway, type TestGateway } from "../../test/fixtures/test-gateway.ts";

const ADA = "acme~ada";

interface Row {
  sequence: number;
  type: string;
  subject: string;
  actor: string;
  address: string | null;
  correlation_id: string | null;
  data: string;
  change: string | null;
}

const entries = (gateway: TestGateway, tenantId = "acme") =>
  readRows<Row>(registryPath(gateway.dataDir, gateway.tenantId(tenantId)), "SELECT * FROM journal ORDER BY sequence");
const typesOf = (rows: readonly Row[]) => rows.map(({ type }) => type);

async function post(gateway: TestGateway, path: string, body: unknown = {}, headers = {}, token = ADA): Promise<Record<string, string>> {
  const response = await gateway.request("POST", `/api/v1${path}`, { token, body, headers });
  return { ...((await response.json()) as object), status: String(response.status) };
}

test("the life of a session is in the journal, without what people and agents wrote", async () => {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue });
  const { id } = await post(gateway, "/sessions", { agentType: "scripted", name: "TOP SECRET" }, { "x-request-id": "mine" });
  const client = await gateway.connect(ADA);
  await client.join(String(id));
  const { turnId } = await post(gateway, `/sessions/${id}/turns`, { text: "HUSH HUSH" });
  (await agents.next()).complete();
  await client.turnEnd(String(turnId));
  await gateway.request("PATCH", `/api/v1/sessions/${id}`, { token: ADA, body: { name: "ANOTHER SECRET" } });
  await expect.poll(() => typesOf(entries(gateway))).toContain("turn.completed");
  await post(gateway, `/sessions/${id}/archive`);
  await post(gateway, `/sessions/${id}/unarchive`);
  await gateway.request("DELETE", `/api/v1/sessions/${id}`, { token: ADA });
  const rows = entries(gateway).filter(({ subject }) => subject === `sessions/${id}`);
  const expected = ["session.created", "session.updated", "session.archived", "session.unarchived", "session.deleted"];
  expect(typesOf(rows).filter((type) => type.startsWith("session."))).toEqual(expected);
  expect(typesOf(rows).filter((type) => type.startsWith("turn."))).toEqual(["turn.started", "turn.completed"]);
  expect(rows[0]).toMatchObject({ actor: "user:ada", address: "127.0.0.1", correlation_id: "mine", data: '{"agentType":"scripted"}' });
  expect(rows.at(-1)).toMatchObject({ actor: "user:ada", address: "127.0.0.1" });
  expect(JSON.parse(rows.find(({ type }) => type === "session.updated")?.change ?? "")).toMatchObject({
    before: { nameLength: 10 },
    after: { nameLength: 14 },
  });
  expect(JSON.stringify(entries(gateway))).not.toMatch(/SECRET|HUSH/);
});

test("events that were not yet in the registry are recorded before the deletion of their session, and only once", async () => {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue });
  const client = await gateway.connect(ADA);
  const id = await client.createSession("scripted");
  await client.join(id);
  const { turnId } = await post(gateway, `/sessions/${id}/turns`, { text: "go" });
  (await agents.next()).complete();
  await client.turnEnd(String(turnId));
  await client.request({ type: "delete_session", sessionId: id }, "session_deleted");
  const types = typesOf(entries(gateway).filter(({ subject }) => subject === `sessions/${id}`));
  // The gateway has named the session after its first prompt.
  expect(types.filter((type) => type !== "session.updated")).toEqual([
    "session.created",
    "turn.started",
    "turn.completed",
    "session.deleted",
  ]);
});

test("who guides and stops a turn, and who changes, moves or withdraws queued ones, is in the journal", async () => {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue });
  const [ada, bob] = [await gateway.connect(ADA), await gateway.connect("acme~bob")];
  const sessionId = await ada.createSession("scripted");
  await ada.join(sessionId);
  const turnIds: string[] = [];
  for (const text of ["go", "a", "b"]) {
    const { turnId = "" } = await ada.request({ type: "run_turn", sessionId, text, whenBusy: "queue" }, "ack");
    turnIds.push(turnId);
  }
  const running = await agents.next();
  const [first, second, third] = turnIds;
  await bob.request({ type: "steer", sessionId, content: "SECRET" }, "ack");
  await bob.request({ type: "change_queued_turn", sessionId, turnId: second, text: "TOP SECRET" }, "ack");
  await bob.request({ type: "change_queued_turn", sessionId, turnId: third, position: 1 }, "ack");
  for (const turnId of [second, third]) await bob.request({ type: "withdraw_turn", sessionId, turnId }, "ack");
  await bob.request({ type: "stop_turn", sessionId }, "ack");
  await running.cancelled;
  running.complete();
  await ada.turnEnd(third ?? "");
  const ofBob = () => entries(gateway).filter(({ actor, subject }) => actor === "user:bob" && subject === `sessions/${sessionId}`);
  await expect
    .poll(() => ofBob().map(({ type, data }) => [type, JSON.parse(data)]))
    .toEqual([
      ["turn.steered", { turnId: first, textLength: 6 }],
      ["session.queue_changed", { turnId: second, textLength: 10 }],
      ["session.queue_changed", {}],
      ["turn.withdrawn", { turnId: second }],
      ["turn.withdrawn", { turnId: third }],
      ["turn.stopped", { turnId: first, usage: { inputTokens: 0, outputTokens: 0 } }],
    ]);
  expect(typesOf(entries(gateway)).filter((type) => type === "turn.withdrawn")).toHaveLength(2);
  expect(JSON.stringify(entries(gateway))).not.toContain("SECRET");
});

test("a fork does not repeat the entries of the original", async () => {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue });
  const client = await gateway.connect(ADA);
  const id = await client.createSession("scripted");
  await client.join(id);
  const run = async (sessionId: string) => {
    const { turnId } = await post(gateway, `/sessions/${sessionId}/turns`, { text: "go" });
    (await agents.next()).complete();
    await client.turnEnd(String(turnId));
  };
  await run(id);
  const fork = await post(gateway, `/sessions/${id}/fork`);
  await client.join(String(fork["id"]));
  await run(String(fork["id"]));
  const ofFork = () => entries(gateway).filter(({ subject }) => subject === `sessions/${fork["id"]}`);
  await expect.poll(() => typesOf(ofFork())).toEqual(["session.created", "turn.started", "turn.completed"]);
  expect(JSON.parse(ofFork()[0]?.data ?? "")).toEqual({ agentType: "scripted", forkedFrom: id });
});

test.each(["/sessions", "/files"])("POST %s stores its change and its answer together, or neither", async (path) => {
  const gateway = await useGateway({ withTokens: true });
  const headers = { "idempotency-key": "key" };
  const send = async () => {
    if (path === "/sessions") return (await post(gateway, path, { agentType: "echo" }, headers))["status"];
    const body = new FormData();
    body.append("file", new File(["content"], "a.txt"));
    const response = await fetch(`${gateway.url}/api/v1/files`, {
      method: "POST",
      headers: { ...headers, authorization: `Bearer ${ADA}` },
      body,
    });
    return String(response.status);
  };
  await gateway.connect(ADA);
  const registry = registryPath(gateway.dataDir, gateway.tenantId("acme"));
  const before = entries(gateway).length;
  changeRows(registry, "CREATE TRIGGER broken BEFORE UPDATE ON idempotent_requests BEGIN SELECT RAISE(ABORT, 'no'); END");
  expect(await send()).toBe("500");
  expect(readRows(registry, "SELECT id FROM sessions UNION SELECT id FROM files")).toEqual([]);
  expect(entries(gateway)).toHaveLength(before);
  changeRows(registry, "DROP TRIGGER broken");
  expect(await send()).toBe("201");
});

test("denials are recorded at once, and repeated ones as a number", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  await gateway.connect(ADA);
  const bob = await gateway.connect("acme~bob");
  for (let attempt = 0; attempt < 30; attempt++) {
    expect(await bob.refusal({ type: "manage_members", action: "remove", userId: "ada" })).toBe("FORBIDDEN");
  }
  const denials = () =>
    entries(gateway)
      .filter(({ type }) => type === "access.denied")
      .map(({ actor, data }) => [actor, JSON.parse(data)]);
  await expect.poll(denials).toEqual([["user:bob", { action: "manage_members", count: 1 }]]);
  await gateway.close();
  expect(denials()).toEqual([
    ["user:bob", { action: "manage_members", count: 1 }],
    ["user:bob", { action: "manage_members", count: 29 }],
  ]);
});
