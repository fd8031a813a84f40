import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import { PASSWORD, Person, shareIdentityGateway } from "../fixtures/identity-gateway.ts";
import { inviteOperator, openInvitation, operator } from "../fixtures/operator-command.ts";
import { TestClient } from "../fixtures/test-client.ts";

const shared = shareIdentityGateway();

const claimsOf = (token: string) => JSON.parse(Buffer.from(token.split(".")[1] ?? "", "base64url").toString()) as Record<string, unknown>;

test("a link for an operator works once, and ends the one before", async () => {
  const gateway = await shared();
  const second = await inviteOperator(gateway);
  expect([await openInvitation(gateway, gateway.ownerToken), await openInvitation(gateway, second)]).toEqual([403, 200]);
  await new Person(gateway.url).join(second, "ada@example.com");
  expect(await openInvitation(gateway, second)).toBe(403);
});

test("a member becomes owner by the link, and a connection that is open gets the permissions at once", async () => {
  const gateway = await shared();
  const owner = new Person(gateway.url);
  await owner.signIn("ada@example.com");
  const member = new Person(gateway.url);
  await member.join(await owner.invite("jonas@example.com"), "jonas@example.com");
  const headers = { authorization: `Bearer ${await member.token()}` };
  const audit = () => fetch(`${gateway.url}/api/v1/audit`, { headers });
  expect((await audit()).status).toBe(403);
  const token = await inviteOperator(gateway);
  expect((await member.auth("invitation", { token })).status).toBe(200);
  expect(await member.auth("accept", {})).toMatchObject({ status: 200, body: { tenantId: "main", role: "owner" } });
  expect((await audit()).status).toBe(200);
});

test("operators re-encrypt the secrets of all tenants", async () => {
  const gateway = await shared();
  const ada = new Person(gateway.url);
  await ada.signIn("ada@example.com");
  const headers = { authorization: `Bearer ${await ada.token()}`, "content-type": "application/json" };
  const request = { method: "POST", headers, body: JSON.stringify({ allTenants: true }) };
  const rotated = await fetch(`${gateway.url}/api/v1/credentials/rotate`, request);
  expect([rotated.status, await rotated.json()]).toEqual([200, { keyId: expect.any(String), reencrypted: 0, unreadable: 0, examples: [] }]);
});

test("an operator grants credits, and a billing administrator who is none does not", async () => {
  const gateway = await shared();
  const [ada, kim] = [new Person(gateway.url), new Person(gateway.url)];
  await ada.signIn("ada@example.com");
  const grant = async (person: Person) => {
    const headers = { authorization: `Bearer ${await person.token()}`, "content-type": "application/json" };
    return (await fetch(`${gateway.url}/api/v1/billing/grants`, { method: "POST", headers, body: '{"amount":"5"}' })).status;
  };
  await kim.join(await ada.invite("kim@example.com", "billing_admin"), "kim@example.com");
  expect([await grant(ada), await grant(kim)]).toEqual([201, 403]);
});

test("somebody who has lost password and codes gets back into the same account, and nobody else", async () => {
  const gateway = await shared();
  const [ada, laptop, phone] = [new Person(gateway.url), new Person(gateway.url), new Person(gateway.url)];
  await ada.signIn("ada@example.com");
  await laptop.signIn("ada@example.com");
  const { sub } = claimsOf(await ada.token());
  expect((await ada.auth("two-factor/enable", { password: PASSWORD })).status).toBe(200);
  const database = new Database(join(gateway.process.dataDir, "identity/identity.db"));
  database.prepare("UPDATE user SET twoFactorEnabled = 1 WHERE email = 'ada@example.com'").run();
  database.close();
  expect((await phone.signIn("ada@example.com")).body).toMatchObject({ twoFactorRedirect: true });

  const links = [await operator(gateway, "recover", "Ada@example.com"), await operator(gateway, "recover", "ada@example.com")];
  const [former, token] = links.map(({ output }) => output.trim().replace(/.*reset-password#/, ""));
  const newPassword = "another horse and a staple";
  expect((await phone.auth("reset-password", { token: former, newPassword })).status).toBe(400);
  expect((await phone.auth("reset-password", { token, newPassword: "too short" })).status).toBe(400);
  // Nothing has changed yet.
  expect((await phone.signIn("ada@example.com")).body).toMatchObject({ twoFactorRedirect: true });
  expect((await phone.auth("reset-password", { token, newPassword })).status).toBe(200);
  expect((await phone.auth("reset-password", { token, newPassword })).status).toBe(400);
  expect((await laptop.auth("access-token", { tenantId: "main" })).status).toBe(401);
  expect((await phone.signIn("ada@example.com")).status).toBe(401);
  expect((await phone.signIn("ada@example.com", newPassword)).status).toBe(200);
  expect(claimsOf(await phone.token())).toMatchObject({ sub, has_mfa: false });
  expect(await operator(gateway, "recover", "nobody@example.com")).toMatchObject({ code: 1, output: "", errors: /no account/ });
});

test("email domains are confirmed, listed and removed", async () => {
  const gateway = await shared();
  expect(await operator(gateway, "domains", "list")).toMatchObject({
    code: 0,
    output: "",
    errors: expect.stringContaining("No email domains"),
  });
  expect(await operator(gateway, "domains", "confirm", "Acme.example")).toMatchObject({ code: 0, output: "" });
  expect(await operator(gateway, "domains", "confirm", "acme.example")).toMatchObject({ code: 0, errors: /already/ });
  expect(await operator(gateway, "domains", "list")).toMatchObject({
    code: 0,
    output: "TENANT  DOMAIN\nmain    acme.example\n",
    errors: "",
  });
  const { output } = await operator(gateway, "domains", "list", "--json");
  expect(JSON.parse(output)).toEqual([{ tenantId: "main", domain: "acme.example", confirmedAt: expect.any(String) }]);
  expect((await operator(gateway, "domains", "remove", "acme.example", "--json")).output).toContain('"confirmed": false');
  expect(await operator(gateway, "domains", "remove", "acme.example")).toMatchObject({ code: 1, output: "" });
});

test("operators are listed and removed, and their journal has everything", async () => {
  const gateway = await shared();
  const listed = JSON.parse((await operator(gateway, "list", "--json")).output) as { email: string }[];
  expect(listed.map(({ email }) => email)).toEqual(["ada@example.com", "jonas@example.com"]);
  expect((await operator(gateway, "list")).output).toMatch(/^ADDRESS +SINCE\nada@example.com +20\d\d-\d\d-\d\d\n/);
  expect(await operator(gateway, "remove", "Jonas@example.com")).toMatchObject({ code: 0, output: "" });
  expect(await operator(gateway, "remove", "jonas@example.com")).toMatchObject({ code: 1, errors: /no operator/ });
  const entries = JSON.parse((await operator(gateway, "journal", "--json")).output) as { type: string; actor: string }[];
  expect(entries.map(({ type }) => type)).toEqual([
    "operator.invited",
    ...["operator.invited", "operator.joined", "operator.invited", "operator.joined"],
    ...["account.recovery_created", "account.recovery_created"],
    ...["mail_domain.confirmed", "mail_domain.removed", "operator.removed"],
  ]);
  expect(entries[0]).toMatchObject({ actor: "system" });
  expect((await operator(gateway, "journal")).output).toMatch(
    / {2}operator:host {2,}mail_domain.confirmed {2,}mail-domains\/acme.example main\n/,
  );
});

test("whoever repeats an accepted request is answered the same, unless they were removed meanwhile", async () => {
  const gateway = await shared();
  const [jonas, mia] = [new Person(gateway.url), new Person(gateway.url)];
  await jonas.signIn("jonas@example.com");
  const token = await inviteOperator(gateway);
  expect((await mia.auth("invitation", { token })).status).toBe(200);
  expect((await mia.auth("sign-up/email", { name: "Mia", email: "mia@example.com", password: PASSWORD })).status).toBe(200);
  // A browser that has not received the answer keeps its cookies.
  const cookies = [...mia.cookies];
  const accept = () => {
    for (const [name, value] of cookies) mia.cookies.set(name, value);
    return mia.auth("accept", {});
  };
  const joined = { status: 200, body: { tenantId: "main", role: "owner" } };
  expect([await accept(), await accept()]).toMatchObject([joined, joined]);
  const client = await TestClient.connect(gateway.url, await jonas.token());
  await client.request({ type: "manage_members", action: "remove", userId: claimsOf(await mia.token())["sub"] }, "member_list");
  expect((await accept()).status).toBe(403);
  expect((await mia.auth("tenants", {})).body).toEqual({ tenants: [] });
});

test.each([
  [["invite", "--tenant", "other"], 1, 'There is no tenant "other". Choose one with --tenant: main.'],
  [["invite", "--data-dir", "/nowhere"], 1, "There is no data of a gateway in /nowhere"],
  [["domains", "confirm", "ada@acme.example"], 1, '"ada@acme.example" is not an email domain.'],
  [["domains", "confirm", "acme.example", "--tenant", "../main"], 1, 'There is no tenant "../main".'],
  [["domains", "confirm"], 2, "DOMAIN is missing."],
  [["domains", "add"], 2, "Unknown command: operator domains add."],
  [["invites"], 2, "Unknown command: operator invites."],
])("operator %j exits with %i and says why", async (args, code, message) => {
  const result = await operator(await shared(), ...args);
  expect(result).toMatchObject({ code, output: "" });
  expect(result.errors).toContain(message);
});
