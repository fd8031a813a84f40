import { expect, test } from "vitest";
import { DATA_BYTES, HISTORY_RATE, TRIGGER_RATE } from "../core/limits.ts";
import { Peer } from "./peer.ts";
import type { Stage } from "./tested-server.ts";

const TEXT = expect.any(String);
const NUMBER = expect.any(Number);

/** Defines tests of each request, its replies and their order. */
export function requestTests(stage: Stage): void {
  const { connect, newId } = stage;

  test.each([[["websocket"]], [["polling"]], [["polling", "websocket"]]])(
    "a chat by %j gets exactly the events of Dialogue",
    async (transports) => {
      const ada = await connect("ada", { transports });
      expect(ada.received).toEqual([["connected", { clientId: TEXT, userId: TEXT }, "0"]]);
      const call = (name: string, payload: object | undefined, reply: string) => {
        ada.emit(name, payload);
        return ada.next(reply);
      };
      const chat = { id: "chat", name: "Chat", description: "For everybody", size: 1, maxSize: 100 };
      expect(await call("join", { roomId: "chat" }, "joined")).toEqual({ roomId: "chat", roomName: "Chat" });
      expect(await call("listRooms", undefined, "rooms")).toContainEqual(chat);
      const sent = { roomId: "chat", event: "message", data: { text: 'Grüße "👋"\u001e' }, meta: { tab: 1 } };
      const message = await call("trigger", sent, "event");
      expect(message).toEqual({ ...sent, from: ada.userId, timestamp: NUMBER });
      const history = await call("getHistory", { roomId: "chat", eventName: "message", end: 1 }, "historyResponse");
      expect(history).toEqual({ roomId: "chat", eventName: "message", events: [message], start: 0, end: 1 });
      const room = { id: newId(), name: "Ours", description: "A game", maxSize: 4 };
      expect(await call("createRoom", room, "roomCreated")).toEqual({ ...room, createdById: ada.userId });
      expect(await call("deleteRoom", { roomId: room.id }, "roomDeleted")).toEqual({ roomId: room.id });
      expect(await call("leave", { roomId: "chat" }, "left")).toEqual({ roomId: "chat" });
      await ada.rest();
      const names = ["connected", "joined", "rooms", "event", "historyResponse", "roomCreated", "roomDeleted", "left", "rooms"];
      expect(ada.received.map(([name]) => name)).toEqual(names);
    },
  );

  test("requests that are sent without waiting take effect in their order", async () => {
    const ada = await connect("ada");
    const roomId = newId();
    ada.emit("createRoom", { id: roomId, name: "Quick" });
    ada.emit("join", { roomId });
    for (const data of [1, 2]) ada.emit("trigger", { roomId, event: "count", data });
    ada.emit("unsubscribe", { roomId, eventName: "*" });
    ada.emit("trigger", { roomId, event: "count", data: 3 });
    ada.emit("subscribe", { roomId, eventName: "count" });
    ada.emit("trigger", { roomId, event: "count", data: 4 });
    ada.emit("leave", { roomId });
    ada.emit("deleteRoom", { roomId });
    const order = (await ada.rest()).map(([name, { data }]) => data ?? name);
    expect(order).toEqual(["roomCreated", "joined", 1, 2, 4, "left", "roomDeleted"]);
  });

  test("history follows the reply to a join, newest first, and only if there is some", async () => {
    const ada = await (await connect("ada")).join("recap");
    for (const [data, event] of ["question", "answer", "question", "typing", "answer"].entries()) {
      await ada.ok("trigger", { roomId: "recap", event, data });
    }
    const ben = await connect("ben");
    ben.emit("join", { roomId: "recap" });
    const events = [4, 2, 1].map((index) => ada.events[index]);
    expect(await ben.rest()).toEqual([
      ["joined", { roomId: "recap", roomName: "Recap" }],
      ["history", { roomId: "recap", events }],
    ]);
    ben.emit("join", { roomId: "blank" });
    expect((await ben.rest()).map(([name]) => name)).toEqual(["joined"]);
  });

  test("history has the newest events of a name up to its limit, in pages", async () => {
    const ada = await (await connect("ada")).join("chat");
    for (const text of "abcdefg") await ada.ok("trigger", { roomId: "chat", event: "message", data: { text } });
    await ada.ok("trigger", { roomId: "chat", event: "typing", data: true });
    const page = async (query: object) => {
      const { events } = await ada.ok("getHistory", { roomId: "chat", ...query });
      return events.map(({ data }: { data: { text: string } }) => data.text).join("");
    };
    expect(await page({ eventName: "message" })).toBe("gfedc");
    expect(await ada.next("historyResponse")).toMatchObject({ start: 0, end: 50 });
    expect(await page({ eventName: "message", start: 1, end: 3 })).toBe("fe");
    expect(await page({ eventName: "message", start: 5 })).toBe("");
    expect(await page({ eventName: "typing" })).toBe("");
    await ada.rest();
    expect(await page({})).toBe("gfedc");
    expect(await ada.next("historyResponse")).toMatchObject({ eventName: null });
  });

  test("a client receives the events that it has subscribed to, its own among them", async () => {
    const ada = await (await connect("ada")).join("news");
    const received = async () => {
      for (const event of ["headline", "weather", "sports"]) ada.emit("trigger", { roomId: "news", event, data: 1 });
      return (await ada.rest()).map(([, { event }]) => event);
    };
    expect(await received()).toEqual(["headline"]);
    expect(await ada.request("subscribe", { roomId: "news", eventName: "sports" })).toEqual({ ok: true, events: ["headline", "sports"] });
    expect(await received()).toEqual(["headline", "sports"]);
    ada.emit("unsubscribe", { roomId: "news", eventName: "headline" });
    expect(await received()).toEqual(["sports"]);
    ada.emit("subscribeAll", { roomId: "news" });
    expect(await received()).toEqual(["headline", "weather", "sports"]);
  });

  test("events have consecutive numbers in their room, the same for everybody, also those from the server", async () => {
    const [ada, ben] = [await connect("ada"), await connect("ben", { transports: ["polling"] })];
    const { seq, epoch, resume } = await ada.ok("join", { roomId: "red" });
    expect(resume).toBe("live");
    await ben.join("red");
    const send = (peer: Peer, data: number) => peer.ok("trigger", { roomId: "red", event: "count", data });
    const sent = await Promise.all([1, 2, 3, 4].map((data) => send(data % 2 === 0 ? ada : ben, data)));
    expect(sent.map((each) => each["seq"] - seq).sort()).toEqual([1, 2, 3, 4]);
    await stage.server.trigger("red", "count", 5);
    for (const peer of [ada, ben]) {
      await peer.until(() => peer.events.length === 5);
      const cursors = peer.received.filter(([name]) => name === "event").map(([, , cursor]) => cursor);
      expect(cursors).toEqual([1, 2, 3, 4, 5].map((count) => `${epoch}.${seq + count}`));
    }
    expect(ben.events).toEqual(ada.events);
  });

  test("an event that is sent again with its ID, on another connection, takes effect once", async () => {
    const [first, second] = [await (await connect("ada")).join("red"), await (await connect("ada")).join("red")];
    const event = { roomId: "red", event: "order", data: 1, clientEventId: newId() };
    const { seq } = await first.ok("trigger", event);
    expect(await second.request("trigger", event)).toEqual({ ok: true, seq, duplicate: true });
    await second.rest();
    expect(second.events).toMatchObject([{ clientEventId: event.clientEventId }]);
  });

  test.each([
    ["join", { roomId: "nowhere" }, "ROOM_NOT_FOUND"],
    ["trigger", { roomId: "nowhere", event: "message", data: 1 }, "ROOM_NOT_FOUND"],
    ["getHistory", { roomId: "nowhere" }, "ROOM_NOT_FOUND"],
    ["deleteRoom", { roomId: "nowhere" }, "ROOM_NOT_FOUND"],
    ["join", { roomId: "inbox:somebody" }, "JOIN_DENIED"],
    ["trigger", { roomId: "chat", event: "other", data: 1 }, "EVENT_NOT_ALLOWED"],
    ["trigger", { roomId: "chat", event: "message", data: { text: "" } }, "VALIDATION_FAILED"],
    ["trigger", { roomId: "chat", event: "typing", data: 1, meta: "text" }, "INVALID_REQUEST"],
    ["getHistory", {}, "INVALID_REQUEST"],
    ["getHistory", { roomId: "chat", start: -1 }, "INVALID_REQUEST"],
    ["createRoom", { id: "unnamed" }, "INVALID_REQUEST"],
    ["createRoom", { name: "No ID" }, "INVALID_REQUEST"],
    ["createRoom", { id: "empty", name: "Empty", maxSize: 0 }, "INVALID_REQUEST"],
    ["createRoom", { id: "chat", name: "Mine" }, "ROOM_EXISTS"],
  ])("%s %j fails with %s, as an event or in the acknowledgement", async (name, payload, code) => {
    const ada = await (await connect("ada")).join("chat");
    ada.emit(name, payload);
    expect(await ada.rest()).toEqual([["error", { code, message: TEXT }]]);
    expect(await ada.request(name, payload)).toEqual({ ok: false, code, message: TEXT });
    expect(await ada.rest()).toEqual([]);
  });

  test("malformed requests are dropped, or rejected if an acknowledgement is asked for", async () => {
    const ada = await connect("ada");
    for (const name of ["join", "leave", "subscribe", "subscribeAll", "unsubscribe", "trigger", "deleteRoom", "constructor"]) {
      for (const args of [[], [null], ["chat"], [[]], [{ roomId: 1 }], [{ roomId: { id: "chat" } }], [Buffer.from("chat")]]) {
        ada.emit(name, ...args);
        expect(await ada.request(name, ...args)).toMatchObject({ ok: false, code: "INVALID_REQUEST" });
      }
    }
    ada.emit("leave", { roomId: "chat" });
    ada.emit("subscribe", { roomId: "chat", eventName: "message" });
    expect(await ada.rest()).toEqual([]);
  });

  test("data may have 64 KiB", async () => {
    const ada = await (await connect("ada")).join("red");
    const send = (bytes: number) => ada.request("trigger", { roomId: "red", event: "big", data: "x".repeat(bytes - 2) });
    expect(await send(DATA_BYTES + 1)).toMatchObject({ ok: false, code: "INVALID_REQUEST" });
    expect(await send(DATA_BYTES)).toMatchObject({ ok: true });
    expect(ada.dataOf("red")).toEqual(["x".repeat(DATA_BYTES - 2)]);
  });

  test.each([
    ["getHistory", HISTORY_RATE.count, { roomId: "chat", eventName: "typing" }],
    ["trigger", TRIGGER_RATE.count, { roomId: "chat", event: "typing", data: 1 }],
  ])("a connection may send %s %i times at once", async (name, count, payload) => {
    const ada = await (await connect("ada")).join("chat");
    const replies = await Promise.all(Array.from({ length: count + 1 }, () => ada.request(name, payload)));
    expect(replies.filter(({ ok }) => !ok)).toEqual([{ ok: false, code: "RATE_LIMITED", message: TEXT, retryAfterMs: NUMBER }]);
    expect(replies.at(-1)?.ok).toBe(false);
  });

  test("capacity counts people, not connections, and a place is free when its person disconnects", async () => {
    const [ada, again, ben] = [await connect("ada"), await connect("ada"), await connect("ben")];
    const roomId = newId();
    await ada.ok("createRoom", { id: roomId, name: "Booth", maxSize: 1 });
    await Promise.all([ada.join(roomId), again.join(roomId)]);
    await again.ok("leave", { roomId });
    expect(await ben.request("join", { roomId })).toMatchObject({ ok: false, code: "ROOM_FULL" });
    ada.socket.disconnect();
    await expect.poll(() => ben.request("join", { roomId })).toMatchObject({ ok: true });
  });

  test("direct messages reach only the inbox of their person", async () => {
    const [ada, ben] = [await connect("ada"), await connect("ben")];
    const roomId = `inbox:${ada.userId}`;
    await ada.join(roomId);
    await ben.ok("trigger", { roomId, event: "note", data: "for you" });
    expect(await ada.next("event")).toMatchObject({ roomId, from: ben.userId, data: "for you" });
    expect(await ben.request("getHistory", { roomId })).toMatchObject({ ok: false, code: "PERMISSION_DENIED" });
    expect(ben.events).toEqual([]);
  });

  test("a client with a wrong token is rejected, and receives nothing", async () => {
    const peer = new Peer(stage.server.url, { token: "wrong" });
    peer.emit("join", { roomId: "chat" });
    await peer.next("connect_error");
    expect(peer.received).toEqual([["connect_error", { message: TEXT, data: { code: TEXT } }]]);
  });
}
