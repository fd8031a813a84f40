import { expect, test } from "vitest";
import { MAX_ATTEMPTS } from "../../core/jobs/retries.ts";
import { type StoredDelivery, storeOutcome } from "./delivery-store.ts";
import { FAILURES_BEFORE_REST } from "./endpoint-health.ts";
import { accept, answerWith, Endpoint, type ReceivedDelivery } from "./testing/endpoint.ts";
import { openTestWebhooks } from "./testing/test-webhooks.ts";

const idOf = ({ headers }: ReceivedDelivery) => headers["webhook-id"];
const subjectOf = ({ body }: ReceivedDelivery) => (JSON.parse(body) as { subject: string }).subject.slice("sessions/".length);
const states = (deliveries: readonly StoredDelivery[]) => deliveries.map(({ state }) => state);

test("a failed delivery is sent again with the same ID, and the later ones of its subject wait for it", async () => {
  const endpoint = await Endpoint.start();
  const { create, write, skipWaits, list } = await openTestWebhooks();
  const id = await create(endpoint.url);
  endpoint.answer = (response, request) => (subjectOf(request) === "a" ? answerWith(500) : accept)(response, request);
  await write("a", "a", "b", "a");
  await expect.poll(async () => states(await list(id))).toEqual(["pending", "pending", "succeeded", "pending"]);
  await expect.poll(async () => (await list(id))[0]?.attempts).toMatchObject([{ status: 500, error: expect.any(String) }]);
  expect(endpoint.received.map(subjectOf).sort()).toEqual(["a", "b"]);
  endpoint.answer = accept;
  await skipWaits();
  await expect.poll(async () => states(await list(id))).toEqual(Array(4).fill("succeeded"));
  const [first, second, , last] = (await list(id)).map(({ entry }) => entry.id);
  expect(endpoint.received.filter((request) => subjectOf(request) === "a").map(idOf)).toEqual([first, first, second, last]);
});

test("an endpoint that hangs holds up no other, and whatever an endpoint answers is kept", async () => {
  const [hanging, other] = [await Endpoint.start(), await Endpoint.start()];
  hanging.answer = () => undefined;
  const answer = '\0 "quoted" \\ ü 😀 \ufffd';
  other.answer = answerWith(200, {}, answer);
  const { create, write, list } = await openTestWebhooks();
  const [stuck, working] = [await create(hanging.url), await create(other.url)];
  const sessions = Array.from({ length: 50 }, (_, index) => `s${index}`);
  await write(...sessions);
  await expect.poll(async () => new Set(states(await list(working)))).toEqual(new Set(["succeeded"]));
  expect((await list(working))[0]?.attempts).toMatchObject([{ status: 200, response: answer }]);
  expect(new Set(states(await list(stuck)))).toEqual(new Set(["pending"]));
  expect(hanging.received.length).toBeLessThanOrEqual(10);
});

test("a delivery that was accepted stays so, although an attempt that began before fails", async () => {
  const endpoint = await Endpoint.start();
  const { create, write, list, storage } = await openTestWebhooks();
  const id = await create(endpoint.url);
  const failing = Promise.withResolvers<void>();
  endpoint.answer = (response) => void failing.promise.then(() => response.writeHead(500).end());
  await write("a");
  await endpoint.receive(1);
  const [{ id: deliveryId = "" } = {}] = await list(id);
  await storage.transact({ kind: "registry", tenantId: "acme" }, [storeOutcome(deliveryId, { state: "succeeded" })]);
  failing.resolve();
  await expect.poll(async () => (await list(id))[0]?.attempts).toMatchObject([{ status: 500 }]);
  expect(await list(id)).toMatchObject([{ state: "succeeded", nextAttemptAt: null }]);
});

test("after ten failures a delivery has failed, and the next one of its subject is sent", async () => {
  const endpoint = await Endpoint.start();
  const { create, write, skipWaits, list, storage } = await openTestWebhooks();
  const id = await create(endpoint.url);
  endpoint.answer = answerWith(503);
  await write("a");
  for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
    await expect.poll(async () => (await list(id))[0]?.failures).toBe(attempt);
    // Three days without a success would disable the webhook.
    await storage.transact({ kind: "registry", tenantId: "acme" }, [{ sql: "UPDATE webhooks SET failing_since = NULL", params: [] }]);
    await skipWaits();
  }
  expect(await list(id)).toMatchObject([{ state: "failed", nextAttemptAt: null }]);
  endpoint.answer = accept;
  await write("a");
  await expect.poll(async () => states(await list(id))).toEqual(["failed", "succeeded"]);
  expect(endpoint.received).toHaveLength(MAX_ATTEMPTS + 1);
});

test("an endpoint that is down gets one request after each cooldown, and everything that waits once it works", async () => {
  const endpoint = await Endpoint.start();
  const { create, write, skipWaits, list, webhooks, jobs } = await openTestWebhooks();
  const id = await create(endpoint.url);
  endpoint.answer = answerWith(500);
  const sessions = Array.from({ length: 20 }, (_, index) => `s${index}`);
  await write(...sessions);
  await expect.poll(async () => (await webhooks.read("acme", id))?.cooldownUntil).not.toBeNull();
  await expect.poll(async () => (await jobs()).some(({ state }) => state === "running")).toBe(false);
  const before = endpoint.received.length;
  expect(before).toBeLessThanOrEqual(FAILURES_BEFORE_REST + 10);
  await skipWaits();
  await endpoint.receive(before + 1);
  await expect.poll(async () => (await webhooks.read("acme", id))?.failures).toBe(FAILURES_BEFORE_REST + 1);
  expect(endpoint.received).toHaveLength(before + 1);
  endpoint.answer = accept;
  await skipWaits();
  await expect.poll(async () => new Set(states(await list(id)))).toEqual(new Set(["succeeded"]));
  expect(await webhooks.read("acme", id)).toMatchObject({ failures: 0, failingSince: null, cooldownUntil: null });
});

test.each(["gone", "failing"])("a webhook whose endpoint is %s is disabled, and its owner learns it", async (reason) => {
  const endpoint = await Endpoint.start();
  const { create, write, list, webhooks, storage, clock, skipWaits } = await openTestWebhooks();
  const id = await create(endpoint.url);
  endpoint.answer = answerWith(reason === "gone" ? 410 : 500);
  await write("a", "a", "b");
  if (reason === "failing") {
    await expect.poll(async () => (await webhooks.read("acme", id))?.failingSince).not.toBeNull();
    clock.ahead += 2 * 86_400_000;
    await skipWaits();
  }
  await expect.poll(async () => states(await list(id))).toEqual(["cancelled", "cancelled", "cancelled"]);
  expect(await webhooks.read("acme", id)).toMatchObject({ isEnabled: false, disabledReason: reason });
  const entries = await storage.query(
    { kind: "registry", tenantId: "acme" },
    "SELECT data FROM journal WHERE type = 'webhook.disabled'",
    [],
  );
  expect(entries).toEqual([{ data: JSON.stringify({ reason, owner: "ada" }) }]);
  await expect.poll(() => storage.query({ kind: "registry", tenantId: "acme" }, "SELECT id FROM jobs", [])).toEqual([]);
});
