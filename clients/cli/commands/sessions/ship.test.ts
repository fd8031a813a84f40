import { expect, test } from "vitest";
import { checkComplete } from "./ship.ts";

test.each([
  ["submodule", "in a submodule cannot be delivered: lib."],
  ["repository", "cannot be committed: lib."],
  ["size", "cannot be committed: lib."],
] as const)("work is not shipped without a path that is left out for the reason %s", (reason, message) => {
  expect(() => checkComplete({ skipped: [{ path: "lib", reason }] })).toThrow(message);
});
