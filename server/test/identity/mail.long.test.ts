import { expect, test } from "vitest";
import { until } from "../fixtures/concordance-process.ts";
import { IdentityGateway, Person } from "../fixtures/identity-gateway.ts";
import { startMailServer } from "../fixtures/mail-server.ts";

test("a forgotten password is replaced by a link in an email, which works once and ends all sessions", async () => {
  const mail = await startMailServer();
  const gateway = await IdentityGateway.start({ SMTP_URL: mail.url });
  const owner = await gateway.owner();
  const stranger = new Person(gateway.url);
  const [known, unknown] = [
    await stranger.auth("request-password-reset", { email: "ada@example.com" }),
    await stranger.auth("request-password-reset", { email: "nobody@example.com" }),
  ];
  // Nobody learns who has an account, neither from the answer nor from its time.
  expect([unknown.status, unknown.body]).toEqual([known.status, known.body]);
  mail.accept();
  const linkTo = async (page: string) => {
    const link = new RegExp(`${page}#([\\w.-]+)`);
    const find = () => mail.messages.flatMap((message) => link.exec(message.replace(/=\r?\n/g, ""))?.[1] ?? [])[0];
    await until("the mail has arrived", () => find() !== undefined);
    return find();
  };
  // An email scanner that opens the link is not signed in.
  const scanner = new Person(gateway.url);
  expect((await scanner.auth(`verify-email?token=${await linkTo("verify-email")}`)).status).toBe(200);
  expect(scanner.cookies.size).toBe(0);
  expect((await owner.auth("get-session")).body.user).toMatchObject({ emailVerified: true });

  const elsewhere = { email: "ada@example.com", redirectTo: "https://evil.example/" };
  expect((await stranger.auth("request-password-reset", elsewhere)).status).toBe(403);
  const token = await linkTo("reset-password");
  const reset = { token, newPassword: "a new and long password" };
  expect((await stranger.auth("reset-password", reset)).status).toBe(200);
  expect((await stranger.auth("reset-password", reset)).status).toBe(400);
  expect((await owner.auth("access-token", { tenantId: "main" })).status).toBe(401);
  expect((await stranger.signIn("ada@example.com", reset.newPassword)).status).toBe(200);
});
