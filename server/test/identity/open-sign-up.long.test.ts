import { expect, test } from "vitest";
import { IdentityGateway, PASSWORD, Person } from "../fixtures/identity-gateway.ts";
import { startMailServer } from "../fixtures/mail-server.ts";
import { TestClient } from "../fixtures/test-client.ts";

test("with open sign-up, people join the first tenant once they have confirmed their address, and removed ones stay out", async () => {
  const mail = await startMailServer();
  mail.accept();
  const gateway = await IdentityGateway.start({ SMTP_URL: mail.url, SIGN_UP: "open", AUTO_JOIN_ROLE: "viewer" });
  const early = new Person(gateway.url);
  const account = { name: "Mia", email: "mia@example.com", password: PASSWORD };
  expect((await early.auth("sign-up/email", account)).status).toBe(200);
  const tokenFor = (email: string) => {
    const message = mail.messages.find((one) => one.includes(`To: ${email}`))?.replace(/=\r?\n/g, "") ?? "";
    return /verify-email#([\w.-]+)/.exec(message)?.[1];
  };
  await expect.poll(() => tokenFor(account.email)).toBeDefined();
  const tenants = async () => (await early.auth("tenants", {})).body.tenants;
  expect(await tenants()).toEqual([]);
  // A stranger must not add what a reset by the owner of the address would leave.
  const addFactors = async () => [
    (await early.auth("two-factor/enable", { password: PASSWORD })).status,
    (await early.auth("passkey/generate-register-options")).status,
  ];
  expect(await addFactors()).toEqual([403, 403]);
  expect((await early.auth(`verify-email?token=${tokenFor(account.email)}`)).status).toBe(200);
  expect(await addFactors()).toEqual([200, 200]);
  // The first owner comes first, also after a restart.
  expect(await tenants()).toEqual([]);
  const link = gateway.ownerToken;
  await gateway.process.kill();
  await gateway.process.restart();
  await gateway.ready();
  expect(["", link]).not.toContain(gateway.ownerToken);
  const owner = await gateway.owner();
  expect(await tenants()).toEqual([{ tenantId: "main", role: "viewer" }]);
  expect((await early.auth("access-token", { tenantId: "main" })).status).toBe(200);
  const { id: userId } = (await early.auth("get-session")).body.user;
  const client = await TestClient.connect(gateway.url, await owner.token());
  await client.request({ type: "manage_members", action: "remove", userId }, "member_list");
  expect(await tenants()).toEqual([]);
});
