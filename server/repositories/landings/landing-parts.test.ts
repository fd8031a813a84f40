import { expect, test } from "vitest";
import type { LandingWay, Permission } from "../../../generated/gateway/types.ts";
import type { Member } from "../../core/request/membership.ts";
import { expectNeeds, memberWithout, outcomeOf, stub } from "../../core/request/testing/access-checks.ts";
import { requireMerger } from "./landing-parts.ts";

function check(membership: Member, way: LandingWay, ofKey?: Permission[], stopBeforeMerge = false): Promise<void> {
  const parts = stub({ apiKeys: { permissionsOf: async () => ofKey } });
  return requireMerger(parts, stub({ membership }), stub({ keyId: ofKey && "key" }), { way, options: { stopBeforeMerge } });
}

test.each(["remote", "pull_request"] as const)("the way %s needs a member and an API key that may merge", async (way) => {
  await expectNeeds(["credential:manage"], (member) => check(member, way));
  expect(await outcomeOf(() => check(memberWithout(), way, ["session:write"]))).toMatch(/^FORBIDDEN: The API key/);
  expect(await outcomeOf(() => check(memberWithout(), way, ["credential:manage"]))).toBe("passed");
});

test("a landing that writes no base at a server needs no further permission", async () => {
  const member = memberWithout("credential:manage");
  expect(await outcomeOf(() => check(member, "folder", []))).toBe("passed");
  expect(await outcomeOf(() => check(member, "pull_request", [], true))).toBe("passed");
});
