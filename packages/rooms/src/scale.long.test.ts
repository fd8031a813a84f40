import { expect, test } from "vitest";
import { payloads } from "../../event-log/text-frame.ts";
import { Client } from "./core/client.ts";
import { enter, testRooms } from "./core/testing/test-rooms.ts";
import { wireOf } from "./socket-io/packets.ts";

const ROOMS = 1000;
const PEOPLE = 100;
/** Each person is in 100 rooms. `npm run bench -- rooms` does the same with sockets. */
const USERS = 1000;

test("1,000 rooms with 100 people each send each event to their own people, once", async () => {
  const rooms = testRooms();
  const ids = Array.from({ length: ROOMS }, (_, room) => rooms.define({ id: `room-${room}`, name: "Room", events: [{ name: "*" }] }).id);
  const users = Array.from({ length: USERS }, (_, user) => {
    const received: Buffer[] = [];
    const transport = {
      wire: wireOf({ isExtended: false, hasCursors: true }),
      write: (bytes: Buffer) => void received.push(bytes),
      flush() {},
      async drained() {},
    };
    const own = ids.filter((_id, room) => (room + user) % (USERS / PEOPLE) === 0);
    return { client: Client.connect(rooms, transport, { id: `user-${user}` }), own, received };
  });
  for (const { client, own } of users) await Promise.all(own.map((roomId) => enter(client, roomId)));
  expect(new Set(rooms.list().map(({ size }) => size))).toEqual(new Set([PEOPLE]));
  await Promise.all(ids.map((roomId) => rooms.trigger(roomId, { event: "hello", data: roomId })));
  const roomsOf = (received: Buffer[]) => Array.from(payloads(Buffer.concat(received)), (text) => /"data":"(.*?)"/.exec(text)?.[1]).join();
  expect(users.filter(({ own, received }) => roomsOf(received) !== own.join())).toHaveLength(0);
});
