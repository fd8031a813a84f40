import { matchesPattern, namesOf, parsePattern } from "../../../files/workspace/ignore-pattern.ts";

export const DEFAULT_TEST_PATHS: readonly string[] = [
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
];

/**
 * Returns a function that tells whether a file belongs to the tests. The last pattern that matches the file or one of its folders decides.
 * Unlike in git, `!` can therefore exclude a file of an included folder.
 */
export function testPathMatcher(testPaths: readonly string[] = DEFAULT_TEST_PATHS): (path: string) => boolean {
  const patterns = testPaths.flatMap((line) => parsePattern(line) ?? []);
  return (path) => {
    const names = namesOf(path);
    const prefixes = names.map((_, index) => names.slice(0, index + 1));
    return (
      patterns.findLast((pattern) => prefixes.some((prefix) => matchesPattern(pattern, prefix, prefix.length < names.length)))
        ?.isNegated === false
    );
  };
}
