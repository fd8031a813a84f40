import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "../build/bundles.ts";
import { testFiles } from "./suites.ts";

test("every test that may be skipped states its reason with `testWith`", () => {
  const withoutReason = /^[ \t]*(?:(?:export )?const \w+ = )?(?:test|it|describe)(?:\.\w+)*\.(?:runIf|skipIf|skip|todo)\b/m;
  expect(testFiles().filter((path) => withoutReason.test(readFileSync(join(ROOT, path), "utf8")))).toEqual([]);
});
