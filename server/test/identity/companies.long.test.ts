import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import Database from "better-sqlite3";
import { TOTP } from "otpauth";
import { afterAll, beforeAll, expect, test } from "vitest";
import { CLIENT, CompanyProvider, type Employee } from "../fixtures/company-provider.ts";
import { deviceOf, IdentityGateway, PASSWORD, Person } from "../fixtures/identity-gateway.ts";
import { operator } from "../fixtures/operator-command.ts";
import { TestClient } from "../fixtures/test-client.ts";

const JONAS: Employee = { sub: "7", email: "jonas@acme.example", name: "Jonas" };
const KIM: Employee = { sub: "7", email: "kim@globex.example", name: "Kim" };

/** The owner of a tenant. */
interface Owner {
  readonly person: Person;
  readonly tenantId: string;
}

let gateway: IdentityGateway;
let acme: Owner;
let globex: Owner;

/** Two companies with a tenant and a confirmed email domain each. */
beforeAll(async () => {
  const prepare = async (dataDir: string) => {
    for (const tenantId of ["main", "globex"]) await mkdir(join(dataDir, "tenants", tenantId), { recursive: true });
  };
  gateway = await IdentityGateway.startWithoutEnd({ SIGN_IN_PROVIDER_NETWORKS: "127.0.0.1" }, prepare);
  acme = await ownerOf("main", "ada@example.com");
  globex = await ownerOf("globex", "gil@example.com");
  for (const [domain, tenantId] of [
    ["acme.example", "main"],
    ["globex.example", "globex"],
  ] as const) {
    expect(await operator(gateway, "domains", "confirm", domain, "--tenant", tenantId)).toMatchObject({ code: 0 });
  }
});
afterAll(() => gateway.remove());

async function ownerOf(tenantId: string, email: string): Promise<Owner> {
  const { output } = await operator(gateway, "invite", "--tenant", tenantId);
  const person = new Person(gateway.url);
  await person.join(output.trim().replace(/.*#/, ""), email);
  return { person, tenantId };
}

/** Sends a request about a provider, as the owner of a tenant. */
async function manage({ person, tenantId }: Owner, method: string, name: string, body?: object) {
  const headers = { authorization: `Bearer ${await person.token(tenantId)}`, "content-type": "application/json" };
  const init = { method, headers, ...(body === undefined ? {} : { body: JSON.stringify(body) }) };
  const response = await fetch(`${gateway.url}/api/v1/sign-in-providers/${name}`, init);
  const text = await response.text();
  return { status: response.status, text, body: text === "" ? null : JSON.parse(text) };
}

/** Starts a single sign-on provider, and sets it up for a tenant. */
async function providerOf(owner: Owner, name: string, employee: Employee): Promise<CompanyProvider> {
  const provider = await CompanyProvider.start(`${gateway.url}/auth/sso/callback/${owner.tenantId}.${name}`, employee);
  const { status, text } = await manage(owner, "PUT", name, { ...CLIENT, issuer: provider.issuer, role: "member", company: "Acme" });
  expect(status, text).toBeLessThan(300);
  return provider;
}

const tenantsOf = async (person: Person) => (await person.auth("tenants", {})).body.tenants;
const userOf = async (person: Person) => (await person.auth("get-session")).body?.user ?? null;

test("a provider that does not answer, or rejects the client, is not saved, and its secret is never returned", async () => {
  const provider = await CompanyProvider.start(`${gateway.url}/auth/sso/callback/main.checked`, JONAS);
  const { issuer } = provider;
  const wrong = [
    [{ ...CLIENT, issuer, clientSecret: "wrong" }, "/clientSecret"],
    [{ ...CLIENT, issuer, clientId: "wrong" }, "/clientSecret"],
    [{ ...CLIENT, issuer: `${issuer}/other` }, "/issuer"],
    [{ ...CLIENT, issuer: `${issuer}/` }, "/issuer"],
    [{ ...CLIENT, issuer: issuer.replace("127.0.0.1", "127.0.0.2") }, "/issuer"],
    [{ clientId: CLIENT.clientId, issuer }, "/clientSecret"],
    [{ ...CLIENT, issuer, role: "nobody" }, "/role"],
  ] as const;
  for (const [body, path] of wrong) {
    expect(await manage(acme, "PUT", "checked", body)).toMatchObject({ status: 400, body: { details: [{ path: `/body${path}` }] } });
  }
  expect(await manage(acme, "GET", "checked")).toMatchObject({ status: 404 });
  const created = await manage(acme, "PUT", "checked", { ...CLIENT, issuer });
  expect(created).toMatchObject({ status: 201, body: { company: "checked", domains: ["acme.example"] } });
  // The secret stays, as long as it goes to the same issuer.
  const kept = await manage(acme, "PUT", "checked", { clientId: CLIENT.clientId, issuer, company: "Acme" });
  expect(kept).toMatchObject({ status: 200, body: { company: "Acme" } });
  const audit = await fetch(`${gateway.url}/api/v1/audit?type=sign_in_provider.`, {
    headers: { authorization: `Bearer ${await acme.person.token()}` },
  });
  const entries = await audit.text();
  expect(JSON.parse(entries).items).toMatchObject([{ type: "sign_in_provider.changed" }, { type: "sign_in_provider.created" }]);
  for (const text of [created.text, kept.text, (await manage(acme, "GET", "")).text, entries]) expect(text).not.toContain("a secret");
  for (const method of ["GET", "DELETE"]) expect(await manage(globex, method, "checked")).toMatchObject({ status: 404 });
  expect(await manage(acme, "DELETE", "checked")).toMatchObject({ status: 204 });
});

test("the people of a company become members by signing in there, and their sessions open no other tenant", async () => {
  const provider = await providerOf(acme, "acme", JONAS);
  // Jonas has an account already, with a confirmed address, and works for Globex, too.
  const jonas = new Person(gateway.url);
  const headers = { authorization: `Bearer ${await globex.person.token("globex")}`, "content-type": "application/json" };
  const invited = await fetch(`${gateway.url}/api/v1/invitations`, { method: "POST", headers, body: '{"role":"admin"}' });
  await jonas.join(((await invited.json()) as { token: string }).token, JONAS.email);
  const atWork = new Person(gateway.url);
  expect((await provider.signIn(atWork, { email: JONAS.email })).headers.get("location")).toMatch(/\/sign-in\?error=account\+not\+linked/);
  const database = new Database(join(gateway.process.dataDir, "identity/identity.db"));
  database.prepare("UPDATE user SET emailVerified = 1 WHERE email = ?").run(JONAS.email);
  expect((await provider.signIn(atWork, { email: JONAS.email })).headers.get("location")).toBe("/");
  expect(await userOf(atWork)).toMatchObject({ id: (await userOf(jonas)).id });
  const tokens = database.prepare("SELECT accessToken, refreshToken, idToken FROM account WHERE providerId = 'main.acme'").all();
  database.close();
  expect(tokens).toEqual([{ accessToken: null, refreshToken: null, idToken: null }]);

  expect(await tenantsOf(atWork)).toEqual([{ tenantId: "main", role: "member" }]);
  expect(await tenantsOf(jonas)).toEqual([
    { tenantId: "globex", role: "admin" },
    { tenantId: "main", role: "member" },
  ]);
  // Two tabs of a browser can be in two tenants.
  const accessTokens = [await jonas.token("globex"), await jonas.token("main")];
  const tabs = await Promise.all(
    accessTokens.map(async (token) => {
      const response = await fetch(`${gateway.url}/api/v1/me`, { headers: { authorization: `Bearer ${token}` } });
      return response.json();
    }),
  );
  expect(tabs).toMatchObject([
    { tenantId: "globex", role: "admin" },
    { tenantId: "main", role: "member" },
  ]);
  expect((await atWork.auth("access-token", { tenantId: "globex" })).status).toBe(403);
  const refreshToken = await deviceOf(gateway, atWork);
  const device = new Person(gateway.url);
  expect((await device.auth("access-token", { tenantId: "globex", refreshToken })).status).toBe(403);
  expect((await device.auth("access-token", { tenantId: "main", refreshToken })).status).toBe(200);
  // Nor does such a session make one that opens more.
  const refused = { status: 403, body: { code: "OWN_SIGN_IN_REQUIRED" } };
  const change = { currentPassword: PASSWORD, newPassword: "another good password" };
  expect(await atWork.auth("change-password", change)).toMatchObject(refused);
  expect(await atWork.auth("passkey/generate-register-options")).toMatchObject(refused);
  expect(await atWork.auth("two-factor/enable", { password: PASSWORD })).toMatchObject(refused);
  const { body: enrolment } = await jonas.auth("two-factor/enable", { password: PASSWORD });
  const secret = new URL(enrolment.totpURI).searchParams.get("secret") ?? "";
  expect((await atWork.auth("two-factor/verify-totp", { code: new TOTP({ secret }).generate() })).status).toBe(200);
  expect((await atWork.auth("access-token", { tenantId: "globex" })).status).toBe(403);
  expect((await atWork.auth("sessions")).body.sessions).toHaveLength(2);
  expect((await atWork.auth("sessions/end", { others: true })).body).toEqual({ ended: 1 });
  expect((await jonas.auth("providers/linked")).body).toEqual({ providers: [{ id: "main.acme", tenantId: "main", company: "Acme" }] });
  expect((await jonas.auth("providers")).body).toEqual({ providers: [], hasOthers: true });
});

test("a single sign-on provider can claim no address outside of its own domains", async () => {
  const provider = await providerOf(globex, "sso", JONAS);
  for (const email of [JONAS.email, "new@acme.example", "ada@example.com", "x@sub.globex.example", "x@globex.example@acme.example"]) {
    const eve = new Person(gateway.url);
    provider.employee = { ...JONAS, sub: email, email };
    const { headers } = await provider.signIn(eve, { providerId: "globex.sso" });
    expect(headers.get("location"), email).toMatch(/\/sign-in\?error=(account\+not\+linked|FOREIGN_ADDRESS)/);
    expect(await userOf(eve), email).toBeNull();
  }
});

test("the same user ID of two issuers is two people, also after a provider has moved to another issuer", async () => {
  const atAcme = await providerOf(acme, "acme", JONAS);
  const atGlobex = await providerOf(globex, "sso", KIM);
  const [jonas, kim, mia] = [new Person(gateway.url), new Person(gateway.url), new Person(gateway.url)];
  await atAcme.signIn(jonas, { providerId: "main.acme" });
  await atGlobex.signIn(kim, { providerId: "globex.sso" });
  expect([(await userOf(jonas)).email, (await userOf(kim)).email]).toEqual([JONAS.email, KIM.email]);
  const moved = await providerOf(acme, "acme", { ...JONAS, email: "mia@acme.example" });
  await expect.poll(() => userOf(jonas)).toBeNull();
  await moved.signIn(mia, { providerId: "main.acme" });
  expect((await userOf(mia)).email).toBe("mia@acme.example");
  expect((await userOf(kim)).email).toBe(KIM.email);
});

test("a removed provider loses its sessions by itself, and lets nobody in any more", async () => {
  const provider = await providerOf(acme, "acme", JONAS);
  const jonas = new Person(gateway.url);
  await provider.signIn(jonas, { providerId: "main.acme" });
  const client = await TestClient.connect(gateway.url, await jonas.token());
  const { body } = await jonas.auth("sign-in/sso", { callbackURL: "/", providerId: "main.acme" });
  const back = await provider.visit(body.url);
  expect(await manage(acme, "DELETE", "acme")).toMatchObject({ status: 204 });
  // No timer compares the providers, and no request comes that would. So the removal itself has closed it.
  expect((await client.closed).reason).toBe("The session was ended. Sign in again.");
  expect((await jonas.auth("access-token", { tenantId: "main" })).status).toBe(401);
  expect((await jonas.auth(back)).headers.get("location")).toMatch(/error=invalid_provider/);
  expect((await jonas.auth("sign-in/sso", { callbackURL: "/", providerId: "main.acme" })).status).toBe(404);
  expect(await userOf(jonas)).toBeNull();
});

test("pages of other sites can neither begin nor complete a sign-in at a company", async () => {
  const provider = await providerOf(acme, "acme", JONAS);
  const victim = new Person(gateway.url);
  await victim.signIn("ada@example.com");
  const choice = { callbackURL: "/", providerId: "main.acme" };
  for (const origin of ["https://evil.example", gateway.url.replace("localhost", "app.localhost"), "null", ""]) {
    // From another address, because few sign-ins are accepted from each.
    const again = new Person(gateway.url);
    for (const [name, value] of victim.cookies) again.cookies.set(name, value);
    expect((await again.auth("sign-in/sso", choice, { origin })).status, origin).toBe(403);
  }
  const form = { "content-type": "application/x-www-form-urlencoded" };
  expect((await victim.auth("sign-in/sso", "providerId=main.acme", form)).status).toBe(400);
  for (const field of ["callbackURL", "errorCallbackURL", "newUserCallbackURL"]) {
    expect((await new Person(gateway.url).auth("sign-in/sso", { ...choice, [field]: "https://evil.example/" })).status, field).toBe(403);
  }
  // Somebody begins a sign-in, and lets the victim's browser open its last redirect.
  const mallory = new Person(gateway.url);
  const { body } = await mallory.auth("sign-in/sso", choice);
  const before = await userOf(victim);
  expect((await victim.auth(await provider.visit(body.url))).headers.get("location")).toMatch(/\/sign-in\?error=state_mismatch/);
  expect(await userOf(victim)).toEqual(before);
  for (const path of ["sso/register", "sso/providers", "sso/callback", "sso/saml2/sp/metadata", "sso/update-provider"]) {
    expect([(await victim.auth(path)).status, (await victim.auth(path, {})).status], path).toEqual([404, 404]);
  }
  const ofEarlierTests = /failed: (account not linked|FOREIGN_ADDRESS|invalid_provider)/;
  expect(gateway.process.output.filter((line) => line.includes("identity process") && !ofEarlierTests.test(line))).toEqual([]);
});
