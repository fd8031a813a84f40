import { expect, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { HistoryMessage } from "../../../../generated/gateway/types.ts";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";
import { AgentCatalogue } from "../../catalogue.ts";
import { type AgentEvent, type AgentMemory, type MessageHistory, NO_LAUNCH_SETTINGS } from "../../runtime/agent-runtime.ts";
import { checkLog } from "../../testing/session-log.ts";
import { testAgentEntry } from "../testing/start-test-agent.ts";
import { SessionWriter } from "./agent-memory.ts";
import { ContextRestorer } from "./context-restorer.ts";
import type { OpenSession } from "./handshake.ts";

const SAID: HistoryMessage = { seq: 1, turnId: "e4a1f6b2-8c3d-4e5f-9a0b-1c2d3e4f5a6b", role: "user", text: "My name is Ann.", ts: 0 };
const ONE_MESSAGE: MessageHistory = { count: async () => 1, newest: async () => [SAID] };

function memoryOf(initial: string | null): AgentMemory & { text: string | null } {
  const memory = {
    text: initial,
    read: async () => memory.text,
    write: async (text: string) => {
      memory.text = text;
    },
  };
  return memory;
}

/** Creates a restorer for an agent with a new session, after one message. */
function restorerOf(session: Partial<OpenSession> = {}, conversation: MessageHistory = ONE_MESSAGE, instructions = "") {
  const memory = memoryOf(null);
  const notes: string[] = [];
  const opened = {
    sessionId: "s",
    promptCapabilities: {},
    canSteer: false,
    canFork: false,
    isFormer: false,
    reason: "It is new.",
    attempts: 0,
    stored: { acpSessionId: "s" },
    ...session,
  };
  const warn = (message: string) => notes.push(message);
  const restorer = new ContextRestorer(
    { conversation, launchSettings: { ...NO_LAUNCH_SETTINGS, instructions }, warn },
    opened,
    new SessionWriter({ memory, warn }, opened.stored),
  );
  const complete = async (text: string) => {
    const events: AgentEvent[] = [];
    const blocks = await restorer.complete([{ type: "text", text }], (event) => events.push(event));
    return { events, texts: blocks.map((block) => (block.type === "text" ? block.text : "")) };
  };
  return { complete, restorer, memory, notes };
}

test("those who watch a session see how each new process of its agent came to know the conversation", async () => {
  const agents = { plain: [], loads: ["--load"], forgets: ["--load", "--forgetful"], resources: ["--embedded"] };
  const entries = Object.entries(agents).map(([agentType, args]) => [agentType, testAgentEntry(args)]);
  const gateway = await useGateway({ catalogue: new AgentCatalogue(Object.fromEntries(entries)) });
  const client = await gateway.connect();
  const restart = async (agentType: string, texts = ["say My name is Ann", "crash 1"]) => {
    const sessionId = await client.createSession(agentType);
    await client.join(sessionId);
    for (const text of texts) await client.runTurn(sessionId, text);
    const { finalText } = (await client.runTurn(sessionId, "prompt")) as { finalText: string };
    const events = client.eventsOf(sessionId);
    checkLog(events);
    const restored = events.filter(({ type }) => type === "context.restored");
    return { sessionId, blocks: JSON.parse(finalText) as { type: string; text: string }[], restored };
  };

  const plain = await restart("plain", ["say My name is Ann", "crash 1", "say again", "crash 1"]);
  expect(plain.restored).toMatchObject([
    { how: "retold", messages: 4, leftOut: 0, reason: "The agent does not support reopening sessions." },
    { how: "retold", messages: 8, leftOut: 0 },
  ]);
  expect(plain.blocks).toMatchObject([
    { type: "text", annotations: { audience: ["assistant"] } },
    { type: "text", text: "prompt" },
  ]);
  expect(plain.blocks[0]?.text.split("say My name is Ann")).toHaveLength(2);

  const loads = await restart("loads");
  expect(loads.restored).toMatchObject([{ how: "loaded", messages: 0 }]);
  expect(loads.blocks).toEqual([{ type: "text", text: "prompt" }]);

  expect((await restart("forgets")).restored).toMatchObject([
    { how: "retold", reason: expect.stringContaining("failed to reopen its former session") },
  ]);

  const { blocks } = await restart("resources");
  expect(blocks).toMatchObject([{ text: "prompt" }, { resource: { text: expect.stringContaining("say My name is Ann") } }]);

  const fork = await gateway.request("POST", `/api/v1/sessions/${loads.sessionId}/fork`, { body: {} });
  const { id } = (await fork.json()) as { id: string };
  await client.join(id);
  expect(await client.runTurn(id, "prompt")).toMatchObject({ finalText: expect.stringContaining("say My name is Ann") });
});

test("where the log cannot be read the prompt goes as it is, and people are told that the conversation is lost", async () => {
  const unreadable = async () => {
    throw new Error("broken");
  };
  const { complete, notes } = restorerOf({}, { count: unreadable, newest: unreadable });
  expect(await complete("Hello")).toEqual({
    texts: ["Hello"],
    events: [{ type: "context.restored", how: "lost", messages: 0, reason: "The session's log could not be read." }],
  });
  expect(notes).toHaveLength(1);
});

test("an agent without an earlier conversation is told nothing, and neither are people", async () => {
  const { complete } = restorerOf({}, { count: async () => 0, newest: async () => [] });
  expect(await complete("Hello")).toEqual({ texts: ["Hello"], events: [] });
});

test("the history stands before what a person says, but behind a command, which agents look for at the beginning", async () => {
  expect((await restorerOf().complete("Hello")).texts).toEqual([expect.stringContaining("Ann"), "Hello"]);
  expect((await restorerOf().complete("/plan")).texts).toEqual(["/plan", expect.stringContaining("Ann")]);
});

test("the conversation is sent until the agent has taken it, and then no more", async () => {
  const { complete, restorer, memory } = restorerOf();
  await complete("one");
  expect(await complete("two")).toMatchObject({ texts: [expect.stringContaining("Ann"), "two"], events: [{ how: "retold" }] });
  restorer.taken();
  expect(await complete("three")).toEqual({ texts: ["three"], events: [] });
  await expect.poll(() => memory.text).toBe('{"acpSessionId":"s"}');
});

test("an agent that fails with the conversation each time is given half as much of it, and in the end nothing", async () => {
  const long: HistoryMessage = { ...SAID, text: "x".repeat(LIMITS.retoldBytes / 4) };
  const { complete } = restorerOf({}, { count: async () => 4, newest: async () => [long, long, long, long] });
  const counts: unknown[] = [];
  for (let attempt = 0; attempt < 6; attempt++)
    counts.push(...(await complete("Hello")).events.map((event) => "messages" in event && event.messages));
  expect(counts).toEqual([3, 1, 1, 1, 1, 0]);
});

test("instructions come with each prompt until the agent has taken them, and again only when they change or it has compacted", async () => {
  const nothing: MessageHistory = { count: async () => 0, newest: async () => [] };
  const { complete, restorer, memory } = restorerOf({}, nothing, "Be kind.");
  expect((await complete("one")).texts).toEqual(["Be kind.", "one"]);
  expect((await complete("/plan")).texts).toEqual(["/plan", "Be kind."]);
  restorer.taken();
  expect((await complete("two")).texts).toEqual(["two"]);
  await expect.poll(() => memory.text).toContain("instructions");
  const { instructions = "" } = JSON.parse(memory.text ?? "") as { instructions?: string };
  for (const tokens of [150_000, 0, 140_000]) restorer.contextUsed(tokens);
  expect((await complete("more")).texts).toEqual(["more"]);
  restorer.contextUsed(20_000);
  expect((await complete("more")).texts).toEqual(["Be kind.", "more"]);
  const reopened = { isFormer: true, stored: { acpSessionId: "s", instructions } };
  expect((await restorerOf(reopened, nothing, "Be kind.").complete("three")).texts).toEqual(["three"]);
  expect((await restorerOf(reopened, nothing, "Be brief.").complete("three")).texts).toEqual(["Be brief.", "three"]);
  expect((await restorerOf({}, ONE_MESSAGE, "Be kind.").complete("four")).texts).toEqual([
    "Be kind.",
    expect.stringContaining("Ann"),
    "four",
  ]);
});

test("conversation and instructions are sent again after prompts whose additions the agent may have discarded", async () => {
  const { complete, restorer } = restorerOf({}, ONE_MESSAGE, "Be brief.");
  for (let count = 0; count < 6; count++) {
    await restorer.complete([{ type: "text", text: "/status" }], () => undefined, true);
    restorer.taken();
  }
  expect((await complete("Who am I?")).texts).toEqual(["Be brief.", expect.stringContaining("My name is Ann."), "Who am I?"]);
  restorer.taken();
  expect((await complete("Thanks")).texts).toEqual(["Thanks"]);
});
