import { expect, test } from "vitest";
import { readIdTokenProfile } from "./profiles.ts";

const PERSONAL = "9188040d-6c67-4c5b-b112-36a304b66dad";

function read(tid: string, directory: string, claims: object = {}, now = 1000) {
  const token = { iss: `https://login.microsoftonline.com/${tid}/v2.0`, aud: "app", exp: 2, sub: "s", tid, oid: "o", email: "a@b.example" };
  return readIdTokenProfile({ service: "microsoft", clientId: "app", clientSecret: "x", directory }, { ...token, ...claims }, now);
}

test.each([
  ["acme", ["common", "organizations", "acme"]],
  [PERSONAL, ["common", "consumers"]],
])("an account of the directory %s is admitted by %j", (tid, admitting) => {
  expect(["common", "organizations", "consumers", "acme", "globex"].filter((directory) => read(tid, directory) !== null)).toEqual(
    admitting,
  );
});

test.each([
  ["acme", {}, false, false],
  ["acme", { xms_edov: true }, true, true],
  ["acme", { xms_edov: true, idp: "live.com" }, true, false],
  [PERSONAL, {}, true, false],
  [PERSONAL, { xms_edov: "1" }, true, false],
  [PERSONAL, { email: "a@outlook.com" }, true, true],
  [PERSONAL, { email: undefined, preferred_username: "a@outlook.com" }, false, false],
])("the address of an account of %s with %j is verified: %s, and current: %s", (tid, claims, isVerified, isCurrent) => {
  expect(read(tid, "common", claims)?.addresses).toMatchObject([{ isVerified, isCurrent }]);
});

test.each([{ tid: PERSONAL }, { aud: "other" }, { exp: 1 }, { oid: undefined }])("an ID token with %j is rejected", (claims) => {
  expect(() => read("acme", "common", claims)).toThrow();
});

test("an ID token is accepted until its expiry", () => {
  expect(read("acme", "common", {}, 1999)).not.toBeNull();
  expect(() => read("acme", "common", {}, 2000)).toThrow("time");
});
