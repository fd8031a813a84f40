import { execFile } from "node:child_process";
import { readdir } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { TOTP } from "otpauth";
import { expect, test } from "vitest";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import type { AuditPage } from "../../../generated/gateway/types.ts";
import { apiOf } from "../../features/tenants/testing/test-tenants.ts";
import { ACCOUNT_TABLES } from "../../identity/provider/store/postgres-tables.ts";
import { CLIENT, CompanyProvider } from "../../test/fixtures/company-provider.ts";
import { until } from "../../test/fixtures/concordance-process.ts";
import type { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { type Answer, deviceOf, PASSWORD, Person } from "../../test/fixtures/identity-gateway.ts";
import { Passkey } from "../../test/fixtures/passkey.ts";
import { SocialServices } from "../../test/fixtures/social-services.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

const DIMINUENDO = fileURLToPath(new URL("../../../clients/cli/diminuendo.js", import.meta.url));
const PUBLIC_URL = "http://localhost:1";
const ENV = { NODE_ENV: "production", HOST: "127.0.0.1", TRUSTED_PROXIES: "127.0.0.1", PUBLIC_URL, SIGN_IN_PROVIDER_NETWORKS: "127.0.0.1" };
const EMAIL = "ada@example.com";

/** A browser behind a load balancer that sends each request to the next gateway. */
class RoamingPerson extends Person {
  readonly #gateways: readonly GatewayProcess[];
  #requests = 0;

  constructor(gateways: readonly GatewayProcess[]) {
    super(PUBLIC_URL);
    this.#gateways = gateways;
  }

  override auth(path: string, body?: unknown): Promise<Answer> {
    return this.send(`${this.#gateways[this.#requests++ % this.#gateways.length]?.url}/auth/${path}`, body, {});
  }
}

const get = ({ url }: GatewayProcess, path: string, token: string) => fetch(url + path, { headers: { authorization: `Bearer ${token}` } });
const statusesOf = (gateways: readonly GatewayProcess[], token: string) =>
  Promise.all(gateways.map(async (gateway) => (await get(gateway, "/api/v1/me", token)).status));
const linkOf = ({ output }: GatewayProcess) => output.flatMap((line) => /\/join#(\S+)/.exec(line)?.[1] ?? [])[0] ?? "";

test("people sign in across gateways that started together, and an ended session is over on all, also on a later one", async () => {
  const cluster = await startTestCluster({ hasTables: false });
  const services = await SocialServices.start();
  const start = async () => {
    const gateway = await cluster.spawn({ ...ENV, ...services.env });
    await until("the gateway is ready", async () => (await fetch(`${gateway.url}/ready`)).ok);
    expect((await fetch(`${gateway.url}/auth/.well-known/jwks.json`)).status).toBe(200);
    return gateway;
  };
  const [first, second] = await Promise.all([start(), start()]);
  const both = [first, second];
  const person = () => new RoamingPerson(both);
  const opened = () => Promise.all(both.map(async (gateway) => (await person().auth("invitation", { token: linkOf(gateway) })).status));
  expect(await cluster.query("SELECT FROM identity.jwks")).toHaveLength(1);
  const tables = await cluster.query<{ name: string }>("SELECT tablename AS name FROM pg_tables WHERE schemaname = 'identity'");
  expect(tables.map(({ name }) => name).sort()).toEqual(ACCOUNT_TABLES.toSorted());
  expect(await opened()).toEqual([200, 200]);
  const owner = person();
  await owner.join(linkOf(first), EMAIL);
  expect(await opened()).toEqual([403, 403]);

  // Somebody joins with GitHub, and links Google.
  const [kim, email] = [person(), "kim@example.com"];
  const asOwner = apiOf(first.url, await owner.token());
  await kim.auth("invitation", { token: (await asOwner("POST", "invitations", { role: "viewer" })).body.token });
  expect(await services.signIn(kim, "github", { id: 1, emails: [{ email, primary: true, verified: true }] })).toBe("/");
  expect((await kim.auth("accept", {})).status).toBe(200);
  expect(await services.signIn(kim, "google", { email, email_verified: true }, "services/link")).toBe("/");
  expect((await kim.auth("services/linked")).body.services).toEqual(["github", "google"]);
  await expect.poll(async () => (await asOwner("GET", "audit?type=member.signed_in")).body.items[0]?.data.method).toBe("google");

  // A device, whose refresh token is replaced once.
  const refreshToken = await deviceOf(person(), owner);
  const renewals = await Promise.all(both.map((one) => new RoamingPerson([one]).auth("access-token", { tenantId: "main", refreshToken })));
  expect(renewals.filter(({ body }) => body.refreshToken !== undefined)).toHaveLength(1);
  const ofDevice = renewals[0]?.body.accessToken;
  expect(await statusesOf(both, ofDevice)).toEqual([200, 200]);

  // Signing out at one gateway.
  const laptop = new RoamingPerson([first]);
  await laptop.signIn(EMAIL);
  const ofLaptop = await laptop.token();
  const socket = await TestClient.connect(second.url, ofLaptop);
  expect((await laptop.auth("sign-out", {})).status).toBe(200);
  expect(await statusesOf(both, ofLaptop)).toEqual([401, 401]);
  expect((await socket.closed).code).toBe(CLOSE_CODES.NOT_AUTHENTICATED);

  // A new password, and a code that works once.
  const password = `${PASSWORD} again`;
  await cluster.query(
    `INSERT INTO identity.verification (id, identifier, value, "expiresAt", "createdAt", "updatedAt")
    SELECT 'link-' || id, 'reset-password:' || id, id, now() + interval '1 hour', now(), now() FROM identity."user" WHERE email = $1`,
    [EMAIL],
  );
  expect((await owner.auth("change-password", { currentPassword: PASSWORD, newPassword: password })).status).toBe(200);
  expect(await cluster.query("SELECT FROM identity.verification WHERE id LIKE 'link-%'")).toEqual([]);
  expect(await statusesOf(both, ofDevice)).toEqual([401, 401]);
  const { totpURI, backupCodes } = (await owner.auth("two-factor/enable", { password })).body;
  const secret = new URL(totpURI).searchParams.get("secret") ?? "";
  const codeOf = (steps: number) => new TOTP({ secret }).generate({ timestamp: Date.now() + steps * 30_000 });
  const used = codeOf(0);
  expect((await owner.auth("two-factor/verify-totp", { code: used })).status).toBe(200);
  const phone = person();
  expect((await phone.signIn(EMAIL, password)).body).toMatchObject({ twoFactorRedirect: true });
  expect((await phone.auth("two-factor/verify-totp", { code: used })).body).toMatchObject({ code: "CODE_USED" });
  await phone.signIn(EMAIL, password);
  expect((await phone.auth("two-factor/verify-totp", { code: codeOf(1) })).status).toBe(200);
  const ofPhone = await phone.token();
  const borrowed = person();
  await borrowed.signIn(EMAIL, password);
  expect((await borrowed.auth("two-factor/verify-backup-code", { code: backupCodes[0] })).status).toBe(200);

  // A passkey, whose challenge is answered at another gateway, and only once.
  const passkey = new Passkey(PUBLIC_URL);
  const created = passkey.create((await owner.auth("passkey/generate-register-options")).body);
  expect((await owner.auth("passkey/verify-registration", { response: created, name: "Key" })).status).toBe(200);
  const tablet = person();
  const signed = passkey.get((await tablet.auth("passkey/generate-authenticate-options")).body);
  const answers = await Promise.all(both.map(() => tablet.auth("passkey/verify-authentication", { response: signed })));
  expect(answers.map(({ status }) => status).sort()).toEqual([200, 400]);
  expect(await statusesOf(both, await tablet.token())).toEqual([200, 200]);

  // A single sign-on provider, which is set up, replaced and removed at one gateway.
  const { DATABASE_URL, FILES_DIR, PEER_KEY } = cluster.env;
  const confirm = [DIMINUENDO, "operator", "domains", "confirm", "acme.example"];
  const onHost = { env: { DATABASE_URL, FILES_DIR, PEER_KEY } };
  await promisify(execFile)(process.execPath, confirm, onHost);
  const manage = async ({ url }: GatewayProcess, method: string, body?: object) =>
    (await apiOf(url, ofPhone)(method, "sign-in-providers/acme", body)).status;
  const signInAtCompany = async (gateway: GatewayProcess, email: string) => {
    const provider = await CompanyProvider.start(`${PUBLIC_URL}/auth/sso/callback/main.acme`, { sub: "7", email, name: "Employee" });
    expect(await manage(gateway, "PUT", { ...CLIENT, issuer: provider.issuer, role: "member" })).toBeLessThan(300);
    const employee = person();
    expect((await provider.signIn(employee, { providerId: "main.acme" })).headers.get("location")).toBe("/");
    expect((await employee.auth("get-session")).body.user.email).toBe(email);
    const token = await employee.token();
    const { userId } = (await apiOf(first.url, token)("GET", "me")).body;

    // Her address changes, and does not open her account for another user of the provider.
    const signInAs = async (sub: string, address: string, who = person()) => {
      provider.employee = { sub, email: address, name: "Employee" };
      return (await provider.signIn(who, { providerId: "main.acme" })).headers.get("location");
    };
    expect(await signInAs("8", email)).toMatch(/error=ADDRESS_TAKEN/);
    expect(await signInAs("7", `new.${email}`, employee)).toBe("/");
    await employee.token();
    for (const { url } of both) expect((await apiOf(url, token)("GET", "me")).body).toMatchObject({ userId, email: `new.${email}` });
    return Promise.all(both.map(({ url }) => TestClient.connect(url, token)));
  };
  const ofJonas = await signInAtCompany(first, "jonas@acme.example");
  const ofMia = await signInAtCompany(second, "mia@acme.example");
  for (const { closed } of ofJonas) expect((await closed).code).toBe(CLOSE_CODES.NOT_AUTHENTICATED);
  expect(await manage(second, "DELETE")).toBe(204);
  expect((await person().auth("sign-in/sso", { callbackURL: "/", providerId: "main.acme" })).status).toBe(404);
  for (const { closed } of ofMia) expect((await closed).code).toBe(CLOSE_CODES.NOT_AUTHENTICATED);

  // The account outlives its provider, until an operator links it to another user.
  const accountCommand = (name: string) =>
    promisify(execFile)(process.execPath, [DIMINUENDO, "operator", name, "new.mia@acme.example"], onHost);
  const next = await CompanyProvider.start(`${PUBLIC_URL}/auth/sso/callback/main.acme`, {
    sub: "9",
    email: "new.mia@acme.example",
    name: "Mia",
  });
  await manage(first, "PUT", { ...CLIENT, issuer: next.issuer, role: "member" });
  const signInAtNext = async () => (await next.signIn(person(), { providerId: "main.acme" })).headers.get("location");
  expect(await signInAtNext()).toMatch(/error=ADDRESS_TAKEN/);
  await accountCommand("unlink");
  expect(await signInAtNext()).toBe("/");
  await accountCommand("release");

  // Another owner removes a second operator.
  const { stdout: link } = await promisify(execFile)(process.execPath, [DIMINUENDO, "operator", "invite"], onHost);
  const ben = person();
  await ben.join(link.trim().replace(/.*#/, ""), "ben@example.com");
  const ofBen = await ben.token();
  const asOperator = () => Promise.all(both.map(async (gateway) => (await get(gateway, "/api/v1/tenants", ofBen)).status));
  expect(await asOperator()).toEqual([200, 200]);
  const removal = { type: "manage_members", action: "remove", userId: (await ben.auth("get-session")).body.user.id };
  await (await TestClient.connect(first.url, ofPhone)).request(removal, "member_list");
  expect(await asOperator()).toEqual([403, 403]);

  // Failures count for the account, whichever gateway sees them.
  await cluster.query("INSERT INTO identity.failure (email, failed_at) SELECT $1, $2 FROM generate_series(1, 19)", [EMAIL, Date.now()]);
  const guesses = await Promise.all([...both, ...both].map((one, index) => new RoamingPerson([one]).signIn(EMAIL, `guess ${index}`)));
  expect(guesses.map(({ status }) => status).sort()).toEqual([401, 429, 429, 429]);
  expect((await person().signIn("nul\u0000@example.com")).status).toBe(400);

  // So do the requests of an address.
  const guesser = person();
  const resets: number[] = [];
  while (resets.length < 12) resets.push((await guesser.auth("reset-password", { token: "wrong", newPassword: password })).status);
  expect(resets).toEqual([...Array(10).fill(400), 429, 429]);

  await until("all is recorded", async () => (await cluster.query("SELECT FROM identity.sign_in_event")).length === 0);
  const { items } = (await (await get(second, "/api/v1/audit?type=member.&limit=100", ofPhone)).json()) as AuditPage;
  const told = items.map(({ type, subject, data }) => `${type} ${subject} ${JSON.stringify(data)}`);
  expect(told).toEqual([...new Set(told)]);
  const types = ["signed_in", "signed_out", "sign_in_failed", "password_changed", "two_factor_enabled"].map((type) => `member.${type}`);
  expect(items.map(({ type }) => type)).toEqual(expect.arrayContaining(types));

  await first.kill();
  const third = await start();
  expect([await statusesOf([third], ofLaptop), await statusesOf([third], ofPhone)]).toEqual([[401], [200]]);

  // An operator ends all sessions in the database.
  const sockets = await Promise.all([second, third].map(({ url }) => TestClient.connect(url, ofPhone)));
  await cluster.query("DELETE FROM identity.session");
  for (const { closed } of sockets) expect((await closed).code).toBe(CLOSE_CODES.NOT_AUTHENTICATED);
  expect(await readdir(`${cluster.filesDir}/identity`)).toEqual(["secrets.json"]);
});
