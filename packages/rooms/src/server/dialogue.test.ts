import { expect, test, vi } from "vitest";
import { z } from "zod";
import type { RoomContext } from "../client/index.ts";
import { createDialogue, defineEvent, Err, type EventMessage, Ok } from "../index.ts";
import { dataOf, first, testClient } from "../testing/acceptance-client.ts";
import { FaultyNetwork } from "../testing/faulty-network.ts";
import { Peer } from "../testing/peer.ts";
import { testDialogue } from "../testing/test-dialogue.ts";

const Message = defineEvent("message", { schema: z.object({ text: z.string().trim().min(1) }), history: { enabled: true, limit: 2 } });
const chat = { name: "Chat", events: [Message, defineEvent("left")] };
const open = { name: "Open", events: [defineEvent("*")] };
const message = (text: string) => ({ roomId: "chat", event: "message", data: { text } });
const texts = (events: readonly EventMessage[]) => events.map(({ data }) => (data as { text: string }).text).join("");

test("trigger tells a rejection at once, and the number of the event when awaited", async () => {
  const { dialogue, connect } = await testDialogue({ rooms: { chat } });
  const results = [
    dialogue.trigger("chat", Message, { text: " first " }),
    dialogue.trigger("chat", "message", { text: "" }),
    dialogue.trigger("chat", "other" as never, {} as never),
    dialogue.trigger("nowhere", "message", 1),
  ];
  expect(results.map((result) => (result.isErr ? result.error : "ok"))).toEqual([
    "ok",
    expect.stringMatching(/^Event 'message': text: /),
    "Room 'chat' does not accept events named 'other'.",
    "Room 'nowhere' does not exist.",
  ]);
  expect(await Promise.all(results)).toMatchObject([{ value: { seq: 1 } }, { isErr: true }, { isErr: true }, { isErr: true }]);
  const ada = await (await connect("ada")).join("chat");
  dialogue.room("chat")?.trigger("message", { text: "second" }, "bot", { tab: 1 });
  expect(await ada.next("event")).toMatchObject({ from: "bot", meta: { tab: 1 } });
  expect(await dialogue.room("chat")?.history("message")).toMatchObject([{ from: "bot" }, { from: "system", data: { text: "first" } }]);
});

test("all hooks are called, in their order", async () => {
  const calls: string[] = [];
  const note = (call: string) => void calls.push(call);
  const { dialogue, connect, errors } = await testDialogue({
    rooms: { chat },
    hooks: {
      socket: {
        authenticate: ({ authData }) => note(`authenticate ${authData["token"]}`) ?? Ok({ jwt: { sub: "ada" }, role: "admin" }),
        onConnect: ({ clientSocket, context }) => note(`onConnect ${context.io.sockets.sockets.has(clientSocket.id)}`),
        onDisconnect: () => note("onDisconnect"),
      },
      clients: {
        beforeJoin: ({ client, room }) => Ok(note(`beforeJoin ${client.auth?.["role"]} ${room.size()}`)),
        onConnected: ({ userId }) => note(`onConnected ${userId}`),
        onJoined: (_client, roomId) => note(`onJoined ${roomId}`),
        onLeft: (_client, roomId) => note(`onLeft ${roomId}`),
        onDisconnected: () => note("onDisconnected"),
      },
      rooms: {
        onCreated: ({ id }) => note(`onCreated ${id}`),
        onUpdated: ({ name }) => note(`onUpdated ${name}`),
        onDeleted: (id) => note(`onDeleted ${id}`),
      },
      events: {
        beforeEach: ({ message, from }) => Ok(note(`beforeEach ${from}`) ?? message),
        onTriggered: (roomId, { seq }) => note(`onTriggered ${roomId} ${seq}`),
        afterEach: ({ recipientCount }) => note(`afterEach ${recipientCount}`),
        onCleanup: (_roomId, name, events) => note(`onCleanup ${name} ${texts(events)}`),
      },
    },
  });
  dialogue.on("chat", Message, ({ data }) => note(`on ${data.text}`));
  const ada = await (await connect("secret")).join("chat");
  await ada.ok("trigger", message("a"));
  await ada.ok("leave", { roomId: "chat" });
  dialogue.updateRoom("chat", { name: "Talk" });
  expect([dialogue.deleteRoom("chat"), dialogue.deleteRoom("chat"), dialogue.room("chat")]).toEqual([true, false, null]);
  await ada.next("roomDeleted");
  ada.socket.disconnect();
  await expect.poll(() => calls).toContain("onDisconnected");
  expect(calls.join(", ")).toBe(
    "onCreated chat, authenticate secret, onConnect true, onConnected ada, beforeJoin admin 0, onJoined chat, beforeEach ada, " +
      "onTriggered chat 1, on a, afterEach 1, onLeft chat, onUpdated Talk, onCleanup message a, onDeleted chat, onDisconnect, onDisconnected",
  );
  expect(errors).toEqual([]);
});

test("hooks reject with their text; when they throw or return nothing, clients learn nothing of it", async () => {
  const decide = <Value>(word: unknown, value: Value) => {
    if (word === "throw") throw new Error("secret");
    if (word === "nothing") return undefined as never;
    return word === "deny" ? Err("Not you.") : Ok(value);
  };
  const { url, connect, errors } = await testDialogue({
    rooms: { chat, deny: open, throw: open, nothing: open },
    hooks: {
      socket: { authenticate: async ({ authData }) => decide(authData["token"], { jwt: { sub: "ada" } }) },
      clients: { beforeJoin: ({ roomId }) => decide(roomId, undefined), onJoined: () => Promise.reject(new Error("secret")) },
      events: { beforeEach: ({ message }) => decide((message.data as { text: string }).text, message) },
    },
  });
  const ada = await (await connect("ada")).join("chat");
  for (const word of ["deny", "throw", "nothing"]) {
    const text = word === "deny" ? "Not you." : expect.not.stringMatching(/secret|Ok/);
    const peer = new Peer(url, { token: word }, { reconnection: false });
    if (word === "deny") expect(await peer.next("connect_error")).toEqual({ message: text, data: { code: "UNAUTHENTICATED" } });
    else expect(await new Promise((resolve) => peer.socket.once("disconnect", resolve))).toBe("transport close");
    expect(await ada.request("join", { roomId: word })).toEqual({
      ok: false,
      code: word === "deny" ? "JOIN_DENIED" : "INTERNAL",
      message: text,
    });
    expect(await ada.request("trigger", message(word))).toEqual({ ok: false, code: "VALIDATION_FAILED", message: text });
  }
  expect(ada.events).toEqual([]);
  const failed = ["authenticate", "beforeJoin", "beforeEach"];
  expect(errors.map(({ atFunction }) => atFunction)).toEqual(["onJoined", ...failed, ...failed]);
});

test("data that a hook has changed is validated again, also if it was changed in place; other data is not", async () => {
  const Count = defineEvent("count", { schema: z.string().transform(Number) });
  const { connect } = await testDialogue({
    rooms: { chat: { name: "Chat", events: [Message, Count] } },
    hooks: {
      events: {
        beforeEach({ message }) {
          const data = message.data as { text: string };
          if (message.event === "message") data.text = data.text.replace("darn", "");
          return Ok({ ...message, from: "somebody else", meta: { checked: true } });
        },
      },
    },
  });
  const ada = await (await connect("ada")).join("chat");
  expect(await ada.request("trigger", message("darn"))).toMatchObject({ code: "VALIDATION_FAILED" });
  await ada.ok("trigger", message("darn it"));
  await ada.ok("trigger", { roomId: "chat", event: "count", data: "7" });
  expect(ada.events).toMatchObject([{ data: { text: "it" }, from: "ada", meta: { checked: true } }, { data: 7 }]);
});

test("events keep their order while a hook takes its time", async () => {
  const beforeEach = async ({ message }: { message: EventMessage }) => {
    for (let turn = message.data as number; turn > 0; turn--) await Promise.resolve();
    return Ok(message);
  };
  const { dialogue } = await testDialogue({ rooms: { open }, hooks: { events: { beforeEach } } });
  const sent = await Promise.all([50, 0, 20].map((turns) => dialogue.trigger("open", "wait", turns)));
  expect(sent).toMatchObject([1, 2, 3].map((seq) => ({ value: { seq } })));
});

test("history continues without a gap in the events that the application has taken over", async () => {
  const archive: EventMessage[] = [];
  const { dialogue, connect } = await testDialogue({
    rooms: { chat },
    hooks: {
      events: {
        onCleanup: (_roomId, _name, events) => archive.unshift(...events.toReversed()),
        onLoad: async (_roomId, _name, start, end) => archive.slice(start, end),
      },
    },
  });
  await Promise.all([..."abcdef"].map((text) => dialogue.trigger("chat", Message, { text })));
  const ada = await (await connect("ada")).join("chat");
  const page = async (start: number, end: number) =>
    texts((await ada.ok("getHistory", { roomId: "chat", eventName: "message", start, end }))["events"]);
  expect([await page(0, 50), await page(1, 4), await page(3, 5), texts(archive)]).toEqual(["fedcba", "edc", "cb", "dcba"]);
  dialogue.deleteRoom("chat");
  await expect.poll(() => texts(archive)).toBe("fedcba");
});

test("defect 1: membership queries answer by user, also in onDisconnected", async () => {
  const { dialogue, connect } = await testDialogue({
    rooms: { chat, open },
    hooks: {
      clients: {
        onDisconnected: ({ userId }): void =>
          dialogue.getClientRooms(userId).leaveAll((roomId) => dialogue.trigger(roomId, "left", userId)),
      },
    },
  });
  const [ada, again, ben] = [await connect("ada"), await connect("ada"), await connect("ben")];
  await Promise.all([ada.join("chat"), again.join("open"), ben.join("chat", "open")]);
  expect(dialogue.getClientRooms("ada").ids).toEqual(["chat", "open"]);
  expect([dialogue.isInRoom("ada", "open"), dialogue.isInRoom("cleo", "open"), dialogue.getClientRooms("cleo").ids]).toEqual([
    true,
    false,
    [],
  ]);
  expect([dialogue.getClients("ada").length, dialogue.getAllClients().length]).toEqual([2, 3]);
  ada.socket.disconnect();
  await ben.until(() => ben.events.length === 2);
  expect([ben.dataOf("chat"), ben.dataOf("open")]).toEqual([["ada"], ["ada"]]);
  expect(await again.next("left")).toEqual({ roomId: "open" });
  expect(
    dialogue
      .room("chat")
      ?.participants()
      .map(({ userId }) => userId),
  ).toEqual(["ben"]);
});

test("defect 4: onJoined is not called for a client that a full room rejects", async () => {
  const joined: string[] = [];
  const onJoined = ({ userId }: { userId: string }) => joined.push(userId);
  const { dialogue, connect } = await testDialogue({ rooms: { chat: { ...chat, maxSize: 1 } }, hooks: { clients: { onJoined } } });
  await (await connect("ada")).join("chat");
  expect(await (await connect("ben")).request("join", { roomId: "chat" })).toMatchObject({ code: "ROOM_FULL" });
  expect([joined, dialogue.room("chat")?.isFull()]).toEqual([["ada"], true]);
});

test("defects 7 and 9: without the hook authenticate a client is a guest, and stays the same one after a break", async () => {
  const { dialogue, url } = await testDialogue({ rooms: { chat }, hooks: { socket: {} } });
  const network = await FaultyNetwork.to(() => url);
  const guest = await (await Peer.connect(network.url, { userId: "ada", token: "secret", color: "red" })).join("chat");
  expect(guest.userId).toMatch(/^guest-[0-9a-f]{18}$/);
  network.down()();
  expect(await guest.next("connected")).toMatchObject({ userId: guest.userId });
  await guest.ok("trigger", message("hello"));
  expect(guest.events).toMatchObject([{ from: guest.userId }]);
  expect(dialogue.getAllClients().map(({ meta }) => meta)).toEqual([{ userId: "ada", color: "red" }]);
});

test("defect 10: a deleted room is in nobody's list, and a new one with its ID has none of its events", async () => {
  const { dialogue, connect } = await testDialogue({ rooms: {} });
  const old = dialogue.createRoom("user:Ada", chat);
  expect(dialogue.createRoom("user:Ada", chat)).toBeNull();
  await (await connect("ada")).join("user:Ada");
  old?.trigger(Message, { text: "old" });
  dialogue.deleteRoom("user:Ada");
  expect(dialogue.getClients("ada")[0]?.rooms()).toEqual([]);
  const room = dialogue.createRoom("user:Ada", chat);
  expect(await room?.trigger(Message, { text: "new" })).toMatchObject({ value: { seq: 1 } });
  expect(texts((await room?.history("message")) ?? [])).toBe("new");
  expect(old?.trigger(Message, { text: "late" }).isErr).toBe(true);
});

test("defect 13: a person may create a number of rooms in an hour, and only members learn of a private room", async () => {
  const { dialogue, connect } = await testDialogue({ rooms: {}, roomsPerHour: 3 });
  const [ada, ben] = [await connect("ada"), await connect("ben")];
  dialogue.createRoom("club", { ...open, visibility: "private", members: ["ada"] });
  dialogue.deleteRoom("club");
  expect([(await ada.rest()).length, await ben.rest()]).toEqual([2, []]);
  const create = (_: unknown, index: number) => ada.request("createRoom", { id: `room-${index}`, name: "Room" });
  const replies = await Promise.all(Array.from({ length: 4 }, create));
  expect(replies.filter(({ ok }) => !ok)).toMatchObject([{ code: "RATE_LIMITED" }]);
});

test("defect 14: the context of a hook has the clients by the ID of their user", async () => {
  const seen: unknown[] = [];
  const { connect } = await testDialogue({
    rooms: { chat },
    hooks: {
      events: {
        beforeEach({ context: { clients, rooms }, from, message }) {
          seen.push(clients[from]?.userId, Object.keys(clients), "cleo" in clients, Object.values(rooms)[0]?.name);
          return Ok(message);
        },
      },
    },
  });
  for (const name of ["ada", "ben"]) await connect(name);
  await (await (await connect("ada")).join("chat")).ok("trigger", message("hello"));
  expect(seen).toEqual(["ada", ["ada", "ben"], false, "Chat"]);
});

test("the server puts clients into rooms, chooses their events and sends them its own", async () => {
  const { dialogue, url, connect } = await testDialogue({
    rooms: { open: { ...open, visibility: "private", defaultSubscriptions: [] } },
    hooks: {
      clients: {
        onConnected(client) {
          client.join("open");
          client.subscribe("open", "alert");
          client.send("hello", "text");
        },
      },
    },
  });
  const ada = await connect("ada");
  expect([await ada.next("hello"), await ada.next("joined")]).toEqual(["text", { roomId: "open", roomName: "Open" }]);
  const network = await FaultyNetwork.to(() => url);
  const ben = testClient({ url: network.url, auth: { token: "ben" } });
  const data = dataOf(await first<RoomContext>((handler) => ben.onJoined(handler)));
  await ben.listRooms();
  const up = network.down();
  for (const event of ["noise", "alert"]) await dialogue.trigger("open", event, event);
  expect(await ada.next("event")).toMatchObject({ data: "alert" });
  dialogue.updateRoom("open", { name: "Renamed" });
  await ada.ok("trigger", { roomId: "open", event: "noise", data: 1 });
  dialogue.getClients("ada")[0]?.leave("open");
  expect(await ada.next("left")).toEqual({ roomId: "open" });
  expect(await ada.request("join", { roomId: "open" })).toMatchObject({ code: "ROOM_NOT_FOUND" });
  up();
  await expect.poll(() => data).toEqual(["alert"]);
});

test.each(["websocket", "polling"])("a client that does not read by %s is cut off, and then gets every event", async (transport) => {
  const { dialogue, url, connect } = await testDialogue({ rooms: { open }, sendBufferBytes: 1_000_000 });
  const network = await FaultyNetwork.to(() => url);
  const slow = await (await Peer.connect(network.url, { token: "slow" }, { transports: [transport] })).join("open");
  const quick = await (await connect("quick")).join("open");
  const read = network.stall();
  let sent = 0;
  while (dialogue.getClients("slow").length > 0 && sent < 1000) {
    await dialogue.trigger("open", "big", { count: ++sent, filler: "x".repeat(60_000) });
    await quick.next("event");
  }
  expect([dialogue.getClients("slow").length, dialogue.getClients("quick").length]).toEqual([0, 1]);
  read();
  await slow.until(() => slow.events.length >= sent);
  expect(slow.events.map(({ data }) => (data as { count: number }).count)).toEqual(Array.from({ length: sent }, (_, index) => index + 1));
});

test("rooms can carry their IDs, and onConnect admits clients by their meta", async () => {
  const connected: string[] = [];
  const { dialogue, connect } = await testDialogue({
    rooms: [{ id: "staff", ...open, visibility: "private" }],
    onConnect: (client) => client.meta["role"] === "admin" && client.join("staff"),
    hooks: {
      socket: { authenticate: ({ authData: { token } }) => Ok({ jwt: { sub: String(token) }, meta: { role: token } }) },
      clients: { onConnected: ({ userId }) => connected.push(userId) },
    },
  });
  await connect("customer");
  await (await connect("admin")).next("joined");
  expect(connected.map((userId) => dialogue.isInRoom(userId, "staff"))).toEqual([false, true]);
  expect(dialogue.createRoom({ id: "game-V1_x", ...open, maxSize: 4 })?.maxSize).toBe(4);
  expect(dialogue.createRoom("game-V1_x", open)).toBeNull();
});

test("a reserved event is for the server and for users who manage rooms, not for the room's creator", async () => {
  const { dialogue, connect } = await testDialogue({
    rooms: { order: { name: "Order", createdById: "bob", events: [defineEvent("status", { backendOnly: true })] } },
    permits: ({ userId }, action) => action !== "manage" || userId === "ada",
  });
  const send = async (user: string) =>
    (await (await connect(user)).join("order")).socket.emitWithAck("dialogue:trigger", { roomId: "order", event: "status" });
  expect([await send("bob"), await send("ada")]).toMatchObject([{ code: "PERMISSION_DENIED" }, { seq: 1 }]);
  expect(await dialogue.trigger("order", "status", "paid", "bob")).toMatchObject({ value: { seq: 2 } });
});

test.each([
  [() => createDialogue({ rooms: null as never }), "rooms must be an array"],
  [() => createDialogue({ rooms: [chat] as never }), "A room needs an id"],
  [() => createDialogue({ rooms: [chat, open].map((room) => ({ ...room, id: "a" })) }), "Room 'a' is defined twice."],
  [() => createDialogue({ rooms: { a: { ...chat, id: "b" } } }), "cannot have the id 'b'"],
  [() => createDialogue({ rooms: [], persistence: {} } as never), "'persistence' is not an option of createDialogue."],
  [() => createDialogue({ rooms: [], hooks: { authenticate: Ok } as never }), "'authenticate' is not an option of hooks"],
  [() => defineEvent("status", { backendOnly: "yes" as never }), "backendOnly of event 'status' must be a boolean."],
  [() => createDialogue({ rooms: { chat: { name: "Chat" } as never } }), "Room 'chat' needs a list of events."],
  [() => createDialogue({ rooms: { chat: { ...chat, maxSize: 0 } } }), "maxSize must be a positive integer."],
  [() => defineEvent("cursor", { droppable: true, history: { enabled: true, limit: 1 } }), "cannot have a history"],
  [() => defineEvent("two words"), "The name of an event must"],
  [() => defineEvent("message", { schema: { type: "string" } as never }), "does not implement Standard Schema"],
  [() => defineEvent("message", { history: { enabled: true, limit: 0 } }), "must be a positive integer"],
])("a wrong configuration fails at once: %#", (create, text) => {
  expect(create).toThrow(text);
});

test("a room can have fields of the application, with a warning", () => {
  using warn = vi.spyOn(process, "emitWarning").mockReturnValue();
  expect(createDialogue({ rooms: { a: { ...chat, colour: "red" } } }).definitions.a.colour).toBe("red");
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("'colour' is not an option of room 'a'."));
});

test("a client that resumes does not learn of a private room that has replaced its room, unless it is a member", async () => {
  const { dialogue, url } = await testDialogue({ rooms: {} });
  dialogue.createRoom("club", open);
  const network = await FaultyNetwork.to(() => url);
  const connect = async (token: string) => (await Peer.connect(network.url, { token })).join("club");
  const [ada, ben] = [await connect("ada"), await connect("ben")];
  const up = network.down();
  await expect.poll(() => [...dialogue.getClients("ada"), ...dialogue.getClients("ben")]).toEqual([]);
  await dialogue.deleteRoom("club");
  dialogue.createRoom("club", { ...open, visibility: "private", members: ["ada"] });
  up();
  for (const peer of [ada, ben]) await peer.next("connected");
  expect([await ada.rest(), await ben.rest()]).toEqual([[["left", { roomId: "club" }]], [["roomDeleted", { roomId: "club" }]]]);
});
