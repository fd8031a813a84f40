import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import type { DurableEvent } from "../../../../../generated/gateway/types.ts";
import { modelValidator } from "../../../../../spec/test/reference-validators.ts";
import { useGateway } from "../../../../test/fixtures/shared-gateway.ts";
import { zipOf } from "../../../skills/testing/skill-uploads.ts";
import { lines } from "../../testing/archives.ts";
import { CHATGPT, CLAUDE, chatGptOf } from "../../testing/conversations.ts";
import { countsOf, TransferClient } from "../../testing/transfer-client.ts";
import { chatGptConversation } from "./chatgpt-export.ts";
import { claudeConversation } from "./claude-export.ts";
import { OMITTED, parseTime } from "./conversation.ts";
import { conversationEvents } from "./conversation-events.ts";
import { ElementSplitter, type JsonElement } from "./json-elements.ts";

const ignore = () => undefined;

function split(pieces: Iterable<string>, maxBytes = 10_000): JsonElement[] {
  const splitter = new ElementSplitter(maxBytes);
  return [...[...pieces].flatMap((piece) => [...splitter.push(piece)]), ...splitter.finish()];
}

test("the ZIP of ChatGPT becomes sessions with the shown branch, in which a new turn runs", async () => {
  const gateway = await useGateway({ withTokens: true });
  const ada = new TransferClient(gateway);
  const archive = await zipOf({
    "chat.html": "<html>",
    "conversations-000.json": JSON.stringify([CHATGPT]),
    "conversations-001.json": JSON.stringify([{ title: "Nothing", mapping: {} }, 7]),
  });
  const imported = await ada.import(archive, { agentType: "echo" });
  expect(countsOf(imported)).toEqual({ sessions: "1 done, 1 failed" });
  expect(imported.problems).toEqual(['error conversations-001.json:2 The element has neither the field "mapping" nor "chat_messages".']);
  expect(imported.report?.format).toBe("chatgpt");
  expect(imported.report?.omitted.map(({ count, reason }) => `${count} ${reason}`)).toEqual([
    ...["1 messages of other branches", "1 hidden messages", "1 citations and widgets without a source"],
    ...['1 parts of the unknown type "hologram"', "1 files that the export does not contain", "1 empty conversations"],
    "1 other files of the archive",
  ]);
  const [session] = await ada.sessions();
  const sessionId = session?.id ?? "";
  expect(session).toMatchObject({ name: "Sourdough", createdAt: "2023-11-14T22:13:20.500Z", updatedAt: "2023-11-14T22:21:40.000Z" });
  const events = await ada.items<DurableEvent>(`sessions/${sessionId}/events`);
  expect(events.filter((event) => !modelValidator("DurableEvent")(event))).toEqual([]);
  expect(events.map(({ ts }) => ts / 1000 - 1_700_000_000)).toEqual([10, 10, 10, 10, 20, 20, 20, 20, 20]);
  const socket = await gateway.connect("acme~ada");
  await socket.join(sessionId);
  expect(await socket.runTurn(sessionId, "Again")).toMatchObject({ type: "turn_complete" });
  expect(await ada.conversation(sessionId)).toEqual([
    ...["user: Is this ready?", "agent: Yes.\n\nBake it.", "user: How long? 🍞", "agent: "],
    ...["user: Again", expect.stringContaining("Again")],
  ]);
});

test("the JSON of Claude is read as an array, as lines and in UTF-16, and each conversation is imported once", async () => {
  const ada = new TransferClient(await useGateway({ withTokens: true }));
  const imported = await ada.import(lines('{"uuid": "cut', CLAUDE, CLAUDE));
  expect(countsOf(imported)).toEqual({ sessions: "1 done, 1 existing, 1 failed" });
  expect(imported.problems).toEqual(["error conversations.json:1 The element is not valid JSON."]);
  const [session] = await ada.sessions();
  expect(session).toMatchObject({ name: "Name a prime", createdBy: "ada", metadata: { importedFrom: { product: "claude", id: "a-1" } } });
  expect(await ada.conversation(session?.id ?? "")).toEqual([
    ...["user: Name a prime", "agent: Seven.\n\nOr eleven.", "user: An even one", "agent: Two."],
  ]);
  await expect.poll(() => ada.call("GET", "search?q=eleven")).toMatchObject({ items: [{ subject: `sessions/${session?.id}` }] });
  const again = await ada.import(Buffer.from(`\ufeff${JSON.stringify([CLAUDE], null, 2).slice(0, -1)}`, "utf16le"));
  expect([countsOf(again), again.problems]).toEqual([{ sessions: "1 existing, 1 failed" }, [expect.stringContaining("ends too early")]]);
});

test("the archive of the privacy portal brings uploads, generated images and documents, and a bad inner archive costs only itself", async () => {
  const ada = new TransferClient(await useGateway({ withTokens: true }));
  const conversation = chatGptOf(
    ["user", "Draw it", { create_time: 10, metadata: { attachments: [{ id: "file-A1", name: "notes.txt" }] } }],
    ["assistant", '{"name":"Plan","type":"document","content":"Rye"}', { recipient: "canmore.create_textdoc" }],
    ["user", "Thanks", { create_time: 30 }],
  );
  const image = { file_id: "file_b2", file_name: "loaf.gif", file_upload_time: 20 };
  const portal = await zipOf({
    "Activity/Conversations__1.zip": await zipOf({
      "conversations-000.json": JSON.stringify([conversation]),
      "library_files.json": JSON.stringify([{ ...image, image_gen_generation_id: "g", origination_thread_id: conversation.id }]),
    }),
    "Activity/Conversations__2.zip": await zipOf({ "file-A1-notes.txt": "flour", "file_b2.dat": "GIF89a", "file_c3.dat": "?" }),
    "Activity/Conversations__3.zip": "PK",
  });
  const imported = await ada.import(await zipOf({ "Downloads/export.zip": portal }));
  expect(imported.problems).toEqual([expect.stringContaining("Conversations__3.zip The ZIP archive is incomplete")]);
  expect(imported.report?.omitted).toEqual([{ reason: "files that no imported message refers to", count: 1 }]);
  const session = `sessions/${imported.report?.sessionIds[0]}`;
  const events = await ada.items<DurableEvent>(`${session}/events`);
  expect(events.filter((event) => !modelValidator("DurableEvent")(event))).toEqual([]);
  expect(events[0]).toMatchObject({ attachments: [{ name: "notes.txt", size: 5, url: expect.stringContaining(session) }] });
  expect(events[4]).toMatchObject({ media: { name: "loaf.gif", mimeType: "image/gif" } });
  expect(await ada.items(`${session}/files`)).toMatchObject([{ path: "Plan.md", size: 3 }]);
  const fork = await ada.call("POST", `${session}/fork`, {});
  expect(await ada.items(`sessions/${fork.id}/files`)).toMatchObject([{ path: "Plan.md", size: 3 }]);
  const tooDeep = await ada.import(await zipOf({ "a.zip": await zipOf({ "b.zip": portal }) }));
  expect(JSON.stringify(tooDeep)).toMatch(/Conversations__1.zip cannot be used.*import this file/);
  expect(JSON.stringify(await ada.import(lines({ data_files: [] })))).toContain("Download conversations-000.zip");
});

test("the elements of any array are found, however the text is cut into pieces", async () => {
  const isSplit = (values: unknown[], indent: number, size: number) => {
    const pieces = JSON.stringify(values, null, indent).match(new RegExp(`[^]{1,${size}}`, "gu")) ?? [];
    const found = split(pieces, 1e6).map((element) => ("text" in element ? JSON.parse(element.text) : element));
    expect(JSON.stringify(found)).toBe(JSON.stringify(values));
  };
  await fc.assert(fc.property(fc.array(fc.jsonValue()), fc.nat(2), fc.integer({ min: 1, max: 9 }), isSplit), { seed: 1 });
});

test("an element above the limit costs only itself", () => {
  expect(split('["größe", "größer", 1]', 9)).toEqual([{ text: '"größe"' }, { defect: expect.stringContaining("9 bytes") }, { text: "1" }]);
});

test("a tree without a current node is read along its newest leaf, and a cycle ends", () => {
  const mapping = { ...CHATGPT.mapping, root: { parent: "system" } };
  expect(chatGptConversation({ mapping }, ignore).messages.at(-1)?.parts).toEqual([{ type: "text", text: "How long? 🍞" }]);
  const flat = CLAUDE.chat_messages.map(({ sender, text }) => ({ sender, text }));
  expect(claudeConversation({ chat_messages: flat }, ignore).messages).toHaveLength(5);
});

test("fields of any type are no error", async () => {
  const keys = fc.constantFrom("message", "author", "content", "parts", "parent", "metadata", "sender", "text", "type", "uuid");
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof({ maxDepth: 4 }, fc.constantFrom(null, 1, "user", "text"), fc.array(tie("value")), fc.dictionary(keys, tie("value"))),
  }));
  const isRead = (nodes: unknown[]) => {
    const { messages } = chatGptConversation({ mapping: { ...nodes } }, ignore);
    return [...messages, ...claudeConversation({ chat_messages: nodes }, ignore).messages].every(({ parts }) => Array.isArray(parts));
  };
  await fc.assert(fc.property(fc.array(value), isRead), { seed: 1, numRuns: 50 });
});

test("times are read in seconds, milliseconds and ISO 8601", () => {
  const forms = [1_700_000_000, 1_700_000_000_000, "1700000000.0", "2023-11-14T22:13:20", "2023-11-14T23:13:20+01:00"];
  expect(forms.map(parseTime)).toEqual(forms.map(() => 1_700_000_000_000));
  expect([null, "soon", -1, 1e300].map(parseTime)).toEqual([null, null, null, null]);
});

test("long messages fit into events, and the whole answer is in the log", () => {
  const text = "🙂".repeat(LIMITS.eventBytes / 2);
  const messages = (["agent", "user", "agent"] as const).map((side) => ({ side, parts: [{ type: "text" as const, text }], time: null }));
  const omit = vi.fn();
  const events = conversationEvents(messages, { sessionId: "s", userId: "ada", start: 1, mediaOf: vi.fn(), omit });
  expect(omit.mock.calls).toEqual([[OMITTED.shortened]]);
  expect(events[0]?.[0]).toMatchObject({ type: "turn_started", startedBy: "agent", text: "" });
  expect(Math.max(...events.map(([event]) => Buffer.byteLength(JSON.stringify(event))))).toBeLessThanOrEqual(LIMITS.eventBytes);
  const deltas = events.flatMap(([event]) => (event.type === "text_delta" ? [event.text] : []));
  expect(deltas.every((delta) => delta.isWellFormed()) && deltas.join("") === text + text).toBe(true);
});
