import { expect } from "vitest";
import { PERMISSIONS_OF } from "../../../../generated/gateway/permissions.ts";
import type { Permission } from "../../../../generated/gateway/types.ts";
import { GatewayError } from "../gateway-error.ts";
import { CredentialAccess, Member, type Membership } from "../membership.ts";
import { customGrant } from "../role-grant.ts";

/* Tests an access check without a gateway. The first collaborator behind the check is `pass`, so a denial has changed nothing. */

const PASSED = new Error("The call has passed its checks.");

/** Stands for the work behind an access check, and ends the call. */
export function pass(): never {
  throw PASSED;
}

/** Types an object that has only the properties which a test uses. */
export function stub(properties: object): never {
  return properties as never;
}

/** Returns `bob` of the tenant `acme`, whose custom role has all permissions but these. */
export function memberWithout(...lacking: Permission[]): Member {
  const permissions = PERMISSIONS_OF.owner.filter((one) => !lacking.includes(one));
  return new Member("bob", "acme", "bob@example.com", customGrant("limited", permissions));
}

/** Returns the access of a member by an API key that has all permissions but these. */
export function keyWithout(member: Member, ...lacking: Permission[]): Membership {
  return new CredentialAccess(member, { key: { id: "key", version: 1, permissions: memberWithout(...lacking).grant.permissions } });
}

/** Returns `passed` if a call returns or reaches `pass`, and otherwise the code and message of its `GatewayError`. */
export async function outcomeOf(call: () => unknown): Promise<string> {
  try {
    await call();
  } catch (error) {
    if (error instanceof GatewayError) return `${error.code}: ${error.message}`;
    if (error !== PASSED) throw error;
  }
  return "passed";
}

/** Expects a call to be denied to a member who lacks any one of the permissions, and to pass for one who has all. */
export async function expectNeeds(permissions: readonly Permission[], call: (member: Member) => unknown): Promise<void> {
  for (const permission of permissions) {
    expect(await outcomeOf(() => call(memberWithout(permission)))).toMatch(new RegExp(`^FORBIDDEN: .*does not include ${permission}\\.$`));
  }
  expect(await outcomeOf(() => call(memberWithout()))).toBe("passed");
}

/** Expects a call to be denied for somebody who is no longer a member, and to pass for a member. */
export async function expectNeedsMember(call: (memberOf: () => Promise<Member | null>) => unknown): Promise<void> {
  expect(await outcomeOf(() => call(async () => null))).toMatch(/^FORBIDDEN: .*a member/);
  expect(await outcomeOf(() => call(async () => memberWithout()))).toBe("passed");
}
