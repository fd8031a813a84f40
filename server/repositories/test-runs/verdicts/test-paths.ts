import { toBytePath } from "../../../core/util/byte-path.ts";
import { yieldIfBusy } from "../../../core/util/time-slice.ts";
import { compilePatterns } from "../../../files/workspace/ignore-rules.ts";

const DEFAULT_TEST_PATHS: readonly string[] = [
  "test/",
  "tests/",
  "__tests__/",
  "__snapshots__/",
  "__mocks__/",
  "testdata/",
  "*.test.*",
  "*.spec.*",
  "*_test.*",
  "*_spec.rb",
  "test_*.py",
  "conftest.py",
  "tests.py",
  "tests_*.py",
  "*_tests.py",
  "tests.rs",
  "test.[jt]s",
  "test.[cm][jt]s",
  "test-*.[jt]s",
  "test-*.[cm][jt]s",
  "*-test.[jt]s",
  "*-test.[cm][jt]s",
  "*.test-d.ts",
  "*.cy.[jt]s",
  "*.bats",
  "*Test.php",
  "*.e2e-spec.*",
  "spec_helper.rb",
  "Tests/",
  "*.Tests/",
];

/**
 * Returns a function that checks whether a file belongs to the tests. The last pattern that matches the file or one of its folders decides.
 * Unlike in git, `!` can therefore exclude a file of an included folder. Without patterns, those of common layouts apply.
 */
export function testPathMatcher(testPaths: readonly string[] = []): (path: string) => boolean {
  // Neighbours of the same sign share a matcher, because each one walks the folders of a path.
  const groups: { isNegated: boolean; lines: string[] }[] = [];
  for (const line of testPaths.length > 0 ? testPaths : DEFAULT_TEST_PATHS) {
    const isNegated = line.startsWith("!");
    if (groups.at(-1)?.isNegated !== isNegated) groups.push({ isNegated, lines: [] });
    // Without the negation, after which `#` and `!` are ordinary characters.
    groups.at(-1)?.lines.push(line.replace(/^!(?=[#!])/, "\\").replace(/^!/, ""));
  }
  const patterns = groups.map(({ isNegated, lines }) => ({ isNegated, matcher: compilePatterns(lines.map((line) => toBytePath(line))) }));
  return (path) => {
    const bytes = toBytePath(path);
    return patterns.findLast(({ matcher }) => matcher.ignores(bytes))?.isNegated === false;
  };
}

/** Returns the paths of those files that belong to the tests. Lets other work run in between. */
export async function testPathsAmong(
  files: readonly { readonly path: string }[],
  patterns: readonly string[] | null,
): Promise<Set<string>> {
  const isTest = testPathMatcher(patterns ?? []);
  const found = new Set<string>();
  for (const { path } of files) {
    await yieldIfBusy();
    if (isTest(path)) found.add(path);
  }
  return found;
}
