import { expect, test } from "vitest";
import type { Permission } from "../../../generated/gateway/types.ts";
import { memberWithout, stub } from "../../core/request/testing/access-checks.ts";
import { SearchOperations } from "./search-operations.ts";

/** Returns the audiences in whose texts a member searches. */
async function audiencesWithout(...lacking: Permission[]): Promise<unknown[]> {
  const suggest = async ({ filter }: { filter: { audiences: string[] } }) => ({ result: filter.audiences });
  const operations = new SearchOperations(stub({ suggest }), stub({}));
  const { body } = await operations.suggest(stub({ q: "word" }), stub({ membership: memberWithout(...lacking) }));
  return body.items;
}

test.each([
  ["skill:read", 1],
  ["automation:read", 1],
  ["config:read", 1],
  ["audit:read", 1],
  // Also the member's own private files.
  ["file:read", 2],
] as const)("a member without %s searches no text that needs it", async (permission, count) => {
  const remaining = await audiencesWithout(permission);
  const lost = (await audiencesWithout()).filter((audience) => !remaining.includes(audience));
  expect(lost).toContain(permission);
  expect(lost).toHaveLength(count);
});
