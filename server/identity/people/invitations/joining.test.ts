import { expect, test } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import { callOf, openPeople } from "../testing/test-people.ts";
import type { NewInvitation } from "./invitations.ts";

async function open() {
  const opened = await openPeople();
  const { invitations, autoJoin } = opened.people;
  const invite = (role: string, email: string | null, fields: Partial<NewInvitation> = {}) => {
    opened.clock.now++;
    return invitations.create({ tenantId: "acme", role, email, createdBy: "ada", expiresInMs: 1000, ...fields }, BY_GATEWAY);
  };
  const join = async (userId: string, role: string | null, fields: object = {}) => {
    await autoJoin.join("acme", role, { userId, email: `${userId}@Acme.example`, isVerified: true, ...fields });
    return (await opened.roles())[userId];
  };
  return { ...opened, invitations, invite, join };
}

test("a newcomer joins by their link, else by the newest valid invitation for their confirmed address", async () => {
  const { people, invitations, invite, join, add, clock } = await open();
  await add("ada", "owner", null, "globex");
  const older = await invite("admin", "bob@acme.example");
  await invite("viewer", "BOB@acme.example");
  await invite("owner", "bob@acme.example", { createdBy: "nobody" });
  const isOpenFor = (email: string | null) => invitations.isOpen(older.token, email);
  expect(await Promise.all([null, "Bob@acme.example", "eve@acme.example"].map(isOpenFor))).toEqual([true, true, false]);
  expect(await join("bob", "member", { isVerified: false })).toBeUndefined();
  expect(await join("bob", "member")).toBe("viewer");
  expect(await join("eve", "member", { invitation: older.token })).toBe("member");
  expect(await join("gil", null, { invitation: (await invite("admin", null, { tenantId: "globex" })).token })).toBeUndefined();
  const link = await invite("billing_admin", null);
  await invite("viewer", "mia@acme.example");
  expect(await join("mia", null, { invitation: link.token })).toBe("billing_admin");
  expect(await invitations.delete("acme", link.row.id, BY_GATEWAY)).toBe(false);
  const forKim = await invite("viewer", "kim@acme.example");
  expect(await join("kim", null, { invitation: forKim.token, isVerified: false })).toBe("viewer");
  expect(await people.memberships.tenantsOf("kim")).toEqual(["acme"]);
  const { items } = (await people.operations.invitations.list(stub({ limit: 10 }), callOf())).body;
  expect(items.map(({ role }) => role)).toEqual(["viewer", "owner", "admin"]);
  clock.now = older.row.expires_at - 1;
  expect(await isOpenFor(null)).toBe(true);
  clock.now += 1;
  expect(await isOpenFor(null)).toBe(false);
  const { body } = await people.operations.invitations.create(stub({ body: { role: "viewer", expiresInHours: 2 } }), callOf());
  expect(Date.parse(body.expiresAt) - clock.now).toBe(7_200_000);
});

test("nobody joins without a link after a removal, with a role that is gone, or a tenant without owner", async () => {
  const { people, storage, invitations, invite, join, change, journal } = await open();
  expect(await join("bob", "deleted")).toBeUndefined();
  expect(await join("bob", "viewer", { isVerified: false })).toBe("viewer");
  expect(await people.members.read("acme", "bob")).toMatchObject({ email_unverified: 1 });
  expect(await people.memberships.tenantsOf("bob")).toEqual(["acme"]);
  await change("UPDATE members SET removed = 1 WHERE user_id = 'bob'");
  const { token } = await invite("admin", "bob@acme.example");
  expect(await join("bob", "member")).toBeUndefined();
  await invitations.accept({ token, userId: "bob", email: "bob@acme.example" });
  expect(await people.members.read("acme", "bob")).toMatchObject({ role: "admin", email: "bob@acme.example", email_unverified: 0 });
  await change("UPDATE members SET removed = 1 WHERE user_id = 'ada'");
  expect(await join("eve", "member")).toBeUndefined();
  expect(await journal("member.")).toEqual([{ type: "member.joined", before: null, after: { role: "viewer" } }]);
  expect([await invitations.isOpen("gone.token", null), storage.hasRegistry("gone")]).toEqual([false, false]);
});
