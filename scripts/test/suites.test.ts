import { expect, test } from "vitest";
import config from "../../vitest.config.ts";
import { git } from "../ci/changes.ts";
import { automaticTestFiles, releaseTestFiles, testFiles } from "./suites.ts";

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

test("a release tests all that CI chooses from, and also the image", () => {
  const [ofRelease, ofCi] = [new Set(releaseTestFiles()), new Set(automaticTestFiles())];
  expect([...ofRelease.symmetricDifference(ofCi)]).toEqual(["scripts/deploy/image.manual.test.ts"]);
  expect([...ofRelease.difference(new Set(testFiles()))]).toEqual([]);
});
