import { expect, test } from "vitest";
import { CredentialAccess, Member } from "../request/membership.ts";
import { keyWithout, memberWithout, stub } from "../request/testing/access-checks.ts";
import { OperatorAuthority } from "./operator-authority.ts";

test("an operator has no authority by an API key, or by a sign-in at the provider of a tenant", async () => {
  const authority = new OperatorAuthority(stub({ userIds: ["bob"], hasAccounts: false }));
  const bob = memberWithout();
  const signedIn = (isAtCompany: boolean) => new CredentialAccess(bob, { signIn: { isAtCompany } });
  const callers = [bob, signedIn(false), signedIn(true), keyWithout(bob), new Member("ada", "acme", "", "owner")];
  expect(await Promise.all(callers.map((caller) => authority.includes(caller)))).toEqual([true, true, false, false, false]);
});
