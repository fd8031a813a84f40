import { Webhook as Verifier } from "standardwebhooks";
import { expect, test } from "vitest";
import type { JournalEntry, WebhookDelivery, WebhookDeliveryPage, WebhookWithSecret } from "../../../generated/gateway/types.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import type { TestGateway } from "../../test/fixtures/test-gateway.ts";
import { accept, answerWith, Endpoint, type ReceivedDelivery } from "./testing/endpoint.ts";

const WEBHOOKS = "/api/v1/webhooks";

const start = (now?: () => number) =>
  useGateway({ withTokens: true, config: { webhookNetworks: ["127.0.0.1"] }, ...(now === undefined ? {} : { now }) });

async function call<Body = Record<string, unknown>>(
  gateway: TestGateway,
  method: string,
  path: string,
  body?: unknown,
  token = "acme~ada",
) {
  const response = await gateway.request(method, path, { token, ...(body === undefined ? {} : { body }) });
  const text = await response.text();
  return { status: response.status, headers: response.headers, body: (text === "" ? {} : JSON.parse(text)) as Body };
}

async function create(gateway: TestGateway, url: string, types = ["session."]): Promise<WebhookWithSecret> {
  const { status, body } = await call<WebhookWithSecret>(gateway, "POST", WEBHOOKS, { url, types });
  expect(status).toBe(201);
  return body;
}

/** Creates a session, which writes an entry `session.created`. */
async function createSession(gateway: TestGateway): Promise<string> {
  return String((await call(gateway, "POST", "/api/v1/sessions", { agentType: "echo" })).body["id"]);
}

/** Verifies a delivery as receivers do. */
function verified(secret: string, { headers, body }: ReceivedDelivery): JournalEntry {
  return new Verifier(secret).verify(body, headers as Record<string, string>) as JournalEntry;
}

async function deliveriesOf(gateway: TestGateway, id: string, query = ""): Promise<WebhookDelivery[]> {
  return (await call<WebhookDeliveryPage>(gateway, "GET", `${WEBHOOKS}/${id}/deliveries${query}`)).body.items;
}

test("an endpoint receives the entries that it asked for, signed, and no others", async () => {
  const gateway = await start();
  const endpoint = await Endpoint.start();
  const webhook = await create(gateway, endpoint.url, ["session.created", "api_key."]);
  const sessionId = await createSession(gateway);
  await call(gateway, "PATCH", `/api/v1/sessions/${sessionId}`, { name: "renamed" });
  await call(gateway, "POST", "/api/v1/api-keys", { name: "CI", permissions: ["session:read"] });
  // Deliveries about different resources can overtake each other.
  const sequence = (delivery: ReceivedDelivery) => Number(verified(webhook.secret, delivery).sequence);
  const received = (await endpoint.receive(2)).toSorted((one, other) => sequence(one) - sequence(other));
  const entries = received.map((delivery) => verified(webhook.secret, delivery));
  expect(entries.map(({ type }) => type)).toEqual(["session.created", "api_key.created"]);
  expect(entries[0]).toMatchObject({
    specversion: "1.0",
    source: `/tenants/${gateway.tenantId("acme")}`,
    subject: `sessions/${sessionId}`,
    actor: "user:ada",
  });
  expect(entries[0]).not.toHaveProperty("address");
  expect(received[0]?.headers).toMatchObject({
    "content-type": "application/cloudevents+json; charset=utf-8",
    "webhook-id": entries[0]?.id,
  });
  await expect.poll(() => deliveriesOf(gateway, webhook.id)).toMatchObject([{ state: "succeeded" }, { state: "succeeded" }]);
  expect((await deliveriesOf(gateway, webhook.id)).map(({ entryId }) => entryId)).toEqual(entries.map(({ id }) => id).reverse());
});

test("for 24 hours after a rotation, an endpoint accepts deliveries with either secret", async () => {
  let now = Date.now();
  const gateway = await start(() => now);
  const endpoint = await Endpoint.start();
  const { id, secret: previous } = await create(gateway, endpoint.url);
  const { body: rotated } = await call<WebhookWithSecret>(gateway, "POST", `${WEBHOOKS}/${id}/rotate-secret`);
  expect(rotated).toMatchObject({ id, previousSecretExpiresAt: new Date(now + 86_400_000).toISOString() });
  const test = async () => {
    await call(gateway, "POST", `${WEBHOOKS}/${id}/test`);
    return endpoint.received.at(-1) as ReceivedDelivery;
  };
  const during = await test();
  for (const secret of [previous, rotated.secret]) expect(verified(secret, during).type).toBe("webhook.tested");
  now += 86_399_999;
  expect(String((await test()).headers["webhook-signature"]).split(" ")).toHaveLength(2);
  now++;
  const after = await test();
  // The verifier compares the time with that of this machine.
  const signatures = String(after.headers["webhook-signature"]).split(" ");
  expect(signatures).toHaveLength(1);
  const time = new Date(Number(after.headers["webhook-timestamp"]) * 1000);
  expect(new Verifier(rotated.secret).sign(String(after.headers["webhook-id"]), time, after.body)).toBe(signatures[0]);
});

test("a test returns how the endpoint has answered, and is sent to no other webhook", async () => {
  const gateway = await start();
  const [endpoint, other] = [await Endpoint.start(), await Endpoint.start()];
  const { id } = await create(gateway, endpoint.url);
  await create(gateway, other.url, ["webhook."]);
  const test = () => call<WebhookDelivery>(gateway, "POST", `${WEBHOOKS}/${id}/test`);
  expect((await test()).body).toMatchObject({ type: "webhook.tested", state: "succeeded", attempts: [{ status: 204 }] });
  endpoint.answer = answerWith(404, {}, "no such page");
  const { status, body } = await test();
  expect(status).toBe(200);
  const attempt = { status: 404, error: "The endpoint answers with status 404.", response: "no such page" };
  expect(body).toMatchObject({ state: "failed", attempts: [attempt] });
  await create(gateway, other.url);
  const [received] = await other.receive(1);
  expect((JSON.parse(String(received?.body)) as JournalEntry).type).toBe("webhook.created");
  expect(await deliveriesOf(gateway, id, "?state=failed")).toMatchObject([{ id: body.id }]);
});

test("a delivery that is sent again by hand frees the later ones of its subject", async () => {
  const gateway = await start();
  const endpoint = await Endpoint.start();
  const { id } = await create(gateway, endpoint.url);
  endpoint.answer = answerWith(500);
  const sessionId = await createSession(gateway);
  await call(gateway, "PATCH", `/api/v1/sessions/${sessionId}`, { name: "renamed" });
  await expect.poll(async () => (await deliveriesOf(gateway, id)).map(({ attempts }) => attempts.length)).toEqual([0, 1]);
  const [, first] = await deliveriesOf(gateway, id);
  const redeliver = () => call<WebhookDelivery>(gateway, "POST", `${WEBHOOKS}/${id}/deliveries/${first?.id}/redeliver`);
  expect((await redeliver()).body).toMatchObject({ state: "pending", nextAttemptAt: expect.any(String), attempts: [{}, { status: 500 }] });
  endpoint.answer = accept;
  expect((await redeliver()).body).toMatchObject({ state: "succeeded", attempts: [{}, {}, { status: 204 }] });
  await expect.poll(async () => (await deliveriesOf(gateway, id)).map(({ state }) => state)).toEqual(["succeeded", "succeeded"]);
  expect((await redeliver()).body.attempts).toHaveLength(4);
  expect(new Set(endpoint.received.map(({ headers }) => headers["webhook-id"])).size).toBe(2);
});

test("what has failed at a wrong URL is sent to the right one at once", async () => {
  const gateway = await start();
  const [wrong, right] = [await Endpoint.start(), await Endpoint.start()];
  wrong.answer = answerWith(404);
  const { id } = await create(gateway, wrong.url);
  await createSession(gateway);
  await expect.poll(async () => (await deliveriesOf(gateway, id))[0]?.attempts).toMatchObject([{ status: 404 }]);
  expect((await call(gateway, "GET", `${WEBHOOKS}/${id}`)).body).toHaveProperty("failingSince");
  expect((await call(gateway, "PATCH", `${WEBHOOKS}/${id}`, { url: right.url })).body).not.toHaveProperty("failingSince");
  await right.receive(1);
  await expect.poll(() => deliveriesOf(gateway, id)).toMatchObject([{ state: "succeeded", attempts: [{}, { status: 204 }] }]);
});

test("a disabled webhook receives nothing, and later only new entries", async () => {
  const gateway = await start();
  const endpoint = await Endpoint.start();
  const { id } = await create(gateway, endpoint.url);
  const patch = (body: object, headers = {}) => gateway.request("PATCH", `${WEBHOOKS}/${id}`, { token: "acme~ada", body, headers });
  expect(await (await patch({ enabled: false })).json()).toMatchObject({ enabled: false });
  await createSession(gateway);
  expect((await patch({ enabled: true }, { "if-match": '"1"' })).status).toBe(409);
  expect((await patch({ enabled: true }, { "if-match": '"2"' })).headers.get("etag")).toBe('"3"');
  const sessionId = await createSession(gateway);
  const [received] = await endpoint.receive(1);
  expect((JSON.parse(String(received?.body)) as JournalEntry).subject).toBe(`sessions/${sessionId}`);
  expect((await call(gateway, "DELETE", `${WEBHOOKS}/${id}`)).status).toBe(204);
  expect((await call(gateway, "GET", `${WEBHOOKS}/${id}`)).status).toBe(404);
});

test("a webhook that could never work is rejected, and its secret is shown once", async () => {
  const gateway = await useGateway({ withTokens: true });
  const url = "https://hooks.acme.example/agents";
  const wrong = [
    [{ url: "http://127.0.0.1:8080/" }, "/body/url"],
    [{ url: "http://localhost/" }, "/body/url"],
    [{ url: "http://[::ffff:10.0.0.1]/" }, "/body/url"],
    [{ url: "http://2130706433/" }, "/body/url"],
    [{ url: "https://:0/" }, "/body/url"],
    [{ types: ["session.created", "turn.faild"] }, "/body/types/1"],
  ] as const;
  for (const [fields, path] of wrong) {
    const { status, body } = await call(gateway, "POST", WEBHOOKS, { url, types: ["turn."], ...fields });
    expect([fields, status, body]).toMatchObject([fields, 400, { code: "INVALID_MESSAGE", details: [{ path }] }]);
  }
  const { secret, ...webhook } = await create(gateway, url);
  expect(secret).toMatch(/^whsec_[A-Za-z0-9+/]{43}=$/);
  expect((await call(gateway, "GET", WEBHOOKS)).body).toEqual({ items: [webhook], nextCursor: null });
  expect((await call(gateway, "GET", WEBHOOKS, undefined, "acme~eve")).status).toBe(403);
  const audit = JSON.stringify((await call(gateway, "GET", "/api/v1/audit?type=webhook.")).body);
  expect(audit).toContain("https://hooks.acme.example");
  expect(audit).not.toContain("/agents");
  expect(audit).not.toContain(secret);
});

test("entries about a session that has become private are not sent any longer", async () => {
  const gateway = await start();
  const endpoint = await Endpoint.start();
  const held = Promise.withResolvers<void>();
  endpoint.answer = (response, request) => void held.promise.then(() => accept(response, request));
  const { id } = await create(gateway, endpoint.url);
  const path = `/api/v1/sessions/${await createSession(gateway)}`;
  await call(gateway, "PATCH", path, { name: "renamed" });
  await expect.poll(async () => [endpoint.received.length, (await deliveriesOf(gateway, id)).length]).toEqual([1, 2]);
  await call(gateway, "PATCH", path, { visibility: "private" });
  held.resolve();
  await expect.poll(() => deliveriesOf(gateway, id)).toMatchObject([{ state: "cancelled" }, { state: "succeeded" }]);
  const again = `${WEBHOOKS}/${id}/deliveries/${(await deliveriesOf(gateway, id))[0]?.id}/redeliver`;
  expect([(await call(gateway, "POST", again)).status, endpoint.received.length]).toEqual([404, 1]);
  await call(gateway, "PATCH", path, { visibility: "tenant" });
  expect((await call(gateway, "POST", again)).body).toMatchObject({ state: "succeeded" });
});
