import { expect, test, vi } from "vitest";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { ROUTES } from "../../../generated/gateway/routes.ts";
import type { NewRoom, Permission } from "../../../generated/gateway/types.ts";
import { exampleObject } from "../../../spec/test/example-files.ts";
import { GATEWAY } from "../../../spec/test/gateway-model.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { SignedTokens } from "../../core/security/signed-tokens.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway, type TestGateway } from "../../test/fixtures/test-gateway.ts";
import { BOB, joinRoom, OWNER, roomEvents, startRoomsGateway, trigger } from "./testing/rooms-gateway.ts";
import { collect, nextEvent, openSocket } from "./testing/socket-io-client.ts";
import { CHAT_GRANT, issue, revoke, visit } from "./testing/visitors.ts";
import { withoutQuotaDetails } from "./visitor-view.ts";

const history = { enabled: true, limit: 10 };
const events = ["message", "note", "agent.failed"].map((name) => ({ name, history }));
const CHAT: NewRoom = { id: "chat", name: "Chat", visibility: "private", syncHistoryOnJoin: 10, events };

async function start() {
  const gateway = await startRoomsGateway();
  await gateway.create(OWNER, CHAT);
  await gateway.create(OWNER, { id: "lobby", name: "Lobby" });
  return { gateway, send: (event: string, data: unknown) => gateway.call(OWNER, "POST", "/chat/events", { event, data }) };
}

async function codeOf(gateway: TestGateway, token: string, method = "GET", path = "/api/v1/rooms", body?: object): Promise<string> {
  const response = await gateway.request(method, path, { token, body });
  return ((await response.json()) as { code?: string }).code ?? "ok";
}

async function newKey(gateway: TestGateway, permissions: Permission[]) {
  const response = await gateway.request("POST", "/api/v1/api-keys", { token: OWNER, body: { name: "Shop", permissions } });
  return (await response.json()) as { id: string; key: string };
}

test("every endpoint and message that the spec does not open to visitors rejects them, even in dev mode", async () => {
  const gateway = await useGateway();
  const token = await issue(gateway);
  for (const { method, path } of ROUTES.filter((row) => row.authenticated && !row.forVisitors)) {
    const response = await gateway.request(method, path.replace(/:\w+|\*/g, "x"), { token });
    expect(response.status, `${method} ${path} ${await response.text()}`).toBe(403);
  }
  expect(await codeOf(gateway, token, "POST", "/acp", { jsonrpc: "2.0", id: 1, method: "initialize" })).toBe("FORBIDDEN");
  const client = await gateway.connect(token);
  for (const { type, model } of GATEWAY.messages.filter(({ forVisitors }) => !forVisitors)) {
    expect(await client.refusal(exampleObject(model, "valid-minimal")), type).toBe("FORBIDDEN");
  }
  expect(await client.refusal({ type: "authenticate", token: "any" })).toBe("INVALID_STATE");
  const developer = await gateway.connect();
  await developer.createSession();
  await client.request({ type: "ping" }, "pong");
  expect(client.heard.filter(({ type }) => type.startsWith("session"))).toEqual([]);

  await revoke(gateway);
  expect(await codeOf(gateway, token)).toBe("AUTH_FAILED");
  expect(await developer.refusal({ type: "authenticate", token })).toBe("AUTH_FAILED");
  expect(await developer.refusal({ type: "list_sessions" })).toBe("UNAUTHENTICATED");
  expect(await developer.ask({ type: "authenticate", token: await issue(gateway) })).toMatchObject({ identity: { userId: "visitor:eve" } });
});

test("a visitor sends and receives only the named events of the named rooms, on every transport", async () => {
  const { gateway, send } = await start();
  await joinRoom(gateway.owner, "chat");
  await send("message", 1);
  await send("note", "secret");
  const token = await issue(gateway);
  const { client, joined, socket, received, stream } = await visit(gateway, token);
  expect(joined).toMatchObject({ history: [{ data: 1 }], participants: [{ userId: "visitor:eve" }], room: { eventNames: ["message"] } });
  await client.ask({ type: "subscribe_room", roomId: "chat", events: ["*", "note"] });
  await send("note", "secret");
  await trigger(client, "chat", "message", 2);
  await stream.next("room_event");
  expect(await received.until(1)).toEqual([2]);
  await gateway.owner.next("room_presence", ({ size }) => size === 2);
  await joinRoom(client, "chat", { afterSeq: 0 });
  expect(await roomEvents(client)).toMatchObject([{ data: 2, from: "visitor:eve" }, { data: 1 }, { data: 2 }]);
  const ask = (name: string, fields = {}) => socket.emitWithAck(`dialogue:${name}`, { roomId: "chat", ...fields });
  const lists = [(await gateway.call(token, "GET", "")).body["items"], (await ask("listRooms")).rooms];
  expect(lists).toMatchObject([[{ id: "chat" }], [{ id: "chat" }]]);
  expect(JSON.stringify([client.heard, stream.heard, lists])).not.toMatch(/secret|createdBy|room_presence/);
  expect([(await gateway.page(token, "chat")).items.length, (await ask("getHistory")).events.length]).toEqual([2, 2]);
  expect((await gateway.page(token, "chat", "?event=note")).items).toEqual([]);
  expect((await ask("getHistory", { eventName: "note" })).events).toEqual([]);

  expect((await gateway.call(token, "POST", "/chat/events", { event: "note" })).status).toBe(403);
  for (const name of ["trigger", "createRoom", "deleteRoom"]) {
    expect(await ask(name, { event: "note", id: "mine", name: "Mine" })).toMatchObject({ code: "PERMISSION_DENIED" });
  }
  for (const roomId of ["lobby", "inbox:bob", "inbox:bob@example.com", "inbox:visitor:eve"]) {
    expect(await ask("join", { roomId })).toMatchObject({ code: "ROOM_NOT_FOUND" });
    expect(await client.refusal({ type: "trigger", roomId, event: "message" })).toBe("ROOM_NOT_FOUND");
    expect((await gateway.call(token, "POST", `/${roomId}/events`, { event: "message" })).body["detail"]).toBe(
      `Room '${roomId}' does not exist.`,
    );
  }
  const informed = await gateway.connect(await issue(gateway, { rooms: [{ ...CHAT_GRANT, presence: true }] }));
  expect((await joinRoom(informed, "chat")).participants).toContainEqual({ userId: "ada" });
  expect(await codeOf(gateway, OWNER, "GET", `/api/v1/rooms/chat/events?roomToken=${OWNER}`)).toBe("AUTH_FAILED");
});

test("a visitor learns neither the session of an agent, nor why it has failed, nor the quota", async () => {
  const { gateway } = await start();
  const token = await issue(gateway, { rooms: [{ ...CHAT_GRANT, receive: ["*"] }] });
  const { client, socket, received, stream } = await visit(gateway, token);
  await gateway.owner.ask({ type: "manage_members", action: "add", userId: "agent:echo", role: "admin" });
  const asAgent = (body: object) => gateway.call("acme~agent:echo", "POST", "/chat/events", body);
  const meta = { sessionId: "secret", afterSeq: 0 };
  await asAgent({ event: "message", data: "größer", meta });
  await asAgent({ event: "agent.failed", data: { code: "secret", message: "secret" }, meta });
  expect(await received.until(2)).toMatchObject(["größer", { code: "AGENT_FAILED" }]);
  await stream.next("room_event", ({ id }) => id === "2");
  const stored = [await gateway.page(token, "chat"), await socket.emitWithAck("dialogue:getHistory", { roomId: "chat" })];
  expect(JSON.stringify([await roomEvents(client), stream.heard, stored])).not.toContain("secret");
  expect((await gateway.page(OWNER, "chat")).items[0]).toMatchObject({ meta });
  await expect(withoutQuotaDetails(() => Promise.reject(new GatewayError("QUOTA_EXCEEDED", "5 bytes")))).rejects.toThrow("cannot store");
});

test("a new token applies at once to open connections, and to recovered ones", async () => {
  const { gateway, send } = await start();
  const first = await issue(gateway);
  const { client, socket, received, greeting, renew } = await visit(gateway, first);
  expect(greeting).toMatchObject({ userId: "visitor:eve", expiresInMs: expect.any(Number) });
  for (const other of [await issue(gateway, { visitorId: "mal" }), OWNER]) {
    expect(await renew(other)).toMatchObject([{ code: "INVALID_STATE" }, { code: "INVALID_STATE" }]);
  }
  expect(await renew(`${first}x`)).toMatchObject([{ code: "AUTH_FAILED" }, { code: "AUTH_FAILED" }]);
  const lost = openSocket(gateway.url, { auth: { token: first }, transports: ["websocket"], reconnection: false });
  const recovered = collect(lost);
  await lost.emitWithAck("dialogue:join", { roomId: "chat" });
  lost.io.engine.close();
  await send("message", 1);
  const notes = await issue(gateway, { rooms: [{ roomId: "chat", send: [], receive: ["note"] }], expiresInSeconds: 3600 });
  for (const reply of await renew(notes)) expect(reply.expiresInMs).toBeGreaterThan(600_000);
  await send("message", 2);
  await send("note", 3);
  expect(await received.until(2)).toEqual([1, 3]);
  expect(await roomEvents(client)).toMatchObject([{ data: 1 }, { data: 3 }]);
  expect(await client.refusal({ type: "trigger", roomId: "chat", event: "message" })).toBe("FORBIDDEN");
  lost.auth = { token: notes };
  lost.connect();
  expect(await recovered.until(1)).toEqual([3]);
  const expelled = Promise.all([client.next("room_deleted"), nextEvent(socket, "dialogue:roomDeleted")]);
  await renew(await issue(gateway, { rooms: [{ ...CHAT_GRANT, roomId: "lobby" }] }));
  await expelled;
});

test.each(["revocation", "deleted key", "weaker key", "removed issuer", "demoted issuer"] as const)("a %s ends a token", async (cause) => {
  const { gateway } = await start();
  const manage = (action: string, role?: string) =>
    gateway.owner.request({ type: "manage_members", action, userId: "bob", role }, "member_list");
  await manage("set_role", "admin");
  const { id, key } = await newKey(gateway, ["room:read", "room:write", "room:manage"]);
  const token = await issue(gateway, {}, cause.endsWith("key") ? key : BOB);
  const { ended } = await visit(gateway, token);
  const other = await gateway.connect(await issue(gateway, { visitorId: "joe" }));
  await {
    revocation: () => revoke(gateway),
    "deleted key": () => gateway.request("DELETE", `/api/v1/api-keys/${id}`, { token: OWNER }),
    "weaker key": () => gateway.request("PATCH", `/api/v1/api-keys/${id}`, { token: OWNER, body: { permissions: ["room:read"] } }),
    "removed issuer": () => manage("remove"),
    "demoted issuer": () => manage("set_role", "member"),
  }[cause]();
  // Only a visitor who is revoked stops reconnecting.
  expect((await ended)[0].code).toBe(cause === "revocation" ? CLOSE_CODES.NOT_AUTHENTICATED : CLOSE_CODES.PERMISSIONS_CHANGED);
  expect(await codeOf(gateway, token)).toBe("AUTH_FAILED");
  expect(await codeOf(gateway, await issue(gateway))).toBe("ok");
  await joinRoom(other, "chat");
});

test("tokens and revocations survive a restart, tokens expire, and each visitor has their own limit of requests", async () => {
  let time = Date.now();
  const options = { withTokens: true, now: () => time };
  const before = await startTestGateway(options);
  const revoked = await issue(before);
  await revoke(before);
  const [valid, busy] = [await issue(before), await issue(before, { visitorId: "mal" })];
  await before.close();
  const gateway = await startTestGateway({ ...options, dataDir: before.dataDir });
  for (let count = 0; count < LIMITS.visitorRequestsPerMinute; count++) expect(await codeOf(gateway, busy)).toBe("ok");
  const codes = await Promise.all([revoked, busy, valid, OWNER].map((token) => codeOf(gateway, token)));
  expect(codes).toEqual(["AUTH_FAILED", "RATE_LIMITED", "ok", "ok"]);
  time += 599_999;
  expect(await codeOf(gateway, valid)).toBe("ok");
  expect(await (await gateway.connect(valid)).closed).toMatchObject({ reason: "The token has expired." });
  time++;
  expect(await codeOf(gateway, valid)).toBe("AUTH_FAILED");
});

test("a token does not open a later room with the ID of its room, on any transport", async () => {
  const { gateway } = await start();
  const old = await issue(gateway, { rooms: [{ ...CHAT_GRANT, roomId: "lobby" }, CHAT_GRANT] });
  const { client, socket, renew } = await visit(gateway, old);
  await gateway.call(OWNER, "DELETE", "/chat");
  await client.next("room_deleted");
  await gateway.create(BOB, CHAT);
  expect(await client.refusal({ type: "join_room", roomId: "chat" })).toBe("ROOM_NOT_FOUND");
  expect(await socket.emitWithAck("dialogue:join", { roomId: "chat" })).toMatchObject({ code: "ROOM_NOT_FOUND" });
  const path = "/api/v1/rooms/chat/events";
  expect(await codeOf(gateway, old, "GET", path)).toBe("ROOM_NOT_FOUND");
  expect(await codeOf(gateway, old, "POST", path, { event: "message" })).toBe("ROOM_NOT_FOUND");
  expect((await gateway.request("GET", path, { token: old, headers: { accept: "text/event-stream" } })).status).toBe(404);
  expect((await gateway.call(old, "GET", "")).body["items"]).toMatchObject([{ id: "lobby" }]);
  await renew(await issue(gateway));
  await joinRoom(client, "chat");
  await renew(old);
  expect(await client.refusal({ type: "trigger", roomId: "chat", event: "message" })).toBe("ROOM_NOT_FOUND");
});

test("after a restart, tokens open the rooms that still exist, including tokens of 0.3.0 and those that preceded their room", async () => {
  const options = { predefinedRooms: { fixed: { name: "Fixed" } } };
  const before = await startRoomsGateway({ ...options, dataDir: await temporaryFolder() });
  const ids = ["chat", "fixed", "late", "replaced"];
  const rooms = ids.map((roomId) => ({ ...CHAT_GRANT, roomId }));
  for (const id of ["chat", "replaced"]) await before.create(OWNER, { ...CHAT, id });
  const token = await issue(before, { rooms });
  const { sign } = SignedTokens.prototype;
  vi.spyOn(SignedTokens.prototype, "sign").mockImplementationOnce(function (this: SignedTokens<object>, claims, seconds) {
    return sign.call(this, { ...claims, logs: undefined }, seconds);
  });
  const released = await issue(before, { rooms });
  await before.call(OWNER, "PATCH", "/chat", { name: "Renamed" });
  await before.call(OWNER, "DELETE", "/replaced");
  for (const id of ["late", "replaced"]) await before.create(OWNER, { ...CHAT, id });
  await before.close();
  const gateway = await startTestGateway({ ...options, withTokens: true, dataDir: before.dataDir });
  const codes = (each: string) => Promise.all(ids.map((id) => codeOf(gateway, each, "GET", `/api/v1/rooms/${id}/events`)));
  expect(await codes(token)).toEqual(["ok", "ok", "ok", "ROOM_NOT_FOUND"]);
  expect(await codes(released)).toEqual(["ok", "ok", "ok", "ok"]);
});

test("the events of a visitor count together on all transports", async () => {
  const { gateway, send } = await start();
  const token = await issue(gateway);
  const { socket } = await visit(gateway, token);
  const message = { roomId: "chat", event: "message" };
  const sent = await Promise.all(
    Array.from({ length: LIMITS.visitorEventsPerWindow }, () => socket.emitWithAck("dialogue:trigger", message)),
  );
  expect(sent.at(-1)).toMatchObject({ ok: true });
  expect((await gateway.call(token, "POST", "/chat/events", { event: "message" })).status).toBe(429);
  expect((await send("message", 1)).status).toBe(200);
});

test("a visitor is in a room with a limited number of connections", async () => {
  const { gateway } = await start();
  const token = await issue(gateway);
  const clients = await Promise.all(Array.from({ length: LIMITS.visitorConnections + 1 }, () => gateway.connect(token)));
  const replies = await Promise.all(clients.map((client) => client.ask({ type: "join_room", roomId: "chat" })));
  expect(replies.filter(({ type }) => type === "error")).toMatchObject([{ code: "RATE_LIMITED" }]);
});

test("a token grants no more than its issuer has, and no member can pose as a visitor", async () => {
  const gateway = await startRoomsGateway();
  const ask = (token: string, rooms: object[]) => codeOf(gateway, token, "POST", "/api/v1/room-tokens", { visitorId: "eve", rooms });
  const { key } = await newKey(gateway, ["room:read", "room:manage"]);
  expect([await ask(BOB, [CHAT_GRANT]), await ask(key, [CHAT_GRANT])]).toEqual(["FORBIDDEN", "FORBIDDEN"]);
  expect(await ask(key, [{ ...CHAT_GRANT, send: [] }])).toBe("ok");
  const large = Array.from({ length: 50 }, (_, index) => ({ ...CHAT_GRANT, roomId: String(index).padEnd(64, "x") }));
  for (const rooms of [[CHAT_GRANT, CHAT_GRANT], large]) expect(await ask(OWNER, rooms)).toBe("INVALID_MESSAGE");
  expect(await codeOf(gateway, "acme~visitor:eve")).toBe("AUTH_FAILED");
  expect(await gateway.owner.refusal({ type: "manage_members", action: "add", userId: "visitor:eve", role: "member" })).toBe(
    "INVALID_MESSAGE",
  );
});
