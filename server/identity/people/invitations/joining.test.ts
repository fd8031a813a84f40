import { expect, test, vi } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import { callOf, openPeople } from "../testing/test-people.ts";
import { BY_OPERATOR, type NewInvitation } from "./invitations.ts";

async function open(hasAccounts = false) {
  const opened = await openPeople(hasAccounts);
  const { invitations, autoJoin } = opened.people;
  const invite = (role: string, email: string | null, fields: Partial<NewInvitation> = {}) => {
    opened.clock.now++;
    return invitations.create({ tenantId: "acme", role, email, createdBy: "ada", expiresInMs: 1000, ...fields }, BY_GATEWAY);
  };
  const join = async (userId: string, role: string | null, fields: object = {}) => {
    await autoJoin.join("acme", role, { userId, email: `${userId}@Acme.example`, isVerified: true, ...fields });
    return (await opened.roles())[userId];
  };
  /** Accepts a new invitation with an address that the account has not confirmed. */
  const claim = async (userId: string, email: string, invited: string | null = null, role = "viewer", fields = {}) =>
    invitations.accept({ token: (await invite(role, invited, fields)).token, userId, email, isVerified: false });
  const named = (email: string) => opened.people.members.userIdOf("acme", email).catch(({ code }: { code: string }) => code);
  return { ...opened, invitations, invite, join, claim, named };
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
  await invitations.accept({ token, userId: "bob", email: "bob@acme.example", isVerified: false });
  expect(await people.members.read("acme", "bob")).toMatchObject({ role: "admin", email: "bob@acme.example", email_unverified: 0 });
  await change("UPDATE members SET removed = 1 WHERE user_id = 'ada'");
  expect(await join("eve", "member")).toBeUndefined();
  expect(await journal("member.")).toEqual([{ type: "member.joined", before: null, after: { role: "viewer" } }]);
  expect([await invitations.isOpen("gone.token", null), storage.hasRegistry("gone")]).toEqual([false, false]);
});

const KIM = "kim@acme.example";

test("an address that was only typed names nobody, until an invitation for it or an email confirms it", async () => {
  const { people, invitations, invite, join, claim, named } = await open(true);
  const { members, claimAnswers } = people;
  await claim("kim", KIM);
  await claim("leo", "leo@acme.example");
  await join("mia", null, { isVerified: false, invitation: (await invite("viewer", null)).token });
  expect(await Promise.all([KIM, "leo@acme.example", "mia@acme.example"].map(named))).toEqual(Array(3).fill("CONFLICT"));
  expect((await people.operations.members.read({ userId: "kim" }, callOf())).body).toMatchObject({ email: KIM, emailUnverified: true });
  const kim = await members.current("acme", "kim");
  expect(kim?.hasUnverifiedEmail).toBe(true);
  expect(await claim("kim", KIM, KIM, "admin")).toEqual({ tenantId: "acme", role: "viewer", invitedRole: "admin" });
  await claimAnswers.confirmed({ userId: "leo", email: "leo@acme.example" });
  expect([await named(KIM), await named("leo@acme.example"), kim?.hasUnverifiedEmail]).toEqual(["kim", "leo", false]);
  expect(await invitations.list("acme")).toEqual([]);
});

test("a reset by email deletes personal data only where the address was claimed", async () => {
  const { people, modules, claim } = await open(true);
  const onMemberErasure = vi.fn(async () => []);
  modules.push({ onMemberErasure });
  await claim("eve", "leo@acme.example");
  await claim("kim", KIM, KIM);
  const answers = await Promise.all(["eve", "kim", "no-member"].map((userId) => people.claimAnswers.disown({ userId })));
  expect([answers, onMemberErasure.mock.calls]).toEqual([[true, false, true], [["acme", "eve"]]]);
});

test("the removal and erasure of a claimant leave the invitation for the owner of the address", async () => {
  const { people, invitations, invite, claim, clock } = await open(true);
  await claim("eve", KIM);
  const { token } = await invite("member", KIM);
  clock.now++;
  await people.operations.members.delete({ userId: "eve" }, callOf());
  await people.operations.members.erase({ userId: "eve" }, callOf());
  expect(await invitations.isOpen(token, KIM)).toBe(true);
});

test("an invitation for an address takes it only from a claimant whom the inviter could remove", async () => {
  const { people, invite, claim, add, change } = await open(true);
  const take = async (userId: string, invited: string | null = KIM, fields = {}) =>
    people.claimAnswers["take-address"]({ userId, email: KIM, invitation: (await invite("viewer", invited, fields)).token });
  const bySso = (provider: string) => people.claimAnswers["take-address"]({ userId: "eve", email: KIM, provider });
  await add("al", "admin");
  await add("gil", "owner", null, "globex");
  await claim("eve", KIM);
  await claim("boss", KIM, null, "owner");
  await claim("kim", KIM, KIM);
  expect([await bySso("acme.idp"), await take("eve", null), await take("eve", "other@acme.example")]).toEqual([false, false, false]);
  expect([await take("eve"), await take("no-member"), await bySso("acme.idp"), await bySso("globex.idp")]).toEqual([
    true,
    true,
    true,
    false,
  ]);
  expect([await take("boss", KIM, { createdBy: "al" }), await take("boss"), await take("kim")]).toEqual([false, true, false]);
  const emails = await Promise.all(["eve", "kim"].map(async (userId) => (await people.members.read("acme", userId))?.email));
  expect(emails).toEqual(["eve@released.invalid", KIM]);
  const ofGlobex = { tenantId: "globex", createdBy: "gil" };
  expect(await take("eve", KIM, ofGlobex)).toBe(false);
  await change("UPDATE members SET removed = 1 WHERE user_id IN ('eve', 'kim')");
  expect([await take("eve", KIM, ofGlobex), await take("kim", KIM, ofGlobex)]).toEqual([true, false]);
});

test("addresses that an earlier version stored stay verified only if somebody has confirmed them", async () => {
  const { people, storage, claim, add, change, platform } = await open(true);
  await storage.transact({ kind: "registry", tenantId: "new" }, []);
  await claim("first", "first@acme.example", null, "owner", { tenantId: "new", createdBy: BY_OPERATOR });
  for (const userId of ["eve", "gone", "confirmed"]) await claim(userId, `${userId}@acme.example`);
  await claim("kim", KIM, KIM);
  await add("by-id", "member");
  await change("UPDATE members SET email_unverified = 0, removed = CAST(user_id = 'gone' AS INTEGER)");
  const sql =
    "INSERT INTO operator_invitations (id, token_hash, tenant_id, created_at, expires_at, accepted_by) VALUES ('', '', 'acme', 1, 1, 'ada')";
  await platform.transact([{ sql, params: [] }]);
  await people.claimAnswers.unconfirmed({ userIds: ["ada", "first", "eve", "gone", "kim", "by-id"] });
  const marked = (tenantId: string) =>
    storage.query({ kind: "registry", tenantId }, "SELECT user_id AS id FROM members WHERE email_unverified = 1 ORDER BY user_id", []);
  expect([await marked("acme"), await marked("new")]).toEqual([[{ id: "by-id" }, { id: "eve" }, { id: "gone" }], []]);
});
