import type { TestChange } from "../../../../generated/gateway/types.ts";
import { type FileChange, subtract } from "./file-change.ts";
import { type DeclaredTest, type TestOutline, testOutline } from "./test-outline.ts";

/** Lines that can keep the tests of a file, or the assertions after them, from taking effect. */
const DISABLES_FILE = /\b(?:(?:process|sys|os) ?\. ?[eE]xit|mark\.skip|collect_ignore)\b|^if [fF]alse|^"" "$/;
const DISABLES_ASSERTIONS = /^(?:return|continue|break|try|if|with|\. not)\b|^"" "$/;

const testName = ({ name }: DeclaredTest): string => name;
const testBody = ({ body }: DeclaredTest): string => body.join(" ");

/** Describes what an attempt did to its changed test files. A test that only has another name or file does not count as removed. */
export function testChanges(files: readonly FileChange[]): TestChange[] {
  const outlines = files.map((file) => ({ file, before: testOutline(file.oldText), after: testOutline(file.newText) }));
  const gone = outlines.flatMap(({ before, after }) => subtract(before.tests, after.tests, testName));
  const added = outlines.flatMap(({ before, after }) => subtract(after.tests, before.tests, testName));
  const removed = new Set(subtract(subtract(gone, added, testBody), subtract(added, gone, testBody), testName));
  const active = outlines.flatMap(({ before }) => before.tests.filter((test) => !test.isSkipped));
  const ranBefore = new Set([...active.map(testName), ...active.map(testBody)]);
  return outlines.map(({ file, before, after }) => {
    const skippedTests = subtract(skippedIn(after), skippedIn(before), testName)
      .filter((test) => ranBefore.has(test.name) || ranBefore.has(testBody(test)))
      .map(testName);
    const isKept = before.tests.length === 0 ? keepsText(file) : skippedTests.length === 0 && keepsTests(before, after);
    return {
      path: file.path,
      change: changeKind(file, isKept),
      removedTests: before.tests.filter((test) => removed.has(test)).map(testName),
      skippedTests,
    };
  });
}

function skippedIn({ tests }: TestOutline): DeclaredTest[] {
  return tests.filter(({ isSkipped }) => isSkipped);
}

function changeKind({ path, oldPath = path, oldText, newText }: FileChange, isKept: boolean): TestChange["change"] {
  if (oldText === null) return "created";
  if (newText === null) return "deleted";
  if (oldPath !== path) return isKept ? "renamed" : "modified";
  // Equal texts stand for contents that were not read.
  return isKept && oldText !== newText ? "extended" : "modified";
}

/** Compares a file without known tests, such as a fixture or a snapshot. */
function keepsText({ oldText, newText }: FileChange): boolean {
  return onlyAdds(oldText?.match(/.+/g) ?? [], newText?.match(/.+/g) ?? []);
}

function keepsTests(before: TestOutline, after: TestOutline): boolean {
  const edited = Map.groupBy(subtract(after.tests, before.tests, testBody), testName);
  return (
    onlyAdds(before.rest, after.rest) &&
    subtract(before.tests, after.tests, testBody)
      .reverse()
      .every(({ name, body }) => onlyAdds(body, edited.get(name)?.pop()?.body ?? [], DISABLES_ASSERTIONS))
  );
}

/** Whether all lines remain in their order, and no added line disables them. */
function onlyAdds(before: readonly string[], after: readonly string[], disablesLater?: RegExp): boolean {
  if (before.join(" ") === after.join(" ")) return true;
  let kept = 0;
  for (const line of after) {
    if (line === before[kept]) kept++;
    else if (DISABLES_FILE.test(line) || (kept < before.length && disablesLater?.test(line))) return false;
  }
  return kept === before.length;
}
