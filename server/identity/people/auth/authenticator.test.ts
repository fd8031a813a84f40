import { expect, test, vi } from "vitest";
import { Member } from "../../../core/request/membership.ts";
import { keyWithout, outcomeOf, stub } from "../../../core/request/testing/access-checks.ts";
import { OpenAccess } from "../access/open-access.ts";
import { Authenticator } from "./authenticator.ts";

const ADA = new Member("ada", "acme", "", "owner");
const CLAIMS = { tenantId: "acme", userId: "ada", email: "", expiresAt: 9 };

/** Returns an authenticator that takes `key` for an API key of `ada`, and any other token for her claims. */
function open() {
  const membership = vi.fn(async () => ADA);
  const authenticator = new Authenticator(
    { verify: async () => CLAIMS },
    stub({ membership }),
    new OpenAccess(() => 0),
    { authenticate: (token) => (token === "key" ? Promise.resolve({ membership: keyWithout(ADA), expiresAt: null }) : null) },
    { gate: { check: () => undefined }, operators: { includes: async () => true }, signIns: null, roomTokens: stub({}) },
  );
  return { authenticator, membership };
}

test.each(["key", "token"])("a %s of another user or tenant does not take over a connection", async (token) => {
  const { authenticator, membership } = open();
  for (const owner of [new Member("bob", "acme", "", "owner"), new Member("ada", "globex", "", "owner")]) {
    expect(await outcomeOf(() => authenticator.authenticate(token, "", owner))).toMatch(/^INVALID_STATE/);
  }
  expect(membership).not.toHaveBeenCalled();
  expect(await outcomeOf(() => authenticator.authenticate(token, "", ADA))).toBe("passed");
});

test("an operator has no permission in a tenant, ends with the token, and cannot use a key", async () => {
  const { authenticator } = open();
  const { membership, expiresAt } = await authenticator.operator("token", "");
  expect([membership.actor, membership.identity.permissions, expiresAt]).toEqual(["operator:ada", [], 9]);
  expect(await outcomeOf(() => authenticator.operator("key", ""))).toMatch(/^FORBIDDEN: API keys/);
});
