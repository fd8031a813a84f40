import { expect, test } from "vitest";
import config from "../../vitest.config.ts";
import { git } from "../ci/changes.ts";
import { testFiles } from "./suites.ts";

test("every file that is named like a test is found", () => {
  const named = git(["ls-files", "--cached", "--others", "--exclude-standard", "--deduplicate"])
    .split("\n")
    .filter((path) => /([._-]test|\.spec)\.(tsx?|m?js|py)$|\/test_\w+\.py$/.test(path));
  expect(testFiles()).toEqual(named.sort());
});

test("every test file belongs to exactly one project", () => {
  const projects = config.test?.projects as { test: { include: string[]; exclude?: string[] } }[];
  const included = projects.flatMap(({ test: { include, exclude = [] } }) => include.filter((path) => !exclude.includes(path)));
  expect(included.sort()).toEqual(testFiles());
});
