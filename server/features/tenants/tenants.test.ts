import { existsSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readConfig } from "../../core/config/environment.ts";
import type { TokenVerifier } from "../../identity/people/auth/authenticator.ts";
import { readRows, registryPath } from "../../test/fixtures/disk-state.ts";
import { ADA, apiOf, filesWith, formWith, GIL, startWithOperator, whenPurged } from "./testing/test-tenants.ts";

const idsOf = ({ body }: { body: { items: { id: string }[] } }) => body.items.map(({ id }) => id);

test("tenants that tokens have created are listed with those of operators, by pages and by state", async () => {
  const { operator, ada, gil } = await startWithOperator();
  await ada("POST", "sessions", { agentType: "echo", name: "A secret plan" });
  await ada("POST", "files", formWith("a.txt", "12345"));
  await gil("GET", "me");
  expect(await operator("POST", "tenants", { id: "brill", name: "Brill & Co" })).toMatchObject({
    status: 201,
    body: { name: "Brill & Co" },
  });
  await operator("POST", "tenants/globex/suspend");
  const first = await operator("GET", "tenants?limit=2");
  expect(first.body.items).toMatchObject([
    { id: "acme", name: "acme", state: "active", totals: { members: 1, sessions: 1, files: 1, fileBytes: 5 } },
    { id: "brill", totals: { members: 0, sessions: 0 } },
  ]);
  expect(JSON.stringify(first.body)).not.toContain("secret");
  // The tenant in the operator's token was never created.
  expect((await operator("GET", `tenants?limit=2&cursor=${first.body.nextCursor}`)).body).toMatchObject({
    items: [{ id: "globex" }],
    nextCursor: null,
  });
  expect(idsOf(await operator("GET", "tenants?state=suspended"))).toEqual(["globex"]);
  expect(await operator("GET", "tenants/nobody")).toMatchObject({ status: 404 });
  expect(await operator("POST", "tenants/nobody/suspend")).toMatchObject({ status: 404 });
});

test("an ID is taken once, in whatever case, and a repeated request gets its first answer", async () => {
  const { operator, ada } = await startWithOperator();
  await ada("GET", "me");
  const key = { "idempotency-key": "first" };
  const replies = await Promise.all(["new", "NEW", "new"].map((id) => operator("POST", "tenants", { id })));
  expect(replies.map(({ status }) => status).sort()).toEqual([201, 409, 409]);
  expect(await operator("POST", "tenants", { id: "Acme" })).toMatchObject({ status: 409 });
  const created = await operator("POST", "tenants", { id: "brill" }, key);
  const repeated = await operator("POST", "tenants", { id: "brill" }, key);
  expect([repeated.status, repeated.body, repeated.headers.get("idempotency-replayed")]).toEqual([201, created.body, "true"]);
  expect(idsOf(await operator("GET", "tenants"))).not.toContain("staff");
});

test("a change names its version, and the operators' journal has every change without names and notes", async () => {
  const { gateway, operator, ada } = await startWithOperator();
  await ada("GET", "me");
  const ifMatch = { "if-match": (await operator("GET", "tenants/acme")).headers.get("etag") ?? "" };
  expect(await operator("PATCH", "tenants/acme", { name: "Secret Ltd.", note: "secret" }, ifMatch)).toMatchObject({ status: 200 });
  expect(await operator("PATCH", "tenants/acme", { name: "Other" }, ifMatch)).toMatchObject({ body: { code: "VERSION_CONFLICT" } });
  await operator("POST", "tenants", { id: "brill" });
  for (const action of ["invitation", "suspend", "suspend", "archive", "resume"]) await operator("POST", `tenants/brill/${action}`);
  await operator("PUT", "flags", { flags: [{ name: "a", percentage: 1 }] });
  await operator("POST", "tenants/brill/purge", { name: "brill" });
  await whenPurged(operator, "brill");
  const entries = readRows<{ type: string; actor: string }>(join(gateway.dataDir, "platform.db"), "SELECT * FROM journal");
  const byOperator = ["changed", "created", "owner_invited", "suspended", "archived", "resumed"].map((type) => `tenant.${type}`);
  expect(entries.map(({ type, actor }) => `${type} ${actor}`)).toEqual([
    ...[...byOperator, "flags.changed", "tenant.purge_started"].map((type) => `${type} operator:olga`),
    "tenant.purged system",
  ]);
  expect(JSON.stringify(entries)).not.toMatch(/secret/i);
});

test("an operator reads no conversation, and gets no link into a tenant that has members", async () => {
  const { gateway, operator, ada } = await startWithOperator({ config: { autoJoinRole: null } });
  const { id } = (await ada("POST", "sessions", { agentType: "echo" })).body;
  expect(await operator("GET", `sessions/${id}`)).toMatchObject({ status: 404 });
  expect(await apiOf(gateway.url, "acme~olga")("GET", `sessions/${id}`)).toMatchObject({ status: 403 });
  expect(await operator("POST", "tenants/acme/invitation")).toMatchObject({ status: 409 });

  await operator("POST", "tenants", { id: "brill" });
  const accept = async (user: string, { link }: { link: string }) => {
    const [, invitationId, token = ""] = /invitation=(.+)#(.+)/.exec(link) ?? [];
    return apiOf(gateway.url, `${token.split(".")[0]}~${user}`)("POST", `invitations/${invitationId}/accept`, { token });
  };
  const [spare, link] = [await operator("POST", "tenants/brill/invitation"), await operator("POST", "tenants/brill/invitation")];
  expect(await accept("olga", spare.body)).toMatchObject({ status: 404 });
  expect(await accept("bea", link.body)).toMatchObject({ status: 200, body: { role: "owner" } });

  await operator("POST", "tenants", { id: "cobb" });
  const unused = await operator("POST", "tenants/cobb/invitation");
  expect((await apiOf(gateway.url, "cobb~cy")("GET", "invitations")).body.items).toEqual([]);
  expect(await accept("olga", unused.body)).toMatchObject({ status: 404 });
});

test("owners, an operator's API key, and an operator who has signed in with single sign-on have no authority", async () => {
  const verifier: TokenVerifier = {
    async verify(token) {
      const [tenantId = "", userId = "", how] = token.split("~");
      const authenticatedAt = how === "old" ? 0 : Date.now();
      return { tenantId, userId, email: "", expiresAt: null, authenticatedAt, isAtCompany: how === "company" };
    },
  };
  const { gateway, operator, ada } = await startWithOperator({ verifier });
  const { key } = (await operator("POST", "api-keys", { name: "CI", permissions: ["session:read"] })).body;
  for (const token of [ADA, key, "staff~olga~company"]) {
    const api = apiOf(gateway.url, token);
    expect(await api("GET", "tenants"), token).toMatchObject({ status: 403, body: { code: "FORBIDDEN" } });
    expect((await api("GET", "me/operator")).body).toEqual({ isOperator: false });
  }
  expect((await operator("GET", "me/operator")).body).toEqual({ isOperator: true });
  const late = await apiOf(gateway.url, "staff~olga~old")("POST", "tenants/acme/purge", { name: "acme" });
  expect(late.body).toMatchObject({ code: "STEP_UP_REQUIRED" });
  expect(await ada("GET", "me")).toMatchObject({ status: 200 });
});

test("OPERATORS is a list of user IDs", () => {
  expect(readConfig({ OPERATORS: " olga, auth0|7 ,," }).operators).toEqual(["olga", "auth0|7"]);
});

test("a tenant with a damaged registry is listed without totals, and purged with its sessions", async () => {
  const first = await startWithOperator();
  for (const token of [ADA, GIL]) {
    const client = await first.gateway.connect(token);
    const sessionId = await client.createSession();
    await client.join(sessionId);
    await client.runTurn(sessionId, `said by ${token}`);
  }
  await first.gateway.close();
  const { dataDir } = first.gateway;
  await writeFile(registryPath(dataDir, "acme"), "This is no database, but long enough for a header.".repeat(10));
  const { operator } = await startWithOperator({ dataDir });
  const [tenant] = (await operator("GET", "tenants")).body.items;
  expect([tenant.id, tenant.totals]).toEqual(["acme", undefined]);
  await operator("POST", "tenants/acme/purge", { name: "acme" });
  await whenPurged(operator, "acme");
  expect(filesWith(dataDir, ADA)).toEqual([]);
  expect(filesWith(dataDir, GIL)).not.toEqual([]);
});

test("files that are left in the folder of a removed tenant do not bring it back", async () => {
  const first = await startWithOperator();
  await first.ada("POST", "files", formWith("a.txt", "left behind"));
  await first.gateway.close();
  const { dataDir } = first.gateway;
  await rm(registryPath(dataDir, "acme"));
  const { gateway, operator } = await startWithOperator({ dataDir });
  await gateway.app.opened;
  expect(idsOf(await operator("GET", "tenants"))).toEqual([]);
  expect(existsSync(registryPath(dataDir, "acme"))).toBe(false);
});
