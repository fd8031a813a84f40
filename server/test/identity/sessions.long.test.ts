import { randomUUID } from "node:crypto";
import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import { until } from "../fixtures/concordance-process.ts";
import { deviceOf, PASSWORD, Person, shareIdentityGateway } from "../fixtures/identity-gateway.ts";
import { TestClient } from "../fixtures/test-client.ts";

const shared = shareIdentityGateway();
const EMAIL = "ada@example.com";

test("a device that was approved gets tokens; of five uses at once one gets the next refresh token, and a rejected tenant uses none up", async () => {
  const gateway = await shared();
  const owner = await gateway.owner();
  const refreshToken = await deviceOf(gateway, owner);
  const device = new Person(gateway.url);
  expect((await device.auth("access-token", { tenantId: "other", refreshToken })).status).toBe(403);
  const uses = await Promise.all(Array.from({ length: 5 }, () => device.auth("access-token", { tenantId: "main", refreshToken })));
  expect(uses.map(({ status }) => status)).toEqual([200, 200, 200, 200, 200]);
  expect(uses.filter(({ body }) => body.refreshToken !== undefined)).toHaveLength(1);
  expect((await device.auth("access-token", { tenantId: "main", refreshToken: "unknown" })).status).toBe(401);
});

test("a sign-in outlasts one at a gateway on another port, and signing out removes both cookies", async () => {
  const person = new Person((await shared()).url);
  expect((await person.signIn(EMAIL)).status).toBe(200);
  person.cookies.set("diminuendo.session_token", "of-another-gateway");
  expect((await person.auth("access-token", { tenantId: "main" })).status).toBe(200);
  await person.auth("sign-out", {});
  expect([...person.cookies]).toEqual([]);
});

test("an ended session loses its socket and its token at once", async () => {
  const gateway = await shared();
  const laptop = new Person(gateway.url);
  expect((await laptop.signIn(EMAIL)).status).toBe(200);
  const token = await laptop.token();
  const client = await TestClient.connect(gateway.url, token);
  const phone = new Person(gateway.url);
  expect((await phone.signIn(EMAIL)).status).toBe(200);
  expect(await phone.auth("sessions/end", { others: true })).toMatchObject({ status: 200 });
  expect(await client.isAnswering()).toBe(false);
  const request = () => fetch(`${gateway.url}/api/v1/sessions`, { headers: { authorization: `Bearer ${token}` } });
  expect((await request()).status).toBe(401);
  expect((await laptop.auth("access-token", { tenantId: "main" })).status).toBe(401);
  // Neither process has to remember it by itself.
  await gateway.process.kill();
  await gateway.process.restart();
  await until("tokens are verified again", async () => (await request()).status !== 503);
  expect((await request()).status).toBe(401);
  expect((await phone.auth("access-token", { tenantId: "main" })).status).toBe(200);
});

test("while signing keys are replaced under load no good token is rejected, whatever key IDs strangers invent", async () => {
  const gateway = await shared();
  const person = new Person(gateway.url);
  expect((await person.signIn(EMAIL)).status).toBe(200);
  const status = async (token: string, address = person.address) => {
    const headers = { authorization: `Bearer ${token}`, "x-forwarded-for": address };
    return (await fetch(`${gateway.url}/api/v1/sessions`, { headers })).status;
  };
  const tokens = [await person.token()];
  let isOver = false;
  const strangers = Array.from({ length: 4 }, async (_, stranger) => {
    const statuses = new Set<number>();
    for (let attempt = 0; !isOver; attempt++) statuses.add(await status(inventedToken(), `10.1.${stranger}.${attempt % 250}`));
    return [...statuses];
  });
  const database = new Database(join(gateway.process.dataDir, "identity/identity.db"));
  for (let change = 0; change < 4; change++) {
    database.prepare("UPDATE jwks SET expiresAt = ?").run(new Date().toISOString());
    const next = await Promise.all(Array.from({ length: 5 }, () => person.token()));
    expect(await Promise.all(next.map((token) => status(token)))).toEqual([200, 200, 200, 200, 200]);
    tokens.push(...next);
  }
  isOver = true;
  expect(await Promise.all(strangers)).toEqual([[401], [401], [401], [401]]);
  expect(
    new Set(tokens.map((token) => JSON.parse(Buffer.from(token.split(".")[0] ?? "", "base64url").toString()).kid)).size,
  ).toBeGreaterThan(4);
  database.close();
});

test("a changed password ends all other sessions, and weak ones are rejected", async () => {
  const gateway = await shared();
  const [person, other] = [new Person(gateway.url), new Person(gateway.url)];
  for (const one of [person, other]) expect((await one.signIn(EMAIL)).status).toBe(200);
  const change = (newPassword: string) =>
    person.auth("change-password", { currentPassword: PASSWORD, newPassword, revokeOtherSessions: true });
  expect([(await change("too short")).status, (await change("passwordpassword1")).status]).toEqual([400, 400]);
  expect((await other.auth("access-token", { tenantId: "main" })).status).toBe(200);
  expect((await change("another good password")).status).toBe(200);
  expect((await other.auth("access-token", { tenantId: "main" })).status).toBe(401);
  expect((await person.auth("access-token", { tenantId: "main" })).status).toBe(200);
});

/** Returns a token with a key ID that nobody has published. */
function inventedToken(): string {
  const part = (value: object) => Buffer.from(JSON.stringify(value)).toString("base64url");
  return `${part({ alg: "EdDSA", kid: randomUUID() })}.${part({ sub: "eve" })}.${"A".repeat(86)}`;
}
