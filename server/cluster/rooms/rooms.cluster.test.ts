import { expect, onTestFinished, test } from "vitest";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { NewRoom, RoomEvent } from "../../../generated/gateway/types.ts";
import { startBalancer } from "../../../scripts/cluster/balancer.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { TransferClient } from "../../features/import-export/testing/transfer-client.ts";
import {
  BOB,
  CAROL,
  joinRoom,
  OWNER,
  type RoomsGateway,
  roomEvents,
  startRoomsGateway,
  trigger,
} from "../../features/rooms/testing/rooms-gateway.ts";
import { expectCursorsToYield } from "../../features/rooms/testing/slow-receivers.ts";
import { collect, nextEvent, openSocket } from "../../features/rooms/testing/socket-io-client.ts";
import { issue, revoke, visit } from "../../features/rooms/testing/visitors.ts";
import { apiOf, OPERATOR, whenPurged } from "../../features/tenants/testing/test-tenants.ts";
import { SseClient } from "../../test/fixtures/sse-client.ts";
import type { TestGatewayOptions } from "../../test/fixtures/test-gateway.ts";
import { type ClusterGateway, startTestCluster } from "../testing/test-cluster.ts";

const CHAT: NewRoom = { id: "chat", name: "Chat", events: [{ name: "message", history: { enabled: true, limit: 2 } }, { name: "typing" }] };

/** Starts two gateways, of which the first owns the rooms of `acme`, with the room `chat` of Bob. */
async function start(options: TestGatewayOptions = {}) {
  const cluster = await startTestCluster();
  const add = async () => (await startRoomsGateway({ ...options, env: cluster.env })) as RoomsGateway & ClusterGateway;
  const first = await add();
  await first.create(BOB, CHAT);
  const second = await add();
  const count = async (table: string) => (await cluster.query(`SELECT FROM ${table}`)).length;
  return { cluster, first, second, add, count };
}

test("clients of every protocol share events, people, inboxes and definitions, whichever gateway they use", async () => {
  const { first, second, add, count } = await start();
  const third = await add();
  const balancer = await startBalancer({ port: 0, targets: [second.url, third.url, first.url] });
  onTestFinished(() => balancer.close());
  const [bob, carol] = await Promise.all([first.connect(BOB), second.connect(CAROL)]);
  await joinRoom(bob, "chat");
  const { epoch, participants } = await joinRoom(carol, "chat");
  expect(participants).toEqual([{ userId: "bob" }, { userId: "carol" }]);
  const stream = await SseClient.open(`${third.url}/api/v1/rooms/chat/events`, {
    authorization: `Bearer ${BOB}`,
    accept: "text/event-stream",
  });
  await stream.next("room_synced");
  // Each request of these two is a new connection, and so goes to another gateway.
  const polling = openSocket(balancer.url, { auth: { token: OWNER }, transports: ["polling"], reconnection: false });
  const upgrading = openSocket(balancer.url, { extraHeaders: { authorization: `Bearer ${BOB}` }, reconnection: false });
  const upgraded = new Promise((resolve) => upgrading.io.engine.once("upgrade", resolve));
  const direct = openSocket(third.url, { auth: { token: BOB }, transports: ["websocket"], reconnection: false });
  const sockets = [polling, upgrading, direct];
  const received = sockets.map(collect);
  for (const socket of sockets) expect(await socket.emitWithAck("dialogue:join", { roomId: "chat" })).toMatchObject({ ok: true, epoch });
  await upgraded;

  await trigger(carol, "chat", "message", "ws", { clientEventId: "once" });
  const again = await third.call(CAROL, "POST", "/chat/events", { event: "message", data: "ws", clientEventId: "once" });
  expect(again.body).toMatchObject({ seq: 1, duplicate: true });
  await third.call(BOB, "POST", "/chat/events", { event: "message", data: "rest" });
  for (const [data, socket] of sockets.entries()) await socket.emitWithAck("dialogue:trigger", { roomId: "chat", event: "typing", data });
  // Without waiting for replies: the events keep their order, and arrive although their sender leaves.
  for (const data of ["größer 🙂", "last"]) direct.emit("dialogue:trigger", { roomId: "chat", event: "typing", data });
  direct.disconnect();
  const all = ["ws", "rest", 0, 1, 2, "größer 🙂", "last"];
  for (const { until } of received.slice(0, 2)) expect(await until(all.length)).toEqual(all);
  await stream.next("room_event", ({ id }) => id === String(all.length));
  await carol.next("room_event", ({ data }) => data === "last");
  for (const client of [bob, carol]) expect((await roomEvents(client)).map(({ data }) => data)).toEqual(all);
  expect((await second.call(BOB, "GET", "")).body["items"]).toMatchObject([{ id: "chat", size: 3 }]);

  await joinRoom(carol, "inbox:carol");
  await polling.emitWithAck("dialogue:trigger", { roomId: "inbox:carol", event: "hello", data: 1 });
  expect(await carol.next("room_event", ({ event }) => event === "hello")).toMatchObject({ roomId: "inbox:carol", from: "ada" });
  await carol.request({ type: "leave_room", roomId: "chat" }, "ack");
  await bob.next("room_presence", ({ left }) => left?.some(({ userId }) => userId === "carol") ?? false);

  await joinRoom(carol, "chat");
  await third.call(BOB, "PATCH", "/chat", { visibility: "private" });
  await carol.next("room_deleted");
  await second.owner.ask({ type: "manage_members", action: "set_role", userId: "bob", role: "viewer" });
  const denied = await upgrading.emitWithAck("dialogue:trigger", { roomId: "chat", event: "typing" });
  expect(denied).toMatchObject({ ok: false, code: "PERMISSION_DENIED" });
  const stranger = openSocket(second.url, { auth: { token: "nobody" } });
  expect(await nextEvent(stranger, "connect_error")).toMatchObject({ data: { code: "AUTH_FAILED" } });

  const deleted = nextEvent(polling, "dialogue:roomDeleted");
  expect((await second.call(OWNER, "DELETE", "/chat")).status).toBe(204);
  await Promise.all([deleted, stream.next("room_deleted")]);
  // Only the inbox is left.
  expect([await count("room_logs"), await count("log")]).toEqual([1, 1]);
});

test("relayed clients resume without a cursor, poll a replay that exceeds the send buffer, and skip droppable events", async () => {
  const { first, second } = await start();
  const join = async (url: string, transport: string, cursor = {}) => {
    const socket = openSocket(url, { auth: { token: BOB }, transports: [transport], reconnection: false });
    const { until } = collect(socket);
    const { epoch } = await socket.emitWithAck("dialogue:join", { roomId: "chat", ...cursor });
    return { socket, until, epoch };
  };
  const sender = await join(first.url, "websocket", { events: [] });
  const send = (data: unknown) => sender.socket.emitWithAck("dialogue:trigger", { roomId: "chat", event: "typing", data });
  const plain = await join(second.url, "websocket");
  const lost = nextEvent(plain.socket, "disconnect");
  plain.socket.io.engine.close();
  await lost;
  await send("missed");
  plain.socket.connect();
  expect(await plain.until(1)).toEqual(["missed"]);
  plain.socket.disconnect();

  const large = "x".repeat(60_000);
  const count = Math.ceil((1.2 * LIMITS.sendBufferBytes) / large.length);
  await Promise.all(Array.from({ length: count }, () => send(large)));
  const late = await join(second.url, "polling", { epoch: sender.epoch, afterSeq: 1 });
  expect(await Promise.race([late.until(count), nextEvent(late.socket, "disconnect")])).toHaveLength(count);
  await expectCursorsToYield(second);
});

test("retention removes events from PostgreSQL, and the next owner knows the epoch, the history and what was removed", async () => {
  let age = LIMITS.roomRetention + 60_000;
  const { cluster, first, second, add, count } = await start({ now: () => Date.now() - age });
  const sweep = async (owner: ClusterGateway) => {
    await owner.cluster.call({ id: owner.cluster.id, address: owner.cluster.peerServer.address }, "rooms.sweep", "acme");
    return (await cluster.query<{ seq: string }>("SELECT seq FROM room_events ORDER BY seq")).map(({ seq }) => Number(seq));
  };
  const carol = await second.connect(CAROL);
  const { epoch } = await joinRoom(carol, "chat");
  for (const name of ["message", "message", "message", "typing"]) await trigger(carol, "chat", name, "\0ß");
  age = 0;
  await trigger(carol, "chat", "typing", 5, { clientEventId: "recent" });
  expect([await sweep(first), await count("log")]).toEqual([[2, 3], 1]);
  const before = await second.page(BOB, "chat");

  await first.close();
  expect(await carol.closed).toMatchObject({ code: CLOSE_CODES.SHUTDOWN });
  expect(await second.page(BOB, "chat")).toEqual(before);
  const resume = async (afterSeq: number, events: string[]) => {
    const client = await second.connect(BOB);
    const joined = await joinRoom(client, "chat", { afterSeq, epoch, events });
    return [joined.resume, ...(await roomEvents(client)).map(({ seq }) => seq)];
  };
  expect(await resume(1, ["message"])).toEqual(["continued", 2, 3]);
  expect(await resume(3, ["typing"])).toEqual(["reset", 5]);
  const send = async (gateway: RoomsGateway, body: object) => (await gateway.call(CAROL, "POST", "/chat/events", body)).body;
  expect(await send(second, { event: "typing", clientEventId: "recent" })).toMatchObject({ seq: 5, duplicate: true });
  for (const event of ["message", "typing"]) await send(second, { event });
  age = -LIMITS.roomRetention - 60_000;
  expect([await sweep(second), await count("log")]).toEqual([[3, 6], 0]);

  // No section is left, and the last event was removed.
  await second.close();
  const third = await add();
  expect(await send(third, { event: "message" })).toMatchObject({ seq: 8, epoch });
  expect(await sweep(third)).toEqual([6]);
});

test("a gateway that does not own the rooms exports and imports them with their history, and a purge removes them", async () => {
  const { cluster, first, second, add, count } = await start({ config: { operators: ["olga"] } });
  for (const event of ["message", "typing", "message"]) await first.call(BOB, "POST", "/chat/events", { event, data: "Hello" });
  expect((await second.call("globex~gus", "GET", "")).body["items"]).toEqual([]);
  expect(await count("claims WHERE key = 'rooms/globex'")).toBe(0);
  await first.call("globex~gus", "GET", "/chat");
  const { archive } = await new TransferClient(second).export();
  expect((await new TransferClient(second, "globex~gus").import(archive)).problems).toEqual([]);
  await Promise.all([first.close(), second.close()]);
  const third = await add();
  const gus = new TransferClient(third, "globex~gus");
  expect((await gus.items<RoomEvent>("rooms/chat/events")).map(({ seq, data }) => `${seq} ${data}`)).toEqual(["1 Hello", "3 Hello"]);
  expect(await gus.call("POST", "rooms/chat/events", { event: "message" })).toMatchObject({ seq: 4 });

  const operator = apiOf(third.url, OPERATOR);
  expect(await operator("POST", "tenants/globex/purge", { name: "globex" })).toMatchObject({ status: 202 });
  await whenPurged(operator, "globex");
  expect([await cluster.query("SELECT tenant_id FROM room_logs"), await count("room_events")]).toEqual([[{ tenant_id: "acme" }], 0]);
});

test("turns on a draining gateway answer in rooms that have moved, and stop when their agent is removed there", async () => {
  const agents = new ScriptedAgents();
  const room = { agents: [{ agentType: "scripted", events: ["message"], answerEvent: "message" }] };
  const cluster = await startTestCluster();
  const add = () => startRoomsGateway({ catalogue: agents.catalogue, env: { ...cluster.env, DRAIN_DELAY: "0" } });
  const first = await add();
  const turnIn = async (id: string) => {
    await first.create(BOB, { ...CHAT, ...room, id });
    await first.call(CAROL, "POST", `/${id}/events`, { event: "message", data: "Question" });
    return agents.next();
  };
  const [answered, stopped] = [await turnIn("chat"), await turnIn("other")];
  const second = await add();
  const early = await second.connect(CAROL);
  const { epoch } = await joinRoom(early, "chat");
  first.app.drain.begin();
  expect(await early.closed).toMatchObject({ code: CLOSE_CODES.SHUTDOWN });

  const carol = await second.connect(CAROL);
  expect(await joinRoom(carol, "chat", { epoch, afterSeq: 1 })).toMatchObject({ resume: "continued" });
  await second.call(BOB, "PATCH", "/other", { agents: [] });
  await stopped.cancelled;
  answered.output.text("Answer");
  answered.complete();
  expect(await carol.next("room_event")).toMatchObject({ seq: 2, from: "agent:scripted", data: { text: "Answer" } });
  await first.app.drain.done;
  await trigger(carol, "chat", "message", "Next");
  expect((await agents.next()).input.text).toMatch(/\n\n\{"event":"message","from":"carol","data":"Next"\}$/);
});

test("a visitor keeps their restriction through a relay, and loses access on all gateways", async () => {
  const { first, second } = await start({ config: { operators: ["olga"] } });
  const send = (event: string) => first.call(BOB, "POST", "/chat/events", { event, data: event });
  const token = await issue(first);
  const { client, received, stream, renew, ended } = await visit(second, token);
  for (const event of ["typing", "message"]) await send(event);
  expect((await stream.next("room_event")).data).toMatchObject({ event: "message" });
  expect((await second.call(token, "POST", "/chat/events", { event: "typing" })).status).toBe(403);
  await renew(await issue(second, { rooms: [{ roomId: "chat", send: [], receive: ["typing"] }] }));
  expect(await client.refusal({ type: "trigger", roomId: "chat", event: "message" })).toBe("FORBIDDEN");
  for (const event of ["message", "typing"]) await send(event);
  expect(await received.until(2)).toEqual(["message", "typing"]);
  await client.next("room_event", ({ event }) => event === "typing");
  expect(await roomEvents(client)).toHaveLength(2);
  const atOwner = await visit(first, token);
  await revoke(second);
  await Promise.all([ended, atOwner.ended]);
  expect((await first.call(token, "GET", "")).status).toBe(401);

  const stale = await issue(second);
  await second.call(BOB, "DELETE", "/chat");
  await second.create(BOB, CHAT);
  for (const gateway of [first, second]) expect((await gateway.call(stale, "GET", "/chat/events")).status).toBe(404);

  const later = await issue(first);
  const again = await visit(second, later);
  await first.request("POST", "/api/v1/tenants/acme/suspend", { token: OPERATOR, body: {} });
  await again.ended;
  expect((await second.call(later, "GET", "")).body["code"]).toBe("TENANT_SUSPENDED");
});
