import { globSync } from "node:fs";
import { ROOT } from "../build/bundles.ts";

/** Suites that a file names before `.test.ts`, as in `turns.e2e.test.ts`. */
const NAMED_SUITES = [
  "e2e",
  "long",
  "conformance",
  "browser",
  "sandbox",
  "cluster",
  "s3",
  "agent",
  "documents",
  "runtime",
  "manual",
] as const;

export type Suite = "unit" | "python" | (typeof NAMED_SUITES)[number];

const PATTERNS = ["{server,concordance,spec,scripts,clients,conformance,packages,examples}/**/*.test.ts", "clients/python/tests/test_*.py"];

/** Returns the suite of a test file. `npm test` runs the suite `unit`. */
export function suiteOf(path: string): Suite {
  if (path.endsWith(".py")) return "python";
  return NAMED_SUITES.find((suite) => path.endsWith(`.${suite}.test.ts`)) ?? "unit";
}

/** Returns all test files, relative to the repository. */
export function testFiles(): string[] {
  return globSync(PATTERNS, { cwd: ROOT, exclude: (path) => /(^|\/)(node_modules|dist)$/.test(path) }).sort();
}

/** Returns the test files that CI chooses from. */
export function automaticTestFiles(): string[] {
  return testFiles().filter((path) => suiteOf(path) !== "manual");
}

/** Returns the test files of `verify:release`. It adds the test of the image, which takes too long for CI even when it has changed. */
export function releaseTestFiles(): string[] {
  return [...automaticTestFiles(), "scripts/deploy/image.manual.test.ts"];
}
