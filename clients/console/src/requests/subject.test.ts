import { expect, test } from "vitest";
import { isBrief, subjectOf } from "./subject.ts";

test.each([
  ["Run node hello.mjs", { command: "node", args: ["hello.mjs"] }, "node hello.mjs", null],
  ["`git push`", { command: "git push" }, "git push", null],
  ["Publish the branch", { command: "git push origin main" }, "git push origin main", "Publish the branch"],
  ["Remove files", { command: ["rm", "-rf", "my files", "it's"] }, "rm -rf 'my files' 'it'\\''s'", "Remove files"],
  ["git push", { command: "git push --force" }, "git push --force", null],
  // A command that is part of another word of the title.
  ["Show details", { command: "ls" }, "ls", "Show details"],
  ["Think", undefined, "Think", null],
])("%j with the input %j shows %j", (title, input, text, note) => {
  expect(subjectOf({ title, input })).toEqual({ text, note, details: [] });
});

test.each([
  [
    "another tool",
    { owner: "acme", repo: "shop", force: true },
    [
      ["owner", "acme"],
      ["repo", "shop"],
      ["force", "true"],
    ],
  ],
  [
    "a command",
    { command: "make", cwd: "/srv", env: { CI: "1" } },
    [
      ["cwd", "/srv"],
      ["env", '{\n  "CI": "1"\n}'],
    ],
  ],
  ["a command with a text as its arguments", { command: "rm", args: "-rf /" }, [["args", "-rf /"]]],
  ["a list", ["a", 1], [["input", '[\n  "a",\n  1\n]']]],
])("the input of %s is shown whole", (_, input, details) => {
  expect(subjectOf({ title: "delete_repository", input }).details).toEqual(details);
});

test("files are named unless something else names them, and a change that is shown is not repeated", () => {
  const input = { path: "a.ts", old: "one", new: "two", mode: "all" };
  const locations = [{ path: "a.ts" }, { path: "b.ts", line: 3 }, { path: "b.ts", line: 3 }, { path: "c.ts" }];
  const content = [{ type: "diff" as const, path: "c.ts", oldText: "one", newText: "two" }];
  expect(subjectOf({ title: "Edit", input, locations, content }).details).toEqual([
    ["path", "a.ts"],
    ["mode", "all"],
    ["files", "b.ts:3"],
  ]);
});

test("the parts of an edit are left out if its diff has them, and shown if it does not", () => {
  const content = [{ type: "diff" as const, path: "a.ts", oldText: "all\none\n", newText: "all\ntwo\n" }];
  const detailsOf = (input: object) => subjectOf({ title: "Edit", input, locations: [{ path: "a.ts", line: 2 }], content }).details;
  expect(detailsOf({ path: "a.ts", old_text: "one", new_text: "two" })).toEqual([]);
  expect(detailsOf({ edits: [{ old_string: "one", new_string: "two", replace_all: false }] })).toEqual([]);
  expect(detailsOf({ old_text: "one", new_text: "three", mode: "all" })).toEqual([
    ["new_text", "three"],
    ["mode", "all"],
  ]);
});

test.each([
  [true, { command: "git push" }, []],
  [true, { command: "one\n".repeat(7) }, []],
  [false, { command: "one\n".repeat(8) }, []],
  [false, { command: "ls", env: "x".repeat(600) }, []],
  [false, { command: "ls" }, [{ type: "text" as const, text: "More" }]],
])("whether it can be answered beside others is %j for the input %j with the preview %j", (expected, input, content) => {
  expect(isBrief({ title: "Run", input, content })).toBe(expected);
});
