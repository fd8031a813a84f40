import { expect, test } from "vitest";
import { until } from "../fixtures/concordance-process.ts";
import { IdentityGateway, PASSWORD, Person } from "../fixtures/identity-gateway.ts";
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

const KIM = "kim@example.com";

test("a claimed address names nobody and gets no notifications, and its owner joins without the claimant", async () => {
  const mail = await startMailServer();
  mail.accept();
  const gateway = await IdentityGateway.start({ SMTP_URL: mail.url });
  const api = async (token: string, method: string, path: string, body?: object) => {
    const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
    const response = await fetch(`${gateway.url}/api/v1/${path}`, { method, headers, ...(body && { body: JSON.stringify(body) }) });
    return { status: response.status, ...((await response.json()) as { token: string; key: string; userId: string }) };
  };
  const owner = await gateway.owner();
  const ofOwner = await owner.token();
  const claim = async (email: string) => {
    const person = new Person(gateway.url);
    await person.join((await api(ofOwner, "POST", "invitations", { role: "admin" })).token, email);
    return person.token();
  };
  const ofEve = await claim(KIM);
  const { userId: eve } = await api(ofEve, "GET", "me");
  expect(await api(ofOwner, "GET", `members/${KIM}`)).toMatchObject({ status: 409 });
  expect(await api(ofEve, "GET", "me/notifications/channels")).toMatchObject({ email: null });
  const [kim, invitation] = [new Person(gateway.url), await owner.invite(KIM)];
  const signUp = async (...choices: object[]) => {
    for (const choice of choices) expect((await kim.auth("invitation", { token: invitation, ...choice })).body.account).toBe(KIM);
    return (await kim.auth("sign-up/email", { name: "Kim", email: KIM, password: PASSWORD })).status;
  };
  // The address is taken only by a choice that was not withdrawn.
  expect([await signUp({}), await signUp({ isNotMine: true }, {}), await signUp({ isNotMine: true })]).toEqual([422, 422, 200]);
  await kim.auth("accept", {});
  expect(await api(ofOwner, "GET", `members/${eve}`)).toMatchObject({ email: `${eve.toLowerCase()}@released.invalid` });
  expect(await api(ofOwner, "GET", `members/${KIM}`)).toMatchObject({ role: "member", userId: expect.not.stringMatching(eve) });

  // The owner of another address resets the password, and so gets the claimant's account.
  const { key } = await api(await claim("leo@example.com"), "POST", "api-keys", { name: "Mine", permissions: ["session:read"] });
  expect(await api(key, "GET", "me")).toMatchObject({ status: 200 });
  const leo = new Person(gateway.url);
  await leo.auth("request-password-reset", { email: "leo@example.com" });
  const token = () => /reset-password#([\w.-]+)/.exec(mail.messages.join().replace(/=\r?\n/g, ""))?.[1];
  await expect.poll(token).toBeDefined();
  expect((await leo.auth("reset-password", { token: token(), newPassword: "a new and long password" })).status).toBe(200);
  expect(await api(key, "GET", "me")).toMatchObject({ status: 401 });
  await leo.signIn("leo@example.com", "a new and long password");
  expect(await api(await leo.token(), "GET", "members/leo@example.com")).toMatchObject({ status: 200 });
});
