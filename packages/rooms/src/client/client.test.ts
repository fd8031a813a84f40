import { expect, test, vi } from "vitest";
import { DATA_BYTES, META_BYTES } from "../core/limits.ts";
import { parseLossless } from "../generated/large-integers.ts";
import { defineEvent, Err, Ok } from "../index.ts";
import { dataOf, first, testClient } from "../testing/acceptance-client.ts";
import { FaultyNetwork } from "../testing/faulty-network.ts";
import { testDialogue } from "../testing/test-dialogue.ts";
import { DialogueError } from "./dialogue-error.ts";
import { JoinedRoom } from "./joined-room.ts";
import { Requests } from "./requests.ts";
import { retryDelay } from "./retries.ts";
import { RoomHandlers } from "./room-handlers.ts";

const open = { name: "Open", events: [defineEvent("*", { history: { enabled: true, limit: 10 } })] };
const rooms = { open, synced: { ...open, syncHistoryOnJoin: true } };
const QUICKLY = { interval: 2 };

/** Connects a client to a server. The functions on both sides fail as often as `failures` says, and the hooks in `denied` reject. */
async function unreliable(transport: "websocket" | "polling" = "websocket") {
  const failures = { auth: 0, authenticate: 0, beforeJoin: 0 };
  const denied = new Set<string>();
  const decide = <Value>(name: keyof typeof failures, value: Value) => {
    if (failures[name]-- > 0) throw new Error("The database is down.");
    return denied.has(name) ? Err("Not you.") : Ok(value);
  };
  const socket = { authenticate: () => decide("authenticate", { jwt: { sub: "ada" } }) };
  const server = await testDialogue({ rooms, hooks: { socket, clients: { beforeJoin: () => decide("beforeJoin", undefined) } } });
  const network = await FaultyNetwork.to(() => server.url);
  const client = testClient({ url: network.url, auth: () => decide("auth", {}), transports: [transport] });
  return { ...server, network, client, failures, denied };
}

test.each([
  ["auth", "websocket"],
  ["auth", "polling"],
  ["authenticate", "websocket"],
  ["authenticate", "polling"],
  ["beforeJoin", "websocket"],
] as const)("a failing %s is retried by %s, and no event is lost", async (name, transport) => {
  const { dialogue, network, client, failures } = await unreliable(transport);
  failures[name] = 2;
  await client.connect();
  const room = await client.join("open");
  const data = dataOf(room);
  failures[name] = 7;
  const lost = first<string>((handler) => client.onDisconnect(handler));
  dialogue.getClients("ada")[0]?.socket.conn.close();
  await lost;
  const up = network.down();
  await dialogue.trigger("open", "count", 1);
  up();
  await Promise.all([room.trigger("count", 2), room.trigger("count", 3)]);
  await expect.poll(() => data, QUICKLY).toEqual([1, 2, 3]);
  expect(failures[name]).toBe(-1);
});

test.each([
  ["authenticate", "UNAUTHENTICATED", "disconnected"],
  ["beforeJoin", "JOIN_DENIED", "connected"],
])("a rejection by %s is final", async (hook, code, state) => {
  const { network, client, denied } = await unreliable();
  await client.join("open");
  denied.add(hook);
  network.down()();
  expect([await first<Error>((handler) => client.onError(handler)), client.state]).toMatchObject([{ code }, state]);
});

test("reconnectionAttempts also limits attempts whose authentication fails", async () => {
  const { url } = await testDialogue({ rooms });
  const auth = vi.fn(() => Promise.reject(new Error("offline")));
  const client = testClient({ url, auth, reconnectionAttempts: 2 });
  await expect(client.connect()).rejects.toThrow("auth has failed: offline");
  expect([auth.mock.calls.length, client.state]).toEqual([3, "disconnected"]);
});

test("the delay doubles up to 5 s, after the time that the server asks for", () => {
  vi.spyOn(Math, "random").mockReturnValue(0);
  const error = new DialogueError({ code: "RATE_LIMITED", message: "", retryAfterMs: 7 });
  expect([0, 1, 3, 5000].map((retries) => retryDelay(error, retries, 1000))).toEqual([1007, 2007, 5007, 5007]);
});

test.each(["RATE_LIMITED", "OWNER_UNAVAILABLE", "CONFIG_UNAVAILABLE"])(
  "events are retried after %s, but never out of order",
  async (code) => {
    const run = async (...accepts: boolean[]) => {
      const stored: number[] = [];
      const emit = (_name: string, { data }: { data: number }, reply: (fields: object) => void) => {
        const ok = accepts.shift() ?? true;
        if (ok) stored.push(data);
        queueMicrotask(() => reply({ ok, code }));
      };
      const requests = new Requests({ emit } as never, 1);
      requests.open();
      const results = await Promise.allSettled([1, 2, 3].map((data) => requests.send("trigger", { roomId: "open", data })));
      return { stored, failed: results.filter(({ status }) => status === "rejected").length };
    };
    expect(await run(true, false, false, false)).toEqual({ stored: [1, 2, 3], failed: 0 });
    expect(await run(false, true, false)).toEqual({ stored: [2, 3], failed: 1 });
  },
);

test("data that is too large or is not JSON is rejected by the client before sending, and by the server", async () => {
  const { dialogue, client, connect } = await unreliable();
  const room = await client.join("open");
  const sent = vi.spyOn(client.socket, "emit");
  const cycle: unknown[] = [];
  cycle.push(cycle);
  const bytes = Uint8Array.of(1);
  const invalid = { code: "INVALID_REQUEST" };
  // Another test in this thread may have given all of them a `toJSON`.
  const bigint = Object.assign(Object(1n), { toJSON: undefined });
  for (const value of [
    bytes,
    bytes.buffer,
    Buffer.of(1),
    new Blob(["a"]),
    new Map(),
    new Set(),
    bigint,
    cycle,
    "é".repeat(DATA_BYTES / 2),
  ]) {
    await expect(room.trigger("a", value)).rejects.toMatchObject(invalid);
    await expect(room.trigger("a", 1, { value })).rejects.toMatchObject(invalid);
    await expect(client.sendTo("ada", "a", { nested: [value] })).rejects.toMatchObject(invalid);
    expect(dialogue.trigger("open", "a", { nested: [value] }).isErr).toBe(true);
  }
  await expect(room.trigger("a", 1, { a: "x".repeat(META_BYTES - 7) })).rejects.toMatchObject(invalid);
  await expect(client.createRoom({ id: "a", name: "x".repeat(1_000_000) })).rejects.toMatchObject(invalid);
  expect(sent).not.toHaveBeenCalled();
  const plain = await (await connect("ben")).join("open");
  for (const fields of [{ data: { bytes } }, { meta: bytes }]) {
    expect(await plain.socket.emitWithAck("dialogue:trigger", { roomId: "open", event: "a", ...fields })).toMatchObject(invalid);
  }
  await room.trigger("a", "x".repeat(DATA_BYTES - 2), { a: "x".repeat(META_BYTES - 8) });
  expect(await room.trigger("a", { at: new Date(), absent: undefined })).toEqual({ seq: 2 });
});

test.each(["open", "synced"])("overlapping joins of the room %s have their own handlers, and the last one leaves", async (roomId) => {
  const { dialogue, client, failures } = await unreliable();
  failures.beforeJoin = roomId === "synced" ? 1 : 0;
  const [, second] = await Promise.all([client.join(roomId).then((room) => room.leave()), client.join(roomId)]);
  const early = dataOf(second);
  await second.trigger("count", 1);
  await expect.poll(() => early, QUICKLY).toEqual([1]);
  const [third] = await Promise.all([client.join(roomId), second.leave(), second.leave()]);
  const late = dataOf(third);
  await third.trigger("count", 2);
  await expect.poll(() => [early, late], QUICKLY).toEqual([[1], [2]]);
  expect(third.history).toMatchObject(roomId === "synced" ? [{ data: 1 }] : []);
  await third.leave();
  expect(dialogue.isInRoom("ada", roomId)).toBe(false);
});

test("after a reset all stored events follow, also those that the client has had", async () => {
  const reply = { roomId: "open", roomName: "Open", events: ["*"], size: 1, epoch: "e", seq: 2, resume: "live" as const };
  const room = new JoinedRoom(reply);
  const handlers = new RoomHandlers();
  const seen: unknown[] = [];
  room.handlers.add(handlers);
  handlers.start(reply);
  handlers.onReset.add(() => seen.push("reset"));
  handlers.onEvent.add(({ seq }) => seen.push(seq));
  room.rejoined({ ...reply, seq: 5, resume: "reset" });
  for (const seq of [1, 5]) room.receive({ roomId: "open", event: "a", data: null, from: "ada", timestamp: 0 }, `e.${seq}`);
  await expect.poll(() => seen, QUICKLY).toEqual(["reset", 1, 5]);
});

test("droppable events are dropped in a burst and without a connection, and messages are not", async () => {
  const server = await testDialogue({
    rooms: { board: { name: "Board", events: [defineEvent("message"), defineEvent("*", { droppable: true })] } },
  });
  const network = await FaultyNetwork.to(() => server.url);
  const client = testClient({ url: network.url });
  const room = await client.join("board");
  const send = (...names: string[]) => Promise.all(names.map(async (name) => (await room.trigger(name, "x".repeat(5000))).seq));
  expect(await send("cursor", "cursor", "cursor", "message")).toEqual([1, 2, 0, 3]);
  const up = network.down();
  expect([await send("cursor"), await send("cursor")]).toEqual([[0], [0]]);
  up();
  expect([await send("message"), await send("cursor")]).toEqual([[4], [5]]);
});

test("an unknown option is reported", () => {
  using warn = vi.spyOn(console, "warn").mockReturnValue();
  testClient({ url: "http://127.0.0.1", autoConnect: false, reconect: false } as never);
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("'reconect' is not an option"));
});

test("a large integer that is received and sent back keeps its digits", async () => {
  const { dialogue, client } = await unreliable();
  await client.connect();
  const room = await client.join("open");
  const data = dataOf(room);
  const json = '{"id":1234567890123456789}';
  await dialogue.trigger("open", "order", parseLossless(json));
  await vi.waitFor(() => expect(JSON.stringify(data)).toBe(`[${json}]`));
  const packets: unknown[] = [];
  dialogue.getClients("ada")[0]?.socket.conn.on("data", (packet) => packets.push(packet));
  room.trigger("order", data[0]);
  await vi.waitFor(() => expect(packets.join()).toContain(json));
});
