import { join } from "node:path";
import Database from "better-sqlite3";
import { TOTP } from "otpauth";
import { expect, test } from "vitest";
import { type AuditEntry, deviceGrant, deviceOf, PASSWORD, Person, shareIdentityGateway } from "../fixtures/identity-gateway.ts";

const shared = shareIdentityGateway();
const EMAIL = "ada@example.com";

test("a refresh token that comes back after the grace period ends its session, whatever it is used for", async () => {
  const gateway = await shared();
  const owner = await gateway.owner();
  const database = new Database(join(gateway.process.dataDir, "identity/identity.db"));
  const thief = new Person(gateway.url);
  for (const [path, body] of Object.entries({ "access-token": { tenantId: "main" }, tenants: {}, "sessions/end": { others: true } })) {
    const device = new Person(gateway.url);
    const refreshToken = await deviceOf(gateway, owner);
    const { body: renewed } = await device.auth("access-token", { tenantId: "main", refreshToken });
    database.exec("UPDATE refresh_token SET replaced_at = replaced_at - 30000");
    expect(await thief.auth(path, { ...body, refreshToken }), path).toMatchObject({ status: 401, body: { code: "REFRESH_REUSED" } });
    expect((await device.auth("access-token", { tenantId: "main", refreshToken: renewed.refreshToken })).status, path).toBe(401);
  }
  database.close();
  // No other session has ended.
  expect((await owner.auth("access-token", { tenantId: "main" })).status).toBe(200);
});

test("a device that asks too often is slowed down, and whoever has looked at its code first is the only one to approve it", async () => {
  const gateway = await shared();
  const [device, person, other] = [new Person(gateway.url), new Person(gateway.url), new Person(gateway.url)];
  await person.signIn(EMAIL);
  await other.join(await person.invite("jonas@example.com"), "jonas@example.com");
  const { body: code } = await device.auth("device/code", { client_id: "diminuendo-cli" });
  const poll = async () => (await device.auth("device/token", deviceGrant(code.device_code))).body.error;
  expect(await poll()).toBe("authorization_pending");
  await expect.poll(poll, { interval: 1 }).toBe("slow_down");
  expect((await new Person(gateway.url).auth("device/approve", { userCode: code.user_code })).status).toBe(401);
  await person.auth(`device?user_code=${code.user_code}`);
  await other.auth(`device?user_code=${code.user_code}`);
  for (const path of ["device/approve", "device/deny"]) expect((await other.auth(path, { userCode: code.user_code })).status).toBe(403);
  expect((await person.auth("device/approve", { userCode: code.user_code })).status).toBe(200);
  expect((await other.auth("device/approve", { userCode: code.user_code })).status).toBe(400);
  expect((await device.auth("device/code", { client_id: "another" })).body.error).toBe("invalid_client");
});

test("sign-ins, failed ones and ended ones are in the audit, each once", async () => {
  const gateway = await shared();
  const [phone, laptop, stranger] = [new Person(gateway.url), new Person(gateway.url), new Person(gateway.url)];
  for (const person of [phone, laptop]) await person.signIn(EMAIL);
  await stranger.signIn(EMAIL, "a wrong password");
  await stranger.signIn("nobody@example.com");
  const { sid, sub } = JSON.parse(Buffer.from((await laptop.token()).split(".")[1] ?? "", "base64url").toString());
  const before = (await phone.auth("sessions")).body.sessions.length;
  expect((await phone.auth("sessions/end", { id: sid })).body).toEqual({ ended: 1 });
  expect((await phone.auth("sessions")).body.sessions).toHaveLength(before - 1);
  const subject = `members/${sub}`;
  const ofLaptop = { subject, actor: `user:${sub}`, data: { signInId: sid } };
  const entries = async () => (await phone.audit()).filter(({ data, address }) => data.signInId === sid || address === stranger.address);
  await expect.poll(entries).toMatchObject([
    { ...ofLaptop, type: "member.signed_in", address: laptop.address },
    { subject, type: "member.sign_in_failed", actor: "system", address: stranger.address, data: { secondFactor: false } },
    { ...ofLaptop, type: "member.signed_out" },
  ]);
});

test("changes of an account are in the audit, each once", async () => {
  const gateway = await shared();
  const person = new Person(gateway.url);
  await person.signIn(EMAIL);
  await person.auth("change-password", { currentPassword: PASSWORD, newPassword: PASSWORD });
  const { body: enrolment } = await person.auth("two-factor/enable", { password: PASSWORD });
  const secret = new URL(enrolment.totpURI).searchParams.get("secret") ?? "";
  expect((await person.auth("two-factor/verify-totp", { code: new TOTP({ secret }).generate() })).status).toBe(200);
  const { id } = (await person.auth("get-session")).body.user;
  const database = new Database(join(gateway.process.dataDir, "identity/identity.db"));
  const passkey = `INSERT INTO passkey (id, publicKey, userId, credentialID, counter, deviceType, backedUp) VALUES ('1', '', ?, '1', 0, '', 0)`;
  database.prepare(passkey).run(id);
  database.close();
  expect((await person.auth("passkey/delete-passkey", { id: "1" })).status).toBe(200);
  expect((await person.auth("two-factor/disable", { password: PASSWORD })).status).toBe(200);
  const changes = async () => {
    const headers = { authorization: `Bearer ${await person.token()}` };
    const types = "member.password_,member.passkey_,member.two_factor_";
    const response = await fetch(`${gateway.url}/api/v1/audit?order=oldest&type=${types}`, { headers });
    return ((await response.json()) as { items: AuditEntry[] }).items.map(({ type, actor, subject }) => [type, actor, subject]);
  };
  const expected = ["password_changed", "two_factor_enabled", "passkey_added", "passkey_removed", "two_factor_disabled"];
  await expect.poll(changes).toEqual(expected.map((type) => [`member.${type}`, `user:${id}`, `members/${id}`]));
});

test("mistakes of strangers get an answer, and no line in the log", async () => {
  const gateway = await shared();
  const stranger = new Person(gateway.url);
  const wrong: [string, unknown, Record<string, string>?][] = [
    ["sign-in/email", { email: EMAIL, password: "a wrong password" }, { origin: "https://evil.example" }],
    ["sign-in/email", { email: EMAIL, password: "x", callbackURL: "https://evil.example/" }],
    ["sign-in/email", "{"],
    ["sign-in/email", "null"],
    ["sign-in/email", { email: { $ne: "" }, password: [] }],
    ["access-token", { tenantId: 7 }],
    ["access-token", { tenantId: "main", refreshToken: "x" }],
    ["request-password-reset", { email: EMAIL }],
    ["send-verification-email", { email: EMAIL }],
    ["reset-password", { token: "x", newPassword: "correct horse battery staple" }],
    ["passkey/verify-authentication", { response: {} }],
    ["two-factor/verify-totp", { code: "1" }],
    ["device/token", {}],
    ["verify-email?token=x", undefined],
    ["device?user_code=x", undefined],
  ];
  for (const [path, body, headers] of wrong) {
    const { status } = await stranger.auth(path, body, headers);
    expect([path, status >= 400 && status < 500]).toEqual([path, true]);
  }
  expect(gateway.process.output.filter((line) => line.includes("identity process"))).toEqual([]);
});

test("guesses from one address are limited, whatever address headers they bring", async () => {
  const gateway = await shared();
  const guesser = new Person(gateway.url);
  const forged = (number: number) => ({
    "x-forwarded-for": `192.0.2.${number}, ${guesser.address}`,
    "x-diminuendo-address": `192.0.2.${number}`,
    "x-real-ip": `192.0.2.${number}`,
    "x-client-ip": `192.0.2.${number}`,
  });
  const guess = (number: number) => guesser.auth("sign-in/email", { email: EMAIL, password: "a wrong password" }, forged(number));
  // At once, so that all of them are in one window on a slow machine, too.
  const answers = await Promise.all(Array.from({ length: 11 }, (_, index) => guess(index + 1)));
  expect(answers.map(({ status }) => status).toSorted()).toEqual([...Array.from({ length: 10 }, () => 401), 429]);
  const left = answers.map(({ headers }) => Number(/^"auth";r=(\d+);t=\d+$/.exec(headers.get("ratelimit") ?? "")?.[1]));
  expect(left.toSorted((one, other) => one - other)).toEqual([0, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
  const { headers } = answers.find(({ status }) => status === 429) as (typeof answers)[number];
  expect(headers.get("ratelimit-policy")).toBe('"auth";q=10;w=60');
  expect(Number(headers.get("retry-after"))).toBeGreaterThan(0);
  expect((await new Person(gateway.url).signIn(EMAIL)).status).toBe(200);
});

test("guesses from many addresses at once lock the password of an account, and of no other", async () => {
  const gateway = await shared();
  const guesses = Array.from({ length: 22 }, (_, index) => new Person(gateway.url).signIn("JONAS@example.com", `guess ${index}`));
  const statuses = (await Promise.all(guesses)).map(({ status }) => status);
  expect(statuses.filter((status) => status === 401)).toHaveLength(20);
  expect(await new Person(gateway.url).signIn("jonas@example.com")).toMatchObject({ status: 429, body: { code: "ACCOUNT_LOCKED" } });
  expect((await new Person(gateway.url).signIn(EMAIL)).status).toBe(200);
});
