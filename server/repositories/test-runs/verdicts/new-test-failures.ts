/* Decides whether a failed run is due to tests that some work has added. Pure. */
import { failedTests, filesIn, hasName, isSameStem } from "./failed-tests.ts";
import { type FileChange, subtract } from "./file-change.ts";
import { testOutline } from "./test-outline.ts";
import { testPathMatcher } from "./test-paths.ts";

export interface RunOfWork {
  readonly output: string;
  /** All files of the work, because some languages have tests inside of source files. */
  readonly files: readonly FileChange[];
  readonly testPaths: readonly string[] | undefined;
}

/** Returns `named` if a new test has failed, and `possible` if there are new tests and the output names no failed one. */
export function newTestFailure({ output, files, testPaths }: RunOfWork): "named" | "possible" | "none" {
  const isTest = testPathMatcher(testPaths);
  const withTests = files.flatMap(({ path, oldText, newText }) => {
    const added = subtract(testOutline(newText).tests, testOutline(oldText).tests, ({ name }) => name);
    const isCreated = oldText === null && isTest(path);
    return isCreated || added.length > 0 ? { path, isCreated, added } : [];
  });
  const failures = failedTests(output);
  if (failures.length === 0) return withTests.length > 0 ? "possible" : "none";
  const isNamed = failures.some(({ name, lines }) => {
    // The first file is that of the test. Later ones may be its helpers.
    const place = filesIn(lines).find(isTest);
    return withTests.some(({ path, isCreated, added }) => {
      if (place !== undefined && !isSameStem(place, path) && !filesIn(lines).includes(path)) return false;
      const isInFile = place !== undefined && `/${path}`.endsWith(`/${place}`);
      return (isCreated && isInFile) || added.some((test) => hasName(name, test.name));
    });
  });
  return isNamed ? "named" : "none";
}
