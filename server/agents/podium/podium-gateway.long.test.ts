import { cpSync, existsSync } from "node:fs";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import type { DurableEvent } from "../../../generated/gateway/types.ts";
import { stoppedClock } from "../../../scripts/test/clock.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import type { TestClient } from "../../test/fixtures/test-client.ts";
import { startTestGateway, type TestGateway } from "../../test/fixtures/test-gateway.ts";
import { AgentCatalogue } from "../catalogue.ts";
import { checkLog } from "../testing/session-log.ts";
import { Podium } from "./podium.ts";
import { MOCK_KEY, MockCoordinator } from "./testing/mock-coordinator.ts";

interface StageOptions {
  coordinator?: MockCoordinator;
  dataDir?: string;
  agent?: string;
  apiKey?: string;
  credentials?: string[];
  silenceMs?: number;
}

/** A gateway with the agent type `remote`, which runs on a mock coordinator. */
async function stage(options: StageOptions = {}) {
  const coordinator = options.coordinator ?? (await MockCoordinator.start());
  const dataDir = options.dataDir ?? (await temporaryFolder());
  const podium = new Podium({ url: coordinator.url, apiKey: options.apiKey ?? MOCK_KEY }, dataDir);
  const { agent = "coder", credentials = [], silenceMs = 60_000 } = options;
  const entry = { runtime: "podium", agent, config: { model: "small" }, credentials, silenceMs } as const;
  const catalogue = new AgentCatalogue({ remote: entry }, podium);
  const gateway = await startTestGateway({ dataDir, catalogue, podium });
  const client = await gateway.connect();
  return { coordinator, gateway, client };
}

async function begin(options: StageOptions = {}) {
  const staged = await stage(options);
  const sessionId = await staged.client.createSession("remote");
  await staged.client.join(sessionId);
  return { ...staged, sessionId, at: (path: string) => join(staged.gateway.dataDir, "sessions", sessionId, "workspace", path) };
}

async function start(client: TestClient, sessionId: string, text: string): Promise<string> {
  return (await client.request({ type: "run_turn", sessionId, text }, "ack")).turnId ?? "";
}

/** Runs a turn, and returns its events. */
async function turn(client: TestClient, sessionId: string, text: string): Promise<DurableEvent[]> {
  const turnId = await start(client, sessionId, text);
  await client.turnEnd(turnId);
  return client.eventsOf(sessionId).filter((event) => "turnId" in event && event.turnId === turnId) as DurableEvent[];
}

const textIn = (events: readonly DurableEvent[]) => events.flatMap((event) => (event.type === "text_delta" ? [event.text] : [])).join("");
const typesIn = (events: readonly DurableEvent[]) => events.map(({ type }) => type);

async function remove(gateway: TestGateway, sessionId: string): Promise<void> {
  expect((await gateway.request("DELETE", `/api/v1/sessions/${sessionId}`)).status).toBe(204);
}

test("an agent on Podium answers, is asked again with the conversation, and is replaced if it dies before a turn", async () => {
  const { coordinator, client, sessionId, at } = await begin();
  const events = await turn(client, sessionId, "greet");
  // Deltas are merged only if they arrive together.
  expect(typesIn(events).filter((type, index, types) => type !== "text_delta" || type !== types[index - 1])).toEqual([
    "turn_started",
    "thinking.start",
    "thinking.progress",
    "thinking.complete",
    "text_delta",
    "usage.updated",
    "turn_complete",
  ]);
  expect(textIn(events)).toBe("Hello there.");
  expect(events.at(-1)).toMatchObject({ usage: { inputTokens: 120, outputTokens: 4 } });
  expect(coordinator.newest.request).toEqual({ deployment_id: "coder:1.0.0@local", config: { model: "small" }, secrets: {} });
  await turn(client, sessionId, "greet");
  expect(coordinator.instances.size).toBe(1);
  expect(coordinator.newest.messages.at(-1)).toEqual({
    type: "process_message",
    content: {
      text: "greet",
      messages: [
        { role: "user", content: "greet" },
        { role: "assistant", content: "Hello there." },
      ],
    },
  });

  const { id } = coordinator.newest;
  await writeFile(at("new.txt"), "new");
  coordinator.onRequest = () => {
    coordinator.onRequest = null;
    coordinator.instances.clear();
    coordinator.disconnect();
  };
  expect(textIn(await turn(client, sessionId, "greet"))).toBe("Hello there.");
  expect(coordinator.newest.id).not.toBe(id);
  expect([...coordinator.newest.files.keys()]).toEqual(["new.txt"]);
});

test("tools, plan, terminal and files of a turn are those of the session, and a second end of a turn does not end the next one", async () => {
  const { coordinator, client, sessionId, at } = await begin();
  await mkdir(dirname(at("own.txt")), { recursive: true });
  await writeFile(at("old.txt"), "old");
  await writeFile(at("own.txt"), "own");
  const events = await turn(client, sessionId, "work");
  expect(typesIn(events).filter((type) => !/^(turn_|text)/.test(type))).toEqual([
    "sandbox.init",
    "plan.updated",
    "plan.updated",
    "tool_call_start",
    "tool_call_delta",
    "tool_call",
    "tool_result",
    "plan.updated",
    "tool_call_start",
    "terminal.stream",
    "terminal.complete",
    "tool_error",
    "file_changed",
    "file_changed",
  ]);
  expect(events.filter(({ type }) => type === "file_changed")).toMatchObject([
    { path: "src/made.txt", change: "created" },
    { path: "old.txt", change: "deleted", baseline: { size: 3 } },
  ]);
  expect(textIn(events)).toBe("Done.");
  expect(await readFile(at("src/made.txt"), "utf8")).toBe("made by the agent\n");
  expect([existsSync(at("../outside.txt")), existsSync(at("node_modules"))]).toEqual([false, false]);
  expect([...coordinator.newest.files.keys()].sort()).toEqual(["../outside.txt", "node_modules/x/index.js", "own.txt", "src/made.txt"]);

  await writeFile(at("own.txt"), "changed");
  expect(textIn(await turn(client, sessionId, "greet"))).toBe("Hello there.");
  expect(coordinator.newest.files.get("own.txt")?.toString()).toBe("changed");
  const transfers = coordinator.requests
    .filter((request) => /files\/./.test(request))
    .map((request) => request.replace(/\/agent.*files/, ""));
  expect(transfers.sort()).toEqual(
    ["GET /src%2Fmade.txt", "POST /old.txt", "POST /own.txt", "POST /own.txt"].map((one) => one.replace("%2F", "/")),
  );
  checkLog(client.eventsOf(sessionId) as DurableEvent[]);
});

test("questions and permissions reach people, and their answers the agent", async () => {
  const { coordinator, client, sessionId } = await begin();
  const turnId = await start(client, sessionId, "ask");
  const question = await client.next("question_requested");
  expect(question).toMatchObject({ question: "Which colour?", options: [{ optionId: "red" }, { optionId: "blue", name: "Blue" }] });
  await client.request({ type: "answer_question", sessionId, requestId: question.requestId, optionId: "blue" }, "ack");
  const permission = await client.next("permission_requested");
  expect(permission).toMatchObject({ toolName: "run_command", options: [{ optionId: "approve" }, { optionId: "reject" }] });
  await client.request({ type: "answer_question", sessionId, requestId: permission.requestId, optionId: "approve" }, "ack");
  await client.turnEnd(turnId);
  expect(coordinator.newest.messages.slice(1)).toEqual([
    { type: "answer_question", content: { request_id: "q1", answers: { option_id: "blue" }, dismissed: false } },
    { type: "resolve_approval", content: { request_id: "p1", approved: true, option_id: "approve" } },
  ]);
  expect(typesIn(await turn(client, sessionId, "withdraw"))).toContain("question_answered");
});

test("guidance reaches the agent, and a stopped turn ends", async () => {
  const { coordinator, client, sessionId } = await begin();
  const guided = await start(client, sessionId, "guide");
  await client.next("text_delta");
  await client.request({ type: "steer", sessionId, content: "Use blue." }, "ack");
  expect(await client.turnEnd(guided)).toMatchObject({ type: "turn_complete" });
  expect(coordinator.newest.messages.at(-1)).toEqual({ type: "steer", content: { text: "Use blue." } });
  const stopped = await start(client, sessionId, "wait");
  await client.next("text_delta");
  await client.request({ type: "stop_turn", sessionId }, "ack");
  expect(await client.turnEnd(stopped)).toMatchObject({ type: "turn_stopped" });
  expect(textIn(await turn(client, sessionId, "greet"))).toBe("Hello there.");
  expect(coordinator.instances.size).toBe(1);
});

test("an agent that ignores the end of its turn loses its instance, but not what it has written", async () => {
  const { coordinator, client, sessionId, at } = await begin();
  const turnId = await start(client, sessionId, "hang");
  await client.next("text_delta");
  const { id } = coordinator.newest;
  await client.request({ type: "stop_turn", sessionId }, "ack");
  expect(await client.turnEnd(turnId)).toMatchObject({ type: "turn_stopped" });
  expect(await readFile(at("partial.txt"), "utf8")).toBe("so far\n");
  expect(textIn(await turn(client, sessionId, "greet"))).toBe("Hello there.");
  expect(coordinator.newest.id).not.toBe(id);
  expect([...coordinator.newest.files.keys()]).toEqual(["partial.txt"]);
  await expect.poll(() => coordinator.instances.size).toBeLessThanOrEqual(1);
});

test("a lost connection and an error of the agent end their turn only, and unknown messages none", async () => {
  const { client, sessionId } = await begin();
  expect((await turn(client, sessionId, "break")).slice(-2)).toMatchObject([
    { type: "text_delta", text: "Half of" },
    { type: "turn_error", code: "AGENT_FAILED", message: "The connection to Podium was lost." },
  ]);
  expect((await turn(client, sessionId, "fail")).at(-1)).toMatchObject({ message: "The model is overloaded at [path]" });
  const events = await turn(client, sessionId, "confuse");
  expect(textIn(events)).toBe("Still here.");
  expect(events.at(-1)?.type).toBe("turn_complete");
  checkLog(client.eventsOf(sessionId) as DurableEvent[]);
});

test("an instance outlives the gateway, and a dead one is replaced by one that knows files and conversation", async () => {
  const first = await begin();
  const { coordinator, sessionId, gateway } = first;
  await turn(first.client, sessionId, "work");
  const { id } = coordinator.newest;
  await gateway.close();
  const { client } = await stage({ coordinator, dataDir: gateway.dataDir });
  await client.join(sessionId);
  expect(await turn(client, sessionId, "greet")).toContainEqual(expect.objectContaining({ type: "context.restored", how: "loaded" }));
  expect(coordinator.newest.id).toBe(id);

  coordinator.instances.clear();
  coordinator.disconnect();
  expect(await turn(client, sessionId, "greet")).toContainEqual(
    expect.objectContaining({ type: "context.restored", how: "retold", messages: 4 }),
  );
  expect([...coordinator.newest.files.keys()]).toEqual(["src/made.txt"]);
  expect(coordinator.newest.messages[0]?.content["messages"]).toHaveLength(4);
});

test("a short failure of Podium is bridged; a longer one, a wrong key and a missing agent are explained", async () => {
  const { coordinator, client, sessionId } = await begin();
  coordinator.failures = 2;
  expect(textIn(await turn(client, sessionId, "greet"))).toBe("Hello there.");
  const reasonOf = async (options: StageOptions) => {
    const other = await begin({ coordinator, ...options });
    return (await turn(other.client, other.sessionId, "greet")).at(-1);
  };
  expect(await reasonOf({ apiKey: "pod_wrong" })).toMatchObject({
    code: "AGENT_UNAVAILABLE",
    message: expect.stringContaining("PODIUM_API_KEY"),
  });
  expect(await reasonOf({ agent: "missing" })).toMatchObject({
    code: "AGENT_NOT_FOUND",
    message: expect.stringContaining("missing:1.0.0"),
  });
  await coordinator.stop();
  expect(await reasonOf({})).toMatchObject({ code: "AGENT_UNAVAILABLE", message: expect.stringContaining("PODIUM_URL") });
});

test("/ready shows that Podium fails", async () => {
  const { coordinator, gateway, client, sessionId } = await begin();
  const state = async () => {
    const { checks } = (await (await gateway.request("GET", "/ready")).json()) as { checks: { name: string }[] };
    return checks.find(({ name }) => name === "podium");
  };
  expect(await state()).toMatchObject({ status: "ok", required: false });
  coordinator.failures = 100;
  for (let count = 0; count < 2; count++) await turn(client, sessionId, "greet");
  await expect.poll(state).toMatchObject({ status: "failed", reason: expect.stringContaining("PODIUM_URL") });
});

test("deleting a session deletes its instance: at once, when Podium is back, and after a restart of the gateway", async () => {
  const first = await begin();
  const { coordinator, gateway, client } = first;
  await mkdir(join(gateway.dataDir, "podium"));
  await writeFile(join(gateway.dataDir, "podium", "damaged.json"), "{");
  const until = (count: number) => expect.poll(() => coordinator.instances.size).toBe(count);
  const sessions = [first.sessionId, await client.createSession("remote"), await client.createSession("remote")] as const;
  for (const sessionId of sessions) {
    await client.join(sessionId);
    await turn(client, sessionId, "greet");
  }
  expect(coordinator.instances.size).toBe(3);
  await remove(gateway, sessions[0]);
  await until(2);
  await coordinator.stop();
  await remove(gateway, sessions[1]);
  await gateway.close();
  await coordinator.listen();
  expect(coordinator.instances.size).toBe(2);
  await stage({ coordinator, dataDir: gateway.dataDir });
  await until(1);
});

test("credentials go to the instance as secrets, and a changed one starts another instance", async () => {
  const { coordinator, gateway, client, sessionId } = await begin({ credentials: ["MODEL_KEY"] });
  for (const value of ["first-secret-value", "other-secret-value"]) {
    const answer = await gateway.request("PUT", "/api/v1/credentials/MODEL_KEY", { body: { value } });
    expect(answer.ok).toBe(true);
    await turn(client, sessionId, "greet");
    expect(coordinator.newest.request).toMatchObject({ secrets: { MODEL_KEY: value } });
    await client.request({ type: "archive_session", sessionId }, "session_archived");
    await client.request({ type: "unarchive_session", sessionId }, "session_unarchived");
  }
  await expect.poll(() => coordinator.instances.size).toBeLessThanOrEqual(1);
});

test("a test of an agent leaves no instance behind", async () => {
  const { coordinator, gateway } = await stage();
  const response = await gateway.request("POST", "/api/v1/agents/remote/check");
  expect(await response.json()).toMatchObject({ ready: true });
  expect(coordinator.requests).toContain("POST /api/v1/instances");
  await expect.poll(() => coordinator.instances.size).toBe(0);
});

test("an instance whose turn was cut off is replaced after its files were received, so that its late answer ends no other turn", async () => {
  const first = await begin();
  const { coordinator, sessionId, at } = first;
  const turnId = await start(first.client, sessionId, "hang");
  await first.client.next("text_delta");
  const [cutOff] = coordinator.instances.keys();
  coordinator.disconnect();
  expect(await first.client.turnEnd(turnId)).toMatchObject({ type: "turn_error" });
  coordinator.newest.files.set("late.txt", Buffer.from("late"));
  expect(textIn(await turn(first.client, sessionId, "greet"))).toBe("Hello there.");
  expect(await readFile(at("late.txt"), "utf8")).toBe("late");
  await expect.poll(() => coordinator.instances.has(cutOff ?? "")).toBe(false);
  expect([...coordinator.newest.files.keys()].sort()).toEqual(["late.txt", "partial.txt"]);
});

test("a gateway that was killed during a turn receives the files of the instance, and replaces it", async () => {
  const { coordinator, gateway, client: former, sessionId } = await begin();
  await start(former, sessionId, "hang");
  await former.next("text_delta");
  const { id } = coordinator.newest;
  const dataDir = await temporaryFolder();
  await expect.poll(async () => (await gateway.request("GET", `/api/v1/sessions/${sessionId}`)).json()).toMatchObject({ name: "hang" });
  // What a machine leaves that loses its power: no process, and no socket. The gateway stands still during a synchronous copy.
  cpSync(gateway.dataDir, dataDir, { recursive: true, filter: (path) => !path.endsWith("hosts") });
  const { client } = await stage({ coordinator, dataDir });
  await client.join(sessionId);
  expect(textIn(await turn(client, sessionId, "greet"))).toBe("Hello there.");
  expect(await readFile(join(dataDir, "sessions", sessionId, "workspace", "partial.txt"), "utf8")).toBe("so far\n");
  expect(coordinator.newest.id).not.toBe(id);
});

test("what an agent has written before it was silent for too long is kept", async () => {
  const { client, sessionId, at } = await begin({ silenceMs: 1_000 });
  const runClock = stoppedClock();
  const turnId = await start(client, sessionId, "hang");
  await client.next("text_delta");
  runClock(1_001);
  expect(await client.turnEnd(turnId)).toMatchObject({ code: "UPSTREAM_TIMEOUT" });
  await turn(client, sessionId, "greet");
  expect(await readFile(at("partial.txt"), "utf8")).toBe("so far\n");
});

test("no second instance is started if Podium may have started the first one", async () => {
  const { coordinator, client, sessionId } = await begin();
  Object.assign(coordinator, { failures: 1, failureStatus: 504 });
  expect((await turn(client, sessionId, "greet")).at(-1)).toMatchObject({
    code: "AGENT_UNAVAILABLE",
    message: expect.stringContaining("504"),
  });
  expect(coordinator.requests).toEqual(["POST /api/v1/instances"]);
});
