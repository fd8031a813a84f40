import { expect, test } from "vitest";
import type { Permission } from "../../../generated/gateway/types.ts";
import { requirePermission } from "./authorize.ts";
import { CredentialAccess, isSameCaller, Member } from "./membership.ts";
import { isReader, maySee } from "./session-access.ts";

const keyAccess = (...permissions: Permission[]) => ({ id: "k1", version: 1, permissions: new Set(permissions) });

test("an API key has the permissions that it was given and its owner still has", () => {
  const owner = new Member("ada", "acme", "ada@example.com", "owner");
  const access = new CredentialAccess(owner, { key: keyAccess("session:read", "member:write") });
  expect(access.identity).toEqual({ ...owner.identity, permissions: ["session:read", "member:write"] });
  expect(access.may("session:write")).toBe(false);
  owner.role = "member";
  expect(access.identity).toMatchObject({ role: "member", permissions: ["session:read"] });
  expect(access.may("member:write")).toBe(false);
});

test("an error names the key or the role, whichever lacks the permission", () => {
  const owner = new Member("ada", "acme", "", "member");
  const access = new CredentialAccess(owner, { key: keyAccess("session:read") });
  expect(() => requirePermission(access, "session:write")).toThrow("Your API key does not include session:write.");
  expect(() => requirePermission(access, "member:write")).toThrow('Your role "member" does not include member:write.');
});

test("callers are the same if member and API key are", () => {
  const ada = new Member("ada", "acme", "", "member");
  const signedIn = new CredentialAccess(ada, { signIn: { sessionId: "s1" } });
  const withKey = new CredentialAccess(ada, { key: keyAccess() });
  expect(isSameCaller(ada, signedIn)).toBe(true);
  expect(isSameCaller(ada, withKey)).toBe(false);
  expect(isSameCaller(null, ada)).toBe(false);
  expect(isSameCaller(ada, new Member("bob", "acme", "", "member"))).toBe(false);
  const sameAs = (id: string) => isSameCaller(withKey, new CredentialAccess(ada, { key: { ...keyAccess(), id } }));
  expect([sameAs("k1"), sameAs("k2")]).toEqual([true, false]);
  expect([ada.actor, signedIn.actor, withKey.actor]).toEqual(["user:ada", "user:ada", "key:k1"]);
});

test("a private session is seen by its creator and its members, and any other by everybody", () => {
  const seeing = (visibility: "private" | "tenant") =>
    ["ada", "bob", "eve", undefined].map((userId) => maySee(userId, { createdBy: "ada", members: ["bob"], visibility }));
  expect(seeing("private")).toEqual([true, true, false, false]);
  expect(seeing("tenant")).toEqual([true, true, true, true]);
  expect([maySee("eve", { createdBy: "ada" }), isReader([], "ada")]).toEqual([true, false]);
});
