import { expect, test } from "vitest";
import { customGrant, neededToGrant, predefinedGrant } from "./role-grant.ts";

test("a custom role of an earlier version with all that an admin had counts as admin, without the later permissions", () => {
  const later = ["session:manage", "session:delete_own", "billing:read_own"];
  const grant = customGrant(
    "deputy",
    [...predefinedGrant("admin").permissions].filter((permission) => !later.includes(permission)),
  );
  expect([grant.predefined, grant.permissions.has("session:manage")]).toEqual(["admin", false]);
});

test("only somebody whose member has `session:manage` assigns it without having it", () => {
  const role = ["session:read", "session:delete_own", "billing:read_own", "session:manage"] as const;
  expect(neededToGrant(role, { may: () => true })).toEqual(["session:read"]);
  for (const member of [undefined, { may: () => false }]) expect(neededToGrant(role, member)).toEqual(["session:read", "session:manage"]);
});
