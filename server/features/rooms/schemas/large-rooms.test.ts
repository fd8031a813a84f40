import { expect, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { joinRoom, OWNER, startRoomsGateway, trigger } from "../testing/rooms-gateway.ts";
import { openSocket } from "../testing/socket-io-client.ts";
import { EventSchema } from "./event-schema.ts";

const FORM = { properties: Object.fromEntries(Array.from({ length: 100 }, (_, index) => [`p${index}`, { type: "string" }])) };

test("only a small schema with small data is checked on this thread", async () => {
  const list = { items: { type: "number" } };
  // The first small schema loads the compiler.
  expect(await new EventSchema("first", list).check([1])).toBeUndefined();
  expect(new EventSchema("small", list).check(["a"])).toEqual([{ path: ["0"], message: "must be number" }]);
  await expect(new EventSchema("large data", list).check([...Array(20_000).fill(0), "a"])).resolves.toMatchObject([{ path: ["20000"] }]);
  await expect(new EventSchema("large schema", FORM).check({ p1: "a" })).resolves.toBeUndefined();
});

test("a large schema is enforced, and its events keep their order among others", async () => {
  const gateway = await startRoomsGateway();
  await gateway.create(OWNER, { id: "forms", name: "Forms", events: [{ name: "form", schema: FORM }, { name: "note" }] });
  const invalid = await gateway.call(OWNER, "PATCH", "/forms", { events: [{ name: "form", schema: { ...FORM, type: "text" } }] });
  expect(invalid.body).toMatchObject({ code: "INVALID_MESSAGE", details: [{ path: "/body/events/0/schema" }] });
  const socket = openSocket(gateway.url, { auth: { token: OWNER } });
  await socket.emitWithAck("dialogue:join", { roomId: "forms" });
  const send = (event: string, p1: unknown) => socket.emitWithAck("dialogue:trigger", { roomId: "forms", event, data: { p1 } });
  const replies = await Promise.all([send("form", "a"), send("form", 1), send("note", 1)]);
  expect(replies).toMatchObject([{ seq: 1 }, { code: "VALIDATION_FAILED" }, { seq: 2 }]);
});

test("the history of all names together fits into one page", async () => {
  const gateway = await startRoomsGateway();
  const events = ["a", "b"].map((name) => ({ name, history: { enabled: true, limit: 100 } }));
  await gateway.create(OWNER, { id: "wide", name: "Wide", events });
  await joinRoom(gateway.owner, "wide", { events: [] });
  for (let index = 0; index < 70; index++) await trigger(gateway.owner, "wide", index % 2 ? "a" : "b", "x".repeat(65_000));
  const socket = openSocket(gateway.url, { auth: { token: OWNER } });
  await socket.emitWithAck("dialogue:join", { roomId: "wide" });
  const count = async (start: number) =>
    (await socket.emitWithAck("dialogue:getHistory", { roomId: "wide", start, end: 100 })).events.length;
  const fitting = Math.floor(LIMITS.eventsPageBytes / 65_100);
  expect([await count(0), await count(fitting)]).toEqual([fitting, 70 - fitting]);
});

test("a page ends early if its events have many values, and the next one continues", async () => {
  const gateway = await startRoomsGateway();
  await gateway.create(OWNER, { id: "dense", name: "Dense" });
  for (let count = 0; count < 4; count++) await gateway.call(OWNER, "POST", "/dense/events", { event: "a", data: Array(30_000).fill(0) });
  const first = await gateway.page(OWNER, "dense");
  const second = await gateway.page(OWNER, "dense", `?cursor=${first.nextCursor}`);
  expect([first, second].map(({ items }) => items.map(({ seq }) => seq).join())).toEqual(["1,2", "3,4"]);
  expect(second.nextCursor).toBeNull();
});
