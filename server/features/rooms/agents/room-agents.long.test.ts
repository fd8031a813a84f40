import { readFile, writeFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { LedgerPage, NewRoom, RoomAgentState, RoomEvent, RoomToken } from "../../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../../agents/catalogue.ts";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import type { TestGatewayOptions } from "../../../test/fixtures/test-gateway.ts";
import { BOB, CAROL, joinRoom, OWNER, startRoomsGateway, trigger, VIEWER } from "../testing/rooms-gateway.ts";

const AGENT = { agentType: "scripted", events: ["ask"], answerEvent: "ask", instructions: "Be brief." };

/** Starts a gateway with a room of Bob, which Carol has joined. @param room null if the room exists */
async function start(room: Partial<NewRoom> | null = {}, options: TestGatewayOptions = {}) {
  const agents = new ScriptedAgents();
  let skipped = 0;
  const gateway = await startRoomsGateway({ catalogue: agents.catalogue, now: () => Date.now() + skipped, ...options });
  if (room !== null) await gateway.create(BOB, { id: "help", name: "Help", agents: [AGENT], ...room });
  const carol = await gateway.connect(CAROL);
  const joined = await joinRoom(carol, "help");
  const state = async () => ((await gateway.call(OWNER, "GET", "/help/participants")).body["agents"] as RoomAgentState[])[0];
  return {
    ...{ gateway, agents, carol, joined, state },
    ask: (data: unknown) => trigger(carol, "help", "ask", data),
    fromAgent: () => carol.next("room_event", ({ from }) => from === "agent:scripted"),
    /** Answers the next turn, and lets the one after it begin at once. Returns its prompt. */
    async answer(text: string): Promise<string> {
      const turn = await agents.next();
      skipped += LIMITS.roomAgentInterval;
      turn.output.text(text);
      turn.succeed();
      return turn.input.text;
    },
  };
}

const dataIn = (prompt: string) => prompt.match(/^\{.*/gm)?.map((line) => (JSON.parse(line) as RoomEvent).data);

test("an agent answers the events of its filter in one session, for the user who has added it", async () => {
  const { gateway, carol, joined, state, ask, answer, fromAgent } = await start({ maxSize: 1 });
  expect(joined.participants).toEqual([{ userId: "carol" }, { userId: "agent:scripted" }]);
  await trigger(carol, "help", "typing");
  await ask("First");
  expect(await answer("One")).toMatch(/Be brief\.\n\n.*\n\n\{"event":"ask","from":"carol","data":"First"\}$/);
  const first = await fromAgent();
  expect(first).toMatchObject({ seq: 3, event: "ask", data: { text: "One" }, meta: { afterSeq: 2 } });
  await ask("Thanks");
  expect(dataIn(await answer("NOTHING_TO_REPORT"))).toEqual(["Thanks"]);
  await ask("Second");
  await answer("Two");
  const sessionId = first.meta?.["sessionId"];
  expect(await fromAgent()).toMatchObject({ seq: 6, data: { text: "Two" }, meta: { sessionId } });
  await expect.poll(state).toEqual({ agentType: "scripted", working: false, waitingEvents: 0, sessionId });
  const response = await gateway.request("GET", `/api/v1/sessions/${sessionId}/events`, { token: OWNER });
  const { items } = (await response.json()) as { items: { type: string; userId?: string }[] };
  expect(items.filter(({ type }) => type === "turn_started").map(({ userId }) => userId)).toEqual(["bob", "bob", "bob"]);
});

test("of a flood during a turn, the agent gets the newest events and the number of the others", async () => {
  const { agents, state, ask, answer } = await start();
  await ask("First");
  const busy = await agents.next();
  const flood = Array.from({ length: 300 }, (_, index) => index);
  await Promise.all(flood.map(ask));
  await expect.poll(state).toMatchObject({ working: true, waitingEvents: LIMITS.roomAgentEvents });
  busy.succeed();
  const prompts = [await answer("Slowly, please.")];
  // The end of the flood may still have been on its way into the backlog.
  if (dataIn(prompts.join())?.at(-1) !== flood.at(-1)) prompts.push(await answer("Thank you."));
  const received = prompts.flatMap((prompt) => dataIn(prompt) ?? []);
  const omitted = prompts.map((prompt) => Number(/(\d+) earlier events are omitted/.exec(prompt)?.[1] ?? 0));
  expect(dataIn(prompts[0] ?? "")).toHaveLength(LIMITS.roomAgentEvents);
  expect(received.slice(-LIMITS.roomAgentEvents)).toEqual(flood.slice(-LIMITS.roomAgentEvents));
  expect(omitted.reduce((sum, count) => sum + count, received.length)).toBe(flood.length);
});

test("failures reach the room and the state of the agent, and the next event is answered", async () => {
  const text = { type: "object", properties: { text: { maxLength: 5 } } };
  const events = [{ name: "ask" }, { name: "answer", schema: text }, { name: "agent.failed" }];
  const { gateway, agents, state, ask, answer, fromAgent } = await start({ events, agents: [{ ...AGENT, answerEvent: "answer" }] });
  const expectFailure = async (code: string) => {
    expect(await fromAgent()).toMatchObject({ event: "agent.failed", data: { code } });
    await expect.poll(state).toMatchObject({ working: false, error: { code } });
  };
  await ask(1);
  await answer("Far too long");
  await expectFailure("VALIDATION_FAILED");
  await ask(2);
  await answer("Short");
  expect(await fromAgent()).toMatchObject({ event: "answer" });
  await expect.poll(state).not.toHaveProperty("error");
  await ask(3);
  await agents.next();
  agents.crash();
  await expectFailure("AGENT_FAILED");
  await gateway.owner.ask({ type: "manage_members", action: "set_role", userId: "bob", role: "viewer" });
  await ask(4);
  await expectFailure("FORBIDDEN");
});

test("an agent that is removed is stopped, and one that is added answers nothing that came before", async () => {
  const { gateway, agents, carol, state, ask, answer, fromAgent } = await start();
  await ask("First");
  const turn = await agents.next({ ignoresCancel: true });
  await gateway.call(BOB, "PATCH", "/help", { agents: [] });
  await turn.cancelled;
  await carol.next("room_presence", ({ left }) => left?.[0]?.userId === "agent:scripted");
  const { ts } = await ask("Nobody listens");
  await expect.poll(() => Date.now()).toBeGreaterThan(ts);
  await gateway.call(OWNER, "PATCH", "/help", { agents: [AGENT] });
  await carol.next("room_presence", ({ joined }) => joined?.[0]?.userId === "agent:scripted");
  await ask("Second");
  // The job of the earlier agent must not be taken for that of this event.
  await expect.poll(async () => (await state())?.waitingEvents || agents.started - 1).toBe(1);
  turn.succeed();
  expect(dataIn(await answer("Two"))).toEqual(["Second"]);
  expect(await fromAgent()).toMatchObject({ seq: 4 });
});

test("a turn that a shutdown interrupts is answered after the next start, and so are the events behind it", async () => {
  const before = await start();
  await before.ask("First");
  await before.agents.next();
  await before.ask("Second");
  await before.gateway.close();
  const { gateway, answer, fromAgent } = await start(null, { dataDir: before.gateway.dataDir, now: () => Date.now() + 60 * 60_000 });
  expect([dataIn(await answer("One")), dataIn(await answer("Two"))]).toEqual([["First"], ["Second"]]);
  await fromAgent();
  await fromAgent();
  expect((await gateway.page(OWNER, "help", "?afterSeq=2")).items.map(({ data }) => data)).toEqual([{ text: "One" }, { text: "Two" }]);
});

test("an answer is not sent again if its job is repeated long after a crash", async () => {
  const first = await start();
  const { dataDir } = first.gateway;
  await first.ask("First");
  await first.agents.next();
  await first.gateway.close();
  const registry = new Layout(dataDir).registry("acme");
  const unanswered = await readFile(registry);
  const second = await start(null, { dataDir });
  await second.answer("One");
  await second.fromAgent();
  await second.gateway.close();
  // As if the gateway had been killed between the answer and the end of its job.
  await writeFile(registry, unanswered);
  const { gateway, state, agents } = await start(null, { dataDir, now: () => Date.now() + 10 * LIMITS.roomRetention });
  await expect.poll(state).toEqual({ agentType: "scripted", working: false, waitingEvents: 0, sessionId: expect.any(String) });
  expect([(await gateway.page(OWNER, "help")).lastSeq, agents.started]).toEqual([2, 0]);
});

test("the agent of a predefined room is paid by the owner of the tenant, until the credits are used up", async () => {
  const catalogue = new AgentCatalogue({ scripted: { runtime: "demo", script: "echo", pricing: { reserve: "1", turn: "1" } } });
  const predefinedRooms = { help: { name: "Help", agents: [AGENT] } };
  const options = { catalogue, predefinedRooms, config: { creditGrants: "tenant" } } as const;
  const { gateway, ask, fromAgent } = await start(null, options);
  await gateway.request("POST", "/api/v1/billing/grants", { token: OWNER, body: { amount: "1" } });
  await ask("First");
  expect(await fromAgent()).toMatchObject({ event: "ask" });
  await ask("Second");
  expect(await fromAgent()).toMatchObject({ event: "agent.failed", data: { code: "INSUFFICIENT_CREDITS" } });
  const { items } = (await (await gateway.request("GET", "/api/v1/billing/ledger", { token: OWNER })).json()) as LedgerPage;
  expect(items.filter(({ turnId }) => turnId !== undefined)).toContainEqual(expect.objectContaining({ userId: "ada", amount: "-1" }));
});

test("the credits of visitors are limited across a restart, and a member is still answered", async () => {
  const catalogue = new AgentCatalogue({
    scripted: { runtime: "demo", script: "echo", pricing: { reserve: "1", turn: "1" } },
    free: { runtime: "demo", script: "echo" },
  });
  const agent = { ...AGENT, visitors: { maxTurnsPerDay: 5, maxCostPerDay: "1" } };
  const before = await start({ agents: [agent] }, { catalogue });
  const unpriced = await before.gateway.call(BOB, "PATCH", "/help", { agents: [{ ...agent, agentType: "free" }] });
  expect(unpriced.body).toMatchObject({ details: [{ path: "/body/agents/0/visitors/maxCostPerDay" }] });
  const body = { visitorId: "eve", rooms: [{ roomId: "help", send: ["ask"], receive: [] }] };
  const { token } = (await (await before.gateway.request("POST", "/api/v1/room-tokens", { token: OWNER, body })).json()) as RoomToken;
  await before.gateway.call(token, "POST", "/help/events", { event: "ask" });
  expect(await before.fromAgent()).toMatchObject({ event: "ask" });
  await before.gateway.close();
  const { gateway, ask, fromAgent } = await start(null, { catalogue, dataDir: before.gateway.dataDir });
  await gateway.call(token, "POST", "/help/events", { event: "ask" });
  expect(await fromAgent()).toMatchObject({ event: "agent.failed", data: { code: "BUDGET_EXCEEDED" } });
  await ask("Of a member");
  expect(await fromAgent()).toMatchObject({ event: "ask" });
});

test("the agent of a private room has a private session, and stops when its user may not see the room any longer", async () => {
  const { gateway, ask, answer, fromAgent } = await start({ members: ["carol"] });
  const readNextSession = async () => {
    await ask("Question");
    await answer("Answer");
    return (await gateway.request("GET", `/api/v1/sessions/${(await fromAgent()).meta?.["sessionId"]}`, { token: VIEWER })).status;
  };
  expect(await readNextSession()).toBe(200);
  await gateway.call(BOB, "PATCH", "/help", { visibility: "private" });
  expect(await readNextSession()).toBe(404);
  await gateway.owner.ask({ type: "manage_members", action: "set_role", userId: "vic", role: "admin" });
  await gateway.call(VIEWER, "PATCH", "/help", { agents: [{ ...AGENT, instructions: "Be kind." }] });
  await gateway.owner.ask({ type: "manage_members", action: "set_role", userId: "vic", role: "member" });
  await ask("Secret");
  expect(await fromAgent()).toMatchObject({ event: "agent.failed", data: { code: "FORBIDDEN" } });
});

test("the state of the agent reports a full quota, although the room cannot store that report either", async () => {
  const events = [{ name: "ask" }, { name: "*", history: { enabled: true, limit: 10 } }];
  const { gateway, state, ask, answer } = await start({ events, agents: [{ ...AGENT, answerEvent: "answer" }] });
  await gateway.request("PATCH", "/api/v1/settings", { token: OWNER, body: { settings: { "files.quotaBytes": 1 } } });
  // A change of the events makes the room read the quota at once.
  await gateway.call(BOB, "PATCH", "/help", { events });
  await ask("First");
  await answer("One");
  await expect.poll(state).toMatchObject({ working: false, error: { code: "QUOTA_EXCEEDED" } });
});
