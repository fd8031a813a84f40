import { existsSync } from "node:fs";
import { copyFile, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { RoomsFile } from "../../../generated/gateway/types.ts";
import { SECTION } from "../../../packages/event-log/wal-format.ts";
import { EventFormat } from "../../../packages/rooms/src/core/events.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { openTestStorage } from "../../core/storage/testing/test-storage.ts";
import { readRows } from "../../test/fixtures/disk-state.ts";
import { SseClient } from "../../test/fixtures/sse-client.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { RoomLogs } from "./room-logs.ts";
import { BOB, CAROL, joinRoom, OWNER, roomEvents, startRoomsGateway, trigger } from "./testing/rooms-gateway.ts";
import { openSocket } from "./testing/socket-io-client.ts";

const DAY = 24 * 60 * 60_000;
const STORED_BYTES = "SELECT sum(octet_length(json)) AS bytes FROM events";
const stored = (limit: number) => ({ enabled: true, limit });
const predefinedRooms: RoomsFile = {
  chat: { name: "Chat", events: [{ name: "message", history: stored(2) }, { name: "typing" }, { name: "*", history: stored(1) }] },
  open: { name: "Open" },
};

test("retention keeps the newest events of each name and all recent ones, and only a cursor that lost something is reset", async () => {
  let age = LIMITS.roomRetention + 1;
  const first = await startRoomsGateway({ predefinedRooms, now: () => Date.now() - age });
  const { epoch } = await joinRoom(first.owner, "chat");
  for (const name of ["message", "message", "message", "typing", "one", "other"]) await trigger(first.owner, "chat", name);
  age = -DAY;
  await trigger(first.owner, "chat", "typing");
  await first.close();
  const second = await startRoomsGateway({ predefinedRooms, dataDir: first.dataDir });
  await expect.poll(async () => (await second.page(BOB, "chat")).items.map(({ seq }) => seq)).toEqual([2, 3, 6, 7]);
  const resume = async (afterSeq: number, events: string[]) => {
    const client = await second.connect(BOB);
    const joined = await joinRoom(client, "chat", { afterSeq, epoch, events });
    return [joined.resume, ...(await roomEvents(client)).map(({ seq }) => seq)];
  };
  await expect.poll(() => resume(0, ["message"])).toEqual(["reset", 2, 3]);
  expect(await resume(1, ["message"])).toEqual(["continued", 2, 3]);
  expect(await resume(3, ["typing"])).toEqual(["reset", 7]);
  expect(await resume(4, ["*"])).toEqual(["reset", 2, 3, 6, 7]);
  expect(await resume(5, ["*"])).toEqual(["continued", 6, 7]);
});

test("a log is deleted with its room, or by the sweep if that fails, but not because its definition is missing", async () => {
  const first = await startRoomsGateway({ predefinedRooms });
  const { dataDir } = first;
  const logs = () => {
    const sql = "SELECT room_id || iif(orphaned_at IS NULL, '', '?') AS id FROM logs ORDER BY room_id";
    return readRows<{ id: string }>(new Layout(dataDir).rooms("acme"), sql).map(({ id }) => id);
  };
  for (const id of ["deleted", "kept", "left"]) await first.create(BOB, { id, name: id });
  for (const id of ["deleted", "kept", "left", "inbox:bob", "chat"]) await first.call(BOB, "POST", `/${id}/events`, { event: "message" });
  await first.call(BOB, "DELETE", "/deleted");
  const failing = vi.spyOn(RoomLogs.prototype, "delete").mockRejectedValueOnce(new Error("killed"));
  await first.call(BOB, "DELETE", "/left");
  failing.mockRestore();
  expect(logs()).toEqual(["chat", "inbox:bob", "kept", "left?"]);
  await first.close();
  const store = join(dataDir, "concordance");
  await rename(store, `${store}.lost`);
  for (const days of [7, 14]) {
    const without = await startRoomsGateway({ dataDir, now: () => Date.now() + days * DAY });
    await without.app.opened;
    await expect.poll(logs).toEqual(["chat", "inbox:bob", "kept"]);
    await without.close();
  }
  await rm(store, { recursive: true, force: true });
  await rename(`${store}.lost`, store);
  const later = await startRoomsGateway({ dataDir, predefinedRooms });
  expect([(await later.page(BOB, "kept")).lastSeq, (await later.page(BOB, "chat")).lastSeq]).toEqual([1, 1]);
  expect(readRows(new Layout(dataDir).rooms("acme"), "SELECT 1 FROM events WHERE log NOT IN (SELECT number FROM logs)")).toEqual([]);
});

test("a restored database starts a new epoch, so that clients do not mistake new events for old ones", async () => {
  const first = await startRoomsGateway({ predefinedRooms });
  const { epoch } = await joinRoom(first.owner, "chat");
  await trigger(first.owner, "chat", "message");
  await first.close();
  const path = new Layout(first.dataDir).rooms("acme");
  await copyFile(path, `${path}.copy`);
  await rename(`${path}.copy`, path);
  const { owner } = await startRoomsGateway({ predefinedRooms, dataDir: first.dataDir });
  expect(await joinRoom(owner, "chat", { afterSeq: 1, epoch })).toMatchObject({ resume: "reset", lastSeq: 1 });
});

test("events for a corrupt database are parked, do not block other tenants, and are applied after repair", async () => {
  const dataDir = await temporaryFolder();
  const { storage } = await openTestStorage(dataDir);
  const log = { logId: "00000000-0000-4000-8000-000000000001", roomId: "chat", since: 0 };
  const texts = [new EventFormat("chat").write(1, 1, { event: "message", from: "ada", data: null }, "null", undefined)];
  const tenants = ["acme", "globex"];
  for (const tenantId of tenants) await storage.openRoomLog(tenantId, log);
  await storage.closeRooms("acme");
  const path = storage.layout.rooms("acme");
  const intact = await readFile(path);
  await writeFile(path, "This is no database.".repeat(100));
  await storage.commit([...tenants, "purged"].map((tenantId) => ({ kind: SECTION.roomEvents, tenantId, ...log, firstSeq: 1, texts })));
  await expect(storage.applyRoomEvents("acme")).rejects.toMatchObject({ failure: "corrupt" });
  expect(await storage.openRoomLog("globex", log)).toMatchObject({ lastSeq: 1 });
  await rm(path);
  await writeFile(path, intact);
  expect(await storage.openRoomLog("acme", log)).toMatchObject({ lastSeq: 1 });
  await storage.applyRoomEvents("purged");
  expect([storage.layout.parkedRoomEvents("acme"), storage.layout.tenant("purged")].filter((file) => existsSync(file))).toEqual([]);
});

test("clients that do not read are cut off without delaying others, and catch up afterwards", async () => {
  const gateway = await startRoomsGateway({ predefinedRooms });
  const slow = await gateway.connect(CAROL);
  const { epoch } = await joinRoom(slow, "open");
  await joinRoom(gateway.owner, "open", { events: [] });
  const stream = await SseClient.open(`${gateway.url}/api/v1/rooms/open/events`, { authorization: `Bearer ${OWNER}` });
  await stream.next("room_synced");
  stream.response.pause();
  slow.socket.pause();
  const data = "a".repeat(60_000);
  const count = Math.ceil((3 * LIMITS.sendBufferBytes) / data.length);
  for (let sent = 0; sent < count; sent++) await trigger(gateway.owner, "open", "large", data);
  stream.response.resume();
  slow.socket.resume();
  // The close frame is lost if the client has not read it in time.
  expect([CLOSE_CODES.SLOW_CONSUMER, 1006]).toContain((await slow.closed).code);
  await stream.ended;
  const before = slow.heard.filter((event) => event.type === "room_event");
  expect(before.length).toBeLessThan(count);
  const again = await gateway.connect(CAROL);
  await joinRoom(again, "open", { afterSeq: before.at(-1)?.seq ?? 0, epoch });
  expect([...before, ...(await roomEvents(again))].map(({ seq }) => seq)).toEqual(Array.from({ length: count }, (_, index) => index + 1));
});

test("a room stores a limited size, and every stored event can be read by its name", async () => {
  const rooms = { large: { name: "Large", events: [{ name: "part", history: stored(5000) }] } };
  const first = await startRoomsGateway({ predefinedRooms: rooms, now: () => Date.now() - DAY });
  const data = "a".repeat(65_000);
  const count = 2 * Math.ceil(LIMITS.roomHistoryBytes / data.length / 2);
  const sending = [BOB, CAROL].map(async (token) => {
    const client = await first.connect(token);
    await joinRoom(client, "large", { events: [] });
    for (let sent = 0; sent < count / 2; sent++) await trigger(client, "large", "part", data);
  });
  await Promise.all(sending);
  await first.close();
  const second = await startRoomsGateway({ predefinedRooms: rooms, dataDir: first.dataDir });
  const oldest = async () => (await second.page(BOB, "large", "?limit=1")).items[0]?.seq;
  await expect.poll(oldest).toBeGreaterThan(1);
  const [{ bytes = 0 } = {}] = readRows<{ bytes: number }>(new Layout(first.dataDir).rooms("acme"), STORED_BYTES);
  expect(LIMITS.roomHistoryBytes - bytes).toBeGreaterThanOrEqual(0);
  expect(LIMITS.roomHistoryBytes - bytes).toBeLessThan(2 * data.length);
  const socket = openSocket(second.url, { auth: { token: BOB } });
  await socket.emitWithAck("dialogue:join", { roomId: "large" });
  const { events } = await socket.emitWithAck("dialogue:getHistory", { roomId: "large", eventName: "part", start: 900, end: 902 });
  expect(events).toMatchObject([{ seq: count - 900 }, { seq: count - 901 }]);
});
