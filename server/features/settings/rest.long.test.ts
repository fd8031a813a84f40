import { mkdtemp } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, inject, onTestFinished, test, vi } from "vitest";
import { openTestGateway, type TestGateway } from "../../test/fixtures/test-gateway.ts";
import { sessionNamespace } from "./namespaces.ts";
import { TenantConfiguration } from "./tenant-configuration.ts";
import { useSharedStore } from "./testing/shared-store.ts";
import { testCaller, testConfiguration } from "./testing/test-configuration.ts";

const store = useSharedStore();
let gateway: TestGateway;

beforeAll(async () => {
  const dataDir = await mkdtemp(join(inject("runFolder"), "settings-"));
  gateway = await openTestGateway({ dataDir, withTokens: true, config: { concordance: { addresses: store.addresses, apiKey: "dev" } } });
  return gateway.close;
});

const tokenOf = (userId: string) => `${store.tenantId}~${userId}`;
/** Starts the service of another gateway, which has the methods of `/acp`. */
const otherGateway = async () => (await testConfiguration(store.addresses)).service;

async function ask(method: string, path: string, body?: unknown, headers: Record<string, string> = {}, token = tokenOf("ada")) {
  const response = await gateway.request(method, `/api/v1${path}`, { token, headers, ...(body === undefined ? {} : { body }) });
  const text = await response.text();
  return {
    status: response.status,
    etag: response.headers.get("etag") ?? "",
    location: response.headers.get("location"),
    replayed: response.headers.get("idempotency-replayed"),
    // biome-ignore lint/suspicious/noExplicitAny: whatever the body is, the test says
    body: (text === "" ? null : JSON.parse(text)) as any,
  };
}

test("a fork starts with a copy of the values of its session", async () => {
  const client = await gateway.connect(tokenOf("ada"));
  const sessionId = await client.createSession("echo");
  const tenant = await (await testConfiguration(store.addresses)).store.tenant(store.tenantId);
  const expiresAt = Date.now() + 3_600_000;
  await tenant.set(sessionNamespace(store.tenantId, sessionId), "ticket", 4711, { expiresAt });
  const { body: fork } = await ask("POST", `/sessions/${sessionId}/fork`, {});
  expect((await tenant.contents(sessionNamespace(store.tenantId, fork.id))).entries).toMatchObject([
    { key: "ticket", value: 4711, expiresAt },
  ]);
});

test.each([0, 1])("the first turn of a fork has a warning for each of %d failed copies of values", async (failures) => {
  const client = await gateway.connect(tokenOf("ada"));
  const sessionId = await client.createSession("echo");
  const list = vi.spyOn(TenantConfiguration.prototype, "list");
  onTestFinished(() => list.mockRestore());
  if (failures > 0) list.mockRejectedValue(new Error("unreachable"));
  const { body: fork } = await ask("POST", `/sessions/${sessionId}/fork`, {});
  await client.join(fork.id);
  await client.runTurn(fork.id, "Hello");
  const notices = client.eventsOf(fork.id).filter(({ type }) => type === "agent.notice");
  expect(notices).toMatchObject(Array(failures).fill({ severity: "warning", title: expect.stringContaining("could not be copied") }));
});

test("preferences and settings are the very entries that config/* has, both ways", async () => {
  const config = await otherGateway();
  const caller = testCaller("ada", store.tenantId);
  for (const [path, name, scope] of [
    ["/me/preferences", "preferences", "user"],
    ["/settings", "settings", "tenant"],
  ] as const) {
    expect((await ask("GET", path)).body).toEqual({ [name]: {} });
    const strange = JSON.parse('{"__proto__":{"x":1},"constructor":2,"a/b~c":[null],"ü":"😀"}') as object;
    const patched = await ask("PATCH", path, { [name]: strange });
    expect([patched.status, JSON.stringify(patched.body[name], Object.keys(strange).sort())]).toEqual([
      200,
      JSON.stringify(strange, Object.keys(strange).sort()),
    ]);
    expect(await config.get({ scope, key: "__proto__" }, caller)).toEqual({ value: { x: 1 }, version: 1 });
    await config.set({ scope, key: "theme", value: "dark" }, caller);
    await config.delete({ scope, key: "constructor" }, caller);
    const read = await ask("GET", path);
    expect(Object.keys(read.body[name]).sort()).toEqual(["__proto__", "a/b~c", "theme", "ü"]);
    const changed = await ask("PATCH", path, { [name]: { theme: "light", ü: null } });
    expect(Object.keys(changed.body[name]).sort()).toEqual(["__proto__", "a/b~c", "theme"]);
    expect((await ask("PATCH", path, { [name]: {} })).etag).toBe(changed.etag);
  }
  expect((await ask("GET", "/me/preferences", undefined, {}, tokenOf("eve"))).body).toEqual({ preferences: {} });
  expect((await ask("GET", "/settings", undefined, {}, "other~ada")).body).toEqual({ settings: {} });
});

test("a change that is based on what is there is made, and one that is based on anything older is not", async () => {
  const config = await otherGateway();
  const path = "/me/preferences";
  const patch = (preferences: object, ifMatch?: string) =>
    ask("PATCH", path, { preferences }, ifMatch === undefined ? {} : { "if-match": ifMatch });
  const first = await patch({ a: 1, b: 1 });
  const second = await patch({ a: 2 }, first.etag);
  expect([second.status, second.body]).toEqual([200, { preferences: { a: 2, b: 1 } }]);
  for (const stale of [first.etag, '"nonsense"', "*,", `W/${first.etag}`]) {
    const refused = await patch({ a: 3 }, stale);
    expect([refused.status, refused.body.code, refused.body.currentVersion]).toEqual([409, "VERSION_CONFLICT", undefined]);
  }
  // Somebody else changed another entry.
  await config.set({ scope: "user", key: "b", value: 2 }, testCaller("ada", store.tenantId));
  expect((await patch({ a: 3 }, second.etag)).status).toBe(409);
  expect((await ask("GET", path)).body).toEqual({ preferences: { a: 2, b: 2 } });
  const current = (await ask("GET", path)).etag;
  const fourth = await patch({ a: 4 }, `"other", ${current}`);
  expect(fourth.status).toBe(200);
  // A proxy that compresses an answer makes its tag weak.
  expect((await patch({ a: 4 }, `W/${fourth.etag}`)).status).toBe(200);
  expect((await patch({ a: 5 }, "*")).status).toBe(200);
  expect((await patch({ a: 6 })).body).toEqual({ preferences: { a: 6, b: 2 } });
});

test("of many who change what is based on the same state, one wins", async () => {
  const { etag } = await ask("PATCH", "/settings", { settings: { base: 0 } });
  const tries = Array.from({ length: 20 }, (_, at) =>
    ask("PATCH", "/settings", { settings: { [`k${at % 2}`]: at, base: at } }, { "if-match": etag }),
  );
  const codes = (await Promise.all(tries)).map(({ status }) => status);
  expect(codes.toSorted()).toEqual([200, ...Array<number>(19).fill(409)]);
});

test("of many who add different things to the same state, one wins, however much there is", async () => {
  for (let at = 0; at < 3; at++) {
    const settings = Object.fromEntries(Array.from({ length: 100 }, (_, key) => [`s${at * 100 + key}`, key]));
    await ask("PATCH", "/settings", { settings });
  }
  for (let round = 0; round < 5; round++) {
    const { etag } = await ask("GET", "/settings");
    const tries = Array.from({ length: 8 }, (_, at) =>
      ask("PATCH", "/settings", { settings: { [`new-${round}-${at}`]: at } }, { "if-match": etag }),
    );
    const codes = (await Promise.all(tries)).map(({ status }) => status);
    expect(codes.toSorted()).toEqual([200, ...Array<number>(7).fill(409)]);
  }
  expect(Object.keys((await ask("GET", "/settings")).body.settings)).toHaveLength(305);
});

test("100 keys are changed at once, 101 are rejected, and keys obey the rule of keys", async () => {
  const keys = (count: number) => Object.fromEntries(Array.from({ length: count }, (_, at) => [`k${at}`, at]));
  const patch = (preferences: object) => ask("PATCH", "/me/preferences", { preferences });
  for (const count of [99, 100]) expect((await patch(keys(count))).status).toBe(200);
  expect((await patch(keys(101))).body).toMatchObject({ code: "INVALID_MESSAGE", details: [{ path: "/body/preferences" }] });
  for (const key of ["k".repeat(511), "é".repeat(256)]) expect((await patch({ [key]: 1 })).status).toBe(200);
  for (const key of ["", ".", "..", "k".repeat(513), `${"é".repeat(256)}k`, "a\nb", "\u0085"]) {
    const { status, body } = await patch({ [key]: 1 });
    expect([status, body.code, body.details?.[0]?.path.startsWith("/body/preferences/")], JSON.stringify(key)).toEqual([
      400,
      "INVALID_MESSAGE",
      true,
    ]);
  }
  expect(Object.keys((await ask("GET", "/me/preferences")).body.preferences)).toHaveLength(102);
});

test("a device is made, replaced, listed and removed with what was kept for it, each at its version", async () => {
  const caller = testCaller("ada", store.tenantId);
  const config = await otherGateway();
  const path = "/me/devices/phone:1";
  expect((await ask("GET", path)).status).toBe(404);
  expect((await ask("PUT", path, { name: "Phone" }, { "if-match": '"1"' })).status).toBe(409);
  const made = await ask("PUT", path, { name: "Phone", platform: "ios", capabilities: { push: true } });
  expect([made.status, made.etag, made.location]).toEqual([201, '"1"', "/api/v1/me/devices/phone%3A1"]);
  expect(await ask("GET", path)).toMatchObject({ status: 200, etag: '"1"', body: made.body });
  const target = { scope: "device", deviceId: "phone:1" } as const;
  expect((await config.get({ ...target, key: "device" }, caller)).value).toEqual(made.body);
  await config.set({ ...target, key: "volume", value: 7 }, caller);
  const replaced = await ask("PUT", path, { name: "New phone" }, { "if-match": '"1"' });
  expect([replaced.status, replaced.etag, replaced.body.platform]).toEqual([200, '"2"', undefined]);
  expect((await ask("PUT", path, { name: "Old" }, { "if-match": '"1"' })).status).toBe(409);
  for (const id of ["a", "z"]) await ask("PUT", `/me/devices/${id}`, { name: id });
  const first = await ask("GET", "/me/devices?limit=2");
  expect(first.body.items.map(({ id }: { id: string }) => id)).toEqual(["a", "phone:1"]);
  const second = await ask("GET", `/me/devices?limit=2&cursor=${first.body.nextCursor}`);
  expect(second.body).toMatchObject({ items: [{ id: "z" }], nextCursor: null });
  expect((await ask("GET", "/me/devices?cursor=nonsense")).body).toMatchObject({
    code: "INVALID_MESSAGE",
    details: [{ path: "/query/cursor" }],
  });
  expect((await ask("GET", "/me/devices", undefined, {}, tokenOf("eve"))).body.items).toEqual([]);
  expect((await ask("DELETE", path, undefined, { "if-match": '"1"' })).status).toBe(409);
  expect((await ask("DELETE", path, undefined, { "if-match": '"2"' })).status).toBe(204);
  expect((await ask("DELETE", path)).status).toBe(404);
  expect((await config.list({ ...target, prefix: "", limit: 10 }, caller)).items).toEqual([]);
  expect((await ask("PUT", path, { name: "Again" })).etag).toBe('"4"');
});

test("a project is made once for its key, and goes with its configuration", async () => {
  const caller = testCaller("ada", store.tenantId);
  const config = await otherGateway();
  const key = { "idempotency-key": "once" };
  const made = await ask("POST", "/projects", { name: "One" }, key);
  expect([made.status, made.etag, made.location]).toEqual([201, '"1"', `/api/v1/projects/${made.body.id}`]);
  expect(made.body).toMatchObject({ name: "One", description: "", metadata: {}, createdBy: "ada" });
  expect(await ask("POST", "/projects", { name: "One" }, key)).toMatchObject({ body: made.body, replayed: "true" });
  expect((await ask("GET", "/projects")).body).toEqual({ items: [made.body], nextCursor: null });
  const path = `/projects/${made.body.id}`;
  const target = { scope: "project", projectId: made.body.id as string } as const;
  for (let at = 0; at < 300; at += 100) {
    const operations = Array.from({ length: 100 }, (_, one) => ({ op: "set" as const, ...target, key: `k${at + one}`, value: 1 }));
    await config.batch({ operations }, caller);
  }
  const changed = await ask("PATCH", path, { description: "Better" });
  expect([changed.status, changed.etag, changed.body.name, changed.body.description]).toEqual([200, '"2"', "One", "Better"]);
  expect((await ask("DELETE", path, undefined, {}, tokenOf("eve"))).status).toBe(403);
  expect((await ask("DELETE", path)).status).toBe(204);
  expect((await ask("GET", path)).status).toBe(404);
  expect((await ask("PATCH", path, { name: "Ghost" })).status).toBe(404);
  await expect
    .poll(() => config.get({ ...target, key: "k1" }, caller).catch(({ message }: Error) => message))
    .toBe("The project does not exist.");
  expect((await ask("GET", "/projects")).body.items).toEqual([]);
});

test("large records are listed in pages of any size", async () => {
  const metadata = { text: "x".repeat(16_000) };
  for (let at = 0; at < 70; at += 1)
    await ask("PUT", `/me/devices/d${at}`, { name: "d", pushToken: "é".repeat(4096), capabilities: metadata });
  expect((await ask("GET", "/me/devices?limit=200")).body.items).toHaveLength(70);
});

test("who they are is told to everyone, and what they may not do is rejected", async () => {
  expect((await ask("GET", "/me")).body).toMatchObject({ userId: "ada", tenantId: store.tenantId, role: "owner" });
  const eve = (await ask("GET", "/me", undefined, {}, tokenOf("eve"))).body;
  expect(eve.role).toBe("member");
  expect((await ask("PATCH", "/settings", { settings: { a: 1 } }, {}, tokenOf("eve"))).body.code).toBe("FORBIDDEN");
  expect((await ask("PATCH", "/me/preferences", { preferences: { a: 1 } }, {}, tokenOf("eve"))).status).toBe(200);
  expect((await gateway.request("GET", "/api/v1/me")).status).toBe(401);
});

test("the configuration of a session goes when the session is deleted", async () => {
  const config = await otherGateway();
  const { body } = await ask("POST", "/sessions", { agentType: "echo" });
  const target = { scope: "session", sessionId: body.id as string } as const;
  const caller = testCaller("ada", store.tenantId);
  await config.set({ ...target, key: "draft", value: "x" }, caller);
  expect((await ask("DELETE", `/sessions/${body.id}`)).status).toBe(204);
  await expect.poll(async () => (await config.list({ ...target, prefix: "", limit: 10 }, caller)).items).toEqual([]);
});

test("REST sets the values that an agent reads, hides the skills among them, and leaves nothing of a deleted session", async () => {
  const { body: session } = await ask("POST", "/sessions", { agentType: "echo" });
  const tenant = await (await testConfiguration(store.addresses)).store.tenant(store.tenantId);
  const namespace = sessionNamespace(store.tenantId, session.id);
  const entries = async (below = "") => (await tenant.contents(namespace + below)).entries;
  await tenant.set(namespace, `skill:${session.id}`, true, {});
  expect((await ask("PATCH", `/sessions/${session.id}/values`, { values: { ticket: 4711 } })).body).toEqual({ values: { ticket: 4711 } });
  expect(await entries()).toMatchObject([{ value: true }, { key: "ticket", value: 4711 }]);
  await ask("DELETE", `/sessions/${session.id}`);
  await expect.poll(async () => [await entries(), await entries("/document")]).toEqual([[], []]);
});
