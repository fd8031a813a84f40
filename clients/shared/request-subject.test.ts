import { expect, test } from "vitest";
import { subjectOf } from "./request-subject.ts";

test.each([
  ["Run node hello.mjs", { command: "node", args: ["hello.mjs"] }, "node hello.mjs", null],
  ["`git push`", { command: "git push" }, "git push", null],
  ["Publish the branch", { command: "git push origin main" }, "git push origin main", "Publish the branch"],
  ["Remove files", { command: ["rm", "-rf", "my files", "it's"] }, "rm -rf 'my files' 'it'\\''s'", "Remove files"],
  ["git push", { command: "git push --force" }, "git push --force", null],
  // A command that is part of another word of the title.
  ["Show details", { command: "ls" }, "ls", "Show details"],
  ["rm", { command: ["rm", { toString: 1 }] }, `rm '{"toString":1}'`, null],
  ["Think", undefined, "Think", null],
])("%j with the input %j shows %j", (title, input, text, note) => {
  expect(subjectOf({ title, input }, {})).toMatchObject({ text, note, details: [] });
});

test.each([
  [
    "another tool",
    { owner: "acme", repo: "shop", force: true },
    [
      ["Owner", "acme"],
      ["Repo", "shop"],
      ["Force", "yes"],
    ],
  ],
  [
    "a command",
    { command: "make", cwd: "/srv", env: { CI: "1" } },
    [
      ["Folder", "/srv"],
      ["Env", "CI: 1"],
    ],
  ],
  ["a command with a text as its arguments", { command: "rm", args: "-rf /" }, [["Args", "-rf /"]]],
  ["a tool whose fields cannot be converted to a text", { server: { toString: 1 } }, [["Server", "toString: 1"]]],
  ["a list", ["a", 1], [["Input", "a\n1"]]],
])("the input of %s is shown whole", (_, input, details) => {
  expect(subjectOf({ title: "delete_repository", input }, {}).details).toEqual(details);
});

test("files are named unless something else names them, and a change that is shown is not repeated", () => {
  const input = { path: "a.ts", old: "one", new: "two", mode: "all" };
  const locations = [{ path: "a.ts" }, { path: "b.ts", line: 3 }, { path: "b.ts", line: 3 }, { path: "c.ts" }];
  const content = [{ type: "diff" as const, path: "c.ts", oldText: "one", newText: "two" }];
  expect(subjectOf({ title: "Edit", input, locations, content }, {}).details).toEqual([
    ["Path", "a.ts"],
    ["Mode", "all"],
    ["Files", "b.ts:3"],
  ]);
});

test("the parts of an edit are left out if its diff has them, and shown if it does not", () => {
  const content = [{ type: "diff" as const, path: "a.ts", oldText: "all\none\n", newText: "all\ntwo\n" }];
  const detailsOf = (input: object) => subjectOf({ title: "Edit", input, locations: [{ path: "a.ts", line: 2 }], content }, {}).details;
  expect(detailsOf({ path: "a.ts", old_text: "one", new_text: "two" })).toEqual([]);
  expect(detailsOf({ edits: [{ old_string: "one", new_string: "two", replace_all: false }] })).toEqual([]);
  expect(detailsOf({ old_text: "one", new_text: "three", mode: "all" })).toEqual([
    ["New text", "three"],
    ["Mode", "all"],
  ]);
});

const EDIT = { type: "diff", path: "a.js", oldText: "one", newText: "two" } as const;

// The fields are those that Claude Code and Codex send.
test.each<[Parameters<typeof subjectOf>[0], object]>([
  [
    { title: "make", input: { command: "make", description: "Build", timeout: 9 }, content: [{ type: "text", text: "Build" }] },
    { text: "make", note: "Build", details: [], content: [] },
  ],
  [
    { title: "echo", input: { command: "cd /shop && echo '/shop/a' > /shop/b", cwd: "/shop" } },
    { text: "cd /shop && echo '/shop/a' > /shop/b", details: [] },
  ],
  [{ title: "echo '/shop/a'", kind: "execute" }, { text: "echo '/shop/a'" }],
  [{ title: "Create", input: { file_text: "/shop/a" } }, { details: [["File text", "/shop/a"]] }],
  [
    { title: "rm", input: { command: "rm /shop/a", cwd: "/shop/b" } },
    { text: "rm /shop/a", details: [["Folder", "b"]] },
  ],
  [{ title: "ls", input: { command: "ls", dangerouslyDisableSandbox: true } }, { details: [["Dangerously disable sandbox", "yes"]] }],
  [
    { title: "Edit files", input: { file_path: "/shop/a.js", old_string: "one", replace_all: false }, content: [EDIT] },
    { text: "Edit a.js", details: [], content: [EDIT] },
  ],
  [{ title: "tracker: get", input: { server: "tracker", tool: "get", arguments: { id: 1 } } }, { details: [["Id", "1"]] }],
  [
    { title: "Ready?", kind: "switch_mode", input: { plan: "# A", planFilePath: "/p.md" }, content: [{ type: "text", text: "# A" }] },
    { plan: "# A", details: [], content: [] },
  ],
  [
    { title: "Subscribe", input: { plan: "gold" } },
    { plan: null, details: [["Plan", "gold"]] },
  ],
])("the request %j says everything once", (request, subject) => {
  expect(subjectOf(request, { cwd: "/shop" })).toMatchObject(subject);
});
