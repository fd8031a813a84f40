import { randomUUID } from "node:crypto";
import { expect, test } from "vitest";
import { shareGateway } from "../../testing/gateway-process.ts";
import { startRelay } from "../../testing/tcp-relay.ts";
import { parseLossless } from "../src/generated/large-integers.ts";
import { type DiminuendoClient, JoinedRoom, type NewRoom, RestClient, RoomEndedError, type RoomItem } from "../src/index.ts";
import { UNREAD_ITEMS } from "../src/rooms/room-stream.ts";
import { all, nextState, rejection, testClient } from "../src/testing/test-client.ts";

const gateway = shareGateway();

async function connected(url?: string): Promise<DiminuendoClient> {
  const client = testClient(url ?? (await gateway()).url);
  await client.connect();
  return client;
}

async function createRoom(fields: Partial<NewRoom> = {}): Promise<{ id: string; rest: RestClient }> {
  const rest = new RestClient({ url: (await gateway()).url });
  const { body } = await rest.rooms.create({ body: { id: randomUUID(), name: "Room", ...fields } });
  return { id: body.id, rest };
}

/** Reads items, and returns the data of events. */
async function read(room: JoinedRoom, count: number): Promise<unknown[]> {
  const items: RoomItem[] = [];
  for await (const item of room.events()) if (items.push(item) === count) break;
  return items.map((item) => (item.type === "reset" ? "reset" : item.data));
}

const numbers = (count: number) => Array.from({ length: count }, (_, index) => index);

test("connections that break at every point of a burst lose and repeat nothing, for sender and receiver", async () => {
  const { id } = await createRoom();
  const [sending, receiving] = [await startRelay((await gateway()).url), await startRelay((await gateway()).url)];
  const sender = await JoinedRoom.join(await connected(sending.url), id, { events: [] });
  const receiver = await JoinedRoom.join(await connected(receiving.url), id, { events: ["wanted"] });
  const received: unknown[] = [];
  let resumes = 0;
  receiver.on("room_synced", () => resumes++);
  receiver.on("room_event", ({ data }) => {
    received.push(data);
    receiving.cut();
  });
  const sent: Promise<{ seq: number }>[] = [];
  for (const number of numbers(30)) {
    sent.push(sender.trigger("wanted", number), sender.trigger("other"));
    // The first is committed. The second is on its way, or its reply is.
    await sent.at(-2);
    sending.cut();
  }
  expect((await Promise.all(sent)).map(({ seq }) => seq - 1)).toEqual(numbers(60));
  await sender.trigger("wanted", "end");
  await expect.poll(() => received.at(-1)).toBe("end");
  expect(received).toEqual([...numbers(30), "end"]);
  await expect.poll(() => resumes).toBeGreaterThan(1);
});

test("a room continues after the gateway was killed, and from a cursor in another client", async () => {
  const { id } = await createRoom();
  const room = await JoinedRoom.join(await connected(), id);
  await room.trigger("step", 1);
  await (await gateway()).kill();
  const second = room.trigger("step", 2);
  await (await gateway()).restart();
  await second;
  expect(await read(room, 1)).toEqual([1]);
  expect(await read(await JoinedRoom.join(await connected(), id, room.cursor), 1)).toEqual([2]);
  expect(await read(room, 1)).toEqual([2]);
});

test("a reader that is far behind gets every event, and a sender is not held to the limit of other messages", async () => {
  const { id } = await createRoom();
  const client = await connected();
  const room = await JoinedRoom.join(client, id);
  let joins = 0;
  client.on("room_joined", () => joins++);
  const batch = 510;
  const batches = Math.ceil((UNREAD_ITEMS + 1) / batch);
  for (const number of numbers(batches)) {
    const sender = await JoinedRoom.join(await connected(), id, { events: [] });
    await Promise.all(numbers(batch).map((index) => sender.trigger("step", number * batch + index)));
  }
  await client.ping();
  expect(await read(room, batch * batches)).toEqual(numbers(batch * batches));
  expect(joins).toBe(1);
});

test("what changes without a connection is reported: other participants, a new log, a deleted room", async () => {
  const { id, rest } = await createRoom();
  const client = await connected();
  const room = await JoinedRoom.join(client, id);
  await room.trigger("step", "old");

  const relay = await startRelay((await gateway()).url);
  const away = await connected(relay.url);
  const left = await JoinedRoom.join(away, id);
  await left.subscribe(["wanted"]);
  const entered: unknown[] = [];
  left.on("room_presence", ({ joined = [] }) => entered.push(...joined));
  relay.silence();
  await rest.rooms.delete({ roomId: id });
  await rest.rooms.create({ body: { id, name: "New", agents: [{ agentType: "echo", events: ["question"], answerEvent: "answer" }] } });
  for (const event of ["other", "wanted"]) await rest.rooms.trigger({ roomId: id, body: { event, data: event } });
  relay.cut();
  expect(await read(left, 2)).toEqual(["reset", "wanted"]);
  expect(entered).toContainEqual({ userId: "agent:echo" });
  expect([left.size, left.participants.length]).toEqual([1, 2]);

  // The client that was connected has seen the deletion.
  expect(await all(room.events())).toMatchObject([{ data: "old" }]);
  expect(await rejection(room.trigger("step"))).toBeInstanceOf(RoomEndedError);

  relay.silence();
  await rest.rooms.delete({ roomId: id });
  const reconnected = nextState(away, "open");
  relay.cut();
  await reconnected;
  expect(await rejection(all(left.events()))).toMatchObject({ code: "ROOM_NOT_FOUND" });
});

test("overlapping joins have their own cursors and subscriptions, and the last one leaves", async () => {
  const { id } = await createRoom({});
  const client = await connected();
  const [, second] = await Promise.all([JoinedRoom.join(client, id).then((room) => room.leave()), JoinedRoom.join(client, id)]);
  const { cursor } = second;
  await Promise.all([second.trigger("a", 1), second.trigger("b", 2)]);
  const rooms = [second, await JoinedRoom.join(client, id, { ...cursor, events: ["b"] }), await JoinedRoom.join(client, id)];
  const seen = rooms.map((room) => {
    const data: unknown[] = [];
    room.on("room_event", (event) => data.push(event.data));
    return data;
  });
  await Promise.all([second.trigger("a", 3), second.trigger("b", 4)]);
  await expect.poll(() => seen.map(String)).toEqual(["1,2,3,4", "2,4", "3,4"]);
  await Promise.all(rooms.map((room) => room.leave()));
  expect(await rejection(client.trigger({ roomId: id, event: "a" }))).toMatchObject({ code: "FORBIDDEN" });
});

test("a room rejects what it does not accept, and ends with the client", async () => {
  const { id } = await createRoom({ events: [{ name: "move", schema: { type: "integer" } }] });
  const client = await connected();
  expect(await rejection(JoinedRoom.join(client, "missing"))).toMatchObject({ code: "ROOM_NOT_FOUND" });
  const first = await JoinedRoom.join(client, id);
  for (const data of [{ nested: new ArrayBuffer(1) }, new Map(), "x".repeat(65_535)]) {
    const invalid = { code: "INVALID_MESSAGE", message: expect.stringMatching(/^data /) };
    expect(await rejection(first.trigger("move", data))).toMatchObject(invalid);
    expect(await rejection(client.trigger({ roomId: "inbox:ada", event: "move", data }))).toMatchObject(invalid);
  }
  expect(await rejection(first.trigger("jump"))).toMatchObject({ code: "EVENT_NOT_ALLOWED" });
  expect(await rejection(first.trigger("move", "far"))).toMatchObject({ code: "VALIDATION_FAILED" });
  await first.trigger("move", 1);
  void first.leave();
  const second = await JoinedRoom.join(client, id);
  await second.trigger("move", 2);
  client.close();
  expect(await all(first.events())).toEqual([]);
  expect(await all(second.events())).toMatchObject([{ data: 2 }]);
});

test("a visitor renews the token, gets a new one after it has expired, and stops when it is revoked", async () => {
  const { id: roomId, rest } = await createRoom();
  const seen: string[] = [];
  const token = async (): Promise<string> => {
    if (client.state === "open" && seen.includes("renewed")) throw new Error("The backend is down.");
    const expiresInSeconds = seen.includes("renewed") ? 600 : 2;
    const body = { visitorId: "17", rooms: [{ roomId, send: ["*"], receive: ["*"] }], expiresInSeconds };
    return (await rest.roomTokens.create({ body })).body.token;
  };
  const client: DiminuendoClient = testClient((await gateway()).url, { token });
  client.on("authenticated", () => seen.push(client.state === "open" ? "renewed" : "connected"));
  await client.connect();
  const room = await JoinedRoom.join(client, roomId);
  await expect.poll(() => seen.slice(-2)).toEqual(["renewed", "connected"]);
  await room.trigger("message");
  expect((await room.events().next()).value).toMatchObject({ from: "visitor:17" });
  await Promise.all([nextState(client, "closed"), rest.roomTokens.revoke({ body: { visitorId: "17" } })]);
});

test("a large integer keeps its digits when it is read and written back, over REST and WebSocket", async () => {
  const json = '{"id":1234567890123456789}';
  const { id, rest } = await createRoom();
  const room = await JoinedRoom.join(await connected(), id);
  await room.trigger("order", parseLossless(json));
  const [received] = await read(room, 1);
  const { body } = await rest.sessions.create({ body: { agentType: "echo", metadata: received as Record<string, unknown> } });
  expect(JSON.stringify(body.metadata)).toBe(json);
});
