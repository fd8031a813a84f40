import { Chat } from "@ai-sdk/react";
import { expect, onTestFinished, test } from "vitest";
import { shareGateway } from "../../testing/gateway-process.ts";
import { type ChatMessage, type ChatOptions, type ChatPart, messagesOf, SessionTransport } from "../src/ai-sdk/index.ts";
import type { DiminuendoClient } from "../src/index.ts";
import { rejection, testClient, until } from "../src/testing/test-client.ts";

const gateway = shareGateway();

interface Tab {
  readonly client: DiminuendoClient;
  readonly sessionId: string;
  readonly transport: SessionTransport;
  readonly chat: Chat<ChatMessage>;
}

async function create(agentType: string): Promise<string> {
  const client = testClient((await gateway()).url);
  await client.connect();
  return (await client.createSession({ agentType })).session.id;
}

/** Opens the chat that `useChat` would create. */
async function open(sessionId: string, { syncs = true, ...options }: ChatOptions & { syncs?: boolean } = {}): Promise<Tab> {
  const client = testClient((await gateway()).url);
  const transport = await SessionTransport.open(client, sessionId, options);
  const chat = new Chat<ChatMessage>(transport.options);
  const setMessages = (messages: ChatMessage[]) => {
    chat.messages = messages;
  };
  if (syncs) onTestFinished(transport.sync({ setMessages, resumeStream: chat.resumeStream }));
  return { client, sessionId, transport, chat };
}

const partsOf = ({ chat }: Tab) => chat.messages.flatMap(({ parts }) => parts);
const textOf = (parts: ChatPart[]) => parts.map((part) => (part.type === "text" ? part.text : "")).join("");
const lines = ({ chat }: Tab) => chat.messages.map(({ role, parts }) => `${role}: ${textOf(parts)}`);
const tools = (tab: Tab) => partsOf(tab).flatMap((part) => (part.type === "dynamic-tool" ? part : []));
const ended = ({ chat }: Tab) => until(() => chat.lastMessage?.metadata?.end !== undefined && ["ready", "error"].includes(chat.status));

async function approvalId(tab: Tab): Promise<string> {
  await until(() => tools(tab).at(-1)?.state === "approval-requested" && tab.chat.status === "ready");
  return tools(tab).at(-1)?.approval?.id ?? "";
}

test("a turn has reasoning, tools, an approval and a question, and its stream gives the message of the history", async () => {
  const tab = await open(await create("coding-agent"), { syncs: false });
  await tab.chat.sendMessage({ text: "Greet somebody" });
  await tab.chat.addToolApprovalResponse({ id: await approvalId(tab), approved: true });
  await until(() => partsOf(tab).at(-1)?.type === "data-question");
  await tab.transport.answer(tab.transport.view.requests[0]?.requestId ?? "", { answers: { name: "Ada" } });
  await ended(tab);

  expect(partsOf(tab)[1]).toMatchObject({ type: "reasoning", state: "done", text: expect.stringContaining("Greet somebody") });
  expect(tools(tab)[2]).toMatchObject({ toolName: "run_command", output: "Hello, world!\n", approval: { approved: true } });
  expect(lines(tab)[1]).toContain("greets Ada");
  const { chat: reloaded } = await open(tab.sessionId);
  expect(reloaded.messages.map(({ id }) => id)).toEqual(tab.chat.messages.map(({ id }) => id));
  expect(reloaded.lastMessage).toEqual(tab.chat.lastMessage);
});

test("a chat that opens in mid-turn continues it, and one that opens at an approval can deny it", async () => {
  const first = await open(await create("coding-agent"));
  void first.chat.sendMessage({ text: "/hello Ada" });
  await until(() => lines(first)[1]?.includes("I write") === true);
  const second = await open(first.sessionId);
  const id = await approvalId(second);
  const third = await open(first.sessionId);
  expect(await approvalId(third)).toBe(id);
  await third.chat.addToolApprovalResponse({ id, approved: false });
  for (const tab of [first, second, third]) {
    await ended(tab);
    expect(tab.chat.messages).toEqual(messagesOf(tab.transport.view));
    expect(lines(tab)[1]).toMatch(/^assistant: I write a small program for you\. First .*Then I do not run it\./s);
    expect(tools(tab).at(-1)?.state).toBe("output-denied");
  }
});

test("a turn that ends between reading the history and resuming is complete, and is not resumed twice", async () => {
  const sessionId = await create("coding-agent");
  const other = await open(sessionId);
  await other.chat.sendMessage({ text: "/hello Ada" });
  const tab = await open(sessionId, { syncs: false });
  await other.chat.addToolApprovalResponse({ id: await approvalId(other), approved: true });
  await until(() => tab.transport.view.activeTurn === null);
  await tab.chat.resumeStream();
  expect(tab.chat.messages).toEqual(messagesOf(tab.transport.view));
  expect(await tab.transport.reconnectToStream({})).toBeNull();
});

test("stop of the chat leaves the turn running, and stop of the transport stops it", async () => {
  const tab = await open(await create("coding-agent"));
  void tab.chat.sendMessage({ text: "/hello Ada" });
  await until(() => tab.chat.status === "streaming");
  await tab.chat.stop();
  await approvalId(tab);
  await tab.transport.stop();
  await ended(tab);
  expect([tab.chat.status, tab.chat.lastMessage?.metadata?.end?.type]).toEqual(["ready", "turn_stopped"]);
});

test("after a stop during a tool call the next turn runs, and resuming it does not repeat the answer before", async () => {
  const first = await open(await create("coding-agent"));
  await first.chat.sendMessage({ text: "/hello Ada" });
  await first.transport.stop();
  await ended(first);
  const tab = await open(first.sessionId, { syncs: false });
  const before = tab.chat.messages;
  await first.chat.sendMessage({ text: "/hello Maria" });
  await until(() => tab.transport.view.requests.length > 0);
  await Promise.all([tab.chat.resumeStream(), tab.chat.resumeStream()]);
  expect(tab.chat.messages).toEqual([...before, messagesOf(tab.transport.view).at(-1)]);
  expect(tools(tab).flatMap(({ state, approval }) => (approval ? state : []))).toEqual(["output-denied", "approval-requested"]);
});

test("a chat that opens at its end shows earlier turns while a response streams", async () => {
  const first = await open(await create("coding-agent"));
  await first.chat.sendMessage({ text: "/hello Ada" });
  await first.transport.stop();
  await ended(first);
  await first.chat.sendMessage({ text: "Greet somebody" });
  const tab = await open(first.sessionId, { lastTurns: 1 });
  await tab.chat.addToolApprovalResponse({ id: await approvalId(tab), approved: true });
  // The response stays open while the question waits.
  await until(() => partsOf(tab).at(-1)?.type === "data-question");
  expect([tab.chat.messages.length, tab.transport.hasEarlier]).toEqual([2, true]);
  await tab.transport.loadEarlier();
  await until(() => tab.chat.messages.length === 4);
  expect([tab.chat.status, tab.transport.hasEarlier]).toEqual(["streaming", false]);
  await tab.transport.answer(tab.transport.view.requests[0]?.requestId ?? "", { answers: { name: "Ada" } });
  await ended(tab);
  expect(tab.chat.messages).toEqual(messagesOf(tab.transport.view));
});

test("regenerating a prompt whose file is not in the log is rejected and rewinds nothing, and editing can attach it again", async () => {
  const tab = await open(await create("echo"));
  const url = `data:image/png;base64,${Buffer.alloc(300_000, 200).toString("base64")}`;
  const files = [{ type: "file" as const, mediaType: "image/png", filename: "a.png", url }];
  await tab.chat.sendMessage({ text: "Look", files });
  const { chat, transport } = await open(tab.sessionId);
  await chat.regenerate();
  expect(chat.error?.message).toMatch(/^The content of "a.png" is not in the message/);
  await expect.poll(() => chat.messages).toMatchObject([{ role: "user" }, { id: tab.chat.lastMessage?.id }]);
  await chat.sendMessage({ text: "Look", files, messageId: chat.messages[0]?.id ?? "" });
  expect(chat.error).toBeUndefined();
  expect(transport.view.turns.map(({ start }) => start?.attachments)).toMatchObject([[{ name: "a.png", size: 300_000 }]]);
});

test("regenerating and editing replace the turn, also for others and with attachments", async () => {
  const tab = await open(await create("echo"));
  const other = await open(tab.sessionId);
  const file = { type: "file", mediaType: "text/plain", filename: "a.txt", url: `data:text/plain;base64,${btoa("A file")}` } as const;
  await tab.chat.sendMessage({ text: "One" });
  await tab.chat.sendMessage({ text: "Two", files: [file] });
  const before = tab.chat.lastMessage?.id;
  const reloaded = await open(tab.sessionId);
  await reloaded.chat.regenerate();
  expect(reloaded.chat.error).toBeUndefined();
  expect(reloaded.chat.lastMessage?.id).not.toBe(before);
  expect(lines(reloaded)).toEqual(["user: One", "assistant: One", "user: Two", "assistant: Two"]);
  expect(reloaded.transport.view.turns.at(-1)?.start?.attachments).toMatchObject([{ name: "a.txt", size: 6 }]);

  await reloaded.chat.sendMessage({ text: "Three", messageId: tab.chat.messages[0]?.id ?? "" });
  for (const each of [tab, other, reloaded]) await expect.poll(() => lines(each)).toEqual(["user: Three", "assistant: Three"]);
});

test("what a session cannot take is rejected, and regenerating then repeats that prompt, not the turn before", async () => {
  const tab = await open(await create("echo"));
  const { chat } = tab;
  await chat.sendMessage({ text: "One" });
  const first = chat.lastMessage?.id;
  await chat.sendMessage({ text: "A link", files: [{ type: "file", mediaType: "image/png", url: "https://example.com/a.png" }] });
  expect(chat.error?.message).toMatch(/Attach the file itself/);
  await chat.sendMessage({ text: " ", messageId: chat.messages[0]?.id ?? "" });
  expect(chat.error?.message).toMatch(/needs text/);
  await expect.poll(() => lines(tab)).toEqual(["user: One", "assistant: One"]);
  await chat.sendMessage({ text: "Two" }, { body: { model: "large" } });
  expect(chat.error?.message).toMatch(/no `body`/);
  await until(() => chat.lastMessage?.metadata?.delivery === "failed");
  await chat.regenerate();
  expect(lines(tab)).toEqual(["user: One", "assistant: One", "user: Two", "assistant: Two"]);
  expect(chat.messages[1]?.id).toBe(first);
});

test("a decision with a reason is rejected and can be made again, and a prompt during a turn is rejected", async () => {
  const tab = await open(await create("coding-agent"));
  await tab.chat.sendMessage({ text: "/hello Ada" });
  await tab.chat.sendMessage({ text: "More" });
  expect(tab.chat.error).toMatchObject({ code: "TURN_IN_PROGRESS" });
  tab.chat.clearError();
  const id = await approvalId(tab);
  await tab.chat.addToolApprovalResponse({ id, approved: false, reason: "No" });
  await until(() => tab.chat.error?.message.includes("`reason`") === true);
  tab.chat.clearError();
  await tab.chat.addToolApprovalResponse({ id: await approvalId(tab), approved: true });
  await until(() => tab.chat.messages[1]?.metadata?.end !== undefined);
  expect(tab.chat.messages.map(({ metadata }) => metadata?.delivery)).toEqual([undefined, undefined, "failed"]);
});

test("a session that is deleted or does not exist is an error", async () => {
  const { client, sessionId, chat } = await open(await create("echo"));
  await client.deleteSession({ sessionId });
  await expect.poll(() => chat.error?.message).toMatch(/deleted/);
  expect(await rejection(SessionTransport.open(client, sessionId))).toMatchObject({ code: "SESSION_NOT_FOUND" });
});

test("a turn that fails because the gateway is killed keeps its text and reports the error", async () => {
  const tab = await open(await create("coding-agent"));
  await tab.chat.sendMessage({ text: "/hello Ada" });
  const [, text] = lines(tab);
  await (await gateway()).restart();
  await ended(tab);
  await expect.poll(() => tab.chat.status).toBe("error");
  expect(tab.chat.lastMessage?.metadata?.end).toMatchObject({ type: "turn_error", message: tab.chat.error?.message });
  expect(lines(tab)).toEqual(["user: /hello Ada", text]);
});
