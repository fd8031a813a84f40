import { expect, test } from "vitest";
import { FaultyNetwork } from "./faulty-network.ts";
import { Peer } from "./peer.ts";
import type { Stage } from "./tested-server.ts";

const DENIED = { ok: false, code: "PERMISSION_DENIED" };
const error = (code: string) => ["error", { code, message: expect.any(String) }];

/** Defines a test for each known defect of the library that the protocol comes from. Numbers 1 and 14 concern only its server API. */
export function defectTests(stage: Stage): void {
  const { connect, newId } = stage;

  test("2: a client that has not joined cannot trigger", async () => {
    const [ada, ben] = [await (await connect("ada")).join("red"), await connect("ben")];
    ben.emit("trigger", { roomId: "red", event: "spam", data: 1 });
    expect(await ben.rest()).toEqual([error("PERMISSION_DENIED")]);
    expect(await ada.rest()).toEqual([]);
  });

  test("3: a client that has not joined cannot read the history", async () => {
    const [ada, ben] = [await (await connect("ada")).join("chat"), await connect("ben")];
    await ada.ok("trigger", { roomId: "chat", event: "message", data: { text: "secret" } });
    ben.emit("getHistory", { roomId: "chat", eventName: "message" });
    expect(await ben.rest()).toEqual([error("PERMISSION_DENIED")]);
  });

  test("4: a client that a full room rejects receives one error and nothing else", async () => {
    const [ada, ben] = [await (await connect("ada")).join("duel"), await connect("ben")];
    await ada.ok("trigger", { roomId: "duel", event: "move", data: 1 });
    ben.emit("join", { roomId: "duel" });
    expect(await ben.rest()).toEqual([error("ROOM_FULL")]);
    await ada.ok("trigger", { roomId: "duel", event: "move", data: 2 });
    expect(await ben.rest()).toEqual([]);
  });

  test("5: clients cannot delete predefined rooms, nor those of others", async () => {
    const [ada, ben] = [await connect("ada"), await connect("ben")];
    const id = newId();
    await ada.ok("createRoom", { id, name: "Mine" });
    for (const roomId of ["chat", id]) {
      expect(await ben.request("deleteRoom", { roomId })).toMatchObject(DENIED);
      await ben.join(roomId);
    }
  });

  test("6: a room that a client has created accepts any event", async () => {
    const ada = await connect("ada");
    const roomId = newId();
    await ada.ok("createRoom", { id: roomId, name: "Open" });
    await ada.join(roomId);
    await ada.ok("trigger", { roomId, event: "game:move", data: [1, 2] });
    expect(ada.dataOf(roomId)).toEqual([[1, 2]]);
  });

  test("7: no message contains the token", async () => {
    const auth = await stage.server.auth("ada");
    const [ada, ben] = [await Peer.connect(stage.server.url, auth), await (await connect("ben")).join("chat")];
    await ada.join("chat");
    await ada.ok("trigger", { roomId: "chat", event: "message", data: { text: "hello" } });
    await ada.ok("createRoom", { id: newId(), name: "Mine" });
    await ben.ok("getHistory", { roomId: "chat" });
    await Promise.all([ada.rest(), ben.rest()]);
    expect(ben.events).toHaveLength(1);
    expect(JSON.stringify([ada.received, ben.received])).not.toContain(auth.token);
  });

  test("8: after a reconnect a client is in its rooms with its subscriptions, without joining again", async () => {
    const network = await FaultyNetwork.to(() => stage.server.url);
    const [ada, ben] = [await (await connect("ada", { url: network.url })).join("news"), await (await connect("ben")).join("news")];
    await ada.ok("subscribe", { roomId: "news", eventName: "sports" });
    const up = network.down();
    await ada.next("disconnect");
    for (const event of ["headline", "weather", "sports"]) await ben.ok("trigger", { roomId: "news", event, data: event });
    ada.emit("trigger", { roomId: "news", event: "headline", data: "sent offline" });
    up();
    await ada.until(() => ada.events.length === 3);
    expect(ada.dataOf("news")).toEqual(["headline", "sports", "sent offline"]);
    expect(ada.socket.recovered).toBe(true);
  });

  test("9: a client cannot choose its name", async () => {
    const ben = await (await connect("ben")).join("red");
    const ada = await Peer.connect(stage.server.url, { ...(await stage.server.auth("ada")), userId: ben.userId });
    await ada.join("red");
    await ada.ok("trigger", { roomId: "red", event: "hello", data: 1, from: ben.userId });
    expect(ada.userId).not.toBe(ben.userId);
    expect(await ben.next("event")).toMatchObject({ from: ada.userId });
  });

  test("10: everybody learns of a deletion once, and members are not in a new room with the same ID", async () => {
    const [ada, ben, cleo] = [await connect("ada"), await connect("ben"), await connect("cleo")];
    const roomId = newId();
    await ada.ok("createRoom", { id: roomId, name: "Old" });
    await ben.join(roomId);
    await Promise.all([ada.rest(), cleo.rest()]);
    await ada.ok("deleteRoom", { roomId });
    for (const peer of [ada, ben, cleo]) expect(await peer.rest()).toEqual([["roomDeleted", { roomId }]]);
    await ada.ok("createRoom", { id: roomId, name: "New" });
    await ada.join(roomId);
    expect(await ada.ok("trigger", { roomId, event: "first", data: 1 })).toMatchObject({ seq: 1 });
    expect(await ben.request("trigger", { roomId, event: "second", data: 2 })).toMatchObject(DENIED);
    expect(ben.events).toEqual([]);
  });

  test("11: the error of one call does not settle another", async () => {
    const ada = await connect("ada");
    const replies = await Promise.all([
      ada.request("join", { roomId: "chat" }),
      ada.request("join", { roomId: "nowhere" }),
      ada.request("createRoom", { id: newId(), name: "Mine" }),
      ada.request("deleteRoom", { roomId: "red" }),
    ]);
    expect(replies).toMatchObject([{ ok: true }, { ok: false, code: "ROOM_NOT_FOUND" }, { ok: true }, DENIED]);
    expect((await ada.rest()).map(([name]) => name).sort()).toEqual(["joined", "roomCreated"]);
  });

  test("12: an error of getHistory answers the call", async () => {
    const ada = await connect("ada");
    expect(await ada.request("getHistory", { roomId: "nowhere", eventName: "message" })).toMatchObject({ code: "ROOM_NOT_FOUND" });
  });

  test("13: creating rooms needs a permission, and private rooms are not listed", async () => {
    const viewer = await (await connect("viewer")).join("red");
    expect(await viewer.request("createRoom", { id: newId(), name: "Mine" })).toMatchObject(DENIED);
    expect(await viewer.request("trigger", { roomId: "red", event: "hello", data: 1 })).toMatchObject(DENIED);
    const ada = await connect("ada");
    const ids = (await ada.ok("listRooms"))["rooms"].map(({ id }: { id: string }) => id);
    expect([ids.includes("chat"), ids.includes("vault")]).toEqual([true, false]);
    expect(await ada.request("join", { roomId: "vault" })).toMatchObject({ code: "ROOM_NOT_FOUND" });
  });
}
