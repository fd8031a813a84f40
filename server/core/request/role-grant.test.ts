import { expect, test } from "vitest";
import { customGrant, isPredefined, neededToGrant, predefinedGrant } from "./role-grant.ts";

test("a custom role of an earlier version with all that an admin had counts as admin, without the later permissions", () => {
  const later = ["session:manage", "session:delete_own", "billing:read_own", "host:grant"];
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

test("a custom role counts as the highest predefined one that it covers, but never as owner", () => {
  const closest = (role: "owner" | "billing_admin" | "member", lacking = "") =>
    customGrant(
      "custom",
      [...predefinedGrant(role).permissions].filter((permission) => permission !== lacking),
    ).predefined;
  expect([closest("owner"), closest("owner", "audit:read"), closest("billing_admin", "billing:write")]).toEqual([
    "admin",
    "billing_admin",
    "member",
  ]);
  expect([closest("member", "file:write"), customGrant("custom", []).predefined]).toEqual(["viewer", "viewer"]);
  expect(["viewer", "constructor"].map(isPredefined)).toEqual([true, false]);
});
