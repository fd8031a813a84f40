import { expect, test } from "vitest";
import { TenantGate } from "../../core/platform/tenant-gate.ts";
import { requirePermission, requireRecentSignIn } from "../../core/request/authorize.ts";
import { CredentialAccess, Member, type Membership } from "../../core/request/membership.ts";
import { NO_ROLE, predefinedGrant } from "../../core/request/role-grant.ts";
import { expectNeeds, keyWithout, memberWithout, outcomeOf, pass, stub } from "../../core/request/testing/access-checks.ts";
import { hashOfToken } from "../../core/security/tokens.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { AccessTenant } from "../../test/fixtures/access-tenant.ts";
import { Directories } from "./directory/directories.ts";
import { DirectoriesOperations } from "./directory/directories-operations.ts";
import { SignInPolicy } from "./directory/sign-in-policy.ts";
import { InvitationsOperations } from "./invitations/invitations-operations.ts";
import { SignInProvidersOperations } from "./providers/sign-in-providers-operations.ts";

const OWNER = new Member("ada", "acme", "", "owner");
/** Callers who are as close to an owner as is possible without being one. */
const ALMOST_OWNERS = [memberWithout(), keyWithout(OWNER, "billing:write")];

test("nobody changes, removes or erases a member who has a permission that they lack", async () => {
  const tenant = await AccessTenant.open();
  await tenant.expectNeeds(["audit:read"], ["POST members", { userId: "dan", role: "admin" }], "members");
  await tenant.expectNeeds(["audit:read"], ["PATCH members/eve", { role: "admin" }], "members");
  await tenant.expectNeeds(["audit:read"], ["PATCH members/eve", { role: "viewer" }], "members");
  await tenant.expectNeeds(["audit:read"], ["DELETE members/dan"], "members");
  await tenant.expectNeeds(["audit:read"], ["DELETE members/dan/account"], "members");
});

test("nobody grants or takes a permission that they lack by a role, an invitation or an API key", async () => {
  const tenant = await AccessTenant.open();
  const [auditing, reading] = [{ permissions: ["audit:read"] }, { permissions: ["session:read"] }];
  await tenant.expectNeeds(["audit:read"], ["PUT roles/auditor", auditing], "roles");
  await tenant.expectNeeds(["audit:read"], ["PUT roles/auditor", reading], "roles");
  await tenant.ok("ada", "PUT roles/auditor", auditing);
  await tenant.expectNeeds(["audit:read"], ["DELETE roles/auditor"], "roles");
  await tenant.expectNeeds(["audit:read"], ["POST invitations", { role: "admin" }], "invitations");
  await tenant.expectNeeds(["audit:read"], ["POST api-keys", { name: "Audit", ...auditing }], "api-keys");
  const path = `api-keys/${(await tenant.ok("bob", "POST api-keys", { name: "CI", ...reading })).id}`;
  await tenant.expectNeeds(["audit:read"], [`PATCH ${path}`, auditing], path);
  await tenant.expectDenied("ada", [`PATCH ${path}`, reading], "belongs to another user", path);
  await tenant.expectDenied("ada", [`POST ${path}/rotate`, {}], "belongs to another user", path);
  for (const method of ["GET", "DELETE"]) expect((await tenant.call("eve", `${method} ${path}`)).status).toBe(404);
});

test("only those who read members see the email addresses of others", async () => {
  const tenant = await AccessTenant.open();
  const nameOf = async (userId: string) => (await tenant.ok("bob", `GET users/name?userId=${userId}`)).name;
  expect(await nameOf("eve")).toBe("eve@example.com");
  await tenant.limitBob("member:read");
  expect([await nameOf("eve"), await nameOf("bob")]).toEqual(["eve", "bob@example.com"]);
});

/** Returns the operations on a provider, which end before they use its secret or change it. */
function providersWith(directory: object = {}): SignInProvidersOperations {
  const provider = { name: "company", version: 1, rules: {}, scimTokenHash: null, ...directory };
  const store = { read: async () => provider, secretOf: pass, delete: pass };
  const roles = { grant: async (_tenantId: string, role: "admin" | "owner") => predefinedGrant(role) };
  return new SignInProvidersOperations(stub({ store, roles, networks: [], deletionsOf: () => [] }), new SerialQueue());
}

test("a sign-in provider gives no role that its author could not give", async () => {
  const write = (membership: Membership, role: string) => providersWith().write(stub({ body: { role } }), stub({ membership }));
  await expectNeeds(["audit:read"], (member) => write(member, "admin"));
  expect(await outcomeOf(() => write(memberWithout(), "owner"))).toMatch(/^FORBIDDEN: Only an owner/);
  expect(await outcomeOf(() => write(OWNER, "owner"))).toBe("passed");
});

test.each(["write", "delete"] as const)("only an owner changes a provider that has a directory: %s", async (name) => {
  const change = (membership: Membership, directory: object) =>
    outcomeOf(() => providersWith(directory)[name](stub({ body: {} }), stub({ membership })));
  for (const directory of [{ scimTokenHash: "hash" }, { rules: { required: false } }]) {
    for (const caller of ALMOST_OWNERS) expect(await change(caller, directory)).toMatch(/^FORBIDDEN: Only an owner/);
    expect(await change(OWNER, directory)).toBe("passed");
  }
  expect(await change(memberWithout(), {})).toBe("passed");
});

test.each(["write", "createToken", "deleteToken"] as const)("only an owner changes a directory: %s", async (name) => {
  const store = { read: async () => ({ version: 1, rules: {}, scimTokenHash: "hash" }), writeDirectory: pass };
  const operations = new DirectoriesOperations(stub({ store, providerChanges: new SerialQueue() }));
  const change = (membership: Membership) => outcomeOf(() => operations[name](stub({ body: {} }), stub({ membership })));
  for (const caller of ALMOST_OWNERS) expect(await change(caller)).toMatch(/^FORBIDDEN: Only an owner/);
  for (const caller of [OWNER, keyWithout(OWNER)]) expect(await change(caller)).toBe("passed");
});

test.each([
  [{ required: true, emergencyOwner: "olga" }, ["olga"]],
  // The first owner takes the place of one who has lost the role.
  [{ required: true, emergencyOwner: "bob" }, ["ada"]],
  [{ required: false }, ["bob", "ada", "olga"]],
])("with the rules %j, only %j sign in without single sign-on", async (rules, exempt) => {
  const rows = Object.entries({ bob: "admin", ada: "owner", olga: "owner" }).map(([user_id, role]) => ({ user_id, role }));
  const policy = new SignInPolicy(
    stub({ companies: { of: async () => [{ rules }] }, members: { list: async () => rows }, sessions: { isActive: () => true } }),
  );
  for (const { user_id: userId } of rows) {
    const check = (isAtCompany: boolean) => outcomeOf(() => policy.check(stub({ tenantId: "acme", userId, isAtCompany })));
    expect(await check(false), userId).toMatch(exempt.includes(userId) ? /^passed/ : /^FORBIDDEN/);
    expect(await check(true), userId).toBe("passed");
    expect(await policy.rulesFor("acme", userId, null), userId).toMatchObject({ isAllowed: exempt.includes(userId) });
  }
});

test("a directory needs the token of its provider, and an active tenant", async () => {
  const gate = new TenantGate();
  const hashes = new Map([
    ["company", hashOfToken("token")],
    ["without", null],
  ]);
  const store = { read: async (_tenantId: string, name: string) => (hashes.has(name) ? { name, scimTokenHash: hashes.get(name) } : null) };
  const sessions = { isStored: async (tenantId: string) => tenantId === "acme", isActive: () => false };
  const gateways = { sync: async () => undefined, subscribe: () => undefined, publish: () => undefined };
  const directories = new Directories(stub({ gate, store, sessions, gateways }));
  const send = (id: string, token: string) =>
    outcomeOf(() => directories.authenticate(id, token, { address: "127.0.0.1", correlationId: null }));
  for (const id of ["acme.without", "acme.other", "globex.company"]) expect(await send(id, "token"), id).toMatch(/^AUTH_FAILED/);
  expect([await send("acme.company", "wrong"), await send("acme.company", "token")]).toEqual([
    expect.stringMatching(/^AUTH_FAILED/),
    "passed",
  ]);
  gate.set("acme", "suspended");
  expect(await send("acme.company", "token")).toMatch(/^TENANT_SUSPENDED/);
});

test("a sign-in that has skipped the user's second factor counts as not recent", async () => {
  const check = (lacksSecondFactor: boolean) =>
    outcomeOf(() => requireRecentSignIn(new CredentialAccess(OWNER, { signIn: { authenticatedAt: 0, lacksSecondFactor } }), 0));
  expect([await check(true), await check(false)]).toEqual([expect.stringMatching(/^STEP_UP_REQUIRED: .*second factor/), "passed"]);
});

test("an API key accepts no invitation, and who has no role has no permission", async () => {
  const operations = new InvitationsOperations(stub({ invitations: { accept: pass } }));
  const accept = (membership: Membership) => outcomeOf(() => operations.accept(stub({ body: {} }), stub({ membership })));
  const stranger = new Member("dan", "acme", "", NO_ROLE);
  expect([await accept(keyWithout(OWNER)), await accept(stranger)]).toEqual([expect.stringMatching(/^FORBIDDEN: API keys/), "passed"]);
  expect(await outcomeOf(() => requirePermission(stranger, "session:read"))).toMatch(/^FORBIDDEN: You are not a member/);
});
