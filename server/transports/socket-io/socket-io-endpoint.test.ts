import { once } from "node:events";
import type { Socket } from "socket.io-client";
import { expect, test } from "vitest";
import { WebSocket } from "ws";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { BOB, CAROL, joinRoom, OWNER, startRoomsGateway, trigger, VIEWER } from "../../features/rooms/testing/rooms-gateway.ts";
import { collect, nextEvent, openSocket } from "../../features/rooms/testing/socket-io-client.ts";
import { CHAT_GRANT, issue } from "../../features/rooms/testing/visitors.ts";
import { apiOf, OPERATOR } from "../../features/tenants/testing/test-tenants.ts";
import type { TokenVerifier } from "../../identity/people/auth/authenticator.ts";
import { SseClient } from "../../test/fixtures/sse-client.ts";

const predefinedRooms = { chat: { name: "Chat" } };
const join = (socket: Socket, roomId = "chat") => socket.emitWithAck("dialogue:join", { roomId });
const rejectionOf = async (socket: Socket) => (await nextEvent<{ data: { code: string } }>(socket, "connect_error")).data.code;

test("the token decides who a client is and what it may do, and its events reach clients of /ws", async () => {
  const gateway = await startRoomsGateway({ predefinedRooms });
  expect(await rejectionOf(openSocket(gateway.url, { auth: { userId: "ada" } }))).toBe("UNAUTHENTICATED");
  expect(await rejectionOf(openSocket(gateway.url, { auth: { token: "nonsense" } }))).toBe("AUTH_FAILED");
  const bob = openSocket(gateway.url, { auth: { token: BOB, userId: "ada" } });
  const viewer = openSocket(gateway.url, { extraHeaders: { authorization: `Bearer ${VIEWER}` }, transports: ["polling"] });
  const stranger = openSocket(gateway.url, { auth: { token: "globex~bob" } });
  const [seen, ofStranger] = [collect(viewer), collect(stranger)];
  await Promise.all([join(bob), join(viewer), join(stranger), joinRoom(gateway.owner, "chat")]);
  const event = { roomId: "chat", event: "message", data: "one" };
  expect(await viewer.emitWithAck("dialogue:trigger", event)).toMatchObject({ ok: false, code: "PERMISSION_DENIED" });
  expect(await bob.emitWithAck("dialogue:trigger", event)).toMatchObject({ ok: true, seq: 1 });
  expect(await gateway.owner.next("room_event")).toMatchObject({ from: "bob", data: "one" });
  await trigger(gateway.owner, "chat", "message", "two");
  expect(await seen.until(2)).toEqual(["one", "two"]);
  const announced = nextEvent(viewer, "dialogue:roomCreated");
  expect(await bob.emitWithAck("dialogue:createRoom", { id: "new", name: "New", maxSize: 3 })).toMatchObject({ ok: true });
  expect(await announced).toMatchObject({ id: "new", createdById: "bob" });
  expect((await gateway.call(CAROL, "GET", "/new")).body).toMatchObject({ maxSize: 3, createdBy: "bob", events: [{ name: "*" }] });
  expect(await stranger.emitWithAck("dialogue:listRooms")).toMatchObject({ rooms: [{ id: "chat", size: 1 }] });
  expect(ofStranger.data).toEqual([]);
  const journal = async () => (await gateway.request("GET", "/api/v1/journal?type=room.,access.", { token: OWNER })).json();
  const entries = [
    expect.objectContaining({ type: "room.changed", actor: "user:bob", address: "127.0.0.1" }),
    expect.objectContaining({ type: "access.denied", actor: "user:vic", data: expect.objectContaining({ action: "dialogue:trigger" }) }),
  ];
  await expect.poll(journal).toMatchObject({ items: expect.arrayContaining(entries) });
});

test("only pages of allowed origins connect, also below a path prefix", async () => {
  const allowed = "https://app.example";
  const config = { allowedOrigins: [allowed], publicUrl: "https://gateway.example/tools" };
  const gateway = await startRoomsGateway({ predefinedRooms, config });
  const poll = (origin: string) => fetch(`${gateway.url}/socket.io/?EIO=4&transport=polling`, { headers: { origin } });
  expect(await (await poll("https://other.example")).json()).toMatchObject({ status: 403, code: "FORBIDDEN" });
  const headers = Object.fromEntries((await poll(allowed)).headers);
  expect(headers).toMatchObject({ "access-control-allow-origin": allowed, "access-control-allow-credentials": "true" });
  const foreign = new WebSocket(`${gateway.url}/socket.io/?EIO=4&transport=websocket`, { origin: "https://other.example" });
  expect(String(await once(foreign, "error"))).toContain("403");
  for (const transport of ["polling", "websocket"]) {
    const options = { path: "/tools/socket.io", transports: [transport], extraHeaders: { origin: allowed }, auth: { token: BOB } };
    expect(await join(openSocket(gateway.url, options))).toMatchObject({ ok: true });
  }
});

test("a connection ends permanently with its API key or its membership, and is lost at a shutdown", async () => {
  const gateway = await startRoomsGateway({ predefinedRooms });
  const created = await gateway.request("POST", "/api/v1/api-keys", { token: OWNER, body: { name: "Bot", permissions: ["room:read"] } });
  const { id, key } = (await created.json()) as { id: string; key: string };
  const cases = [
    [key, "UNAUTHENTICATED", () => gateway.request("DELETE", `/api/v1/api-keys/${id}`, { token: OWNER })],
    [BOB, "PERMISSION_DENIED", () => gateway.owner.ask({ type: "manage_members", action: "remove", userId: "bob" })],
  ] as const;
  for (const [token, code, end] of cases) {
    const socket = openSocket(gateway.url, { auth: { token } });
    expect(await join(socket)).toMatchObject({ ok: true });
    const ended = Promise.all([nextEvent(socket, "dialogue:error"), nextEvent(socket, "disconnect")]);
    await end();
    expect(await ended).toMatchObject([{ code }, "io server disconnect"]);
  }
  const carol = openSocket(gateway.url, { auth: { token: CAROL } });
  await join(carol);
  const lost = nextEvent(carol, "disconnect");
  await gateway.close();
  expect(await lost).toMatch(/^transport/);
});

test("a client whose token expires continues with a new one, and misses nothing", async () => {
  let bobsTokens = 0;
  const verifier: TokenVerifier = {
    async verify(token) {
      const [tenantId = "", userId = ""] = token.split("~");
      const isShort = userId === "bob" && ++bobsTokens % 2 === 1;
      return { tenantId, userId, email: "", expiresAt: isShort ? Date.now() + 500 : null };
    },
  };
  const gateway = await startRoomsGateway({ predefinedRooms, verifier });
  await joinRoom(gateway.owner, "chat");
  const bob = openSocket(gateway.url, { auth: { token: BOB }, reconnection: false, transports: ["websocket"] });
  const seen = collect(bob);
  const lost = nextEvent(bob, "disconnect");
  const isJoined = await Promise.race([join(bob).then(Boolean, () => false), lost.then(() => false)]);
  expect(await lost).toMatch(/^transport/);
  // On a very slow machine, the token has expired before the client could join.
  if (!isJoined) await join(bob.connect());
  await trigger(gateway.owner, "chat", "message", "missed");
  bob.connect();
  expect(await seen.until(1)).toEqual(["missed"]);
});

test("a suspended tenant loses its clients of rooms, and has its events again when it is resumed", async () => {
  const gateway = await startRoomsGateway({ predefinedRooms, config: { operators: ["olga"] } });
  const operator = apiOf(gateway.url, OPERATOR);
  const [bob, other] = [openSocket(gateway.url, { auth: { token: BOB } }), openSocket(gateway.url, { auth: { token: "globex~gil" } })];
  const [{ epoch }] = await Promise.all([joinRoom(gateway.owner, "chat"), join(bob), join(other)]);
  const stream = await SseClient.open(`${gateway.url}/api/v1/rooms/chat/events`, { authorization: `Bearer ${CAROL}` });
  await trigger(gateway.owner, "chat", "message", "before");
  const ended = Promise.all([nextEvent(bob, "dialogue:error"), nextEvent(bob, "disconnect"), gateway.owner.closed, stream.ended]);
  expect((await operator("POST", "tenants/acme/suspend", {})).status).toBe(200);
  expect(await ended).toMatchObject([{ code: "TENANT_SUSPENDED" }, "io server disconnect", { code: CLOSE_CODES.TENANT_SUSPENDED }, {}]);
  expect(await rejectionOf(bob.connect())).toBe("TENANT_SUSPENDED");
  expect(await other.emitWithAck("dialogue:trigger", { roomId: "chat", event: "message" })).toMatchObject({ ok: true, seq: 1 });
  expect((await operator("POST", "tenants/acme/resume", {})).status).toBe(200);
  const again = openSocket(gateway.url, { auth: { token: BOB } });
  const seen = collect(again);
  expect(await again.emitWithAck("dialogue:join", { roomId: "chat", afterSeq: 0, epoch })).toMatchObject({ resume: "continued" });
  await gateway.call(BOB, "POST", "/chat/events", { event: "message", data: "after" });
  expect(await seen.until(2)).toEqual(["before", "after"]);
});

test.each(["polling", "websocket"])("a client by %s that the gateway cannot admit yet tries again by itself", async (transport) => {
  let failures = 0;
  const verifier: TokenVerifier = {
    async verify(token) {
      const [tenantId = "", userId = ""] = token.split("~");
      if (token === BOB && ++failures <= 2) throw new GatewayError("SHUTTING_DOWN", "No token can be verified yet.");
      return { tenantId, userId, email: "", expiresAt: null };
    },
  };
  const gateway = await startRoomsGateway({ verifier });
  const bob = openSocket(gateway.url, { auth: { token: BOB }, transports: [transport] });
  expect(await nextEvent(bob, "dialogue:connected")).toMatchObject({ userId: "bob" });
});

test("a new room is announced only to those who see it, and its creator to no visitor", async () => {
  const gateway = await startRoomsGateway();
  await gateway.request("PUT", "/api/v1/roles/sender", { token: OWNER, body: { permissions: ["room:write"] } });
  await gateway.request("PATCH", "/api/v1/members/carol", { token: OWNER, body: { role: "sender" } });
  const visitor = await issue(gateway, { rooms: [{ ...CHAT_GRANT, roomId: "open" }] });
  const listen = async (token: string) => {
    const socket = openSocket(gateway.url, { auth: { token }, transports: ["websocket"] });
    const created: { id: string; createdById?: string }[] = [];
    socket.on("dialogue:roomCreated", (room) => created.push(room));
    await nextEvent(socket, "dialogue:connected");
    return async () => {
      await socket.emitWithAck("dialogue:listRooms");
      return created.map(({ id, createdById }) => [id, createdById]);
    };
  };
  const listeners = await Promise.all([BOB, CAROL, visitor].map(listen));
  await gateway.create(OWNER, { id: "closed", name: "Closed", visibility: "private" });
  await gateway.create(OWNER, { id: "open", name: "Open" });
  expect(await Promise.all(listeners.map((announced) => announced()))).toEqual([[["open", "ada"]], [], [["open", undefined]]]);
});
