import { expect, test } from "vitest";
import { mergeJson, mergeLines } from "./manifest-merge.ts";

const json = (value: object) => `${JSON.stringify(value, null, "\t")}\n`;
const lines = (text: string) => text.replaceAll("|", "\n") + (text === "" ? "" : "\n");

test.each<[object, object, object, object | null]>([
  [
    { dependencies: { a: "1", c: "1" } },
    { dependencies: { a: "1" } },
    { dependencies: { a: "2", d: "1" } },
    { dependencies: { a: "2", c: "1", d: "1" } },
  ],
  [
    { z: 1, dependencies: { constructor: "1" } },
    { z: 1 },
    { z: 1, devDependencies: { b: "1" } },
    { z: 1, devDependencies: { b: "1" }, dependencies: { constructor: "1" } },
  ],
  [{ dependencies: {} }, { dependencies: { a: "1" } }, { dependencies: { a: "1", b: "1" } }, { dependencies: { b: "1" } }],
  [{ dependencies: { a: "1" } }, {}, { dependencies: { a: "2" } }, null],
  [{ dependencies: {} }, { dependencies: { a: "1" } }, { dependencies: { a: "2" } }, null],
  [{ exports: { import: "a" } }, {}, { exports: { default: "b" } }, null],
])("%j, from %j, with %j", (ours, ancestor, theirs, merged) => {
  expect(mergeJson(json(ours), json(ancestor), json(theirs))).toBe(merged && json(merged));
});

test("JSON with its own layout is not printed again", () => {
  expect(mergeJson('{ "a": 1 }', "{}", json({ b: 1 }))).toBeNull();
});

test.each([
  ['c = "1"', "", 'a = { version = "1" }|d = "1"', 'a = { version = "1" }|c = "1"|d = "1"'],
  ['"a": "1",|"b": "1"', '"a": "1"', '"a": "2",|"c": "1"', '"a": "2",|"b": "1",|"c": "1"'],
  ['dependencies = [|"b>=1",|]', "dependencies = []", 'dependencies = [|"a[x]>=1",|]', 'dependencies = [|"a[x]>=1",|"b>=1",|]'],
  ["require (|x.org/b v1|)", "", "require (|x.org/a v1|)", "require (|x.org/a v1|x.org/b v1|)"],
  ["b==1\r", "", "a==1\r", "a==1\r|b==1\r"],
  ["a==1", "", "a==2", null],
  ["", "a==1", "a==1|b==1", null],
  ['[features]|a = "1"', "", 'b = "1"', null],
  ['a = [|"x",|]', "", 'b = [|"x",|]', null],
])("the lines %j, from %j, with %j", (ours, ancestor, theirs, merged) => {
  const marked = `top\n<<<<<<< 0\n${lines(ours)}||||||| 1\n${lines(ancestor)}=======\n${lines(theirs)}>>>>>>> 2\nend\n`;
  expect(mergeLines(marked)).toBe(merged && `top\n${lines(merged)}end\n`);
});
