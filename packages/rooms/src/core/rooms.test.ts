import { setImmediate as tick } from "node:timers/promises";
import { expect, test } from "vitest";
import { z } from "zod";
import { DATA_BYTES, META_BYTES } from "./limits.ts";
import { RoomError } from "./room-error.ts";
import { connect, enter, testRooms } from "./testing/test-rooms.ts";

const ANY = [{ name: "*" }];
const code = (expected: string) => expect.objectContaining({ name: "RoomError", code: expected });

test("members receive the events that they have subscribed to, also their own, before the sender is told", async () => {
  const rooms = testRooms();
  rooms.define({ id: "lobby", name: "Lobby", events: ANY });
  const ada = connect(rooms, "ada");
  const ben = connect(rooms, "ben");
  await enter(ada.client, "lobby");
  await enter(ben.client, "lobby", { events: ["chat"] });
  const sent = await ada.client.trigger({ roomId: "lobby", event: "chat", data: { text: 'a "b" 👋' }, meta: { id: 1 } });
  expect(sent).toMatchObject({ seq: 1, duplicate: false });
  const event = { roomId: "lobby", seq: 1, ts: sent.ts, event: "chat", from: "ada", data: { text: 'a "b" 👋' }, meta: { id: 1 } };
  expect(ada.transport.events).toEqual([{ type: "room_event", ...event }]);
  expect(ben.transport.events).toEqual([{ type: "room_event", ...event }]);

  await rooms.trigger("lobby", { event: "typing", data: undefined });
  expect(ada.transport.events.at(-1)).toMatchObject({ event: "typing", from: "system", data: null });
  expect(ben.transport.events).toHaveLength(1);
  expect(ben.client.subscribe("lobby", ["typing"])).toEqual(["chat", "typing"]);
  await rooms.trigger("lobby", { event: "typing", data: 2 });
  expect(ben.client.unsubscribe("lobby", ["chat"])).toEqual(["typing"]);
  await rooms.trigger("lobby", { event: "chat", data: 3 });
  expect(ben.transport.events.map(({ data }) => data)).toEqual([{ text: 'a "b" 👋' }, 2]);
});

test("somebody who is not in a room can neither send to it nor read it", async () => {
  const rooms = testRooms();
  rooms.define({ id: "lobby", name: "Lobby", events: [{ name: "*", history: { enabled: true, limit: 5 } }] });
  const ada = connect(rooms, "ada");
  const requests = [
    () => ada.client.trigger({ roomId: "lobby", event: "chat", data: 1 }),
    () => ada.client.history({ roomId: "lobby" }),
    async () => ada.client.subscribe("lobby", ["chat"]),
  ];
  for (const request of requests) await expect(request()).rejects.toEqual(code("PERMISSION_DENIED"));
  await enter(ada.client, "lobby");
  for (const request of requests) await request();
  ada.client.leave("lobby");
  for (const request of requests) await expect(request()).rejects.toEqual(code("PERMISSION_DENIED"));
  expect(ada.client.rooms()).toEqual([]);
});

test("a full room rejects people, not further connections of those who are in it, and tells them nothing else", async () => {
  const rooms = testRooms();
  const history = { enabled: true, limit: 5 };
  rooms.define({ id: "duel", name: "Duel", maxSize: 2, syncHistoryOnJoin: true, events: [{ name: "move", history }] });
  await rooms.trigger("duel", { event: "move", data: 1 });
  const [ada, again, ben, cleo, dan] = ["ada", "ada", "ben", "cleo", "dan"].map((id) => connect(rooms, id));
  if (!ada || !again || !ben || !cleo || !dan) throw new Error();
  // All at once: the room is checked and entered without a pause between.
  const results = await Promise.allSettled([ada, again, ben, cleo, dan].map(({ client }) => client.join({ roomId: "duel" })));
  expect(results.map(({ status }) => status)).toEqual(["fulfilled", "fulfilled", "fulfilled", "rejected", "rejected"]);
  expect(results[3]).toMatchObject({ reason: { code: "ROOM_FULL" } });
  expect(rooms.get("duel")).toMatchObject({ size: 2, isFull: true });
  await rooms.trigger("duel", { event: "move", data: 2 });
  expect(cleo.transport.received).toEqual([]);
  ben.client.leave("duel");
  expect((await cleo.client.join({ roomId: "duel" })).history?.map(({ data }) => data)).toEqual([2, 1]);
});

test("a schema checks and converts the data of an event", async () => {
  const rooms = testRooms();
  const schema = z.object({ text: z.string().trim().min(1), at: z.coerce.number().default(7) });
  rooms.define({ id: "chat", name: "Chat", events: [{ name: "message", schema }, { name: "typing" }] });
  const { client, transport } = connect(rooms, "ada");
  await enter(client, "chat");
  await client.trigger({ roomId: "chat", event: "message", data: { text: " hi ", other: 1 } });
  expect(transport.events[0]?.data).toEqual({ text: "hi", at: 7 });
  const bad = client.trigger({ roomId: "chat", event: "message", data: { text: "" } });
  await expect(bad).rejects.toThrow(/^Event 'message': text: /);
  await expect(bad).rejects.toEqual(code("VALIDATION_FAILED"));
  await expect(client.trigger({ roomId: "chat", event: "other", data: 1 })).rejects.toEqual(code("EVENT_NOT_ALLOWED"));
  await expect(client.trigger({ roomId: "chat", event: "no name", data: 1 })).rejects.toEqual(code("INVALID_REQUEST"));
  expect(transport.events).toHaveLength(1);
});

test.each([
  ["data", DATA_BYTES, (size: number) => ({ data: "é".repeat((size - 2) / 2) })],
  ["meta", META_BYTES, (size: number) => ({ data: 1, meta: { k: "x".repeat(size - 8) } })],
])("%s may have %i bytes and no more", async (_name, limit, event) => {
  const rooms = testRooms();
  rooms.define({ id: "lobby", name: "Lobby", events: ANY });
  await expect(rooms.trigger("lobby", { event: "big", ...event(limit) })).resolves.toMatchObject({ seq: 1 });
  await expect(rooms.trigger("lobby", { event: "big", ...event(limit + 2) })).rejects.toEqual(code("INVALID_REQUEST"));
});

test("an event that is sent again with its ID is not repeated, even at the same time", async () => {
  const rooms = testRooms();
  rooms.define({ id: "lobby", name: "Lobby", events: ANY });
  const { client, transport } = connect(rooms, "ada");
  await enter(client, "lobby");
  const send = (clientEventId: string) => client.trigger({ roomId: "lobby", event: "chat", data: 1, clientEventId });
  const [first, second] = await Promise.all([send("a"), send("a")]);
  expect([first, second, await send("a")]).toMatchObject([
    { seq: 1, duplicate: false },
    { seq: 1, duplicate: true },
    { seq: 1, duplicate: true },
  ]);
  // The ID belongs to its sender.
  expect(await rooms.trigger("lobby", { event: "chat", data: 1, clientEventId: "a" })).toMatchObject({ seq: 2, duplicate: false });
  expect(transport.events).toMatchObject([{ clientEventId: "a", from: "ada" }, { from: "system" }]);
});

test("deletion is announced to the members, who are then in no room", async () => {
  const rooms = testRooms();
  const changes: string[] = [];
  rooms.watch(({ type, room }) => changes.push(`${type} ${room.id} with ${room.size}`));
  const ada = connect(rooms, "ada");
  const ben = connect(rooms, "ben");
  await ada.client.createRoom({ id: "game", name: "Game" });
  await enter(ben.client, "game");
  await ben.client.trigger({ roomId: "game", event: "anything", data: 1 });
  await expect(ben.client.deleteRoom("game")).rejects.toEqual(code("PERMISSION_DENIED"));
  const { epoch } = await enter(ada.client, "game");
  await ada.client.deleteRoom("game");
  expect(changes).toEqual(["created game with 0", "deleted game with 2"]);
  for (const { client, transport } of [ada, ben]) {
    expect(transport.received.at(-1)).toEqual({ type: "deleted", roomId: "game" });
    expect(client.rooms()).toEqual([]);
  }
  await expect(ben.client.join({ roomId: "game" })).rejects.toEqual(code("ROOM_NOT_FOUND"));
  await ada.client.createRoom({ id: "game", name: "Game" });
  const again = await enter(ada.client, "game", { afterSeq: 1, epoch });
  expect(again).toMatchObject({ resume: "reset", afterSeq: 0, seq: 0 });
});

test("clients cannot delete predefined rooms, or create rooms with a bad or taken ID", async () => {
  const rooms = testRooms({ permits: (_user, action) => action !== "create" || true });
  rooms.define({ id: "lobby", name: "Lobby", events: ANY });
  const { client } = connect(rooms, "ada");
  await expect(client.deleteRoom("lobby")).rejects.toEqual(code("PERMISSION_DENIED"));
  await expect(client.createRoom({ id: "lobby", name: "Mine" })).rejects.toEqual(code("ROOM_EXISTS"));
  for (const id of ["", "..", "A", "a b", "x".repeat(65), "inbox:ben"]) {
    await expect(client.createRoom({ id, name: "Mine" })).rejects.toEqual(code("INVALID_REQUEST"));
  }
  const twice = await Promise.allSettled([client.createRoom({ id: "x", name: "X" }), client.createRoom({ id: "x", name: "X" })]);
  expect(twice.map(({ status }) => status)).toEqual(["fulfilled", "rejected"]);
});

test("only those who are invited see a private room, until they are no longer", async () => {
  const rooms = testRooms();
  const room = { id: "club", name: "Club", visibility: "private" as const, events: ANY };
  rooms.define({ ...room, members: ["ada", "ben"] });
  const [ada, ben, eve] = ["ada", "ben", "eve"].map((id) => connect(rooms, id));
  if (!ada || !ben || !eve) throw new Error();
  await enter(ada.client, "club");
  await enter(ben.client, "club");
  expect(eve.client.listRooms()).toEqual([]);
  await expect(eve.client.join({ roomId: "club" })).rejects.toEqual(code("ROOM_NOT_FOUND"));
  await expect(eve.client.trigger({ roomId: "club", event: "x", data: 1 })).rejects.toEqual(code("ROOM_NOT_FOUND"));
  rooms.define({ ...room, members: ["ada"] });
  expect(ben.transport.notices("deleted")).toHaveLength(1);
  expect(ben.client.rooms()).toEqual([]);
  await rooms.trigger("club", { event: "secret", data: 1 });
  expect([ada.transport.events.length, ben.transport.events.length]).toEqual([1, 0]);
});

test("anybody can write to the inbox of a user, who alone reads it", async () => {
  const rooms = testRooms({ hasUser: (id) => id !== "nobody" });
  const ada = connect(rooms, "ada");
  const ben = connect(rooms, "ben");
  await ben.client.trigger({ roomId: "inbox:ada", event: "message", data: "first" });
  await expect(ben.client.join({ roomId: "inbox:ada" })).rejects.toEqual(code("JOIN_DENIED"));
  await expect(ben.client.trigger({ roomId: "inbox:nobody", event: "message", data: 1 })).rejects.toEqual(code("ROOM_NOT_FOUND"));
  await enter(ada.client, "inbox:ada", { afterSeq: 0 });
  await ben.client.trigger({ roomId: "inbox:ada", event: "message", data: "second" });
  expect(ada.transport.events.map(({ data }) => data)).toEqual(["first", "second"]);
  expect(rooms.list()).toEqual([]);
});

test("entering a room twice changes nothing, and events wait for the reply", async () => {
  const rooms = testRooms();
  rooms.define({ id: "lobby", name: "Lobby", events: ANY });
  const { client, transport } = connect(rooms, "ada");
  const [first, second] = await Promise.all([client.join({ roomId: "lobby" }), client.join({ roomId: "lobby" })]);
  await rooms.trigger("lobby", { event: "chat", data: 1 });
  expect(transport.received).toEqual([]);
  await Promise.all([first.start(), second.start()]);
  await rooms.trigger("lobby", { event: "chat", data: 2 });
  expect(transport.events.map(({ data }) => data)).toEqual([1, 2]);
  expect(transport.notices("synced")).toEqual([{ type: "synced", roomId: "lobby", seq: 1 }]);
  expect(second.participants).toEqual([{ userId: "ada" }]);
});

test("a permission that is withdrawn takes effect with the next request", async () => {
  const denied = new Set<string>();
  const rooms = testRooms({ permits: (_user, action) => !denied.has(action) });
  rooms.define({ id: "lobby", name: "Lobby", events: ANY });
  const { client } = connect(rooms, "ada");
  await enter(client, "lobby");
  for (const action of ["read", "write", "create"]) denied.add(action);
  for (const request of [
    () => client.join({ roomId: "lobby" }),
    () => client.trigger({ roomId: "lobby", event: "chat", data: 1 }),
    () => client.createRoom({ id: "mine", name: "Mine" }),
  ]) {
    await expect(request()).rejects.toEqual(code("PERMISSION_DENIED"));
  }
});

test("functions of the process receive committed events, and their errors are reported", async () => {
  const errors: unknown[] = [];
  const rooms = testRooms({ onError: (error, where) => errors.push([where, error]) });
  rooms.define({ id: "lobby", name: "Lobby", events: ANY });
  const seen: unknown[] = [];
  rooms.on("lobby", "chat", () => {
    throw new RoomError("INVALID_REQUEST", "broken");
  });
  const end = rooms.on("lobby", "chat", ({ data, from }) => seen.push([from, data]));
  rooms.on("lobby", "*", ({ event }) => seen.push(event));
  await rooms.trigger("lobby", { event: "chat", data: 1 }, "ada");
  end();
  await rooms.trigger("lobby", { event: "chat", data: 2 });
  await tick();
  expect(seen).toEqual([["ada", 1], "chat", "chat"]);
  expect(errors).toEqual([
    ["on", expect.any(RoomError)],
    ["on", expect.any(RoomError)],
  ]);
});

test("a schema gets no data that is too large", async () => {
  const rooms = testRooms();
  const checked: unknown[] = [];
  rooms.define({ id: "lobby", name: "Lobby", events: [{ name: "big", schema: z.string().transform((text) => checked.push(text)) }] });
  await expect(rooms.trigger("lobby", { event: "big", data: "x".repeat(DATA_BYTES) })).rejects.toEqual(code("INVALID_REQUEST"));
  expect(checked).toEqual([]);
});

test("the history of one name has pages at any depth, that of all names the newest 1,000", async () => {
  const rooms = testRooms();
  const history = { enabled: true, limit: 2000 };
  rooms.define({ id: "lobby", name: "Lobby", events: ["a", "b"].map((name) => ({ name, history })) });
  await Promise.all(Array.from({ length: 1200 }, (_, data) => rooms.trigger("lobby", { event: data === 1199 ? "b" : "a", data })));
  expect(await rooms.history("lobby", { event: "a", start: 1197, end: 1300 })).toMatchObject([{ data: 1 }, { data: 0 }]);
  expect(await rooms.history("lobby", { start: 999, end: 1100 })).toMatchObject([{ data: 200 }]);
  await expect(rooms.history("lobby", { start: 1000, end: 1100 })).rejects.toEqual(code("INVALID_REQUEST"));
});
