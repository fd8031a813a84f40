import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { CLOSE_CODES } from "../../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { ApiKey, ApiKeyWithSecret, AuditPage, Permission } from "../../../../generated/gateway/types.ts";
import { entriesBelow } from "../../../core/util/files.ts";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";
import { TestClient } from "../../../test/fixtures/test-client.ts";
import { startTestGateway, type TestGateway } from "../../../test/fixtures/test-gateway.ts";
import { OfficialClient } from "../../../transports/acp/testing/official-client.ts";

const KEYS = "/api/v1/api-keys";
const READING: Permission[] = ["session:read"];

type Body = Record<string, unknown>;

async function call(gateway: TestGateway, token: string, method: string, path: string, body?: unknown) {
  const response = await gateway.request(method, path, { token, ...(body === undefined ? {} : { body }) });
  const text = await response.text();
  return { status: response.status, body: (text === "" ? {} : JSON.parse(text)) as Body, headers: response.headers };
}

async function create(gateway: TestGateway, fields: Body = {}, token = "acme~ada"): Promise<ApiKeyWithSecret> {
  const { status, body } = await call(gateway, token, "POST", KEYS, { name: "CI", permissions: READING, ...fields });
  expect([status, body]).toMatchObject([201, { key: expect.any(String) }]);
  return body as unknown as ApiKeyWithSecret;
}

/** Status of a request with a key that needs `session:read`. */
const statusOf = async (gateway: TestGateway, key: string) => (await call(gateway, key, "GET", "/api/v1/sessions")).status;

test("a key is a token on every surface, with its own permissions", async () => {
  const gateway = await useGateway({ withTokens: true });
  const { key, id } = await create(gateway, { permissions: ["session:read", "session:create"] });
  expect((await call(gateway, key, "GET", "/api/v1/me")).body).toMatchObject({
    userId: "ada",
    role: "owner",
    permissions: ["session:create", "session:read"],
  });
  const client = await gateway.connect(key);
  const sessionId = await client.createSession();
  expect(await client.refusal({ type: "run_turn", sessionId, text: "hi" })).toBe("FORBIDDEN");
  const byHeader = TestClient.open(gateway.url, { authorization: `Bearer ${key}` });
  expect((await byHeader.next("authenticated")).identity.userId).toBe("ada");
  const editor = await OfficialClient.connect(gateway.url, { token: key });
  expect(editor).toBeDefined();
  expect(id).toBe(key.slice(4, 12));
});

test("in dev mode, a key has its own permissions, and any other token those of the developer", async () => {
  const gateway = await useGateway();
  const { key } = await create(gateway, {}, "anything");
  expect((await call(gateway, key, "GET", "/api/v1/me")).body).toMatchObject({ permissions: READING });
  expect((await call(gateway, `${key}x`, "GET", "/api/v1/me")).body).toMatchObject({
    permissions: expect.arrayContaining(["tenant:admin"]),
  });
});

test("the gateway stores neither the key nor a hash that could be checked without its secret", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  const { key } = await create(gateway);
  await gateway.close();
  const files = await entriesBelow(gateway.dataDir);
  const contents = await Promise.all(files.filter((file) => file.isFile()).map((file) => readFile(join(file.parentPath, file.name))));
  expect(contents.length).toBeGreaterThan(3);
  expect(contents.some((content) => content.includes(key.slice(13)))).toBe(false);
  const again = await startTestGateway({ withTokens: true, dataDir: gateway.dataDir });
  expect(await statusOf(again, key)).toBe(200);
});

test("a key never has a permission that its owner lacks", async () => {
  const gateway = await useGateway({ withTokens: true });
  const owner = await gateway.connect("acme~ada");
  await owner.request({ type: "manage_members", action: "add", userId: "bob", role: "admin" }, "member_list");
  const { key } = await create(gateway, { permissions: ["session:read", "session:delete"] }, "acme~bob");
  expect(await call(gateway, "acme~bob", "POST", KEYS, { name: "x", permissions: ["member:delete"] })).toMatchObject({ status: 403 });
  const client = await gateway.connect(key);
  await owner.request({ type: "manage_members", action: "set_role", userId: "bob", role: "viewer" }, "member_list");
  expect((await call(gateway, key, "GET", "/api/v1/me")).body["permissions"]).toEqual(READING);
  expect(await client.refusal({ type: "delete_session", sessionId: crypto.randomUUID() })).toBe("FORBIDDEN");
});

test("a removed member's keys stop at once, and do not return with the member", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  const owner = await gateway.connect("acme~ada");
  await owner.request({ type: "manage_members", action: "add", userId: "bob", role: "member" }, "member_list");
  const { key, id } = await create(gateway, {}, "acme~bob");
  const client = await gateway.connect(key);
  await owner.request({ type: "manage_members", action: "remove", userId: "bob" }, "member_list");
  const { items } = (await call(gateway, "acme~ada", "GET", "/api/v1/audit?limit=2")).body as unknown as AuditPage;
  expect(items.map(({ type, subject, actor }) => [type, subject, actor])).toEqual([
    ["api_key.deleted", `api-keys/${id}`, "user:ada"],
    ["member.removed", "members/bob", "user:ada"],
  ]);
  expect((await client.closed).code).toBe(CLOSE_CODES.FORBIDDEN);
  expect(await statusOf(gateway, key)).toBe(401);
  await owner.request({ type: "manage_members", action: "add", userId: "bob", role: "member" }, "member_list");
  expect(await statusOf(gateway, key)).toBe(401);
});

test("a deleted key closes its connections and streams, and nobody else's", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  const [first, second] = [await create(gateway), await create(gateway)];
  const [client, other] = [await gateway.connect(first.key), await gateway.connect(second.key)];
  const stream = await gateway.request("GET", "/api/v1/activity", { token: first.key, headers: { accept: "text/event-stream" } });
  expect((await call(gateway, "acme~ada", "DELETE", `${KEYS}/${first.id}`)).status).toBe(204);
  expect((await client.closed).code).toBe(CLOSE_CODES.NOT_AUTHENTICATED);
  await stream.text();
  expect(await statusOf(gateway, first.key)).toBe(401);
  expect(await other.ask({ type: "ping" })).toMatchObject({ type: "pong" });
  expect((await call(gateway, "acme~ada", "DELETE", `${KEYS}/${first.id}`)).status).toBe(404);
});

test("after a rotation the previous secret works for the overlap, and not without one", async () => {
  let now = Date.now();
  const gateway = await startTestGateway({ withTokens: true, now: () => now });
  const first = await create(gateway);
  const rotate = async (overlapMinutes: number) =>
    (await call(gateway, "acme~ada", "POST", `${KEYS}/${first.id}/rotate`, { overlapMinutes })).body as unknown as ApiKeyWithSecret;
  const second = await rotate(10);
  expect(second).toMatchObject({ id: first.id, previousExpiresAt: new Date(now + 600_000).toISOString() });
  now += 599_999;
  expect([await statusOf(gateway, first.key), await statusOf(gateway, second.key)]).toEqual([200, 200]);
  now++;
  expect([await statusOf(gateway, first.key), await statusOf(gateway, second.key)]).toEqual([401, 200]);
  const third = await rotate(0);
  expect([await statusOf(gateway, second.key), await statusOf(gateway, third.key)]).toEqual([401, 200]);
});

test("a key expires", async () => {
  let now = Date.now();
  const gateway = await startTestGateway({ withTokens: true, now: () => now });
  const { key, id } = await create(gateway, { expiresAt: new Date(now + 60_000).toISOString() });
  now += 59_999;
  expect(await statusOf(gateway, key)).toBe(200);
  now += 1;
  expect(await statusOf(gateway, key)).toBe(401);
  expect((await call(gateway, "acme~ada", "PATCH", `${KEYS}/${id}`, { expiresAt: null })).body).not.toHaveProperty("expiresAt");
  expect(await statusOf(gateway, key)).toBe(200);
  expect(await call(gateway, "acme~ada", "PATCH", `${KEYS}/${id}`, { expiresAt: new Date(now).toISOString() })).toMatchObject({
    status: 400,
    body: { details: [{ path: "/body/expiresAt" }] },
  });
});

test.each([
  [["203.0.113.0/24"], "203.0.113.7", 200],
  [["203.0.113.0/24"], "203.0.114.7", 403],
  [["203.0.113.7"], "::ffff:203.0.113.7", 200],
  [["::ffff:203.0.113.0/120"], "203.0.113.7", 200],
  [["2001:db8::/32", "127.0.0.1"], "2001:db8:1::1", 200],
  [["2001:db8::/32"], "2001:db9::1", 403],
])("a key for %s, used from %s: %i", async (allowedAddresses, address, status) => {
  const gateway = await startTestGateway({ withTokens: true, config: { trustedProxies: ["127.0.0.1"] } });
  const { key } = await create(gateway, { allowedAddresses });
  const response = await gateway.request("GET", "/api/v1/sessions", { token: key, headers: { "x-forwarded-for": address } });
  expect(response.status).toBe(status);
});

test("a changed key has its new rules at once, also on open connections", async () => {
  const gateway = await useGateway({ withTokens: true });
  const { key, id } = await create(gateway, { permissions: ["session:read", "session:create"] });
  const client = await gateway.connect(key);
  const changed = await call(gateway, "acme~ada", "PATCH", `${KEYS}/${id}`, { permissions: READING, name: "Reader" });
  expect(changed).toMatchObject({ status: 200, body: { name: "Reader", permissions: READING } });
  expect((await client.closed).code).toBe(CLOSE_CODES.PERMISSIONS_CHANGED);
  const again = await gateway.connect(key);
  expect(await again.refusal({ type: "create_session", agentType: "echo" })).toBe("FORBIDDEN");
  expect(await call(gateway, "acme~ada", "PATCH", `${KEYS}/${id}`, { allowedAddresses: ["1.2.3.4/33"] })).toMatchObject({
    body: { details: [{ path: "/body/allowedAddresses/0" }] },
  });
});

test("a key cannot manage keys, whatever its permissions are", async () => {
  const gateway = await useGateway({ withTokens: true });
  const { key, id } = await create(gateway, { permissions: ["config:read", "config:write", "member:write"] });
  expect((await call(gateway, key, "GET", KEYS)).status).toBe(200);
  for (const [method, path] of [
    ["POST", ""],
    ["PATCH", `/${id}`],
    ["DELETE", `/${id}`],
    ["POST", `/${id}/rotate`],
  ] as const) {
    const body = method === "DELETE" ? undefined : path === "" ? { name: "x", permissions: ["config:read"] } : {};
    expect(await call(gateway, key, method, KEYS + path, body)).toMatchObject({ status: 403, body: { code: "FORBIDDEN" } });
  }
});

test("members see their own keys; whoever manages members sees all and can delete them, but not use them", async () => {
  const gateway = await useGateway({ withTokens: true });
  const [ada, bob] = [await create(gateway), await create(gateway, { name: "Bob's" }, "acme~bob")];
  const idsFor = async (token: string) => ((await call(gateway, token, "GET", KEYS)).body["items"] as ApiKey[]).map(({ id }) => id);
  expect(await idsFor("acme~ada")).toEqual([bob.id, ada.id]);
  expect(await idsFor("acme~bob")).toEqual([bob.id]);
  expect(await idsFor("globex~eve")).toEqual([]);
  expect((await call(gateway, "acme~bob", "GET", `${KEYS}/${ada.id}`)).status).toBe(404);
  expect((await call(gateway, "globex~eve", "DELETE", `${KEYS}/${ada.id}`)).status).toBe(404);
  expect((await call(gateway, "acme~ada", "POST", `${KEYS}/${bob.id}/rotate`, {})).status).toBe(403);
  expect((await call(gateway, "acme~ada", "DELETE", `${KEYS}/${bob.id}`)).status).toBe(204);
  const page = await call(gateway, "acme~ada", "GET", `${KEYS}?limit=1`);
  expect(page.body).toMatchObject({ items: [{ id: ada.id }], nextCursor: null });
});

test("a member has at most as many keys as the limit says", async () => {
  const gateway = await useGateway({ withTokens: true });
  for (let count = 0; count < LIMITS.apiKeys; count++) await create(gateway);
  expect(await call(gateway, "acme~ada", "POST", KEYS, { name: "x", permissions: READING })).toMatchObject({ body: { code: "CONFLICT" } });
  await create(gateway, {}, "acme~bob");
});

test("the use of a key is recorded, but seldom", async () => {
  let now = Date.parse("2026-03-12T09:00:00.000Z");
  const gateway = await startTestGateway({ withTokens: true, now: () => now });
  const { key, id } = await create(gateway);
  const lastUse = async () => (await call(gateway, "acme~ada", "GET", `${KEYS}/${id}`)).body["lastUsedAt"];
  expect(await lastUse()).toBeUndefined();
  await statusOf(gateway, key);
  await expect.poll(lastUse).toBe("2026-03-12T09:00:00.000Z");
  now += 299_999;
  await statusOf(gateway, key);
  expect(await lastUse()).toBe("2026-03-12T09:00:00.000Z");
  now += 1;
  await statusOf(gateway, key);
  await expect.poll(lastUse).toBe("2026-03-12T09:05:00.000Z");
});

test("wrong keys are rejected, and too many of them from one address are limited", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  const { key } = await create(gateway);
  const other = await startTestGateway({ withTokens: true });
  for (let attempt = 0; attempt < LIMITS.authenticationAttempts; attempt++) expect(await statusOf(other, key)).toBe(401);
  expect(await statusOf(other, key)).toBe(429);
  expect(await statusOf(gateway, key)).toBe(200);
});
