import { expect, test } from "vitest";
import { type ScriptedConnection, ScriptedGateway } from "../../../testing/scripted-gateway.ts";
import { testClient } from "../testing/test-client.ts";
import { JoinedRoom } from "./joined-room.ts";

async function admit(connection: ScriptedConnection): Promise<void> {
  const { ref, roomId } = await connection.next("join_room");
  const log = { epoch: "epoch-1", lastSeq: 0, resume: "live", droppable: { cursor: true } };
  connection.send({ type: "room_joined", ref, roomId, room: { size: 0 }, participants: [], events: [], ...log });
}

/** Returns a room whose connection was lost before an event was answered, and its request to rejoin. */
async function rejoining() {
  const gateway = await ScriptedGateway.start();
  const client = testClient(gateway.url);
  void client.connect();
  const joining = JoinedRoom.join(client, "room");
  const first = await gateway.open();
  first.refuse(await first.next("join_room"), "CONFIG_UNAVAILABLE");
  await admit(first);
  const room = await joining;
  const sent = room.trigger("first").catch((error: unknown) => error);
  await first.next("trigger");
  first.drop();
  const connection = await gateway.open();
  return { client, room, sent, connection, join: await connection.next("join_room") };
}

test("the calls of a room wait in their order until it is joined again, and other calls do not", async () => {
  const { client, room, sent, connection, join } = await rejoining();
  void Promise.allSettled([room.subscribe(["*"]), room.trigger("second"), client.createSession({})]);
  await connection.next("create_session");
  connection.refuse(join, "OWNER_UNAVAILABLE");
  await admit(connection);
  const { ref, event } = await connection.next("trigger");
  await connection.next("subscribe_room");
  expect([event, (await connection.next("trigger"))["event"]]).toEqual(["first", "second"]);
  connection.send({ type: "triggered", ref, seq: 1 });
  expect(await sent).toMatchObject({ seq: 1 });
});

test("a waiting event fails if the room cannot be joined again", async () => {
  const { sent, connection, join } = await rejoining();
  connection.refuse(join, "ROOM_NOT_FOUND");
  connection.refuse(await connection.next("trigger"), "ROOM_NOT_FOUND");
  expect(await sent).toMatchObject({ code: "ROOM_NOT_FOUND" });
});

test("a waiting event is sent before the room is left", async () => {
  const { room, connection } = await rejoining();
  void room.leave();
  expect(await connection.next("trigger")).toMatchObject({ event: "first" });
  await connection.next("leave_room");
});

test("droppable events wait neither for the room nor for the rate limit, and are not sent again", async () => {
  const { room, connection, join } = await rejoining();
  expect(await room.trigger("cursor")).toMatchObject({ seq: 0 });
  connection.refuse(join, "OWNER_UNAVAILABLE");
  await admit(connection);
  await connection.next("trigger");
  const cursors = Array.from({ length: 700 }, () => room.trigger("cursor", "x".repeat(5000)));
  void Promise.allSettled([room.trigger("message")]);
  for (const event of ["cursor", "cursor", "message"]) expect(await connection.next("trigger")).toMatchObject({ event });
  connection.drop();
  expect(await cursors[0]).toMatchObject({ seq: 0 });
});
