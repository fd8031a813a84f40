import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { decodeJwt } from "jose";
import { expect, onTestFinished, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { PASSWORD } from "../../test/fixtures/identity-gateway.ts";
import { IdentityProcess } from "../../test/fixtures/identity-process.ts";
import { OauthApplication } from "../../test/fixtures/oauth-application.ts";
import { IdentityDatabase } from "../provider/database.ts";
import { SqliteStore } from "../provider/store/sqlite-store.ts";

const INVALID = { status: 400, body: { error: "invalid_grant" } };
const MONTH_MS = 30 * 86_400_000;
const LONG_AGO = new Date(0).toISOString();

test("an application gets tokens only as allowed, and loses them in every way in which a sign-in ends", async () => {
  const tenants = new Set(["main", "lab"]);
  const accounts = await IdentityProcess.start({ membership: async ({ tenantId }) => (tenants.has(tenantId) ? "member" : null) });
  const store = new SqliteStore(join(accounts.folder, "identity.db"));
  onTestFinished(() => store.close());
  const [ada, bob, stranger] = [accounts.person(), accounts.person(), accounts.person()];
  await Promise.all([ada.join("any", "ada@example.com"), bob.join("any", "bob@example.com")]);
  const signIns = await store.query<{ createdAt: string; expiresAt: string }>("SELECT createdAt, expiresAt FROM session");
  expect(signIns.map((row) => Math.round((Date.parse(row.expiresAt) - Date.parse(row.createdAt)) / 60_000))).toEqual([43_200, 43_200]);
  const app = await OauthApplication.register(stranger);
  const connect = async (tenantId?: string) => (await app.redeem(await app.allowedBy(ada, [], tenantId))).body;
  const listed = async () => (await ada.auth("applications")).body.applications;

  // Consent needs a member on the gateway's own page.
  const consent = { query: app.query(), tenantId: "main", scopes: [] };
  for (const path of ["request", "allow"]) expect((await stranger.auth(`applications/${path}`, consent)).status).toBe(401);
  expect((await ada.auth("applications/allow", consent, { origin: "https://other.example" })).status).toBe(403);
  expect((await ada.auth("applications/allow", { ...consent, tenantId: "other" })).body.code).toBe("NOT_A_MEMBER");
  expect(await listed()).toEqual([]);

  // No document comes from a private network.
  let connections = 0;
  const server = createServer((socket) => socket.end(String(++connections))).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const query = app.query({ client_id: `https://127.0.0.1:${(server.address() as AddressInfo).port}/client.json` });
  expect([(await ada.auth("applications/request", { query })).body.error, connections]).toEqual(["invalid_client", 0]);

  /** Expects an action to let the only application live for a time. The process has its own clock. */
  const expectLifetime = async <Result>(ms: number, action: () => Promise<Result>): Promise<Result> => {
    const [before, result] = [Date.now(), await action()];
    const [row] = await store.query<{ expiresAt: string }>("SELECT expiresAt FROM session WHERE method = 'application'");
    const start = Date.parse(row?.expiresAt ?? "") - ms;
    expect([start >= before, start <= Date.now()], `lifetime of ${ms} ms`).toEqual([true, true]);
    return result;
  };

  // A code is bound to its request.
  const code = await expectLifetime(300_000, () => app.allowedBy(ada, ["session:write", "tenant:admin"]));
  for (const name of ["code", "code_verifier", "client_id", "redirect_uri"])
    expect(await app.redeem(code, { [name]: "x" })).toMatchObject(INVALID);
  const { body: first, headers } = await expectLifetime(MONTH_MS, () => app.redeem(code));
  expect([headers.get("cache-control"), headers.get("set-cookie")]).toEqual(["no-store", null]);
  const { sid: id, sub: userId = "", ...claims } = decodeJwt(first.access_token);
  expect(claims).toMatchObject({ aud: `${ada.url}/api/v1/mcp`, tenant_id: "main", scope: "session:read session:write" });
  expect([first.expires_in, Number(claims.exp) - Number(claims.iat)]).toEqual([600, 600]);
  expect(await listed()).toMatchObject([{ id, name: "Editor", destination: "127.0.0.1", tenantId: "main" }]);
  expect((await ada.auth("sessions")).body.sessions).toHaveLength(1);
  expect([(await bob.auth("applications")).body, (await bob.auth("applications/revoke", { id })).body]).toEqual([
    { applications: [] },
    { ended: 0 },
  ]);

  // A refresh token opens nothing else, and concurrent uses agree on the next one.
  for (const path of ["access-token", "tenants", "sessions/end"]) {
    expect((await stranger.auth(path, { tenantId: "main", refreshToken: first.refresh_token })).status).toBe(401);
  }
  expect((await app.refresh(first.refresh_token, { scope: "session:create" })).body.error).toBe("invalid_scope");
  const [one, other] = await Promise.all([app.refresh(first.refresh_token), app.refresh(first.refresh_token, { scope: "session:read" })]);
  expect(other.body).toMatchObject({ scope: "session:read", refresh_token: one.body.refresh_token });
  // Shortly before its expiry, an application is listed, survives a sweep, and lives on by its use.
  const soon = Date.now() + 60_000;
  await store.run("UPDATE session SET expiresAt = ? WHERE method = 'application'", new Date(soon).toISOString());
  await new IdentityDatabase(store).sweep(soon - 1);
  expect(await listed()).toHaveLength(1);
  expect((await expectLifetime(MONTH_MS, () => app.refresh(one.body.refresh_token))).status).toBe(200);
  expect(await app.redeem(code)).toMatchObject(INVALID);
  await expect.poll(() => accounts.ended).toContain(id);

  const endings: Record<string, (tokens: { access_token: string; refresh_token: string }) => Promise<unknown>> = {
    reuse: () => store.run("UPDATE refresh_token SET replaced_at = 0"),
    "its person": async () => ada.auth("applications/revoke", { id: (await listed())[0].id }),
    "its refresh token": ({ refresh_token: token }) => app.post("revoke", { token }),
    "its access token": ({ access_token: token }) => app.post("revoke", { token }),
    "a purge": () => accounts.identity.erase("main", []),
    "a new password": () => ada.auth("change-password", { currentPassword: PASSWORD, newPassword: `${PASSWORD} again` }),
    time: () => store.run("UPDATE session SET expiresAt = ? WHERE method = 'application'", LONG_AGO),
  };
  for (const [name, end] of Object.entries(endings)) {
    const tokens = await connect();
    await end(tokens);
    expect([await app.refresh(tokens.refresh_token), await listed()], name).toMatchObject([INVALID, []]);
  }
  await new IdentityDatabase(store).sweep(Date.now());
  expect(await store.query("SELECT 1 FROM application UNION SELECT 1 FROM refresh_token")).toEqual([]);

  // A removal concerns one tenant.
  const [inMain, inLab] = [await connect(), await connect("lab")];
  expect(await accounts.identity.applicationsOf("lab", userId)).toEqual([{ id: decodeJwt(inLab.access_token)["sid"], name: "Editor" }]);
  tenants.delete("lab");
  expect(await app.refresh(inLab.refresh_token)).toMatchObject(INVALID);
  await accounts.identity.command({ kind: "end-applications", userId, tenantId: "lab", before: Date.now() });
  expect(await listed()).toMatchObject([{ tenantId: "main" }]);

  for (let count = 0; count < LIMITS.applications; count++) await app.allowedBy(ada);
  expect([(await listed()).length, await app.refresh(inMain.refresh_token)]).toMatchObject([LIMITS.applications, INVALID]);
  await store.run("UPDATE session SET createdAt = ?", LONG_AGO);
  expect((await ada.auth("applications/allow", consent)).body.code).toBe("STEP_UP_REQUIRED");
});
