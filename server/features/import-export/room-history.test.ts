import { expect, test } from "vitest";
import type { Permission, RoomEvent } from "../../../generated/gateway/types.ts";
import { DATA_BYTES } from "../../../packages/rooms/src/core/limits.ts";
import { AccessTenant } from "../../test/fixtures/access-tenant.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { archiveOf, entriesOf, lines } from "./testing/archives.ts";
import { TransferClient } from "./testing/transfer-client.ts";

const CHAT = { id: "chat", name: "Chat", events: [{ name: "message", history: { enabled: true, limit: 3 } }, { name: "typing" }] };

const eventOf = (seq: number, more: object = {}) => ({
  ...{ type: "room_event", roomId: "chat", seq, ts: 1000, event: "message", from: "bob", data: seq },
  ...more,
});
const chatWith = (...events: object[]) =>
  archiveOf({ "rooms.jsonl": lines({ ...CHAT, createdBy: "bob" }), "rooms/chat.jsonl": lines(...events) });

test("an archive has the history of a room and no other events, and the imported room continues behind it", async () => {
  const gateway = await useGateway({ withTokens: true });
  const [ada, gus] = [new TransferClient(gateway), new TransferClient(gateway, "globex~gus")];
  await ada.call("POST", "rooms", CHAT);
  for (const event of ["message", "message", "typing", "message", "message", "typing"]) {
    await ada.call("POST", "rooms/chat/events", { event, data: "Hello" });
  }
  const { archive } = await ada.export();
  const exported = String((await entriesOf(archive))["rooms/chat.jsonl"]);
  expect(exported.match(/(?<="seq":)\d+/g)).toEqual(["2", "4", "5"]);

  expect((await gus.import(archive, { dryRun: true })).problems).toEqual([]);
  expect(await gus.items("rooms")).toEqual([]);
  expect((await gus.import(archive)).problems).toEqual([]);
  expect((await gus.import(archive)).problems).toEqual([]);
  expect(lines(...(await gus.items("rooms/chat/events"))).trim()).toBe(exported.trim());
  expect(await gus.call("POST", "rooms/chat/events", { event: "message", data: "Hi" })).toMatchObject({ seq: 6 });
});

test("a bad event is named, and costs only itself", async () => {
  const ada = new TransferClient(await useGateway({ withTokens: true }));
  const text = (bytes: number) => ({ data: "x".repeat(bytes - 2) });
  const archive = await chatWith(
    eventOf(2),
    eventOf(2),
    eventOf(3, { roomId: "other" }),
    eventOf(4, { event: 'a"b' }),
    eventOf(5, text(DATA_BYTES + 1)),
    eventOf(6, text(DATA_BYTES)),
    eventOf(7, { ts: Date.now() + 86_400_000 }),
  );
  const { problems } = await ada.import(archive);
  expect(problems.map((problem) => problem.split(" ", 2).join(" "))).toEqual([2, 3, 4, 5].map((line) => `error rooms/chat.jsonl:${line}`));
  const events = await ada.items<RoomEvent>("rooms/chat/events");
  expect(events.map(({ seq, from }) => `${seq} ${from}`)).toEqual(["2 bob", "6 bob", "7 bob"]);
  expect(events.at(-1)?.ts).toBeLessThanOrEqual(Date.now());
});

test("a member imports no events in the name of others", async () => {
  const gateway = await useGateway({ withTokens: true });
  const owner = await gateway.connect("acme~ada");
  await owner.request({ type: "manage_members", action: "add", userId: "cy", role: "member" }, "member_list");
  const cy = new TransferClient(gateway, "acme~cy");
  expect((await cy.import(await chatWith(eventOf(1)))).problems).toEqual([]);
  expect(await cy.items("rooms/chat/events")).toMatchObject([{ seq: 1, from: "cy" }]);
});

test("an archive has rooms that were never used, and private ones of others only for those with room:manage", async () => {
  const tenant = await AccessTenant.open();
  await tenant.ok("ada", "POST rooms", CHAT);
  await tenant.ok("ada", "POST rooms", { ...CHAT, id: "closed", visibility: "private" });
  const exportedWithout = async (...lacking: Permission[]) => {
    await tenant.limitBob(...lacking);
    const { archive } = await new TransferClient(tenant.gateway, "acme~bob").export();
    return String((await entriesOf(archive))["rooms.jsonl"]).match(/(?<="id":")\w+/g);
  };
  expect(await exportedWithout()).toEqual(["chat", "closed"]);
  expect(await exportedWithout("room:manage")).toEqual(["chat"]);
});
