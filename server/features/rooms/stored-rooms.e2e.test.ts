import { expect, onTestFinished, test } from "vitest";
import { ConcordanceClient } from "#concordance-client";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { ConcordanceCluster } from "../../test/fixtures/concordance-process.ts";
import { roomsNamespace } from "../settings/namespaces.ts";
import { BOB, CAROL, joinRoom, startRoomsGateway, trigger } from "./testing/rooms-gateway.ts";

const namespace = roomsNamespace("acme");

async function startStore() {
  const cluster = await ConcordanceCluster.start(1);
  const concordance = { addresses: cluster.addresses, apiKey: "dev" };
  const store = new ConcordanceClient(concordance);
  onTestFinished(() => store.close());
  return { node: await cluster.leader(), store, config: { concordance } };
}

test("rooms follow what other programs write, ignore invalid entries, and keep working without the store", async () => {
  const { node, store, config } = await startStore();
  const gateway = await startRoomsGateway({ config });
  await gateway.create(BOB, { id: "chat", name: "Chat" });
  await joinRoom(gateway.owner, "chat");
  await store.set(namespace, "chat", { name: 7 });
  await store.set(namespace, "Not an ID", { name: "Invalid" });
  await store.set(namespace, "news", { name: "News" });
  const listed = async () => (await gateway.call(BOB, "GET", "")).body["items"];
  await expect.poll(listed).toMatchObject([{ name: "Chat" }, { name: "News" }]);
  await node.end("SIGKILL");
  expect(await trigger(gateway.owner, "chat", "message")).toMatchObject({ seq: 1 });
  await joinRoom(gateway.owner, "news");
});

test("a user creates a limited number of rooms in an hour, and a tenant has a limited number", async () => {
  const { store, config } = await startStore();
  const roomsPerHour = 3;
  const operations = Array.from({ length: LIMITS.rooms - roomsPerHour - 1 }, (_, index) => {
    return { op: "set", namespace, key: `old-${index}`, value: { name: "Old" } } as const;
  });
  while (operations.length > 0) await store.batch(operations.splice(0, 100));
  const gateway = await startRoomsGateway({ config: { ...config, roomsPerHour } });
  for (let index = 0; index < roomsPerHour; index++) await gateway.create(BOB, { id: `new-${index}`, name: "New" });
  const room = { id: "last", name: "Last" };
  expect((await gateway.call(BOB, "POST", "", room)).body).toMatchObject({ code: "RATE_LIMITED", retryAfterMs: expect.any(Number) });
  await gateway.create(CAROL, room);
  expect((await gateway.call(CAROL, "POST", "", { ...room, id: "beyond" })).body["code"]).toBe("CONFLICT");
});
