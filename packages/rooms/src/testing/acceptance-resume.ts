import { expect, test } from "vitest";
import { FaultyNetwork } from "./faulty-network.ts";
import { Peer } from "./peer.ts";
import type { Stage } from "./tested-server.ts";

/** Rooms of the events of a burst, in their order. */
export const BURST = ["red", "red", "green", "blue", "green", "red", "blue", "blue"];
export const ROOMS = ["red", "green", "blue"];

/** Sends a burst whose data are the indexes of its events. Every third waits for those before it, so that there are several commits. */
export async function sendBurst(sender: Peer): Promise<void> {
  const sent = [];
  for (const [data, roomId] of BURST.entries()) {
    sent.push(sender.ok("trigger", { roomId, event: "count", data }));
    if (data % 3 === 2) await Promise.all(sent);
  }
  await Promise.all(sent);
}

/** Returns the data that a room has in a burst. */
export function burstOf(roomId: string): number[] {
  return BURST.flatMap((each, index) => (each === roomId ? index : []));
}

/** Defines tests of clients that know nothing of cursors, and of those that send them. */
export function resumeTests(stage: Stage): void {
  const { connect, newId } = stage;
  const networkToServer = () => FaultyNetwork.to(() => stage.server.url);

  /** Waits for a last event in each room, after which nothing can be missing or come again. */
  async function expectBurst(peer: Peer, sender: Peer): Promise<void> {
    await peer.until(() => peer.events.length >= BURST.length);
    for (const roomId of ROOMS) await sender.ok("trigger", { roomId, event: "count", data: "end" });
    await peer.until(() => ROOMS.every((roomId) => peer.dataOf(roomId).includes("end")));
    expect(ROOMS.map((roomId) => peer.dataOf(roomId))).toEqual(ROOMS.map((roomId) => [...burstOf(roomId), "end"]));
    peer.socket.disconnect();
  }

  test.each(["websocket", "polling"])("a break at every point of a burst loses and repeats nothing, by %s", async (transport) => {
    const sender = await (await connect("ben")).join(...ROOMS);
    for (const point of BURST.keys()) {
      const network = await networkToServer();
      const ada = await (await connect("ada", { url: network.url, transports: [transport] })).join(...ROOMS);
      network.breakAfter(point);
      await sendBurst(sender);
      await expectBurst(ada, sender);
      expect(network.breaks).toBe(1);
    }
  });

  test("further breaks at every point of the replay lose and repeat nothing", async () => {
    const sender = await (await connect("ben")).join(...ROOMS);
    for (const point of BURST.keys()) {
      const network = await networkToServer();
      const ada = await (await connect("ada", { url: network.url })).join(...ROOMS);
      const up = network.down();
      await sendBurst(sender);
      network.breakAfter(point, 0, ...(point + 1 < BURST.length ? [1] : []));
      up();
      await expectBurst(ada, sender);
      expect(network.breaks).toBeGreaterThanOrEqual(3);
    }
  });

  test.each([false, true])(
    "a break before the first event loses none, and sends none from before the join; unnoticed: %s",
    async (isSilent) => {
      const sender = await (await connect("ben")).join(...ROOMS);
      await sendBurst(sender);
      const network = await networkToServer();
      const ada = await (await connect("ada", { url: network.url })).join(...ROOMS);
      const up = network.down({ isSilent });
      await sendBurst(sender);
      up();
      await expectBurst(ada, sender);
    },
  );

  test("events keep their order while a client changes from polling to a WebSocket", async () => {
    const sender = await (await connect("ben")).join("red");
    const ada = await (await connect("ada", { transports: ["polling", "websocket"] })).join("red");
    const sent: number[] = [];
    const { engine } = ada.socket.io;
    for (let afterUpgrade = 0; afterUpgrade < 5 && sent.length < 500; afterUpgrade += Number(engine.transport.name === "websocket")) {
      await sender.ok("trigger", { roomId: "red", event: "count", data: sent.push(sent.length) - 1 });
    }
    await ada.until(() => ada.events.length >= sent.length);
    expect(ada.dataOf("red")).toEqual(sent);
  });

  test.each([false, true])("a client learns of rooms that were deleted or replaced while it was away; unnoticed: %s", async (isSilent) => {
    const network = await networkToServer();
    const [ada, ben] = [await connect("ada", { url: network.url }), await connect("ben")];
    const [gone, replaced] = [newId(), newId()];
    for (const id of [gone, replaced]) await ben.ok("createRoom", { id, name: "Old" });
    await ada.join(gone, replaced);
    const up = network.down({ isSilent });
    for (const roomId of [gone, replaced]) await ben.ok("deleteRoom", { roomId });
    await ben.ok("createRoom", { id: replaced, name: "New" });
    await (await ben.join(replaced)).ok("trigger", { roomId: replaced, event: "secret", data: 1 });
    up();
    await ada.next("connected");
    expect(await ada.rest()).toEqual([
      ["roomDeleted", { roomId: gone }],
      ["left", { roomId: replaced }],
    ]);
  });

  test("another user cannot resume a connection, even with its secret ID", async () => {
    const ada = await (await connect("ada")).join("red");
    const { _pid: pid } = ada.socket as unknown as { _pid: string };
    expect(pid).toMatch(/^.{20,}$/);
    const ben = await Peer.connect(stage.server.url, { ...(await stage.server.auth("ben")), pid, offset: "0" });
    await ada.ok("trigger", { roomId: "red", event: "secret", data: 1 });
    expect(await ben.rest()).toEqual([]);
  });

  test("a client whose access ends is told and disconnected, and does not reconnect", async () => {
    const mallory = await (await connect("mallory")).join("red");
    const restore = await stage.server.expel("mallory");
    try {
      expect(await mallory.next("error")).toEqual({ code: expect.any(String), message: expect.any(String) });
      expect(await mallory.next("disconnect")).toBe("io server disconnect");
      mallory.socket.connect();
      await mallory.next("connect_error");
    } finally {
      await restore();
    }
  });

  test("after a restart, a join with a cursor continues without a gap; a cursor of another log is reset", async () => {
    const ben = await connect("ben");
    const roomId = newId();
    await ben.ok("createRoom", { id: roomId, name: "Lasting" });
    const { epoch } = await ben.ok("join", { roomId });
    for (const data of [1, 2, 3]) await ben.ok("trigger", { roomId, event: "count", data, clientEventId: `count-${data}` });
    ben.socket.io.reconnection(false);
    await stage.server.restart();
    for (const transport of ["websocket", "polling"]) {
      const ada = await connect("ada", { transports: [transport] });
      expect(await ada.request("join", { roomId, afterSeq: 1, epoch })).toEqual({ ok: true, seq: 3, epoch, resume: "continued" });
      await ada.until(() => ada.events.length === 2);
      expect(ada.dataOf(roomId)).toEqual([2, 3]);
    }
    const again = await connect("ben");
    expect(await again.ok("join", { roomId, afterSeq: 1, epoch: "another" })).toMatchObject({ resume: "reset" });
    expect(await again.ok("trigger", { roomId, event: "count", data: 3, clientEventId: "count-3" })).toMatchObject({
      seq: 3,
      duplicate: true,
    });
    await again.ok("trigger", { roomId, event: "count", data: 4 });
    await again.until(() => again.events.length >= 4);
    expect(again.dataOf(roomId)).toEqual([1, 2, 3, 4]);
  });
}
