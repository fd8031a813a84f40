import { expect, test, vi } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { CredentialAccess, Member } from "../../../core/request/membership.ts";
import { keyWithout, stub } from "../../../core/request/testing/access-checks.ts";
import { OpenAccess } from "../access/open-access.ts";
import { SignInPolicy } from "./sign-in-policy.ts";

function policyOf(rulesByName: Record<string, object>, access = new OpenAccess(() => 0)): SignInPolicy {
  const companies = { of: async () => Object.entries(rulesByName).map(([name, rules]) => ({ name, rules })) };
  const members = { list: async () => [{ user_id: "ada", role: "owner" }] };
  return new SignInPolicy(stub({ companies, members, access, sessions: { isActive: (tenantId: string) => tenantId === "acme" } }));
}

test("a sign-in has the maximum age of its provider, and one at the gateway the lowest that is set", async () => {
  const policy = policyOf({ a: { maxAgeMinutes: 9, required: true }, b: { maxAgeMinutes: 5 }, c: {} });
  expect(await Promise.all(["a", "c", null].map((provider) => policy.rulesFor("acme", "bob", provider)))).toEqual([
    { isAllowed: true, maxAgeMs: 540_000 },
    { isAllowed: true, maxAgeMs: LIMITS.singleSignOnAge },
    { isAllowed: false, maxAgeMs: 300_000 },
  ]);
  const free = { isAllowed: true, maxAgeMs: null };
  expect([await policyOf({ c: {} }).rulesFor("acme", "bob", null), await policy.rulesFor("suspended", "bob", null)]).toEqual([free, free]);
});

test("requiring single sign-on closes only the other sign-ins of the tenant, and not the emergency owner's", async () => {
  const access = new OpenAccess(() => 0);
  const signedIn = (userId: string, tenantId: string, isAtCompany: boolean) =>
    new CredentialAccess(new Member(userId, tenantId, "", "member"), { signIn: { isAtCompany } });
  const bob = signedIn("bob", "acme", false);
  const spared = [signedIn("bob", "acme", true), signedIn("bob", "globex", false), signedIn("ada", "acme", false), keyWithout(bob.member)];
  const closed = vi.fn();
  for (const membership of [bob, ...spared]) access.hold({ accessEnded: () => closed(membership) }, { membership, expiresAt: null });
  await policyOf({ a: {} }, access).enforce("acme");
  expect(closed).not.toHaveBeenCalled();
  await policyOf({ a: {}, b: { required: true } }, access).enforce("acme");
  expect(closed.mock.calls).toEqual([[bob]]);
});
