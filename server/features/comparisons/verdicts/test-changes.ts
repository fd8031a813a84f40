import { type FileChange, subtract } from "./file-change.ts";
import { type DeclaredTest, type TestOutline, testOutline } from "./test-outline.ts";

export interface TestChange {
  path: string;
  change: "created" | "extended" | "modified" | "deleted" | "renamed";
  removedTests: string[];
  skippedTests: string[];
}

const nameOf = ({ name }: DeclaredTest): string => name;
const bodyOf = ({ body }: DeclaredTest): string => body.join(" ");

/** Describes what an attempt did to its changed test files. A test that only has another name or file does not count as removed. */
export function testChanges(files: readonly FileChange[]): TestChange[] {
  const outlines = files.map((file) => ({ file, before: testOutline(file.oldText), after: testOutline(file.newText) }));
  const gone = outlines.flatMap(({ before, after }) => subtract(before.tests, after.tests, nameOf));
  const added = outlines.flatMap(({ before, after }) => subtract(after.tests, before.tests, nameOf));
  const removed = new Set(subtract(gone, added, bodyOf));
  return outlines.map(({ file, before, after }) => ({
    path: file.path,
    change:
      file.oldText === null
        ? "created"
        : file.newText === null
          ? "deleted"
          : !keeps(before, after)
            ? "modified"
            : file.oldPath
              ? "renamed"
              : "extended",
    removedTests: before.tests.filter((test) => removed.has(test)).map(nameOf),
    skippedTests: subtract(
      after.tests.filter((test) => test.isSkipped),
      before.tests.filter((test) => test.isSkipped),
      nameOf,
    ).map(nameOf),
  }));
}

function keeps(before: TestOutline, after: TestOutline): boolean {
  return subtract(before.tests, after.tests, bodyOf).length === 0 && subtract(before.rest, after.rest, String).length === 0;
}
