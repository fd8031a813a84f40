import { expect, test, vi } from "vitest";
import { Member } from "../../../core/request/membership.ts";
import { customGrant } from "../../../core/request/role-grant.ts";
import { outcomeOf, stub } from "../../../core/request/testing/access-checks.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import { ALONE } from "../../../core/util/gateways.ts";
import { SignInStore } from "../../../features/credentials/sign-in-store.ts";
import { StoredSignIns } from "../../../features/credentials/stored-sign-ins.ts";
import { IntegrationStore } from "../../../features/integrations/integration-store.ts";
import { callOf, openPeople, TEST_SECRETS } from "../testing/test-people.ts";
import { canSucceed, SUCCESSOR_NEEDS } from "./departures.ts";
import { makeOwner } from "./member-store.ts";
import { RoleChanges } from "./role-changes.ts";

const JOB = stub({ tenantId: "acme" });

test("current members come before former ones, and among each an ID comes before an address", async () => {
  const { people, add, change } = await openPeople();
  const named = () => people.members.userIdOf("acme", "x@acme.example").catch(({ code }: { code: string }) => code);
  const remove = (userId: string, time: number) => change("UPDATE members SET removed = 1, updated_at = ? WHERE user_id = ?", time, userId);
  for (const userId of ["one", "two", "claimant"]) await add(userId, "member", "X@acme.example");
  await change("UPDATE members SET email_unverified = 1 WHERE user_id = 'claimant'");
  expect(await named()).toBe("CONFLICT");
  await remove("one", 2);
  expect(await named()).toBe("two");
  await remove("two", 1);
  expect(await named()).toBe("CONFLICT");
  await remove("claimant", 3);
  expect(await named()).toBe("one");
  await add("x@acme.example", "member", null);
  await add("three", "member", "x@acme.example");
  expect(await named()).toBe("x@acme.example");
  await remove("x@acme.example", 0);
  expect(await named()).toBe("three");
  await change("UPDATE members SET email_unverified = 1");
  expect(await named()).toBe("x@acme.example");
});

test("a removed owner does not count as one, keeps no role, and joins again as the newest member", async () => {
  const { people, storage, add, roles, clock, journal } = await openPeople();
  const { members } = people.operations;
  await add("bob", "owner");
  await add("al", "member");
  await members.delete({ userId: "bob" }, callOf());
  await members.update({ userId: "ada", body: { role: "owner" } }, callOf());
  await expect(members.update({ userId: "ada", body: { role: "admin" } }, callOf())).rejects.toMatchObject({ code: "LAST_OWNER" });
  await expect(members.read({ userId: "bob" }, callOf())).rejects.toMatchObject({ code: "MEMBER_NOT_FOUND" });
  await expect(people.departures.remove("acme", "bob", BY_GATEWAY)).rejects.toMatchObject({ code: "MEMBER_NOT_FOUND" });
  expect([await people.members.current("acme", "bob"), await people.members.current("acme", "eve")]).toEqual([null, null]);
  clock.now++;
  await members.create({ body: { userId: "bob", role: "viewer" } }, callOf());
  await members.update({ userId: "al", body: { role: "admin" } }, callOf());
  expect(Object.keys(await roles())).toEqual(["ada", "al", "bob"]);
  expect((await journal("member.role_changed")).at(-1)).toMatchObject({ before: { role: "member" }, after: { role: "admin" } });
  const role = (permissions: string[]) => stub({ name: "support", body: { description: "", permissions } });
  await people.operations.roles.write(role([]), callOf());
  expect((await people.operations.roles.write(role(["file:read", "file:read"]), callOf())).body).toMatchObject({
    permissions: ["file:read"],
  });
  await members.update({ userId: "al", body: { role: "support" } }, callOf());
  await members.delete({ userId: "al" }, callOf());
  await people.operations.roles.delete({ name: "support" }, callOf());
  expect(await journal("role.")).toEqual([
    { type: "role.created", before: null, after: { permissions: [] } },
    { type: "role.changed", before: { permissions: [] }, after: { permissions: ["file:read"] } },
    { type: "role.deleted", before: { permissions: ["file:read"] }, after: null },
  ]);
  await storage.transact({ kind: "registry", tenantId: "acme" }, [makeOwner("al", "", clock.now)]);
  expect(await roles()).toEqual({ ada: "owner", al: "owner", bob: "viewer" });
});

test("the successor is the caller if they are able, else the first other owner", async () => {
  const { people, modules, add } = await openPeople();
  const { departures } = people;
  for (const [userId, role] of Object.entries({ vic: "viewer", mia: "member", zoe: "owner", bob: "owner" } as const))
    await add(userId, role);
  const after = (userId: string, preferred: string) => departures.defaultSuccessor("acme", userId, preferred);
  expect([await after("bob", "mia"), await after("bob", "vic"), await after("ada", "ada")]).toEqual(["mia", "ada", "zoe"]);
  const ran: string[] = [];
  modules.push(stub({ onMemberRemoval: async (...[, , , successor]: string[]) => ran.push(`${successor}`) && [] }));
  await people.operations.members.delete({ userId: "bob" }, callOf(new Member("zoe", "acme", "", "owner")));
  expect(ran).toEqual(["zoe"]);
});

test("a successor is a current member with every permission that automations need", () => {
  const needs = ["automation:write", "session:create", "session:write"];
  const can = (permissions: readonly string[], removed = 0) =>
    canSucceed(stub({ role: "custom", role_permissions: JSON.stringify(permissions), removed }));
  expect([can(needs), can(SUCCESSOR_NEEDS, 1)]).toEqual([true, false]);
  for (const lacking of needs) expect(can(needs.filter((one) => one !== lacking)), lacking).toBe(false);
});

test("an erasure deletes an account only if no other tenant knows the person, and they are no operator", async () => {
  const { people, platform, accounts, add, change } = await openPeople(true);
  const { members } = people.operations;
  const userIds = ["bob", "gil", "olga", "opal"];
  for (const userId of userIds) await add(userId, "member", `${userId}@Acme.example`);
  await add("gil", "owner", null, "globex");
  await platform.transact([{ sql: "INSERT INTO operators VALUES ('opal', '', 1)", params: [] }]);
  await expect(members.erase({ userId: "bob" }, callOf())).rejects.toMatchObject({ code: "CONFLICT" });
  await change("UPDATE members SET removed = 1 WHERE user_id <> 'ada'");
  for (const email of ["bob@acme.example", "eve@acme.example"]) {
    await people.invitations.create({ tenantId: "acme", role: "member", email, createdBy: "ada", expiresInMs: 9 }, BY_GATEWAY);
  }
  const erase = (userId: string) => people.jobs[1]?.run(stub({ userId }), JOB);
  for (const userId of userIds) {
    await members.erase({ userId }, callOf());
    await erase(userId);
  }
  expect([accounts.erase.mock.calls, await erase("ada")]).toEqual([[[null, ["bob"]]], []]);
  expect(await people.invitations.list("acme")).toMatchObject([{ email: "eve@acme.example" }]);
  expect(await outcomeOf(() => members.create({ body: { userId: "bob", role: "owner" } }, callOf()))).toMatch(/No account/);
});

test("with accounts, a token neither admits anybody nor changes an address, and a stored address stays verified", async () => {
  const { people, journal } = await openPeople(true);
  const { members } = people;
  const claims = { tenantId: "acme", userId: "ada", email: "old@acme.example", expiresAt: null };
  const ada = await members.membership(claims);
  expect(ada.email).toBe("ada@acme.example");
  await expect(members.membership({ ...claims, userId: "eve" })).rejects.toMatchObject({ code: "FORBIDDEN" });
  const states: unknown[] = [];
  for (const isVerified of [false, false, true, false, true]) {
    const isChanged = await members.storeEmail("acme", "ada", "new@acme.example", isVerified);
    states.push(`${isChanged} ${(await members.read("acme", "ada"))?.email_unverified}`);
  }
  expect(states).toEqual(["true 1", "false 1", "true 0", "false 0", "false 0"]);
  expect([ada.email, (await journal("member.email_changed")).length]).toEqual(["new@acme.example", 2]);
});

test("new permissions of a role reach its members in that tenant only, and an unverified address gets no invited role", async () => {
  const { people, add } = await openPeople();
  await add("gil", "owner", null, "globex");
  await people.invitations.create(
    { tenantId: "acme", role: "admin", email: "bob@acme.example", createdBy: "ada", expiresInMs: 9 },
    BY_GATEWAY,
  );
  const enter = (tenantId: string, userId: string) =>
    people.members.membership({ tenantId, userId, email: `${userId}@acme.example`, hasUnverifiedEmail: true, expiresAt: null });
  const held = [await enter("acme", "bob"), await enter("globex", "bob"), await enter("acme", "eve")];
  expect([held[0]?.role, await people.memberships.tenantsOf("bob")]).toEqual(["member", ["acme", "globex"]]);
  for (const tenantId of ["acme", "globex"]) people.members.assign(tenantId, "bob", customGrant("support", []));
  const notified: boolean[] = [];
  const announceToEach = (_tenantId: string, frameOf: (member: Member) => unknown) =>
    notified.push(...held.map((one) => frameOf(one) !== null));
  const changes = new RoleChanges(stub({ members: people.members, broadcaster: { announceToEach } }));
  changes.redefine("acme", customGrant("support", ["audit:read"]), vi.fn());
  expect(held.map((member) => member.may("audit:read"))).toEqual([true, false, false]);
  expect(notified).toEqual([true, false, false]);
});

test.each<[string, (storage: Storage) => { create(): Promise<unknown>; list(): Promise<unknown[]> }]>([
  [
    "an integration whose strangers act as a member",
    (storage) => {
      const store = new IntegrationStore(storage, TEST_SECRETS);
      const connection = { name: "slack", settings: { strangers: "bob" }, secrets: {} };
      const create = () => store.write("acme", connection, "Acme", null, { actor: BY_GATEWAY, userId: "ada", now: 1 });
      return { create, list: () => store.list("acme") };
    },
  ],
  [
    "a sign-in of an agent",
    (storage) => {
      const store = new SignInStore(storage.layout, Date.now);
      const signIns = new StoredSignIns(
        stub({ gateways: ALONE, store, storage, members: { current: async () => ({}) }, onChange: vi.fn() }),
      );
      const owner = { tenantId: "acme", userId: "bob" };
      const create = () => signIns.keep({ owner, agentType: "a", actor: BY_GATEWAY }, new Map([["token", Buffer.from("word")]]));
      return { create, list: () => store.list(owner) };
    },
  ],
])("%s is not stored if the member was removed after the request was checked", async (_kind, prepare) => {
  const { people, storage, add } = await openPeople();
  const { create, list } = prepare(storage);
  await add("bob", "member");
  await people.departures.remove("acme", "bob", BY_GATEWAY);
  await expect(create()).rejects.toMatchObject({ code: "FORBIDDEN" });
  expect(await list()).toEqual([]);
});
