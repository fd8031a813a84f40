import type { JWTPayload } from "jose";
import { expect, test } from "vitest";
import { bindClaims } from "./jwt-verifier.ts";
import { audiencesOf, readClaims, readSignIn } from "./token-claims.ts";

const read = (payload: JWTPayload, tenant: string | null = null) =>
  readClaims({ sub: "ada", exp: 1, tenant_id: "acme", ...payload }, { tenant: "tenant_id", email: "mail" }, tenant);

test("the configured tenant precedes that of a token, and an address counts up to its limit", () => {
  const mail = "x".repeat(320);
  expect(read({ mail }, "main")).toEqual({ userId: "ada", tenantId: "main", email: mail, expiresAt: 6000 });
  expect(read({ mail: "ada@acme.example", email: "other@acme.example", email_verified: false }).hasUnverifiedEmail).toBe(true);
});

test.each<[JWTPayload, object]>([
  [
    { sid: "s", auth_time: 2, at_company: true },
    { sessionId: "s", authenticatedAt: 2000, isAtCompany: true },
  ],
  [{ sid: "", auth_time: "2", at_company: false, has_mfa: false }, {}],
  [{ has_mfa: true, amr: ["pwd", "mfa"] }, {}],
  [{ has_mfa: true, amr: ["pwd"] }, { lacksSecondFactor: true }],
  [{ has_mfa: true, amr: "mfa" }, { lacksSecondFactor: true }],
])("the claims %j describe the sign-in %j", (payload, signIn) => {
  expect(readSignIn(payload)).toEqual({ lacksSecondFactor: false, ...signIn });
});

test("the client ID is the audience only of a token without one", () => {
  expect([audiencesOf({ aud: "a", client_id: "b" }), audiencesOf({ aud: [], client_id: "b" })]).toEqual([["a"], []]);
});

test("a user ID with the name of its issuer has the usual limit, and only a whole name is reserved", () => {
  const bind = (sub: string, name: string | null) => bindClaims(read({ sub }), { name, names: ["lab", "corp"], tenants: "*" });
  expect(bind("💡".repeat(251), "lab")).toMatchObject({ userId: `lab:${"💡".repeat(251)}` });
  expect(() => bind("a".repeat(252), "lab")).toThrow("no valid user id");
  expect(() => bind("corp:ada", null)).toThrow("another issuer");
  for (const sub of ["labour", "a-lab:ada"]) expect(bind(sub, null).userId).toBe(sub);
});
