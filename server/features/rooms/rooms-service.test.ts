import { expect, test } from "vitest";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { RoomsFile } from "../../../generated/gateway/types.ts";
import * as core from "../../../packages/rooms/src/core/limits.ts";
import { SseClient } from "../../test/fixtures/sse-client.ts";
import { BOB, CAROL, joinRoom, OWNER, roomEvents, startRoomsGateway, trigger, VIEWER } from "./testing/rooms-gateway.ts";

const TEXT = { type: "object", required: ["text"], properties: { text: { type: "string" } } };
const predefinedRooms: RoomsFile = {
  chat: {
    name: "Chat",
    syncHistoryOnJoin: 2,
    events: [{ name: "message", schema: TEXT, history: { enabled: true, limit: 3 } }, { name: "typing" }],
  },
  open: { name: "Open" },
  duel: { name: "Duel", maxSize: 2, syncHistoryOnJoin: 5, events: [{ name: "*", history: { enabled: true, limit: 5 } }] },
  staff: { name: "Staff", visibility: "private", members: ["bob"] },
  theirs: { name: "Theirs", tenants: ["globex"] },
};

const start = () => startRoomsGateway({ predefinedRooms });
const seqsOf = (events: readonly { seq: number }[]) => events.map(({ seq }) => seq);
const upTo = (count: number) => Array.from({ length: count }, (_, index) => index + 1);

test("the limits of the spec are those of the core", () => {
  expect(LIMITS).toMatchObject({
    triggersPerWindow: core.TRIGGER_RATE.count,
    messageWindow: core.TRIGGER_RATE.windowMs,
    roomsPerHour: core.CREATION_RATE.count,
    joinedRooms: core.JOINED_ROOMS,
    roomRetention: core.RETENTION_MS,
    roomAbsence: core.ABSENCE_MS,
    roomNamedPeople: core.NAMED_PEOPLE,
    roomDataBytes: core.DATA_BYTES,
    roomMetaBytes: core.META_BYTES,
  });
});

test("clients receive the events that they subscribe to, the sender before its reply", async () => {
  const gateway = await start();
  const [bob, viewer] = [await gateway.connect(BOB), await gateway.connect(VIEWER)];
  await joinRoom(bob, "chat");
  const joined = await joinRoom(viewer, "chat", { events: ["typing"] });
  expect(joined).toMatchObject({ resume: "live", lastSeq: 0, room: { size: 2 }, participants: [{ userId: "bob" }, { userId: "vic" }] });
  const { seq, ts } = await trigger(bob, "chat", "message", { text: "é" }, { meta: { a: 1 }, clientEventId: "one", from: "ada" });
  const first = { roomId: "chat", seq, ts, event: "message", from: "bob", data: { text: "é" }, meta: { a: 1 }, clientEventId: "one" };
  expect(bob.heard.filter(({ type }) => type === "room_event")).toEqual([{ type: "room_event", ...first }]);
  expect(await trigger(bob, "chat", "message", { text: "é" }, { clientEventId: "one" })).toMatchObject({ seq, duplicate: true });
  await trigger(bob, "chat", "typing");
  await viewer.request({ type: "subscribe_room", roomId: "chat", events: ["message"] }, "ack");
  await trigger(bob, "chat", "typing");
  await trigger(bob, "chat", "message", { text: "two" });
  await bob.next("room_presence", ({ joined }) => joined?.some(({ userId }) => userId === "vic") ?? false);
  await viewer.request({ type: "leave_room", roomId: "chat" }, "ack");
  await trigger(bob, "chat", "message", { text: "three" });
  expect(seqsOf(await roomEvents(viewer))).toEqual([2, 4]);
  expect(await bob.next("room_presence", ({ size }) => size === 1)).toMatchObject({ left: [{ userId: "vic" }] });
  expect(seqsOf((await joinRoom(viewer, "chat")).history ?? [])).toEqual([5, 4]);
  const metrics = await (await gateway.request("GET", "/metrics")).text();
  for (const line of ["room_events_total 5", "room_clients 2", "occupied_rooms 1", "room_participants 2"]) {
    expect(metrics).toContain(`\ndiminuendo_${line}\n`);
  }
});

test("a rejected message gets its error, and adds no event", async () => {
  const gateway = await start();
  const [carol, viewer] = [await gateway.connect(CAROL), await gateway.connect(VIEWER)];
  const send = { type: "trigger", roomId: "chat", event: "message", data: { text: "a" } };
  expect(await carol.ask(send)).toMatchObject({ code: "FORBIDDEN", roomId: "chat", messageType: "trigger" });
  expect(await carol.refusal({ type: "subscribe_room", roomId: "chat", events: [] })).toBe("FORBIDDEN");
  for (const roomId of ["nowhere", "staff", "theirs"]) expect(await carol.refusal({ type: "join_room", roomId })).toBe("ROOM_NOT_FOUND");
  await Promise.all([joinRoom(carol, "chat"), joinRoom(viewer, "chat")]);
  expect(await viewer.refusal(send)).toBe("FORBIDDEN");
  expect(await carol.refusal({ ...send, event: "other" })).toBe("EVENT_NOT_ALLOWED");
  expect(await carol.ask({ ...send, data: { text: 1 } })).toMatchObject({ code: "VALIDATION_FAILED", message: /text: must be string/ });
  expect(await carol.refusal({ ...send, data: undefined })).toBe("VALIDATION_FAILED");
  const ofBytes = (bytes: number) => ({ text: "a".repeat(bytes - '{"text":""}'.length) });
  expect(await carol.refusal({ ...send, data: ofBytes(core.DATA_BYTES + 1) })).toBe("INVALID_MESSAGE");
  expect(await carol.refusal({ ...send, meta: ofBytes(core.META_BYTES + 1) })).toBe("INVALID_MESSAGE");
  expect(await trigger(carol, "chat", "message", ofBytes(core.DATA_BYTES), { meta: ofBytes(core.META_BYTES) })).toMatchObject({ seq: 1 });
});

test("capacity counts people, and somebody who is rejected receives nothing of the room", async () => {
  const gateway = await start();
  const [bob, again, carol] = [await gateway.connect(BOB), await gateway.connect(BOB), await gateway.connect(CAROL)];
  for (const client of [gateway.owner, bob, again]) await joinRoom(client, "duel");
  await trigger(bob, "duel", "move");
  expect(await carol.refusal({ type: "join_room", roomId: "duel", afterSeq: 0 })).toBe("ROOM_FULL");
  expect((await gateway.call(CAROL, "GET", "/duel/events", undefined, { accept: "text/event-stream" })).body["code"]).toBe("ROOM_FULL");
  await trigger(bob, "duel", "move");
  await roomEvents(carol);
  expect(carol.heard.filter(({ type }) => type.startsWith("room_"))).toEqual([]);
  await gateway.owner.close();
  await bob.next("room_presence", ({ left }) => left?.length === 1);
  await joinRoom(carol, "duel");
});

test("tenants have their own events in rooms and inboxes of the same name", async () => {
  const gateway = await start();
  const other = await gateway.connect("globex~ada");
  for (const roomId of ["open", "inbox:ada"]) {
    const [ours, theirs] = [await joinRoom(gateway.owner, roomId), await joinRoom(other, roomId, { afterSeq: 0 })];
    expect(ours.epoch).not.toBe(theirs.epoch);
    await trigger(gateway.owner, roomId, "secret");
    expect(await gateway.page("globex~ada", roomId)).toMatchObject({ items: [], lastSeq: 0 });
  }
  expect(await other.refusal({ type: "trigger", roomId: "inbox:bob", event: "hello" })).toBe("ROOM_NOT_FOUND");
  await joinRoom(other, "theirs");
  expect(await roomEvents(other)).toEqual([]);
});

test("only its owner reads an inbox, including what has arrived while they were away", async () => {
  const gateway = await start();
  const [bob, carol] = [await gateway.connect(BOB), await gateway.connect(CAROL)];
  await trigger(bob, "inbox:carol", "message", "first");
  expect(await gateway.owner.refusal({ type: "join_room", roomId: "inbox:carol" })).toBe("JOIN_DENIED");
  expect((await gateway.call(OWNER, "GET", "/inbox:carol/events")).body["code"]).toBe("JOIN_DENIED");
  expect((await gateway.call(BOB, "POST", "/inbox:nobody/events", { event: "message" })).body["code"]).toBe("ROOM_NOT_FOUND");
  await joinRoom(carol, "inbox:carol", { afterSeq: 0 });
  await gateway.call(OWNER, "POST", "/inbox:carol/events", { event: "message", data: "second" });
  expect(await roomEvents(carol)).toMatchObject([
    { from: "bob", data: "first" },
    { from: "ada", data: "second" },
  ]);
  expect(await roomEvents(bob)).toEqual([]);
});

test("a client that joins at any point of a burst gets every event once", async () => {
  const gateway = await start();
  const { epoch } = await joinRoom(gateway.owner, "open");
  const burst = upTo(200).map((number) => trigger(gateway.owner, "open", "tick", number));
  const late = [0, 1, 7, 50, 120, 199].map(async (afterSeq) => {
    const client = await gateway.connect(BOB);
    await burst[afterSeq - 1];
    expect(await joinRoom(client, "open", { afterSeq, epoch })).toMatchObject({ resume: "continued" });
    await Promise.all(burst);
    expect(seqsOf(await roomEvents(client))).toEqual(upTo(200).slice(afterSeq));
  });
  await Promise.all(late);
  const stranger = await gateway.connect(CAROL);
  expect(await joinRoom(stranger, "open", { afterSeq: 199, epoch: "another" })).toMatchObject({ resume: "reset" });
  expect(await roomEvents(stranger)).toHaveLength(200);
  const follow = async (query: string, headers: Record<string, string> = {}) => {
    const stream = await SseClient.open(`${gateway.url}/api/v1/rooms/open/events?${query}`, { authorization: `Bearer ${BOB}`, ...headers });
    expect((await stream.next("room_synced")).data).toMatchObject({ roomId: "open", seq: 200 });
    const ids = stream.heard.filter(({ type }) => type === "room_event").map(({ id }) => Number(id));
    return [stream.heard[0]?.data["resume"], ids];
  };
  expect(await follow(`afterSeq=1&epoch=${epoch}&event=other,tick`, { "last-event-id": "198" })).toEqual(["continued", [199, 200]]);
  expect(await follow("afterSeq=199")).toEqual(["continued", [200]]);
  expect(await follow("afterSeq=199&epoch=another&event=other")).toEqual(["reset", []]);
});

test("events have a rate limit of their own, and those sent before a close arrive", async () => {
  const gateway = await start();
  const [bob, carol] = [await gateway.connect(BOB), await gateway.connect(CAROL)];
  for (const client of [bob, carol]) await joinRoom(client, "open");
  const answers = upTo(LIMITS.triggersPerWindow + 1).map(() => bob.ask({ type: "trigger", roomId: "open", event: "tick" }));
  const limited = (await Promise.all(answers)).filter(({ type }) => type !== "triggered");
  // On a very slow machine, the window has moved on.
  expect(limited.length).toBeLessThanOrEqual(1);
  const [first, ...rest] = await roomEvents(bob);
  if ((rest.at(-1)?.ts ?? 0) - (first?.ts ?? 0) < LIMITS.messageWindow / 2) expect(limited).toMatchObject([{ code: "RATE_LIMITED" }]);
  for (const data of upTo(10)) carol.send({ type: "trigger", roomId: "open", event: "last", data });
  await carol.close();
  await bob.next("room_event", ({ event, data }) => event === "last" && data === 10);
});

test("a connection that has entered a private room as an admin is closed when the role is lost", async () => {
  const gateway = await start();
  const change = (role: string) =>
    gateway.owner.request({ type: "manage_members", action: "set_role", userId: "carol", role }, "member_list");
  await change("admin");
  const carol = await gateway.connect(CAROL);
  await joinRoom(carol, "staff");
  const stream = await SseClient.open(`${gateway.url}/api/v1/rooms/staff/events`, { authorization: `Bearer ${CAROL}` });
  await stream.next("room_synced");
  await change("member");
  expect(await carol.closed).toMatchObject({ code: CLOSE_CODES.PERMISSIONS_CHANGED });
  await stream.ended;
});

test("a stream is in its room until its client leaves, and ends when the room is deleted", async () => {
  const gateway = await start();
  await gateway.create(BOB, { id: "brief", name: "Brief" });
  await joinRoom(gateway.owner, "brief");
  const follow = (token: string) => SseClient.open(`${gateway.url}/api/v1/rooms/brief/events`, { authorization: `Bearer ${token}` });
  const [leaving, staying] = [await follow(CAROL), await follow(BOB)];
  await Promise.all([leaving.next("room_synced"), staying.next("room_synced")]);
  leaving.destroy();
  await expect.poll(async () => (await gateway.call(BOB, "GET", "/brief/participants")).body["size"]).toBe(2);
  await trigger(gateway.owner, "brief", "note", "\nevent: error\n");
  await gateway.call(BOB, "DELETE", "/brief");
  expect(await staying.ended).toEqual({ whole: true });
  const types = staying.heard.map(({ type }) => type).filter((type) => type !== "room_presence");
  expect(types).toEqual(["room_joined", "room_synced", "room_event", "room_deleted"]);
});

test("a change of a room that would have no effect is rejected", async () => {
  const gateway = await start();
  const send = async (method: string, path: string, body: object) =>
    (await gateway.request(method, `/api/v1/rooms${path}`, { body, token: OWNER })).json();
  const [room, events] = [{ id: "plans", name: "Plans" }, [{ name: "message", schema: { text: "string" } }]];
  const unchecked = { code: "INVALID_MESSAGE", details: [{ path: "/body/events/0/schema" }] };
  expect(await send("POST", "", { ...room, events })).toMatchObject(unchecked);
  await send("POST", "", room);
  expect(await send("PATCH", "/plans", { events })).toMatchObject(unchecked);
  expect(await send("PATCH", "/plans", { id: "other" })).toMatchObject({ details: [{ path: "/body/id" }] });
  expect(await send("PATCH", "/plans", room)).toMatchObject(room);
});
