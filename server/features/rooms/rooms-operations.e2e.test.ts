import { expect, test } from "vitest";
import type { JournalEntry, RoomPage } from "../../../generated/gateway/types.ts";
import { ConcordanceCluster } from "../../test/fixtures/concordance-process.ts";
import { SseClient } from "../../test/fixtures/sse-client.ts";
import { BOB, CAROL, joinRoom, OWNER, roomEvents, startRoomsGateway, trigger, VIEWER } from "./testing/rooms-gateway.ts";

const predefinedRooms = { lobby: { name: "Lobby" } };

test("a room is created, changed live and deleted by those who may, and the journal records it", async () => {
  const gateway = await startRoomsGateway({ predefinedRooms });
  const { call } = gateway;
  const room = { id: "game", name: "Game", description: "Chess", maxSize: 4 };
  expect((await call(VIEWER, "POST", "", room)).status).toBe(403);
  expect((await call(BOB, "POST", "", { ...room, createdBy: "ada" })).status).toBe(400);
  const created = await call(BOB, "POST", "", room, { "idempotency-key": "k" });
  expect(created).toMatchObject({ status: 201, body: { ...room, events: [{ name: "*" }], createdBy: "bob", predefined: false } });
  expect((await call(BOB, "POST", "", room, { "idempotency-key": "k" })).body).toEqual(created.body);
  for (const id of ["game", "lobby"]) expect((await call(CAROL, "POST", "", { ...room, id })).body["code"]).toBe("ROOM_EXISTS");
  const carol = await gateway.connect(CAROL);
  const { epoch } = await joinRoom(carol, "game");
  await trigger(carol, "game", "anything");
  const patch = { description: null, events: [{ name: "move", schema: { type: "string" } }] };
  for (const [token, path] of [
    [CAROL, "/game"],
    [OWNER, "/lobby"],
  ] as const) {
    expect((await call(token, "PATCH", path, patch)).body["code"]).toBe("FORBIDDEN");
    expect((await call(token, "DELETE", path)).body["code"]).toBe("FORBIDDEN");
  }
  const ifMatch = { "if-match": created.headers.get("etag") ?? "" };
  const changed = await call(BOB, "PATCH", "/game", patch, ifMatch);
  expect(changed.body).toMatchObject({ name: "Game", maxSize: 4, events: patch.events, createdBy: "bob" });
  expect(changed.body).not.toHaveProperty("description");
  expect((await call(BOB, "DELETE", "/game", undefined, ifMatch)).body["code"]).toBe("VERSION_CONFLICT");
  expect(await carol.refusal({ type: "trigger", roomId: "game", event: "anything" })).toBe("EVENT_NOT_ALLOWED");
  expect(await carol.refusal({ type: "trigger", roomId: "game", event: "move", data: 1 })).toBe("VALIDATION_FAILED");
  const first = (await call(VIEWER, "GET", "?limit=1")).body as unknown as RoomPage;
  expect(first.items).toMatchObject([{ id: "game", size: 1, eventNames: ["move"] }]);
  expect((await call(VIEWER, "GET", `?cursor=${first.nextCursor}`)).body).toMatchObject({ items: [{ id: "lobby" }], nextCursor: null });
  expect((await call(VIEWER, "GET", "/game/participants")).body).toEqual({ items: [{ userId: "carol" }], nextCursor: null, size: 1 });
  expect((await call(OWNER, "DELETE", "/game")).status).toBe(204);
  await carol.next("room_deleted");
  await gateway.create(CAROL, room);
  expect(await joinRoom(carol, "game", { afterSeq: 1, epoch })).toMatchObject({ resume: "reset", lastSeq: 0 });
  const entries = async () => {
    const { items } = (await (await gateway.request("GET", "/api/v1/journal?type=room.", { token: OWNER })).json()) as {
      items: JournalEntry[];
    };
    return items.map(({ type, subject, actor }) => `${type} ${subject} ${actor}`).sort();
  };
  const expected = [
    "changed rooms/game user:bob",
    "changed rooms/game user:bob",
    "changed rooms/game user:carol",
    "deleted rooms/game user:ada",
  ];
  await expect.poll(entries).toEqual(expected.map((entry) => `room.${entry}`));
});

test("a private room exists only for those who are invited", async () => {
  const gateway = await startRoomsGateway();
  const { call } = gateway;
  const carol = await gateway.connect(CAROL);
  const requests = [["GET"], ["PATCH", "", {}], ["DELETE"], ["GET", "/events"], ["POST", "/events", { event: "a" }]] as const;
  const answers = async () => {
    const all = [...requests, ["GET", "/participants"], ["PUT", "/members/carol"], ["DELETE", "/members/carol"]] as const;
    return Promise.all(all.map(async ([method, path = "", body]) => (await call(CAROL, method, `/plans${path}`, body)).body["detail"]));
  };
  const ofNone = await answers();
  await gateway.create(BOB, { id: "plans", name: "Plans", visibility: "private" });
  expect(await answers()).toEqual(ofNone);
  expect((await call(CAROL, "GET", "")).body["items"]).toEqual([]);
  expect((await call(BOB, "PUT", "/plans/members/nobody")).body["code"]).toBe("MEMBER_NOT_FOUND");
  for (const userId of ["carol", "carol", "vic"]) await call(BOB, "PUT", `/plans/members/${userId}`);
  expect((await gateway.page(CAROL, "inbox:carol")).items).toMatchObject([
    { event: "room.invited", from: "bob", data: { roomId: "plans", name: "Plans" } },
  ]);
  await joinRoom(carol, "plans");
  expect((await call(CAROL, "DELETE", "/plans/members/vic")).status).toBe(403);
  expect((await call(VIEWER, "DELETE", "/plans/members/vic")).status).toBe(204);
  expect((await call(BOB, "DELETE", "/plans/members/carol")).status).toBe(204);
  await carol.next("room_deleted");
  await call(BOB, "POST", "/plans/events", { event: "secret" });
  expect(await roomEvents(carol)).toEqual([]);
  expect((await call(OWNER, "GET", "/plans")).body["members"]).toEqual([]);
});

test("an invalid definition names its field, and creates nothing", async () => {
  const gateway = await startRoomsGateway();
  const agent = { agentType: "echo", events: ["a"], answerEvent: "a" };
  const withSchema = (schema: object) => [{ events: [{ name: "a", schema }] }, "/events/0/schema"] as const;
  const cases = [
    [{ id: ".." }, "/id"],
    [{ events: [{ name: "a" }, { name: "a" }] }, "/events/1/name"],
    withSchema({ type: "text" }),
    withSchema({ pattern: "^a+$" }),
    withSchema({ $ref: "#" }),
    withSchema({ $async: true, type: "string" }),
    [{ events: [{ name: "b" }], agents: [{ ...agent, events: ["b"] }] }, "/agents/0/answerEvent"],
    [{ agents: [agent, agent] }, "/agents/1/agentType"],
  ] as const;
  for (const [fields, path] of cases) {
    const { body } = await gateway.call(BOB, "POST", "", { id: "a", name: "A", ...fields });
    expect(body, JSON.stringify(fields)).toMatchObject({ code: "INVALID_MESSAGE", details: [{ path: `/body${path}` }] });
  }
  const unknown = await gateway.call(BOB, "POST", "", { id: "a", name: "A", agents: [{ ...agent, agentType: "nobody" }] });
  expect(unknown.body["code"]).toBe("AGENT_NOT_FOUND");
  expect((await gateway.call(OWNER, "GET", "")).body["items"]).toEqual([]);
});

test("events are read in pages in both orders, and as a stream that resumes", async () => {
  const gateway = await startRoomsGateway({ predefinedRooms });
  const send = (event: string, headers = {}) => gateway.call(BOB, "POST", "/lobby/events", { event }, headers);
  for (const event of ["a", "b", "a", "c"]) await send(event);
  for (const _ of [1, 2]) expect((await send("a", { "idempotency-key": "k" })).body["seq"]).toBe(5);
  const pages = async (query: string) => {
    const seqs: number[][] = [];
    for (let cursor: string | null = ""; cursor !== null;) {
      const { items, nextCursor } = await gateway.page(VIEWER, "lobby", `?limit=2&${query}${cursor && `&cursor=${cursor}`}`);
      seqs.push(items.map(({ seq }) => seq));
      cursor = nextCursor;
    }
    return seqs;
  };
  expect(await pages("")).toEqual([[1, 2], [3, 4], [5]]);
  expect(await pages("event=a")).toEqual([[1, 3], [5]]);
  expect(await pages("event=b,c")).toEqual([[2, 4]]);
  expect(await pages("order=newest&afterSeq=2")).toEqual([[5, 4], [3]]);
  expect(await pages("afterSeq=4&epoch=another")).toEqual(await pages(""));
  const headers = { authorization: `Bearer ${VIEWER}`, "last-event-id": "1" };
  const stream = await SseClient.open(`${gateway.url}/api/v1/rooms/lobby/events?event=a`, headers);
  await stream.next("room_synced");
  await send("a");
  await stream.next("room_event", ({ id }) => id === "6");
  await gateway.close();
  await stream.ended;
  const received = stream.heard.filter(({ type }) => type !== "room_presence").map(({ type, id }) => id || type);
  expect(received).toEqual(["room_joined", "3", "5", "room_synced", "6", "server_shutdown"]);
});

test("two gateways with one store see the same definitions, and their clients feel each change", async () => {
  const { addresses } = await ConcordanceCluster.start(1);
  const config = { concordance: { addresses, apiKey: "dev" } };
  const [one, other] = await Promise.all([startRoomsGateway({ config }), startRoomsGateway({ config })]);
  const room = { id: "shared", name: "Shared" };
  const racing = await Promise.all([one, other].map(({ call }) => call(BOB, "POST", "", room)));
  expect(racing.map(({ status }) => status).sort()).toEqual([201, 409]);
  await Promise.all([one.call(BOB, "PATCH", "/shared", { maxSize: 3 }), other.call(BOB, "PATCH", "/shared", { name: "Both" })]);
  for (const { call } of [one, other]) {
    await expect.poll(async () => (await call(BOB, "GET", "/shared")).body).toMatchObject({ maxSize: 3, name: "Both" });
  }
  const carol = await other.connect(CAROL);
  await joinRoom(carol, "shared");
  const stream = await SseClient.open(`${other.url}/api/v1/rooms/shared/events`, { authorization: `Bearer ${BOB}` });
  await stream.next("room_synced");
  await one.call(BOB, "PATCH", "/shared", { visibility: "private" });
  await carol.next("room_deleted");
  await one.call(BOB, "DELETE", "/shared");
  await stream.next("room_deleted");
  await stream.ended;
  expect((await other.call(BOB, "GET", "/shared")).status).toBe(404);
});
