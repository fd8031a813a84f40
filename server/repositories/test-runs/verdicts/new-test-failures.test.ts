import { expect, test } from "vitest";
import { newTestFailure } from "./new-test-failures.ts";

const OLD = 'test("old", () => {\n});\n';
const FILES = [
  { path: "packages/a/test/cart.test.js", oldText: OLD, newText: `${OLD}test("adds", () => {\n});\n` },
  { path: "packages/a/test/table.test.js", oldText: null, newText: "for (const name of NAMES) test(name, check);\n" },
  { path: "src/lib.rs", oldText: "", newText: "#[test]\nfn inline() {\n}\n" },
];

test.each([
  [" FAIL  test/cart.test.js > cart > adds", "named"],
  [" FAIL  test/table.test.js > mugs", "named"],
  ["---- tests::inline stdout ----\nthread 'tests::inline' panicked at src/lib.rs:3:5:", "named"],
  [" FAIL  test/cart.test.js > old", "none"],
  [" FAIL  test/other.test.js > adds", "none"],
  ["Something has failed.", "possible"],
])("the failure %j of a new test is %s", (output, expected) => {
  expect(newTestFailure({ output, files: FILES, testPaths: undefined })).toBe(expected);
});

test("work without new tests is not the cause of a failure that has no name", () => {
  expect(newTestFailure({ output: "", files: [{ path: "a.js", oldText: null, newText: "" }], testPaths: undefined })).toBe("none");
});
