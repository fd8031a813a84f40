import { expect, test } from "vitest";
import { withRefreshedTokens } from "./refreshed-tokens.ts";

const ORIGINAL = '{ "one": { "type": "oauth", "access": "old", "expires": 1 } }';

test("only the tokens of a copy go back", () => {
  const copy = { one: { type: "wellknown", access: "new", expires: 2, refresh: "added" }, "https://example.com": { token: "added" } };
  expect(JSON.parse(withRefreshedTokens(ORIGINAL, JSON.stringify(copy)))).toEqual({ one: { type: "oauth", access: "new", expires: 2 } });
});

test.each(["", "{}", '{"one":{"access":"ne', '{"one":{"access":"","expires":0}}', '{"one":{"access":{"a":1}}}', '{"one":[]}'])(
  "the copy %j changes nothing",
  (copy) => expect(withRefreshedTokens(ORIGINAL, copy)).toBe(ORIGINAL),
);
