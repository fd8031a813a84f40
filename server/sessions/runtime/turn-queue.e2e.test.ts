import { expect, test } from "vitest";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { DEVELOPER } from "../../identity/people/auth/authenticator.ts";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";

/** A session with a running turn, and turns `a`, `b` and `c` in its queue, which two clients have joined. */
async function start(dataDir?: string) {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ catalogue: agents.catalogue, ...(dataDir === undefined ? {} : { dataDir }) });
  const [ada, bob] = [await gateway.connect(), await gateway.connect()];
  const sessionId = await ada.createSession("scripted", { name: "Queue" });
  for (const client of [ada, bob]) await client.join(sessionId);
  await ada.request({ type: "run_turn", sessionId, text: "running" }, "ack");
  const running = await agents.next();
  const queued: Record<string, string> = {};
  for (const text of ["a", "b", "c"]) {
    const { turnId = "" } = await ada.request({ type: "run_turn", sessionId, text, whenBusy: "queue", clientTurnId: text }, "ack");
    queued[text] = turnId;
  }
  const texts = async (client: TestClient) => (await client.join(sessionId)).queuedTurns.map(({ text }) => text);
  return { agents, gateway, ada, bob, sessionId, running, queued, texts };
}

test("queued turns are in the snapshot, and announced to the others in the session", async () => {
  const { ada, bob, sessionId, running, queued, texts } = await start();
  expect(await texts(bob)).toEqual(["a", "b", "c"]);
  expect(await bob.next("turn_queued", ({ position }) => position === 2)).toMatchObject({
    sessionId,
    turn: { turnId: queued["b"], clientTurnId: "b", text: "b", userId: DEVELOPER.userId },
  });
  expect(ada.heard.map(({ type }) => type)).not.toContain("turn_queued");
  running.complete();
});

test("a changed, a moved and a withdrawn turn run as everyone in the session was told", async () => {
  const { agents, gateway, ada, bob, sessionId, running, queued, texts } = await start();
  const changed = { type: "change_queued_turn", sessionId, turnId: queued["b"]?.toUpperCase(), text: "better", position: 1 };
  expect(await bob.request(changed, "ack")).toMatchObject({ turnId: queued["b"], queued: true, position: 1 });
  const path = `/api/v1/sessions/${sessionId}/queue`;
  expect((await gateway.request("DELETE", `${path}/${queued["a"]}`)).status).toBe(204);
  for (const client of [ada, bob]) {
    expect(await client.next("queue.updated")).toMatchObject({
      changed: { turnId: queued["b"], text: "better" },
      userId: DEVELOPER.userId,
    });
    expect(await client.next("queue.updated")).toMatchObject({ withdrawn: queued["a"], order: [queued["b"], queued["c"]] });
  }
  expect(await texts(ada)).toEqual(["better", "c"]);
  expect(await (await gateway.request("GET", path)).json()).toMatchObject({ items: [{ text: "better" }, { text: "c" }] });
  running.complete();
  for (const text of ["better", "c"]) {
    const turn = await agents.next();
    expect(turn.input.text).toBe(text);
    turn.complete();
  }
  expect(await bob.turnEnd(queued["a"] ?? "")).toMatchObject({ type: "turn_stopped", withdrawn: true, userId: DEVELOPER.userId });
  await bob.turnEnd(queued["c"] ?? "");
  const { messages } = await bob.request({ type: "get_history", sessionId }, "history");
  expect(messages.map(({ text }) => text)).not.toContain("a");
  expect(messages.filter(({ role }) => role === "user").map(({ text }) => text)).toEqual(["running", "better", "c"]);
});

test.each([
  ["running", 409],
  ["ended", 409],
  ["withdrawn", 409],
  ["unknown", 409],
])("a turn that is %s is neither changed nor withdrawn", async (which, status) => {
  const { agents, gateway, ada, sessionId, running, queued } = await start();
  const { turnId: unknown } = { turnId: "11111111-1111-4111-8111-111111111111" };
  const ids: Record<string, string | undefined> = { unknown, withdrawn: queued["c"] };
  running.complete();
  ids["running"] = (await ada.next("turn_started", ({ text }) => text === "a")).turnId;
  // The start of the turn logs events until the agent has it.
  const next = await agents.next();
  ids["ended"] = (await ada.next("turn_complete")).turnId;
  await ada.request({ type: "withdraw_turn", sessionId, turnId: queued["c"] }, "ack");
  const { lastSeq, queuedTurns } = await ada.join(sessionId);
  const turnId = ids[which];
  expect(await ada.refusal({ type: "withdraw_turn", sessionId, turnId })).toBe("TURN_NOT_QUEUED");
  expect(await ada.refusal({ type: "change_queued_turn", sessionId, turnId, text: "x" })).toBe("TURN_NOT_QUEUED");
  const response = await gateway.request("PATCH", `/api/v1/sessions/${sessionId}/queue/${turnId}`, { body: { position: 1 } });
  expect([response.status, ((await response.json()) as { code: string }).code]).toEqual([status, "TURN_NOT_QUEUED"]);
  expect(await ada.join(sessionId)).toMatchObject({ lastSeq, queuedTurns });
  next.complete();
  (await agents.next()).complete();
});

test("however the start of a turn and its withdrawal meet, the turn runs or was withdrawn", async () => {
  const gateway = await useGateway();
  const client = await gateway.connect();
  const sessionId = await client.createSession();
  await client.join(sessionId);
  const outcomes = new Set<string>();
  for (let round = 0; round < 12; round++) {
    client.send({ type: "run_turn", sessionId, text: "first", whenBusy: "queue" });
    const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "second", whenBusy: "queue" }, "ack");
    if (round % 4 === 3) await client.next("turn_complete", ({ finalText }) => finalText === "first");
    const reply = await client.ask({ type: "withdraw_turn", sessionId, turnId });
    const end = await client.turnEnd(turnId);
    outcomes.add(reply.type);
    expect([reply.type, end.type]).toEqual(reply.type === "ack" ? ["ack", "turn_stopped"] : ["error", "turn_complete"]);
  }
  expect([...outcomes]).toContain("ack");
});

test("changes of the queue survive a kill", async () => {
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env: { LOG_LEVEL: "error" } });
  const before = await TestClient.connect(gateway.url);
  const sessionId = await before.createSession("coding-agent");
  await before.join(sessionId);
  await before.request({ type: "run_turn", sessionId, text: "go" }, "ack");
  await before.next("permission_requested");
  const ids: string[] = [];
  for (const text of ["a", "b", "c"]) {
    ids.push((await before.request({ type: "run_turn", sessionId, text, whenBusy: "queue" }, "ack")).turnId ?? "");
  }
  await before.request({ type: "withdraw_turn", sessionId, turnId: ids[0] }, "ack");
  await before.request({ type: "change_queued_turn", sessionId, turnId: ids[2], position: 1, text: "changed" }, "ack");
  await gateway.kill();
  await gateway.restart();
  const after = await TestClient.connect(gateway.url);
  const { queuedTurns, activeTurn } = await after.join(sessionId, { afterSeq: 0 });
  expect([activeTurn?.turnId, queuedTurns.map(({ text }) => text)]).toEqual([ids[2], ["b"]]);
  expect(await after.next("turn_started", ({ turnId }) => turnId === ids[2])).toMatchObject({ text: "changed" });
  const { events } = await after.request({ type: "get_events", sessionId, limit: 1000 }, "events");
  expect(events.filter((event) => "turnId" in event && event.turnId === ids[0]).map(({ type }) => type)).toEqual([
    "turn_started",
    "turn_stopped",
  ]);
});
