import { expect, test } from "vitest";
import { isUnhostedAtGoogle, readAddress, readReportedSignIn } from "./sso-claims.ts";

const NOW = 1_800_000_000_000;

test.each([
  [{ email: "Eva@acme.example" }, {}, "eva@acme.example"],
  [{ email: "old@acme.example" }, { email: ["new@acme.example"] }, "new@acme.example"],
  [{ upn: "eva@acme.example" }, { email: "" }, "eva@acme.example"],
  [{ tid: "directory", preferred_username: "eva@acme.example" }, {}, "eva@acme.example"],
  [{ preferred_username: "boss@acme.example" }, {}, null],
  [{ email: "acme.example" }, { email: 7 }, null],
])("the address of the ID token %j and the UserInfo %j is %s", (idToken, userInfo, address) => {
  expect(readAddress(idToken, userInfo)).toBe(address);
});

test.each([
  ["realm_access.roles", { realm_access: { roles: ["staff"] } }, ["staff"]],
  ["access.agents.example.roles", { access: { agents: {}, "agents.example": { roles: "staff" } } }, ["staff"]],
  ["https://acme.example/groups", { "https://acme.example/groups": ["staff"] }, ["staff"]],
  ["realm_access.roles", { realm_access: null, roles: ["staff"] }, null],
  ["constructor", {}, null],
])("the groups at %s of %j are %j", (path, claims, groups) => {
  expect(readReportedSignIn(claims, {}, NOW, path).groups).toEqual(groups);
  expect(readReportedSignIn({}, claims, NOW, path).groups).toEqual(groups);
});

test.each([
  [{ amr: ["pwd", "mfa"] }, true],
  [{ amr: ["pwd", "otp"] }, true],
  [{ amr: "http://schemas.microsoft.com/claims/multipleauthn" }, true],
  [{ acr: "urn:okta:loa:2fa:any" }, true],
  [{ acr: "2" }, true],
  [{ amr: ["otp", "sms"] }, false],
  [{ amr: ["pwd"], acr: "1" }, false],
  [{ acr: "urn:okta:loa:2fa:any:ifpossible" }, false],
  [{}, false],
])("%j reports a second factor: %s", (idToken, expected) => {
  expect(readReportedSignIn(idToken, { amr: ["mfa"] }, NOW).hasSecondFactor).toBe(expected);
});

test.each([
  [{ auth_time: 1_700_000_000 }, 1_700_000_000_000],
  [{ auth_time: 1e300 }, NOW],
  [{ auth_time: "now", iat: NOW / 1000 }, null],
  [{ iss: "https://accounts.google.com" }, NOW],
])("the time of the sign-in %j is %s", (idToken, time) => {
  expect(readReportedSignIn(idToken, { auth_time: NOW / 1000 }, NOW).authTime).toBe(time);
});

test.each([
  [{ iss: "https://accounts.google.com" }, "eva@acme.example", true],
  [{ iss: "accounts.google.com" }, "eva@acme.example", true],
  [{ iss: "https://accounts.google.com", hd: "acme.example" }, "eva@acme.example", false],
  [{ iss: "https://accounts.google.com" }, "eva@gmail.com", false],
  [{ iss: "https://login.acme.example" }, "eva@acme.example", false],
])("%j with %s is a personal Google account with an address elsewhere: %s", (claims, email, expected) => {
  expect(isUnhostedAtGoogle(claims, email)).toBe(expected);
});
