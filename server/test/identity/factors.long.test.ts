import { TOTP } from "otpauth";
import { expect, test } from "vitest";
import { type AuditEntry, PASSWORD, Person, shareIdentityGateway } from "../fixtures/identity-gateway.ts";

const shared = shareIdentityGateway();
const EMAIL = "ada@example.com";

/** Returns a code, of a time that no other test has used. */
function codeOf(uri: string, steps: number): string {
  const secret = new URL(uri).searchParams.get("secret") ?? "";
  return new TOTP({ secret }).generate({ timestamp: Date.now() + steps * 30_000 });
}

test("a two-factor code works once, of three at once one gets in, and half a sign-in gives no token", async () => {
  const gateway = await shared();
  const owner = await gateway.owner();
  const { body: enrolment } = await owner.auth("two-factor/enable", { password: PASSWORD });
  const first = codeOf(enrolment.totpURI, 0);
  expect(await owner.auth("two-factor/verify-totp", { code: first })).toMatchObject({ status: 200 });

  const half = new Person(gateway.url);
  expect(await half.signIn(EMAIL)).toMatchObject({ status: 200, body: { twoFactorRedirect: true } });
  expect((await half.auth("access-token", { tenantId: "main" })).status).toBe(401);
  expect(await half.auth("two-factor/verify-totp", { code: first })).toMatchObject({ status: 401, body: { code: "CODE_USED" } });

  const people = Array.from({ length: 3 }, () => new Person(gateway.url));
  for (const person of people) await person.signIn(EMAIL);
  const code = codeOf(enrolment.totpURI, 1);
  const outcomes = await Promise.all(people.map((person) => person.auth("two-factor/verify-totp", { code })));
  expect(outcomes.map(({ status }) => status).sort()).toEqual([200, 401, 401]);
  const inside = people[outcomes.findIndex(({ status }) => status === 200)];
  const wrong = new Person(gateway.url);
  await wrong.signIn(EMAIL);
  expect((await wrong.auth("two-factor/verify-totp", { code: "000000" })).status).toBe(401);
  const claims = JSON.parse(Buffer.from((await inside?.token())?.split(".")[1] ?? "", "base64url").toString());
  expect(claims).toMatchObject({ amr: ["mfa"], tenant_id: "main", aud: "diminuendo", iss: `${gateway.url}/auth` });

  const [backupCode] = enrolment.backupCodes;
  for (const status of [200, 401]) {
    const person = new Person(gateway.url);
    await person.signIn(EMAIL);
    expect((await person.auth("two-factor/verify-backup-code", { code: backupCode })).status).toBe(status);
  }
  // Without its code, a right password is no sign-in.
  const expected = { "member.sign_in_failed": 2, "member.signed_in": 3 };
  await expect.poll(async () => numbers(await owner.audit())).toMatchObject(expected);
});

/** Counts entries about second factors by type. */
function numbers(entries: readonly AuditEntry[]): Record<string, number> {
  const types = entries.filter(({ data }) => data.secondFactor === true).map(({ type }) => type);
  return Object.fromEntries([...new Set(types)].map((type) => [type, types.filter((other) => other === type).length]));
}
