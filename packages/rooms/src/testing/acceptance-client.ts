import { expect, onTestFinished, test } from "vitest";
import { type ClientConfig, createDialogueClient, type Presence, type RoomContext } from "../client/index.ts";
import { BURST, burstOf, ROOMS, sendBurst } from "./acceptance-resume.ts";
import { FaultyNetwork } from "./faulty-network.ts";
import type { Stage } from "./tested-server.ts";

/** Creates a client that reconnects at once, and ends with the test. */
export function testClient(config: ClientConfig) {
  const client = createDialogueClient({ reconnectionDelay: 1, ...config });
  onTestFinished(() => client.disconnect());
  return client;
}

/** Returns the list to which the data of a room's events are added. */
export function dataOf(room: RoomContext): unknown[] {
  const data: unknown[] = [];
  room.onAny((_name, message) => data.push(message.data));
  return data;
}

/** Resolves with the first argument with which a handler is called. */
export function first<Value = void>(on: (handler: (value: Value) => void) => () => void): Promise<Value> {
  return new Promise((resolve) => void on(resolve));
}

const QUICKLY = { interval: 2 };

/** Defines tests of `createDialogueClient`. */
export function clientTests(stage: Stage): void {
  const { connect, newId } = stage;
  const clientOf = (name: string, config: Partial<ClientConfig> = {}) =>
    testClient({ url: stage.server.url, auth: () => stage.server.auth(name), ...config });

  test.each(["websocket", "polling"] as const)("a chat by %s", async (transport) => {
    const ada = clientOf("ada", { transports: [transport] });
    expect(ada.state).toBe("connecting");
    const [chat, second] = await Promise.all([ada.join("chat"), ada.join("chat"), ada.connect()]);
    await second.leave();
    expect(ada.getRoom("chat")).toBe(chat);
    expect([ada.state, chat.roomName]).toEqual(["connected", "Chat"]);
    const heard = first((handler) => chat.on("message", handler as () => void));
    const { seq } = await chat.trigger("message", { text: "hello" }, { tab: 1 });
    expect(await heard).toMatchObject({
      roomId: "chat",
      event: "message",
      from: ada.userId,
      data: { text: "hello" },
      meta: { tab: 1 },
      seq,
    });
    expect(await chat.getHistory("message", 0, 1)).toEqual([await heard]);
    expect(await ada.listRooms()).toContainEqual(expect.objectContaining({ id: "chat", name: "Chat" }));

    const id = newId();
    const announced = first((handler) => ada.onRoomCreated(handler as () => void));
    expect(await ada.createRoom({ id, name: "Ours" })).toEqual({ id, name: "Ours", size: 0, createdById: ada.userId });
    expect(await announced).toMatchObject({ id });
    const ours = await ada.join(id);
    const ended = Promise.all([first<string>((handler) => ada.onRoomDeleted(handler)), first((handler) => ours.onLeft(handler))]);
    await ada.deleteRoom(id);
    expect(await ended).toEqual([id, undefined]);
    await chat.leave();
    expect([ada.getRoom(id), ada.getRoom("chat")]).toEqual([undefined, undefined]);
  });

  test("11, 12: calls fail separately and at once, with the code of the server", async () => {
    const ada = clientOf("ada");
    const [chat, nowhere] = await Promise.allSettled([ada.join("chat"), ada.join("nowhere")]);
    expect([chat.status, nowhere]).toMatchObject(["fulfilled", { reason: { code: "ROOM_NOT_FOUND", message: /^\[ROOM_NOT_FOUND\] / } }]);
    const room = await ada.join("chat");
    await expect(room.getHistory("message", -1)).rejects.toMatchObject({ code: "INVALID_REQUEST" });
    const reported = first<Error>((handler) => ada.onError(handler));
    void room.trigger("message", { text: "" });
    expect((await reported).message).toMatch(/^\[VALIDATION_FAILED\] Event 'message': text: /);
  });

  test("8: a break at every point of a burst loses and repeats nothing", async () => {
    const sender = await (await connect("ben")).join(...ROOMS);
    for (const point of BURST.keys()) {
      const network = await FaultyNetwork.to(() => stage.server.url);
      const ada = clientOf("ada", { url: network.url });
      const data = await Promise.all(ROOMS.map(async (roomId) => dataOf(await ada.join(roomId))));
      network.breakAfter(point, 0);
      await sendBurst(sender);
      await expect.poll(() => data.flat().length, QUICKLY).toBeGreaterThanOrEqual(BURST.length);
      await Promise.all(ROOMS.map((roomId) => ada.getRoom(roomId)?.trigger("count", "end")));
      await expect.poll(() => data.every((each) => each.includes("end")), QUICKLY).toBe(true);
      expect(data).toEqual(ROOMS.map((roomId) => [...burstOf(roomId), "end"]));
      expect(network.breaks).toBe(2);
      ada.disconnect();
    }
  });

  test("events whose reply is lost, and those sent offline, take effect once and in order", async () => {
    const ben = await (await connect("ben")).join("red");
    const network = await FaultyNetwork.to(() => stage.server.url);
    const red = await clientOf("ada", { url: network.url }).join("red");
    network.stall();
    const sent = [red.trigger("count", 1)];
    await ben.next("event");
    const up = network.down();
    sent.push(red.trigger("count", 2), red.trigger("count", 3));
    up();
    const [{ seq } = { seq: 0 }, ...later] = await Promise.all(sent);
    expect(later).toEqual([{ seq: seq + 1 }, { seq: seq + 2 }]);
    await ben.rest();
    expect(ben.dataOf("red")).toEqual([1, 2, 3]);
  });

  test("people are reported when they enter and leave, but not when their connection breaks for a moment", async () => {
    const ada = clientOf("ada");
    const { id } = await ada.createRoom({ id: newId(), name: "Porch" });
    const room = await ada.join(id);
    const changes: Presence[] = [];
    room.onPresence((change) => changes.push(change));
    const network = await FaultyNetwork.to(() => stage.server.url);
    const ben = await (await connect("ben", { url: network.url })).join(id);
    await expect.poll(() => room.participants, QUICKLY).toMatchObject([{ userId: ada.userId }, { userId: ben.userId }]);
    network.down()();
    await ben.next("connected");
    await ben.ok("leave", { roomId: id });
    await expect.poll(() => room.size, QUICKLY).toBe(1);
    const person = [{ userId: ben.userId }];
    expect(changes).toMatchObject([
      { size: 2, joined: person, left: [] },
      { size: 1, joined: [], left: person },
    ]);
  });

  test("rooms, subscriptions and cursors outlast a restart of the server", async () => {
    const network = await FaultyNetwork.to(() => stage.server.url);
    const news = await clientOf("ada", { url: network.url }).join("news");
    const data = dataOf(news);
    await news.subscribe("sports");
    await news.trigger("headline", 1);
    const up = network.down();
    await stage.server.restart();
    for (const event of ["headline", "weather", "sports"]) await stage.server.trigger("news", event, event);
    up();
    await news.trigger("sports", 2);
    await expect.poll(() => data, QUICKLY).toEqual([1, "headline", "sports", 2]);
  });
}
