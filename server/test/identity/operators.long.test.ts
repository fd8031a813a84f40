import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import { IdentityGateway, PASSWORD, Person, shareIdentityGateway } from "../fixtures/identity-gateway.ts";
import { inviteOperator, openInvitation, operator } from "../fixtures/operator-command.ts";
import { startTestGateway } from "../fixtures/test-gateway.ts";

const shared = shareIdentityGateway();

test("an owner who cannot sign in any more gets back in by a new link, from a gateway that is running or not", async () => {
  const gateway = await shared();
  const first = gateway.ownerToken;
  const second = await inviteOperator(gateway);
  expect([await openInvitation(gateway, first), await openInvitation(gateway, second)]).toEqual([403, 200]);
  const ada = new Person(gateway.url);
  await ada.join(second, "ada@example.com");
  expect(await openInvitation(gateway, second)).toBe(403);

  await gateway.process.kill();
  const third = await inviteOperator(gateway);
  await gateway.process.restart();
  await gateway.ready();
  expect(gateway.process.output.at(-1)).toContain("listens on");
  const again = new Person(gateway.url);
  await again.join(third, "ada.new@example.com");
  expect((await again.auth("tenants", {})).body).toEqual({ tenants: [{ tenantId: "main", role: "owner" }] });
  // The new owner removes what was lost.
  const headers = { authorization: `Bearer ${await again.token()}` };
  const audit = await fetch(`${gateway.url}/api/v1/audit?type=member.added`, { headers });
  const { items } = (await audit.json()) as { items: { actor: string; data: object }[] };
  expect(items).toMatchObject([
    { actor: expect.stringMatching(/^operator:/), data: { role: "owner" } },
    { actor: expect.stringMatching(/^operator:/), data: { role: "owner" } },
  ]);
});

test("a kill after the first of two files has the new operator loses nothing", async () => {
  const gateway = await shared();
  const token = await inviteOperator(gateway);
  const person = new Person(gateway.url);
  expect((await person.auth("invitation", { token })).status).toBe(200);
  const account = { name: "Mia", email: "mia@example.com", password: PASSWORD };
  expect((await person.auth("sign-up/email", account)).status).toBe(200);
  const { body } = await person.auth("get-session");
  await gateway.process.kill();
  // The state between both steps.
  const database = new Database(join(gateway.process.dataDir, "platform.db"));
  const { changes } = database
    .prepare("UPDATE operator_invitations SET accepted_by = ?, accepted_email = 'mia@example.com' WHERE accepted_by IS NULL")
    .run(body.user.id);
  database.close();
  expect(changes).toBe(1);
  await gateway.process.restart();
  await gateway.ready();
  expect((await person.auth("access-token", { tenantId: "main" })).status).toBe(200);
  expect(await openInvitation(gateway, token)).toBe(403);
});

test("with a damaged platform.db, people sign in and join, and the gateway replaces a deleted one", async () => {
  const gateway = await shared();
  const path = join(gateway.process.dataDir, "platform.db");
  await gateway.process.kill();
  for (const file of [`${path}-wal`, `${path}-shm`]) await rm(file, { force: true });
  await writeFile(path, "damaged");
  await gateway.process.restart();
  await gateway.ready();
  const owner = new Person(gateway.url);
  expect((await owner.signIn("ada@example.com")).status).toBe(200);
  const main = [{ tenantId: "main", role: "owner" }];
  expect((await owner.auth("tenants", {})).body).toEqual({ tenants: main });
  const member = new Person(gateway.url);
  await member.join(await owner.invite("jonas@example.com"), "jonas@example.com");
  expect((await member.auth("tenants", {})).body).toEqual({ tenants: [{ tenantId: "main", role: "member" }] });
  expect(await readFile(path, "utf8")).toBe("damaged");

  await gateway.process.kill();
  await rm(path);
  await gateway.process.restart();
  await gateway.ready();
  expect((await owner.auth("tenants", {})).body).toEqual({ tenants: main });
  expect(gateway.process.output.at(-1)).toContain("diminuendo operator invite");
  await inviteOperator(gateway);
});

test("a gateway whose members signed in elsewhere gets an owner with an account of its own", async () => {
  const gateway = await IdentityGateway.start({}, async (dataDir) => {
    const before = await startTestGateway({ dataDir, withTokens: true });
    await before.connect("acme~ada");
    await before.close();
  });
  expect(gateway.ownerToken).toBe("");
  expect(gateway.process.output.at(-1)).toContain("diminuendo operator invite");
  expect(await operator(gateway, "invite")).toMatchObject({ code: 1, errors: /Choose one with --tenant: acme/ });
  const { output } = await operator(gateway, "invite", "--tenant", "acme", "--json");
  const { link, tenantId } = JSON.parse(output) as { link: string; tenantId: string };
  expect(tenantId).toBe("acme");
  const owner = new Person(gateway.url);
  await owner.join(link.replace(/.*#/, ""), "ada@example.com");
  expect((await owner.auth("tenants", {})).body).toEqual({ tenants: [{ tenantId: "acme", role: "owner" }] });
});
