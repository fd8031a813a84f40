import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import { ScriptedAgents, type ScriptedTurn } from "../../agents/testing/scripted-agents.ts";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { SseClient } from "../../test/fixtures/sse-client.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { type EventOf, TestClient } from "../../test/fixtures/test-client.ts";

const ALLOW = { optionId: "yes", name: "Allow", kind: "allow_once" } as const;

async function start(withTokens = false) {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ catalogue: agents.catalogue, withTokens });
  const run = async (client: TestClient, name: string): Promise<{ sessionId: string; turn: ScriptedTurn }> => {
    const sessionId = await client.createSession("scripted", { name });
    await client.request({ type: "run_turn", sessionId, text: "go" }, "ack");
    return { sessionId, turn: await agents.next() };
  };
  return { agents, gateway, run };
}

/** Watches the sessions of the tenant, and returns the state that follows the reply. */
async function watch(client: TestClient, fields: Record<string, unknown> = {}): Promise<EventOf<"session_activity">[]> {
  const first = client.heard.length;
  await client.request({ type: "watch_sessions", ...fields }, "ack");
  await client.next("activity_synced");
  return client.heard.slice(first).filter((event): event is EventOf<"session_activity"> => event.type === "session_activity");
}

const activityOf = (client: TestClient, sessionId: string, matches: (event: EventOf<"session_activity">) => boolean) =>
  client.next("session_activity", (event) => event.session.id === sessionId && matches(event));

test("a member who has not joined a session sees its permission request with the options, and answers it", async () => {
  const { gateway, run } = await start();
  const [owner, watcher] = [await gateway.connect(), await gateway.connect()];
  expect(await watch(watcher)).toEqual([]);
  const { sessionId, turn } = await run(owner, "Push");
  const answer = turn.output.requestPermission({ title: "git push origin main", input: { command: "git push" }, options: [ALLOW] });
  const { session, activeTurn, pendingRequests, pendingCount } = await activityOf(watcher, sessionId, (event) => event.pendingCount > 0);
  expect({ ...session, activeTurn, pendingCount }).toMatchObject({ name: "Push", status: "waiting", pendingCount: 1, activeTurn: {} });
  expect(pendingRequests).toMatchObject([
    { type: "permission_requested", sessionId, title: "git push origin main", input: { command: "git push" }, options: [ALLOW] },
  ]);
  const requestId = pendingRequests[0]?.requestId;
  await watcher.request({ type: "answer_question", sessionId, requestId, optionId: "yes" }, "ack");
  expect(await answer).toMatchObject({ optionId: "yes" });
  turn.complete();
  const idle = await activityOf(watcher, sessionId, (event) => event.session.lastSeq > session.lastSeq && event.activeTurn === null);
  expect(idle).toMatchObject({ session: { status: "ready" }, pendingRequests: [], pendingCount: 0 });
});

test("the state begins with the sessions that wait, and ends with the most recently updated ones", async () => {
  const { gateway, run } = await start();
  const client = await gateway.connect();
  const older = await client.createSession("scripted", { name: "older" });
  const newer = await client.createSession("scripted", { name: "newer" });
  await client.request({ type: "rename_session", sessionId: newer, name: "newest" }, "session_updated");
  const archived = await client.createSession("scripted", { name: "archived" });
  await client.request({ type: "archive_session", sessionId: archived }, "session_archived");
  const running = await run(client, "running");
  const waiting = await run(client, "waiting");
  void waiting.turn.output.ask({ question: "Which one?" });
  const names = async (fields?: Record<string, unknown>) =>
    (await watch(await gateway.connect(), fields)).map(({ session }) => session.name);
  await expect.poll(() => names({ recent: 0 }), { interval: 10 }).toEqual(["waiting", "running"]);
  expect(await names({ recent: 3 })).toEqual(["waiting", "running", "newest"]);
  expect(await names()).toEqual(["waiting", "running", "newest", "older"]);
  expect(older).not.toBe(newer);
  for (const { turn } of [running, waiting]) turn.complete();
});

test("whenever somebody begins to watch, the last report of each session is its state", async () => {
  const gateway = await useGateway();
  const client = await gateway.connect();
  const sessions = await Promise.all(Array.from({ length: 30 }, () => client.createSession()));
  const watchers: TestClient[] = [];
  const turns = sessions.map(async (sessionId, index) => {
    await delay(index);
    if (index % 5 === 0) watchers.push(await gateway.connect());
    if (index % 5 === 0) watchers.at(-1)?.send({ type: "watch_sessions", recent: 100 });
    await gateway.request("POST", `/api/v1/sessions/${sessionId}/turns`, { body: { text: "go" } });
  });
  await Promise.all(turns);
  for (const watcher of watchers) {
    const last = () => {
      const reports = watcher.heard.filter((event) => event.type === "session_activity");
      return new Map(reports.map((event) => [event.session.id, event.session.status]));
    };
    await expect.poll(() => [...last().values()].filter((status) => status === "ready").length, { interval: 10 }).toBe(sessions.length);
  }
});

test("sessions that waited when the gateway was killed are reported first after the restart", async () => {
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env: { LOG_LEVEL: "error" } });
  const before = await TestClient.connect(gateway.url);
  const sessionId = await before.createSession("coding-agent");
  await before.join(sessionId);
  const { turnId } = await before.request({ type: "run_turn", sessionId, text: "go" }, "ack");
  await before.next("permission_requested");
  await gateway.kill();
  await gateway.restart();
  const after = await TestClient.connect(gateway.url);
  const [first] = await watch(after, { recent: 0 });
  expect(first).toMatchObject({
    session: { id: sessionId, status: "inactive" },
    pendingRequests: [],
    failure: { turnId, code: "GATEWAY_RESTARTED" },
  });
  await after.request({ type: "run_turn", sessionId, text: "continue" }, "ack");
  const { pendingRequests, failure } = await activityOf(after, sessionId, (event) => event.session.status === "waiting");
  expect([pendingRequests.length, failure]).toEqual([1, undefined]);
});

test("a failure outlasts restarts without loading its session, until a rewind; a fork has none", async () => {
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env: { LOG_LEVEL: "error" } });
  const restart = async () => {
    await gateway.kill();
    await gateway.restart();
    return TestClient.connect(gateway.url);
  };
  const first = await TestClient.connect(gateway.url);
  const sessionId = await first.createSession("coding-agent");
  await first.join(sessionId);
  const { turnId = "" } = await first.request({ type: "run_turn", sessionId, text: "go" }, "ack");
  await first.next("permission_requested");
  await watch(await restart());
  const third = await restart();
  const failure = { turnId, code: "GATEWAY_RESTARTED" };
  expect(await watch(third)).toMatchObject([{ session: { failure }, failure }]);
  const post = (path: string, body: object) =>
    fetch(`${gateway.url}/api/v1/sessions/${sessionId}/${path}`, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify(body),
    });
  expect((await post("fork", {})).status).toBe(201);
  const failures = async (client: TestClient) =>
    (await client.request({ type: "list_sessions" }, "session_list")).sessions.flatMap((session) => session.failure ?? []);
  expect(await failures(third)).toMatchObject([failure]);
  await third.request({ type: "rewind_session", sessionId, turnId }, "ack");
  expect(await failures(third)).toEqual([]);
  expect(await failures(await restart())).toEqual([]);
});

test("a prompt of the gateway is marked in the queue, the log and the export, unless a user has changed it", async () => {
  const { gateway, agents, run } = await start();
  const client = await gateway.connect();
  const { sessionId, turn } = await run(client, "Marked");
  await client.join(sessionId);
  const queue = (text: string) => client.request({ type: "run_turn", sessionId, text, writtenBy: "gateway", whenBusy: "queue" }, "ack");
  const [kept, changed] = [await queue("Resolve the conflicts"), await queue("Fix the findings")];
  await client.request({ type: "change_queued_turn", sessionId, turnId: changed.turnId ?? "", text: "Mine" }, "ack");
  const read = async (path: string) => (await gateway.request("GET", `/api/v1/sessions/${sessionId}/${path}`)).text();
  expect(JSON.parse(await read("queue")).items.map(({ writtenBy }: { writtenBy?: string }) => writtenBy)).toEqual(["gateway", undefined]);
  turn.complete();
  expect(await client.next("turn_started", ({ turnId }) => turnId === kept.turnId)).toMatchObject({ writtenBy: "gateway" });
  (await agents.next()).complete();
  await client.next("turn_started", ({ turnId }) => turnId === changed.turnId);
  expect((await read("export?format=markdown")).match(/(?<=## )(User|Diminuendo)/g)).toEqual(["User", "Diminuendo", "User"]);
});

test("other tenants are told nothing, and a connection that stopped watching neither", async () => {
  const { gateway, run } = await start(true);
  const [ada, eve] = [await gateway.connect("acme~ada"), await gateway.connect("umbrella~eve")];
  await watch(ada);
  expect(await watch(eve, { recent: 200 })).toEqual([]);
  const { sessionId, turn } = await run(ada, "secret");
  await activityOf(ada, sessionId, ({ session }) => session.status === "running");
  await ada.request({ type: "unwatch_sessions" }, "ack");
  const count = ada.heard.length;
  turn.complete();
  await expect.poll(async () => (await ada.request({ type: "list_sessions" }, "session_list")).sessions[0]?.status).toBe("ready");
  await delay(60);
  expect(ada.heard.slice(count).map(({ type }) => type)).not.toContain("session_activity");
  expect(eve.heard.map(({ type }) => type)).not.toContain("session_activity");
});

test("over HTTP the sessions at work are listed in pages and streamed", async () => {
  const { gateway, run } = await start();
  const client = await gateway.connect();
  const stream = await SseClient.open(`${gateway.url}/api/v1/activity?recent=0`);
  await stream.next("activity_synced");
  const turns = [await run(client, "a"), await run(client, "b"), await run(client, "c")];
  void turns[1]?.turn.output.requestPermission({ title: "Push?", options: [ALLOW] });
  const { data } = await stream.next("session_activity", (event) => event.data["pendingCount"] === 1);
  expect(data).toMatchObject({ session: { name: "b" }, pendingRequests: [{ title: "Push?" }] });
  expect((await stream.next("session_created", (event) => JSON.stringify(event).includes('"c"'))).id).toBe("");

  const list = async (query: string) => (await (await gateway.request("GET", `/api/v1/activity${query}`)).json()) as Page;
  expect((await list("?waiting=true")).items.map(({ session }) => session.name)).toEqual(["b"]);
  const names: string[] = [];
  for (let query = "?limit=2"; query !== "";) {
    const { items, nextCursor } = await list(query);
    names.push(...items.map(({ session }) => session.name));
    query = nextCursor === null ? "" : `?limit=2&cursor=${nextCursor}`;
  }
  expect(names.sort()).toEqual(["a", "b", "c"]);
  for (const { turn } of turns) turn.complete();
  await expect.poll(async () => (await list("")).items).toEqual([]);
});

test("a slow reader stays connected, and receives the latest state of each session when it reads on", async () => {
  const { gateway, run } = await start();
  const client = await gateway.connect();
  await watch(client);
  const slow = await SseClient.open(`${gateway.url}/api/v1/activity`, {}, { paused: true });
  const { sessionId, turn } = await run(client, "large");
  void turn.output.requestPermission({ title: "Write?", input: { content: "x".repeat(900_000) }, options: [ALLOW] });
  await activityOf(client, sessionId, ({ pendingCount }) => pendingCount === 1);
  for (let queued = 1; queued <= 20; queued++) {
    await client.request({ type: "run_turn", sessionId, text: "next", whenBusy: "queue" }, "ack");
    await activityOf(client, sessionId, ({ queuedTurns }) => queuedTurns === queued);
  }
  slow.read();
  await slow.next("session_activity", ({ data }) => data["queuedTurns"] === 20);
  expect(slow.heard.filter(({ type }) => type === "session_activity").length).toBeLessThan(20);
  await client.request({ type: "delete_session", sessionId }, "session_deleted");
  await slow.next("session_deleted");
});

interface Page {
  items: EventOf<"session_activity">[];
  nextCursor: string | null;
}
