import { expect, test } from "vitest";
import type { Member } from "../../core/request/membership.ts";
import { memberWithout, outcomeOf, pass, stub } from "../../core/request/testing/access-checks.ts";
import { AccessTenant, type ApiRequest } from "../../test/fixtures/access-tenant.ts";
import { answerJob } from "./agents/answer-job.ts";
import { NO_EVENTS } from "./agents/backlog.ts";
import { RoomChanges } from "./room-changes.ts";
import { RoomTransfer } from "./room-transfer.ts";
import { nextEvent, openSocket } from "./testing/socket-io-client.ts";

const ACTING = ["session:create", "session:write"] as const;
const AGENT = { agentType: "echo", events: ["message"], answerEvent: "message" };
const ROOM = { id: "chat", name: "Chat", events: [{ name: "message" }] };

test("changing the room of another user needs room:manage, and leaving it does not", async () => {
  const tenant = await AccessTenant.open();
  await tenant.ok("eve", "POST rooms", { ...ROOM, members: ["ada", "bob"] });
  await tenant.limitBob("room:create", "room:manage");
  await tenant.ok("bob", "DELETE rooms/chat/members/bob");
  await tenant.expectNeeds(["room:create", "room:manage"], ["DELETE rooms/chat/members/ada"], "rooms/chat");
  const requests: ApiRequest[] = [["PUT rooms/chat/members/ada"], ["PATCH rooms/chat", { name: "Talk" }], ["DELETE rooms/chat"]];
  for (const request of requests) await tenant.expectNeeds(["room:manage"], request, "rooms/chat");
});

test("giving a room agents needs the permissions of their sessions, and keeping or removing them does not", async () => {
  const tenant = await AccessTenant.open();
  await tenant.expectNeeds(ACTING, ["POST rooms", { ...ROOM, agents: [AGENT] }], "rooms");
  await tenant.expectNeeds(ACTING, ["PATCH rooms/chat", { agents: [{ ...AGENT, instructions: "Be brief." }] }], "rooms/chat");
  await tenant.limitBob(...ACTING);
  for (const body of [{ name: "Talk" }, { agents: [] }]) await tenant.ok("bob", "PATCH rooms/chat", body);
});

test.each(["update", "delete"] as const)("nobody changes a predefined room: %s", async (name) => {
  const change = (definition: object) => {
    const tenant = { rooms: { get: () => ({ definition }), find: () => undefined }, stored: { update: pass, delete: pass } };
    const changes = new RoomChanges(stub(tenant), memberWithout(), stub({}));
    return outcomeOf(() => (name === "update" ? changes.update("chat", {}, {}) : changes.delete("chat", {})));
  };
  expect([await change({}), await change({ createdBy: "bob" })]).toEqual([expect.stringMatching(/^FORBIDDEN: .*predefined/), "passed"]);
});

test("a reserved event needs room:manage, or room:create in the sender's own room", async () => {
  const tenant = await AccessTenant.open();
  const events = [{ name: "message" }, { name: "*", backendOnly: true }];
  for (const id of ["bob", "eve"]) await tenant.ok(id, "POST rooms", { ...ROOM, id, events });
  const status = (id: string): ApiRequest => [`POST rooms/${id}/events`, { event: "status", data: "refunded" }];
  await tenant.ok("bob", ...status("eve"));
  const { token } = await tenant.ok("ada", "POST room-tokens", { visitorId: "eve", rooms: [{ roomId: "eve", send: ["*"], receive: [] }] });
  const forged = await tenant.gateway.request("POST", "/api/v1/rooms/eve/events", { token, body: { event: "status" } });
  expect(await forged.json()).toMatchObject({ code: "FORBIDDEN", detail: expect.stringContaining("reserved") });
  await tenant.limitBob("room:manage");
  await tenant.ok("bob", ...status("bob"));
  await tenant.expectDenied("bob", status("eve"), "reserved for the backend", "rooms/eve/events");
  await tenant.limitBob("room:manage", "room:create");
  await tenant.expectDenied("bob", status("bob"), "reserved for the backend", "rooms/bob/events");
  const socket = openSocket(tenant.gateway.url, { auth: { token: "acme~bob" }, transports: ["websocket"] });
  await socket.emitWithAck("dialogue:join", { roomId: "eve" });
  const send = (event: string) => socket.emitWithAck("dialogue:trigger", { roomId: "eve", event });
  expect([await send("status"), await send("message")]).toMatchObject([{ code: "PERMISSION_DENIED" }, { seq: 2 }]);
});

test("only its owner reads an inbox", async () => {
  const tenant = await AccessTenant.open();
  await tenant.ok("ada", "POST rooms/inbox:eve/events", { event: "note", data: "Hello" });
  expect((await tenant.call("ada", "GET rooms/inbox:eve/events")).body).toMatchObject({ code: "JOIN_DENIED" });
  expect(await tenant.ok("eve", "GET rooms/inbox:eve/events")).toMatchObject({ items: [{ data: "Hello" }] });
});

test("a client of Socket.IO needs room:read or room:write to connect", async () => {
  const tenant = await AccessTenant.open();
  const connect = () => openSocket(tenant.gateway.url, { auth: { token: "acme~bob" }, transports: ["websocket"] });
  await tenant.limitBob("room:read", "room:write");
  expect(await nextEvent(connect(), "connect_error")).toMatchObject({ data: { code: "PERMISSION_DENIED" } });
  await tenant.limitBob("room:read");
  const socket = connect();
  await nextEvent(socket, "connect");
  expect(await socket.emitWithAck("dialogue:listRooms")).toMatchObject({ code: "PERMISSION_DENIED" });
});

/** Runs the job of an agent whose last turn was for a user. Returns the sessions and privacy of its turns, and its last statements as text. */
async function answer(owner: Member | null, lastUserId = "bob", resource: object = ROOM) {
  const sessions: unknown[] = [];
  const privacy: boolean[] = [];
  const { signal } = new AbortController();
  const turn = { jobId: "job", events: { ...NO_EVENTS, lines: ['{"from":"carol"}'] } };
  const job = answerJob(
    stub({
      store: { change: async () => undefined, read: async () => ({ turn, session: { id: "last", userId: lastUserId } }) },
      agents: {
        whileSeated: (_tenantId: string, _key: unknown, run: (removed: AbortSignal) => unknown) => run(signal),
        find: async () => ({ resource, agent: AGENT }),
      },
      turns: {
        run: async ({ sessionId, isPrivate }: { sessionId: unknown; isPrivate: boolean }) => {
          sessions.push(sessionId);
          privacy.push(isPrivate);
          return { outcome: "stopped" };
        },
      },
      members: { current: async () => owner, list: async () => [{ user_id: "bob", role: "owner" }] },
      now: Date.now,
    }),
  );
  return { sessions, privacy, end: JSON.stringify(await job.run(stub({}), stub({ job: { id: "job" }, signal }))) };
}

test("an agent works only while the user who has added it may, and not in the session of another user", async () => {
  for (const owner of [null, memberWithout("room:write"), memberWithout("session:write")]) {
    expect(await answer(owner)).toMatchObject({ sessions: [], end: expect.stringContaining("FORBIDDEN") });
  }
  expect((await answer(memberWithout())).sessions).toEqual(["last"]);
  expect((await answer(memberWithout(), "eve")).sessions).toEqual([null]);
});

test("the agent of a private room works in a private session, and for an outsider only with room:manage", async () => {
  const closed = { ...ROOM, visibility: "private", createdBy: "ada", members: [] };
  expect((await answer(memberWithout())).privacy).toEqual([false]);
  expect((await answer(memberWithout(), "bob", closed)).privacy).toEqual([true]);
  expect((await answer(memberWithout("room:manage"), "bob", closed)).privacy).toEqual([]);
});

test("an export lists rooms only for a member with room:read", async () => {
  const rooms = { list: () => [{ id: "chat", definition: { createdBy: "bob" }, admits: () => true }] };
  const use = (_tenantId: string, run: (tenant: object) => unknown) => run({ rooms });
  const transfer = new RoomTransfer(stub({ serve: () => undefined }), stub({ use }));
  expect(await transfer.list(memberWithout("room:read"))).toEqual({ visible: [], hidden: 1 });
  expect(await transfer.list(memberWithout())).toMatchObject({ visible: [{ id: "chat" }], hidden: 0 });
});
