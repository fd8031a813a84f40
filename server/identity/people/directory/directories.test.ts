import { expect, test, vi } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { DirectoryRules } from "../../../../generated/gateway/types.ts";
import { EmailDomains } from "../../../core/platform/email-domains.ts";
import { outcomeOf, stub } from "../../../core/request/testing/access-checks.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import { ProviderStore } from "../providers/provider-store.ts";
import { callOf, openPeople, TEST_SECRETS } from "../testing/test-people.ts";
import { DirectoryStore, forgetPerson } from "./directory-store.ts";
import type { Attributes } from "./scim/attributes.ts";
import { parseFilter } from "./scim/filter.ts";
import type { ScimCall } from "./scim/resources.ts";
import { Selection } from "./scim/selection.ts";

const LEADS = { groupRoles: [{ group: "Leads", role: "admin" }] };

/** Opens a tenant with the providers `corp` and `other`, which have no role for newcomers. */
async function open(rules: DirectoryRules = {}) {
  const opened = await openPeople(true);
  const { people, storage, platform } = opened;
  await new EmailDomains(platform, Date.now).confirm("acme", "acme.example", BY_GATEWAY);
  const providers = new ProviderStore(storage, TEST_SECRETS);
  for (const name of ["corp", "other"]) {
    await providers.write(
      "acme",
      { name, company: name, issuer: "", clientId: "", role: null, endpoints: stub({}) },
      "s",
      null,
      BY_GATEWAY,
    );
  }
  const setRules = (body: DirectoryRules) => people.operations.directories.write({ name: "corp", body }, callOf());
  await setRules(rules);
  const scim = async (name = "corp"): Promise<ScimCall> => ({
    tenantId: "acme",
    provider: (await providers.read("acme", name)) ?? expect.unreachable(),
    store: new DirectoryStore(storage, "acme", name),
    actor: BY_GATEWAY,
    baseUrl: "",
    selection: new Selection(undefined, undefined),
  });
  const { users, groups } = people.scim;
  const arrival = (name: string, fields: object = {}) => ({
    provider: "acme.corp",
    sub: name,
    email: `${name}@acme.example`,
    isVerified: true,
    ...fields,
  });
  return {
    ...opened,
    setRules,
    scim,
    users,
    groups,
    create: async (name: string, fields: Attributes = {}) => users.create(await scim(), { userName: `${name}@acme.example`, ...fields }),
    update: async (id: string, fields: Attributes) => users.update(await scim(), id, (attributes) => ({ ...attributes, ...fields })),
    admit: (name: string, fields?: object) => people.directoryAnswers["admit-arrival"](arrival(name, fields)),
    arrive: (userId: string, claimed: string[] = []) => people.directoryAnswers.arrived({ ...arrival(userId), userId, groups: claimed }),
  };
}

test("the rules of a directory need an emergency owner who can sign in, and a successor who is able", async () => {
  const { people, accounts, setRules, add, change, journal } = await open();
  for (const [userId, role] of Object.entries({ bob: "admin", vic: "viewer", eve: "owner" } as const)) await add(userId, role);
  expect((await setRules({ required: true, emergencyOwner: "eve@acme.example", successor: "eve@acme.example" })).body).toMatchObject({
    emergencyOwner: "eve",
    successor: "eve",
    hasScimToken: false,
  });
  await change("UPDATE members SET removed = 1 WHERE user_id = 'eve'");
  const wrong: DirectoryRules[] = [{ required: true }, { emergencyOwner: "bob" }, { emergencyOwner: "eve" }, { successor: "vic" }];
  for (const rules of wrong) {
    expect(await outcomeOf(() => setRules(rules)), JSON.stringify(rules)).toMatch(/^INVALID_MESSAGE/);
  }
  await setRules({ successor: "eve" });
  accounts.command.mockResolvedValue(false);
  expect(await outcomeOf(() => setRules({ emergencyOwner: "ada" }))).toMatch(/^INVALID_MESSAGE/);
  for (const name of ["createToken", "createToken", "deleteToken"] as const)
    await people.operations.directories[name]({ name: "corp" }, callOf());
  expect((await journal("sign_in_provider.changed")).slice(-3)).toMatchObject(
    ["set", "replaced", null].map((scimToken) => ({ after: { scimToken } })),
  );
});

test("groups change only the roles that they gave, and neither that of the emergency owner nor of the last owner", async () => {
  const { setRules, arrive, add, roles, change } = await open({ ...LEADS, emergencyOwner: "ada" });
  await add("zoe", "owner");
  await add("bob", "billing_admin");
  await add("eve", "member");
  await change("UPDATE members SET removed = 1 WHERE user_id = 'eve'");
  for (const userId of ["ada", "eve", "mia"]) await arrive(userId, ["Staff", "LEADS"]);
  await arrive("bob");
  expect(await roles()).toEqual({ ada: "owner", zoe: "owner", bob: "billing_admin", mia: "admin" });
  await change("UPDATE members SET role = 'member' WHERE user_id = 'mia'");
  await arrive("mia", ["Leads"]);
  await setRules({});
  expect(await roles()).toMatchObject({ mia: "admin" });
  await change("UPDATE members SET removed = 1 WHERE user_id = 'zoe'");
  await setRules(LEADS);
  await arrive("mia");
  expect(await roles()).toEqual({ ada: "owner", bob: "billing_admin", mia: "viewer" });
  await change("UPDATE members SET role = 'member' WHERE user_id = 'mia'");
  await arrive("mia");
  expect(await roles()).toMatchObject({ mia: "member" });
});

test("a person is found by subject, address or user name, and an unverified address takes nobody's place", async () => {
  const { people, scim, create, update, admit, arrive, roles, change } = await open();
  await create("former", { emails: [{ value: "bob@acme.example" }], active: false });
  await create("bo", { externalId: "sub-bob", emails: [{ value: "bob@acme.example" }] });
  const userId = await people.members.userIdOf("acme", "bob@acme.example");
  for (const [name, fields] of [
    ["bob", { isVerified: null }],
    ["bo", {}],
    ["former", { sub: "sub-bob", isVerified: false }],
  ] as const) {
    expect(await admit(name, fields), name).toEqual({ rejection: null, userId });
  }
  expect(await admit("bob", { isVerified: false })).toEqual({ rejection: "ADDRESS_UNVERIFIED", userId: null });
  expect(await admit("former", { provider: "acme.other" })).toEqual({ rejection: null, userId: null });
  expect([(await admit("former")).rejection, await arrive("former")]).toEqual(["DEACTIVATED", false]);
  // An account that exists replaces the waiting member, with their role.
  await change("UPDATE members SET role = 'admin' WHERE user_id = ?", userId);
  expect([await arrive("bob"), await roles()]).toEqual([true, { ada: "owner", bob: "admin" }]);
  expect(await admit("bob", { isVerified: false })).toEqual({ rejection: null, userId: null });
  const { store } = await scim();
  expect(await store.people()).not.toContainEqual(expect.objectContaining({ userId }));
  const [user] = await store.findUsers("userId", "bob");
  await update(user?.id ?? "", { active: false, externalId: "x", userName: "x", emails: [{ value: "x@acme.example" }] });
  expect(await arrive("bob")).toBe(false);
});

test("reactivation restores a role except that of an owner, and deactivation spares the sign-ins for other tenants", async () => {
  const { people, accounts, create, update, add, roles, journal } = await open();
  await add("bob", "admin");
  await add("zoe", "owner");
  await add("bob", "owner", null, "globex");
  const ids = [await create("bob"), await create("zoe")];
  accounts.command.mockClear();
  for (const id of ids) await update(id, { active: false });
  expect(accounts.command.mock.calls.flat()).toEqual([
    { kind: "end-sign-ins", userId: "bob", tenantId: "acme" },
    { kind: "end-sign-ins", userId: "zoe", tenantId: null },
  ]);
  for (const id of ids) await update(id, { active: undefined });
  expect([await roles(), (await journal("directory_user.changed")).length]).toEqual([{ ada: "owner" }, 2]);
  for (const id of ids) await update(id, { active: true });
  expect(await roles()).toEqual({ ada: "owner", bob: "admin", zoe: "member" });
  // The account does not take the new address, so the membership does not either.
  accounts.command.mockResolvedValue(false);
  await update(ids[0] ?? "", { userName: "new@acme.example" });
  expect(await people.members.read("acme", "bob")).toMatchObject({ email: "bob@acme.example" });
  vi.spyOn(DirectoryStore.prototype, "countUsers")
    .mockResolvedValueOnce(LIMITS.directoryUsers - 1)
    .mockResolvedValueOnce(LIMITS.directoryUsers);
  expect([await outcomeOf(() => create("al")), await outcomeOf(() => create("cy"))]).toEqual([
    "passed",
    expect.stringMatching(/^CONFLICT/),
  ]);
});

test("a group is named by its external ID, too, and its deletion brings no earlier claim back", async () => {
  const { scim, users, groups, create, arrive, roles } = await open(LEADS);
  await arrive("bob", ["Leads", "Staff"]);
  await arrive("mia", ["Leads"]);
  const members = [{ value: await create("mia") }];
  const call = await scim();
  const id = await groups.create(call, { displayName: "Team", externalId: "LEADS", members });
  expect(await roles()).toEqual({ ada: "owner", bob: "viewer", mia: "admin" });
  await expect(groups.create(call, { displayName: "TEAM" })).rejects.toMatchObject({ scimType: "uniqueness" });
  await expect(groups.create(call, { displayName: "B", members: members[0] })).rejects.toMatchObject({ scimType: "invalidValue" });
  const ids = [await groups.create(call, { displayName: "B" }), await groups.create(call, { displayName: "C" })];
  const page = (filter: string | null) => ({ filter: filter === null ? null : parseFilter(filter), offset: 1, limit: 1 });
  expect(await groups.list(call, page(null))).toMatchObject({ total: 3, resources: [{ id: ids[0] }] });
  const userIds = [await create("al"), await create("cy")];
  expect(await users.list(call, page("userName pr"))).toMatchObject({ total: 3, resources: [{ id: userIds[0] }] });
  await groups.delete(call, id);
  expect(await roles()).toMatchObject({ bob: "viewer", mia: "viewer" });
  expect(await call.store.person("bob")).toMatchObject({ claimedGroups: ["Staff"] });
  await arrive("bob", ["Leads"]);
  await groups.update(call, ids[0] ?? "", () => ({ displayName: "B", externalId: "leads" }));
  await groups.update(call, ids[0] ?? "", () => ({ displayName: "B", externalId: "other" }));
  expect(await roles()).toMatchObject({ bob: "viewer" });
});

test("a directory neither sees nor loses what another one has sent, and an erasure removes one person from all", async () => {
  const { people, scim, users, groups } = await open();
  const [corp, other] = [await scim(), await scim("other")];
  const fill = async (call: ScimCall, name: string) => {
    const userId = await users.create(call, { userName: `${name}@acme.example` });
    return { userId, groupId: await groups.create(call, { displayName: name, members: [{ value: userId }] }) };
  };
  const [al, bob, cy] = [await fill(corp, "al"), await fill(other, "bob"), await fill(other, "cy")];
  await expect(users.read(corp, bob.userId)).rejects.toMatchObject({ code: "NOT_FOUND" });
  await expect(groups.read(corp, bob.groupId)).rejects.toMatchObject({ code: "NOT_FOUND" });
  await groups.update(corp, al.groupId, () => ({ displayName: "al", members: [al, bob].map(({ userId }) => ({ value: userId })) }));
  const sizes = async ({ store }: ScimCall, groupId: string) => [
    await store.countUsers(),
    ...(await Promise.all([store.users(0, 9), store.groups(), store.people(), store.usersIn(groupId)])).map(({ length }) => length),
  ];
  expect(await sizes(corp, al.groupId)).toEqual([1, 1, 1, 1, 1]);
  await people.operations.signInProviders.delete({ name: "corp" }, callOf());
  await other.store.transact(forgetPerson(await people.members.userIdOf("acme", "cy@acme.example")));
  expect([await sizes(corp, al.groupId), await sizes(other, bob.groupId)]).toEqual([
    [0, 0, 0, 0, 0],
    [1, 1, 2, 1, 1],
  ]);
  expect(await other.store.usersIn(cy.groupId)).toEqual([]);
});
