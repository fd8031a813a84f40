import { expect } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { NewRoom } from "../../../../generated/gateway/types.ts";
import { FaultyNetwork } from "../../../../packages/rooms/src/testing/faulty-network.ts";
import { BOB, CAROL, joinRoom, type RoomsGateway, trigger } from "./rooms-gateway.ts";
import { collect, openSocket } from "./socket-io-client.ts";

export const BOARD: NewRoom = { id: "board", name: "Board", events: [{ name: "message" }, { name: "cursor", droppable: true }] };

/** Floods a new room with cursors. Expects that a message still passes, and that clients which do not read get few cursors before it. */
export async function expectCursorsToYield(gateway: RoomsGateway): Promise<void> {
  await gateway.create(BOB, BOARD);
  const network = await FaultyNetwork.to(() => gateway.url);
  const [sender, native] = await Promise.all([gateway.connect(BOB), gateway.connect(CAROL)]);
  const direct = openSocket(network.url, { auth: { token: CAROL }, transports: ["websocket"] });
  const polling = openSocket(gateway.url, { auth: { token: CAROL }, transports: ["polling"] });
  const collected = [direct, polling].map(collect);
  const received = () => [
    ...collected.map(({ data }) => data),
    native.heard.flatMap((event) => (event.type === "room_event" ? [event.data] : [])),
  ];
  await joinRoom(sender, "board", { events: [] });
  await joinRoom(native, "board");
  for (const socket of [direct, polling]) await socket.emitWithAck("dialogue:join", { roomId: "board" });

  const reading = Promise.withResolvers<void>();
  const poller = polling.io.engine.transport as unknown as { doPoll(): void };
  const poll = poller.doPoll.bind(poller);
  poller.doPoll = () => void reading.promise.then(poll);
  native.socket.pause();
  void reading.promise.then(network.stall()).then(() => native.socket.resume());
  for (let sent = 0; sent <= LIMITS.triggersPerWindow; sent++)
    sender.send({ type: "trigger", roomId: "board", event: "cursor", data: "x".repeat(500) });
  await trigger(sender, "board", "message", "Hello");
  reading.resolve();
  await expect.poll(() => received().map((data) => data.at(-1))).toEqual(["Hello", "Hello", "Hello"]);
  for (const data of received()) expect(data.length).toBeLessThan(60);

  const receivesAgain = async () => {
    await trigger(native, "board", "cursor", "again");
    return received().map((data) => data.includes("again"));
  };
  await expect.poll(receivesAgain).toEqual([true, true, true]);
}
