import { randomUUID } from "node:crypto";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { RoomsEventsInput } from "../../../generated/gateway/operations.ts";
import type { RoomEventPage } from "../../../generated/gateway/types.ts";
import { payloads } from "../../../packages/event-log/text-frame.ts";
import type { Joined } from "../../../packages/rooms/src/core/client.ts";
import type { EventDefinition } from "../../../packages/rooms/src/core/definitions.ts";
import { EventFormat, seqOf } from "../../../packages/rooms/src/core/events.ts";
import { Rooms } from "../../../packages/rooms/src/core/rooms.ts";
import type { HistorySelection } from "../../../packages/rooms/src/core/storage.ts";
import { readLog } from "./agents/agent-events.ts";
import { readEventPage } from "./room-events.ts";
import { pageLength } from "./room-logs.ts";
import { joinedMessage, noticeMessage } from "./room-messages.ts";
import { openTestLogs, storing } from "./testing/test-logs.ts";

const FORMAT = new EventFormat("chat");
const upTo = (count: number) => Array.from({ length: count }, (_, index) => index + 1);
/** Returns an event whose time is its number. */
const eventOf = (seq: number, event: string, data = '"é"', id: { clientEventId?: string } = {}) =>
  FORMAT.write(seq, seq, { event, from: "ada", data: null, ...id }, data, undefined);
const eventsOf = (names: string) => [...names].map((name, index) => eventOf(index + 1, name));

/** Opens a log with committed events, one for each letter, and another log with the same. */
async function open(names: string, now = () => 0) {
  const { logs } = await openTestLogs(now);
  const [logId, otherId] = [randomUUID(), randomUUID()];
  await logs.create(otherId, "other", eventsOf(names));
  const { log } = await logs.open(logId, "chat");
  const append = async (...events: string[]) => {
    for (const json of events) log.appendJson(json);
    await log.whenPersisted();
  };
  await append(...eventsOf(names));
  const seqs = async (id: string = logId) =>
    (await logs.select({ logId: id, afterSeq: 0, untilSeq: 999, maxCount: 999, maxBytes: LIMITS.eventsPageBytes })).texts.map(seqOf);
  const definition = (...events: EventDefinition[]) => ({ id: "chat", name: "Chat", logId, events });
  return { logs, logId, otherId, append, seqs, definition };
}

test("history is a range of the newest events, by name", async () => {
  const { logs, logId } = await open("abacab");
  const history = async (selection: Partial<HistorySelection>) =>
    (await logs.history({ logId, untilSeq: 6, start: 0, end: 9, ...selection })).map(seqOf);
  expect(await history({})).toEqual([6, 5, 4, 3, 2, 1]);
  expect(await history({ untilSeq: 5, start: 1, end: 3 })).toEqual([4, 3]);
  expect(await history({ event: "a" })).toEqual([5, 3, 1]);
  expect(await history({ except: ["a", "c"] })).toEqual([6, 2]);
});

test("retention removes the old events beyond the limit of their name, of one log, and replays pass over them", async () => {
  const { logs, logId, otherId, seqs } = await open("aabcdbaab");
  const prune = (before: number) => logs.prune({ logId, before, limits: { a: 3, b: 0 }, otherwise: 1 });
  const unpruned = async () => (await logs.list()).filter(({ isUnpruned }) => isUnpruned === 1).map(({ roomId }) => roomId);
  expect(await prune(6)).toEqual({ a: 1, b: 3, "*": 4 });
  expect(await seqs()).toEqual([2, 5, 6, 7, 8, 9]);
  expect(await prune(9)).toEqual({ a: 1, b: 6, "*": 4 });
  expect((await unpruned()).sort()).toEqual(["chat", "other"]);
  expect(await prune(10)).toEqual({ a: 1, b: 9, "*": 4 });
  expect(await unpruned()).toEqual(["other"]);
  expect(await logs.prune({ logId: otherId, before: 0, limits: {}, otherwise: 0 })).toEqual({});
  expect([await seqs(), await seqs(otherId)]).toEqual([[2, 5, 7, 8], upTo(9)]);
  const page = async (afterSeq: number, maxCount: number) => {
    const { frames, count, lastSeq } = await logs.events.events({ logId, afterSeq, untilSeq: 9, maxCount, maxBytes: 9999 });
    return [[...payloads(Buffer.from(frames))].map(seqOf), count, lastSeq];
  };
  expect(await page(0, 2)).toEqual([[2, 5], 2, 5]);
  expect(await page(5, 2)).toEqual([[7, 8], 2, 9]);
  await logs.markOrphaned(otherId, 5);
  expect((await logs.list()).map(({ roomId, orphanedAt }) => `${roomId} ${orphanedAt}`).sort()).toEqual(["chat null", "other 5"]);
  await logs.delete(logId);
  expect(await logs.open(logId, "chat")).toEqual(expect.objectContaining({ removed: {} }));
  expect([await seqs(), await seqs(otherId)]).toEqual([[], upTo(9)]);
});

test("a room stores the newest events of each definition, from any number of pages, and they have its size", async () => {
  const { logs, logId, otherId, seqs, definition } = await open(`aaxy${"t".repeat(198)}zaa`);
  const room = definition(storing("a", 3), { name: "t" }, storing("*", 2));
  const bytes = await logs.historyBytes(logId, room);
  const stored = await logs.stored(room);
  expect(stored.map(seqOf)).toEqual([2, 4, 203, 204, 205]);
  expect(bytes).toBe(Buffer.byteLength(stored.join("")));
  expect((await logs.stored(definition(storing("a", 9), storing("t", 1)))).map(seqOf)).toEqual([1, 2, 202, 204, 205]);
  expect((await logs.stored(definition(storing("*", 999)))).map(seqOf)).toEqual(upTo(205));
  expect([await logs.stored(definition({ name: "*" })), await logs.historyBytes(logId, definition({ name: "*" }))]).toEqual([[], 0]);
  expect([await seqs(otherId), (await logs.open(otherId, "other")).log.lastSeq]).toEqual([upTo(205), 205]);
});

test("a log is opened with the IDs of the events that retention keeps", async () => {
  const { logs, logId, append } = await open("", () => LIMITS.roomRetention + 2);
  await append(...upTo(3).map((seq) => eventOf(seq, "a", "0", { clientEventId: `id-${seq}` })));
  expect((await logs.open(logId, "chat")).recent.map(({ clientEventId }) => clientEventId)).toEqual(["id-2", "id-3"]);
});

test("pages of events follow the cursor of their epoch in both orders, and end early if they have too many values", async () => {
  const { logs, append, definition } = await open("abab");
  const many = JSON.stringify(Array(0.6 * LIMITS.jsonValues).fill(0));
  await append(eventOf(5, "c", many), eventOf(6, "c", many));
  const rooms = new Rooms({ storage: logs });
  const room = rooms.define(definition({ name: "*" }));
  const { epoch } = await room.channel.open();
  const pages = async (request: Partial<RoomsEventsInput>) => {
    const seqs: number[][] = [];
    for (let cursor: string | null | undefined; cursor !== null;) {
      const page: RoomEventPage = await readEventPage(
        logs,
        room,
        {
          roomId: "chat",
          limit: 3,
          order: "oldest",
          ...request,
          ...(cursor ? { cursor } : {}),
        },
        { id: "ada" },
      );
      expect(page).toMatchObject({ lastSeq: 6, epoch });
      seqs.push(page.items.map(({ seq }) => seq));
      cursor = page.nextCursor;
    }
    return seqs;
  };
  expect(await pages({ afterSeq: 1, lastEventId: 3, epoch, event: "a,*" })).toEqual([[4, 5], [6]]);
  expect(await pages({ lastEventId: 3, epoch: "another", event: "a,b" })).toEqual([[1, 2, 3], [4]]);
  expect(await pages({ afterSeq: 1, event: "a,b", limit: 1 })).toEqual([[2], [3], [4]]);
  expect(await pages({ afterSeq: 1, event: "a,b", limit: 1, order: "newest" })).toEqual([[4], [3], [2]]);
  expect(await pages({ event: "c", order: "newest" })).toEqual([[6], [5]]);
  const read: number[] = [];
  for await (const events of readLog(room.channel, { afterSeq: 1, untilSeq: 5 }, ({ name }) => name !== "c")) {
    read.push(...events.map(({ seq }) => seq));
  }
  expect(read).toEqual([2, 3, 4]);
  await rooms.close();
});

test("a page has the events that fit by their bytes, and one with any number of values", () => {
  const half = `"${"é".repeat(LIMITS.eventsPageBytes / 4 - 1)}"`;
  expect([pageLength([half, half, "1"]), pageLength(["1", half, half, "1"]), pageLength([])]).toEqual([2, 2, 0]);
  const many = JSON.stringify(Array(LIMITS.jsonValues).fill(0));
  expect(pageLength([many, "1", "1"])).toBe(1);
});

test("the reply to a join has the last event, the newest people, and the history that fits", () => {
  const participants = upTo(LIMITS.roomNamedPeople + 1).map((number) => ({ userId: `user-${number}` }));
  const history = [9, 8, 7].map((seq) => ({ seq, data: "x".repeat(0.4 * LIMITS.listBytes) }));
  const room = { id: "chat", definition: { id: "chat", name: "Chat", events: [] }, size: 1 };
  const joined = { room, epoch: "first", seq: 9, afterSeq: 3, resume: "continued", events: [], participants, history } as unknown as Joined;
  const message = joinedMessage(joined, { id: "ada" });
  expect([message.lastSeq, message.participants]).toEqual([9, participants.slice(1)]);
  expect(message.history?.map(({ type, seq }) => `${type} ${seq}`)).toEqual(["room_event 9", "room_event 8"]);
  expect(joinedMessage({ ...joined, history: null }, { id: "ada" })).not.toHaveProperty("history");
  expect(JSON.parse(noticeMessage({ type: "failed", roomId: "chat" }))).toMatchObject({ type: "error", code: "INTERNAL", roomId: "chat" });
});
