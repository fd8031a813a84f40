import { expect, test } from "vitest";
import { followsAddress, type Link, linkError, readVerified, type SsoSignIn } from "./sso-links.ts";

const email = "mia@acme.example";
const SIGN_IN: SsoSignIn = { provider: "main.acme", issuer: "https://acme.example", sub: "7", email, isVerified: true };
const LINK: Link = { provider: "main.acme", issuer: "https://acme.example", sub: "7" };
const FORMER: Link = { provider: null, issuer: "https://old.acme.example", sub: "7" };

test.each([
  [[{ email, email_verified: true }], true],
  [[{ email: "Mia@Acme.example", email_verified: "true" }], true],
  [[{ email, xms_edov: true }, { email }], true],
  [[{ email, xms_edov: "1" }], true],
  [[{ email, xms_edov: "0" }], false],
  [[{ email, email_verified: "false" }], false],
  [[{ email, email_verified: ["true"] }], false],
  [[{ email, email_verified: false, xms_edov: true }], false],
  [
    [
      { email, email_verified: true },
      { email, email_verified: false },
    ],
    false,
  ],
  [[{ email: "eve@acme.example", email_verified: true }, { email }], null],
  [[{ email, email_verified: null }, {}], null],
])("the claims %j report the address as verified: %s", (sources, expected) => {
  expect(readVerified(email, sources)).toBe(expected);
});

test.each([
  ["no link", [], true, true, null],
  ["no link", [], false, true, "ADDRESS_UNVERIFIED"],
  ["no link", [], null, true, "ADDRESS_UNVERIFIED"],
  ["no link", [], true, false, "account not linked"],
  ["another sub", [{ ...LINK, sub: "8" }], true, true, "ADDRESS_TAKEN"],
  ["the same sub at a second provider", [{ ...FORMER, provider: "main.old" }], true, true, "ADDRESS_TAKEN"],
  ["another sub at a former provider", [{ ...FORMER, sub: "8" }], true, true, "ADDRESS_TAKEN"],
  ["the same sub at a former provider", [FORMER], true, true, null],
  ["the same sub at a former provider", [FORMER], null, true, "ADDRESS_UNVERIFIED"],
] as const)("linking an account with %s (%j), verified %s and confirmed %s, fails with %s", (_, links, isVerified, isConfirmed, error) => {
  expect(linkError({ ...SIGN_IN, isVerified }, { id: "1", email, isConfirmed, links })).toBe(error);
});

test("an unverified address replaces only an unconfirmed one, and an account of two users follows neither", () => {
  const follows = (isVerified: boolean | null, isConfirmed: boolean, links = [LINK]) =>
    followsAddress({ ...SIGN_IN, isVerified }, { id: "1", email: "old@acme.example", isConfirmed, links });
  expect([follows(true, true), follows(null, true), follows(false, false)]).toEqual([true, true, true]);
  expect([follows(false, true), follows(true, true, [LINK, { ...LINK, sub: "8" }])]).toEqual([false, false]);
});
