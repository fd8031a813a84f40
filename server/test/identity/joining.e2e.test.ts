import { expect, test } from "vitest";
import { PASSWORD, Person, shareIdentityGateway } from "../fixtures/identity-gateway.ts";
import { TestClient } from "../fixtures/test-client.ts";

const shared = shareIdentityGateway();

test("the printed link makes one person the owner of a new gateway, and then nobody else", async () => {
  const gateway = await shared();
  const stranger = new Person(gateway.url);
  const account = { name: "Eve", email: "eve@example.com", password: PASSWORD };
  expect(await stranger.auth("sign-up/email", account)).toMatchObject({ status: 403, body: { code: "UNINVITED" } });
  for (const token of ["", "x", "main.x", "..", "other.x", `${gateway.ownerToken}x`]) {
    expect((await stranger.auth("invitation", { token })).status, token).toBeGreaterThanOrEqual(400);
  }
  // Two browsers open the link at once. Both have an account before one of them accepts: later, nobody could create one.
  const people = [new Person(gateway.url), new Person(gateway.url)];
  await Promise.all(
    people.map(async (person, index) => {
      await person.auth("invitation", { token: gateway.ownerToken });
      await person.auth("sign-up/email", { ...account, email: `person${index}@example.com` });
    }),
  );
  const outcomes = await Promise.all(people.map(async (person) => (await person.auth("accept", {})).status));
  expect(outcomes.sort()).toEqual([200, 403]);
  expect((await stranger.auth("invitation", { token: gateway.ownerToken })).status).toBe(403);
  const tokens = await Promise.all(people.map((person) => person.auth("access-token", { tenantId: "main" })));
  expect(tokens.map(({ status }) => status).sort()).toEqual([200, 403]);
  const { body } = tokens.find(({ status }) => status === 200) ?? { body: {} };
  const members = await fetch(`${gateway.url}/api/v1/sessions`, { headers: { authorization: `Bearer ${body.accessToken}` } });
  expect(members.status).toBe(200);
});

test("the owner invites a colleague, for one address and one time", async () => {
  const gateway = await shared();
  const owner = new Person(gateway.url);
  const member = new Person(gateway.url);
  // One of the two has lost the race for the first link.
  for (const email of ["person0@example.com", "person1@example.com"]) {
    await owner.signIn(email);
    if ((await owner.auth("access-token", { tenantId: "main" })).status === 200) break;
  }
  const headers = { authorization: `Bearer ${await owner.token()}`, "content-type": "application/json" };
  const body = JSON.stringify({ role: "member", email: "jonas@example.com" });
  const response = await fetch(`${gateway.url}/api/v1/invitations`, { method: "POST", headers, body });
  const { id, token, link } = (await response.json()) as { id: string; token: string; link: string };
  expect([response.status, link]).toEqual([201, `${gateway.url}/join?invitation=${id}#${token}`]);
  expect((await member.auth("invitation", { token })).status).toBe(200);
  const account = { name: "Eve", email: "eve@example.com", password: PASSWORD };
  expect(await member.auth("sign-up/email", account)).toMatchObject({ status: 403, body: { code: "UNINVITED" } });
  await member.join(token, "jonas@example.com");
  expect((await member.auth("tenants", {})).body).toEqual({ tenants: [{ tenantId: "main", role: "member" }] });
  expect((await new Person(gateway.url).auth("invitation", { token })).status).toBe(403);

  // Without an invitation, nobody becomes a member again by signing in.
  const tokenOfMember = await member.token();
  const { sub } = JSON.parse(Buffer.from(tokenOfMember.split(".")[1] ?? "", "base64url").toString());
  const client = await TestClient.connect(gateway.url, await owner.token());
  await client.request({ type: "manage_members", action: "remove", userId: sub }, "member_list");
  const sessions = await fetch(`${gateway.url}/api/v1/sessions`, { headers: { authorization: `Bearer ${tokenOfMember}` } });
  expect(sessions.status).toBe(403);
  expect(await member.signIn("jonas@example.com")).toMatchObject({ status: 200 });
  expect(await member.auth("access-token", { tenantId: "main" })).toMatchObject({ status: 403, body: { code: "NOT_A_MEMBER" } });
});

test("no answer, cookie or path gives a page the token of a session, and only listed endpoints are reachable", async () => {
  const gateway = await shared();
  const person = new Person(gateway.url);
  for (const answer of [await person.signIn("person0@example.com"), await person.auth("get-session"), await person.auth("sessions")]) {
    expect(answer.status).toBe(200);
    expect(JSON.stringify(answer.body)).not.toMatch(/"token"/);
  }
  for (const path of ["token", "list-sessions", "ok", "error", "two-factor/get-totp-uri", "update-user", "..%2fapi%2fv1%2fsessions"]) {
    expect((await person.auth(path)).status, path).toBe(404);
    expect((await person.auth(path, {})).status, path).toBe(404);
  }
});

test("pages of other sites can neither send requests nor choose where people are sent", async () => {
  const gateway = await shared();
  const person = new Person(gateway.url);
  await person.signIn("person0@example.com");
  for (const origin of ["https://evil.example", `${gateway.url.replace("localhost", "app.localhost")}`, "null", ""]) {
    expect((await person.auth("access-token", { tenantId: "main" }, { origin })).status, origin).toBe(403);
    expect((await person.auth("sign-out", {}, { origin })).status, origin).toBe(403);
  }
  const form = { "content-type": "application/x-www-form-urlencoded" };
  expect((await person.auth("sign-out", "a=b", form)).status).toBe(400);
  expect((await person.auth("sign-out", "{}", { "content-type": "text/plain" })).status).toBe(400);
  const redirect = { email: "person0@example.com", password: PASSWORD, callbackURL: "https://evil.example/" };
  expect((await person.auth("sign-in/email", redirect)).status).toBe(403);
  expect(await person.auth("get-session")).toMatchObject({ body: { user: { email: "person0@example.com" } } });
});
