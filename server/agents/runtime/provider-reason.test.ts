import { expect, test } from "vitest";
import { withPlainReason } from "./provider-reason.ts";

test.each([
  [JSON.stringify({ error: { message: 'Use "/v1/responses" with {}.', param: null } }, null, 2), 'Use "/v1/responses" with {}.'],
  ['status 403: {"detail":"Choose another model"}, request id: 7', "status 403: Choose another model, request id: 7"],
])("the body in %j becomes its message", (text, expected) => {
  expect(withPlainReason(text)).toBe(expected);
});

test.each(["Try again.", '{"error":{"code":7}}', '{"error":{"message":"Cut', "} and {"])("%j stays unchanged", (text) => {
  expect(withPlainReason(text)).toBe(text);
});
