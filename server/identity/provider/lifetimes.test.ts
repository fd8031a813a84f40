import { cp } from "node:fs/promises";
import { join } from "node:path";
import { getMigrations } from "better-auth/db/migration";
import { expect, onTestFinished, test, vi } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { createRecovery, prepareReset } from "./account-recovery.ts";
import { createAuth } from "./auth.ts";
import { IdentityDatabase } from "./database.ts";
import { checkSignIn, enterTenant, findSignIn } from "./endpoints.ts";
import { RefreshTokens } from "./refresh-tokens.ts";
import { SignInEvents } from "./sign-in-events.ts";
import { endAgedSessions } from "./sso/directories.ts";
import { isWithinAge } from "./sso/sso-claims.ts";
import { SsoRegistry } from "./sso/sso-registry.ts";
import { SqliteStore } from "./store/sqlite-store.ts";

const NOW = Date.UTC(2030, 0, 1);
const [MINUTE, DAY] = [60_000, 86_400_000];

/** Returns the accounts of `ada@example.com`, with one session for each provider. It has the provider's ID, and began at `NOW`. */
async function accountsWith(...providers: string[]): Promise<SqliteStore> {
  const path = join(await temporaryFolder(), "identity.db");
  await cp(new URL("../../../scripts/compatibility/released/accounts-1/identity.db", import.meta.url), path);
  const store = new SqliteStore(path);
  onTestFinished(() => store.close());
  store.sqlite.exec("DROP TABLE session; CREATE TABLE session (id TEXT PRIMARY KEY, provider, createdAt, authTime, expiresAt)");
  for (const id of providers) await store.run("INSERT INTO session VALUES (?, ?, ?, NULL, NULL)", id, id, new Date(NOW).toISOString());
  return store;
}

/** Returns the result of a call at a time after `NOW`, or the code of its error. */
function after(ms: number, call: () => Promise<unknown>): Promise<unknown> {
  vi.useFakeTimers({ toFake: ["Date"], now: NOW + ms });
  return call().catch((error: { body: { code: string } }) => error.body.code);
}

test("an operator's link to reset a password works for 24 hours, and no sweep removes it before", async () => {
  const accounts = await accountsWith();
  const { token = "", expiresAt } = (await createRecovery(accounts, "ada@example.com", NOW)) ?? {};
  expect(expiresAt).toBe(NOW + DAY);
  await new IdentityDatabase(accounts).sweep(NOW + DAY - 1);
  const worksAfter = (ms: number) => prepareReset(accounts, token, NOW + ms, async () => undefined);
  expect([await worksAfter(DAY), await worksAfter(DAY - 1)]).toEqual([false, true]);
});

test("a refresh token counts as reused 30 seconds after it was replaced, and its successor does not", async () => {
  const tokens = new RefreshTokens(await accountsWith("a"));
  const first = await tokens.create("a");
  const second = (await tokens.replace(first, NOW)) ?? "";
  const isReused = async (token: string, ms: number) => (await tokens.ownerOf(token, NOW + ms))?.isReused;
  expect([await isReused(first, 29_999), await isReused(first, 30_000), await isReused(second, 29 * DAY)]).toEqual([false, true, false]);
});

test("a single sign-on ends at the maximum age of its own provider", async () => {
  const accounts = await accountsWith("long", "short", "unknown");
  const providers = stub([
    { id: "short", maxAgeMs: 5 * MINUTE },
    { id: "long", maxAgeMs: DAY },
  ]);
  const leftAfter = async (ms: number) => {
    await endAgedSessions(accounts, providers, NOW + ms);
    return accounts.sqlite.prepare("SELECT id FROM session ORDER BY id").pluck().all().join();
  };
  expect([await leftAfter(5 * MINUTE), await leftAfter(5 * MINUTE + 1)]).toEqual(["long,short,unknown", "long,unknown"]);
  expect([await leftAfter(DAY), await leftAfter(DAY + 1)]).toEqual(["long,unknown", "unknown"]);
});

test.each([
  [undefined, 30 * DAY],
  [5 * MINUTE, 5 * MINUTE],
])("with the maximum age %s, a provider's sign-in is accepted for %i ms", (maxAgeMs, limit) => {
  const isAccepted = (authTime: number | null, ms: number) => isWithinAge(stub({ authTime }), NOW + ms, maxAgeMs);
  expect([isAccepted(NOW, limit - 1), isAccepted(NOW, limit), isAccepted(null, 0)]).toEqual([true, false, maxAgeMs === undefined]);
});

test("an access token lasts 10 minutes, or as long as the tenant's maximum age leaves", async () => {
  const lifetimeAfter = (ms: number, maxAgeMs: number | null) => {
    const gateway = { ask: async (question: string) => (question === "membership" ? "member" : { isAllowed: true, maxAgeMs }) };
    const caller = stub({ user: {}, session: { createdAt: new Date(NOW) } });
    return after(ms, () => enterTenant(stub({ gateway, database: { isAddressAccepted: async () => true } }), caller, "acme", null));
  };
  expect([await lifetimeAfter(29 * DAY, null), await lifetimeAfter(DAY - 10 * MINUTE, DAY)]).toEqual([600, 600]);
  expect([await lifetimeAfter(DAY - 1000, DAY), await lifetimeAfter(DAY, DAY)]).toEqual([1, "SIGN_IN_TOO_OLD"]);
});

test("the session of a refresh token is found until its expiry", async () => {
  const found = { user: {}, session: { expiresAt: new Date(NOW) } };
  const context = { adapter: { findOne: async () => found.session }, internalAdapter: { findUserById: async () => found.user } };
  const find = () => findSignIn(stub({ context }), "a");
  expect([await after(0, find), await after(1, find)]).toEqual([found, null]);
});

test("a sign-in can allow an application for 15 minutes", async () => {
  const session = { user: {}, session: { createdAt: new Date(NOW) } };
  const check = () => checkSignIn(stub({ path: "/applications/allow", context: { session } }), stub({}));
  expect([await after(15 * MINUTE, check), await after(15 * MINUTE + 1, check)]).toEqual([undefined, "STEP_UP_REQUIRED"]);
});

/** Starts the library without accounts, at `NOW`. Returns a function that posts to it at a time after `NOW`, as one browser. */
async function openAuth(store = new SqliteStore(":memory:")) {
  vi.useFakeTimers({ toFake: ["Date"], now: NOW });
  onTestFinished(() => store.close());
  const answers: Record<string, unknown> = { "invited-address": null, "sign-in-rules": { isAllowed: true, maxAgeMs: null } };
  const gateway = stub({ ask: async (question: string) => (question in answers ? answers[question] : true), send: () => undefined });
  const publicUrl = "http://localhost";
  const auth = createAuth({
    settings: stub({ publicUrl, smtpUrl: null, isOpen: false, providerNetworks: [] }),
    secrets: [{ version: 1, value: "k3Vq8ZpL1xW7nR4tY9bC2mH6sD0fJ5gAuE" }],
    database: new IdentityDatabase(store),
    refreshTokens: new RefreshTokens(store),
    companies: new SsoRegistry(store, gateway, []),
    events: new SignInEvents(store, gateway, (error) => expect.unreachable(String(error))),
    gateway,
    onProblem: () => undefined,
  });
  await (await getMigrations(auth.options)).runMigrations();
  await store.finish();
  const cookies: string[] = [];
  return async (ms: number, path: string, body?: object) => {
    vi.setSystemTime(NOW + ms);
    const headers = { "content-type": "application/json", origin: publicUrl, cookie: cookies.map((line) => line.split(";")[0]).join("; ") };
    const request = new Request(`${publicUrl}/auth/${path}`, { headers, ...(body && { method: "POST", body: JSON.stringify(body) }) });
    const response = await auth.handler(request);
    cookies.push(...response.headers.getSetCookie());
    return { body: (await response.json()) as Record<string, string>, cookies: response.headers.getSetCookie() };
  };
}

const DEVICE = { client_id: "diminuendo-cli", grant_type: "urn:ietf:params:oauth:grant-type:device_code" };
const INVITATION = { token: `acme.${"a".repeat(43)}` };

test("a device code works for 30 minutes", async () => {
  const send = await openAuth();
  const errorAfter = async (ms: number) => {
    const { device_code } = (await send(0, "device/code", DEVICE)).body;
    return (await send(ms, "device/token", { ...DEVICE, device_code })).body["error"];
  };
  expect([await errorAfter(30 * MINUTE), await errorAfter(30 * MINUTE + 1)]).toEqual(["authorization_pending", "expired_token"]);
});

test("all reset links of an account end when its password changes or one of them is used", async () => {
  const store = new SqliteStore(":memory:");
  const send = await openAuth(store);
  const [email, password] = ["ada@example.com", "plum-anchor-violin-47"];
  await send(0, "invitation", INVITATION);
  await send(0, "sign-up/email", { name: "Ada", email, password });
  const links = async (address: string) => {
    const { token, userId } = (await createRecovery(store, address, NOW)) ?? expect.unreachable();
    const mailed = [crypto.randomUUID(), crypto.randomUUID()];
    const sql = "INSERT INTO verification (id, identifier, value, expiresAt, createdAt, updatedAt) VALUES (?, ?, ?, ?, ?, ?)";
    for (const id of mailed)
      await store.run(sql, id, `reset-password:${id}`, userId, ...[DAY, 0, 0].map((ms) => new Date(NOW + ms).toISOString()));
    return [token, ...mailed];
  };
  const use = async (token?: string) => (await send(0, "reset-password", { token, newPassword: password })).body["code"] ?? "done";

  const before = await links(email);
  const changed = await send(0, "change-password", { currentPassword: password, newPassword: `${password}!` });
  expect(changed.body).toMatchObject({ user: { email } });
  expect(await Promise.all(before.map(use))).toEqual(Array(3).fill("INVALID_TOKEN"));

  await send(0, "sign-up/email", { name: "Bob", email: "bob@example.com", password });
  const ofBob = await links("bob@example.com");
  for (const used of [0, 1]) {
    const tokens = await links(email);
    expect(await use(tokens[used])).toBe("done");
    expect(await Promise.all(tokens.map(use))).toEqual(Array(3).fill("INVALID_TOKEN"));
  }
  expect((await Promise.all(ofBob.map(use))).sort()).toEqual(["INVALID_TOKEN", "INVALID_TOKEN", "done"]);
});

test("a browser keeps the cookie of an invitation for exactly an hour", async () => {
  const send = await openAuth();
  expect((await send(0, "invitation", INVITATION)).cookies).toEqual([expect.stringMatching(/^diminuendo\.invitation=.*; Max-Age=3600;/)]);
});

test("the sign-in of a command line ends after 30 days, and use extends only that of the browser", async () => {
  const send = await openAuth();
  await send(0, "invitation", INVITATION);
  await send(0, "sign-up/email", { name: "Ada", email: "ada@example.com", password: "plum-anchor-violin-47" });
  const { device_code, user_code } = (await send(0, "device/code", DEVICE)).body;
  await send(0, `device?user_code=${user_code}`);
  await send(0, "device/approve", { userCode: user_code });
  let refreshToken = (await send(0, "device/token", { ...DEVICE, device_code })).body["refresh_token"];
  for (const ms of [29 * DAY, 30 * DAY]) {
    expect((await send(ms, "access-token", { tenantId: "acme" })).body).toHaveProperty("accessToken");
    refreshToken = (await send(ms, "access-token", { tenantId: "acme", refreshToken })).body["refreshToken"];
    expect(refreshToken).toBeDefined();
  }
  expect((await send(30 * DAY + 1, "access-token", { tenantId: "acme", refreshToken })).body).toMatchObject({ code: "NOT_SIGNED_IN" });
  expect((await send(31 * DAY, "access-token", { tenantId: "acme" })).body).toHaveProperty("accessToken");
});
