import { expect, test } from "vitest";
import { testChanges } from "./test-changes.ts";
import { testPathMatcher } from "./test-paths.ts";

const A = 'test("a", () => {\n  expect(f(1)).toBe(1);\n});\n';
const B = 'test("b", () => {\n  expect(f(2)).toBe(2);\n});\n';
const PYTHON = "class TestF:\n    def test_a(self):\n        assert f(1)\n";
const GO = "func TestA(t *testing.T) {\n\tcheck(t)\n}\n";
const RUST = "#[test]\nfn a() {\n    assert!(f());\n}\n";
const JAVA = "class T {\n  @Test\n  void a() {\n    check();\n  }\n}\n";

test.each<[string, string | null, string | null, string, string[]?, string[]?]>([
  ["a new file", null, A, "created"],
  ["a new test and import", `import { f } from "f";\n${A}`, `import { f, g } from "f";\n${B}${A}`, "extended"],
  ["a new assertion", A, A.replace("});", "  expect(f(3)).toBe(3);\n});"), "extended"],
  ["formatting", A, "test('a', () => { expect(f(1)).toBe(1) })\r\n", "extended"],
  ["a new title", A, A.replace('"a"', '"c"'), "extended"],
  ["another expectation", A, A.replace(".toBe", ".not.toBe"), "modified"],
  ["a caught assertion", A, A.replace(/ {2}.*\n/, "  try {\n$&  } catch {}\n"), "modified"],
  ["a removed test", A + B, B, "modified", ["a"]],
  ["a test in a comment", A + B, `/*\n${A}*/\n${B}`, "modified", ["a"]],
  ["a deleted file", A + B, null, "deleted", ["a", "b"]],
  ["skip", A + B, A.replace("test", "test.skip") + B, "modified", [], ["a"]],
  ["only", A, A + B.replace("test", "test.only"), "modified", [], ["a"]],
  ["an early return", A, A.replace("{", "{\n  return;"), "modified", [], ["a"]],
  ["a skipped class", PYTHON, `@pytest.mark.skip\n${PYTHON}`, "modified", [], ["test_a"]],
  ["t.Skip", GO, GO.replace("{", "{\n\tt.Skip()"), "modified", [], ["TestA"]],
  ["#[ignore]", RUST, `#[ignore]\n${RUST}`, "modified", [], ["a"]],
  ["a removed annotation", JAVA, JAVA.replace("@Test", ""), "modified", ["a"]],
  ["a changed fixture", "# One\n", "# Two\n", "modified"],
  ["a binary file", "", "", "modified"],
])("%s", (_name, oldText, newText, change, removedTests = [], skippedTests = []) => {
  expect(testChanges([{ path: "t", oldText, newText }])).toEqual([{ path: "t", change, removedTests, skippedTests }]);
});

test.each([
  ["t", 'import t from "node:test";'],
  ["check", 'import check, { mock } from "node:test";'],
  ["check", "const check = require('ava');"],
  ["xcheck", 'import {\n  expect,\n  it as xcheck,\n} from "vitest";'],
  ["fixtureTest", 'import { test as base } from "@playwright/test";\nconst fixtureTest = base.extend({});'],
])("a test that is declared with %s can be removed and skipped", (name, declaration) => {
  const change = (newText: string) => {
    const renamed = (text: string) => `${declaration}\n${text.replaceAll(/^test/gm, name)}`;
    return testChanges([{ path: "t", oldText: renamed(A + B), newText: renamed(newText) }])[0];
  };
  expect(change(B)).toMatchObject({ removedTests: ["a"], skippedTests: [] });
  expect(change(A.replace("test", "test.skip") + B)).toMatchObject({ removedTests: [], skippedTests: ["a"] });
  expect(change(A.replace("{", '{\n  t.skip("Later.");') + B)).toMatchObject({ removedTests: [], skippedTests: ["a"] });
});

test("a call of another function with a text is not a test", () => {
  const imports = 'import t from "./translate.js";\nconst user = schema.extend({});\n';
  const oldText = `${imports}t("Hello");\nuser("Ada");\n${A}`;
  expect(testChanges([{ path: "t", oldText, newText: imports + A }])).toMatchObject([{ removedTests: [] }]);
});

test("moved tests are not removed", () => {
  expect(
    testChanges([
      { path: "a", oldText: A + B, newText: A },
      { path: "b", oldText: null, newText: B },
      { path: "d", oldPath: "c", oldText: GO, newText: GO },
    ]),
  ).toMatchObject([{ removedTests: [] }, { change: "created" }, { change: "renamed", removedTests: [] }]);
});

test("the default paths cover common layouts", () => {
  const tests = ["src/a.test.ts", "a/tests/data/b.json", "a_test.go", "app/test_a.py", "src/test/java/A.java"];
  expect([...tests, "src/latest.ts", "contest/a.py", "bin/test"].filter(testPathMatcher())).toEqual(tests);
});

test("a pattern can exclude a file of an included folder", () => {
  expect(["t/a", "t/run.sh", "src/t/a"].filter(testPathMatcher(["/t/", "!run.sh"]))).toEqual(["t/a"]);
});
