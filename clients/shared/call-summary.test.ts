import { expect, test } from "vitest";
import type { ToolItem } from "#sdk/view";
import { summaryOf } from "./call-summary.ts";

const text = (content: string) => [{ type: "text" as const, text: content }];
const summary = (fields: Partial<ToolItem>) =>
  summaryOf({ type: "tool", key: "c", id: "c", status: "completed", terminals: [], ...fields }, { cwd: "/shop" });
const TEST = { kind: "execute", input: { command: "cd /shop && npm test", description: "Test" } } as const;

// The fields are those that Claude Code and Codex send.
test.each<[string, boolean, Partial<ToolItem>]>([
  ["Read a.js · 2 lines", false, { kind: "read", title: "Read a.js", content: text("```\n1\ta\n2\tb\n3\t\n```") }],
  ["Read a.js · 2 lines", false, { kind: "read", title: "Read file '/shop/a.js'", content: text("a\nb\n") }],
  ["Read b.js · failed", true, { kind: "read", title: "Read b.js", status: "failed", output: { exit_code: 1 }, error: "No such file" }],
  ["List files in '.' · 1 entry", false, { kind: "read", title: "List files in '/shop'", content: text("a.js\n") }],
  ["Find · 2 matches", false, { kind: "search", title: "Find", output: "Found 2 files\na.js\nb.js" }],
  ["Find · no matches", false, { kind: "search", title: "Find", status: "failed", output: { exit_code: 1 }, error: "The tool failed." }],
  ["npm test · exit 1", true, { ...TEST, status: "failed", error: "```\nExit code 1\n\nnot ok\n```" }],
  ["npm test · exit 2", true, { ...TEST, terminals: [{ id: "t", text: "", hasEnded: true, exitCode: 2 }] }],
  ["npm test · done", false, { ...TEST, content: text("Exit code 1") }],
  ["npm test · interrupted", false, { ...TEST, status: "interrupted" }],
  ["tracker: get · SHOP-1", false, { title: "mcp__tracker__get", output: [{ type: "text", text: "SHOP-1\nOpen" }] }],
  [
    "tracker: get · SHOP-1",
    false,
    { kind: "execute", title: "tracker: get", input: { server: "tracker" }, output: { result: { content: text("SHOP-1") } } },
  ],
])("a call reads %j", (line, hasFailed, fields) => {
  const found = summary(fields);
  expect([`${found.title} · ${found.result}`, found.hasFailed]).toEqual([line, hasFailed]);
});

test("an edit names its file and counts its lines, unless it failed", () => {
  const edit = { title: "Editing files", content: [{ type: "diff" as const, path: "a.js", oldText: "a\nb\n", newText: "a\nc\nd\n" }] };
  expect(summary(edit)).toMatchObject({ title: "Edit a.js", added: 2, removed: 1 });
  const error = "```\n<tool_use_error>Not in /shop/a.js</tool_use_error>\n```";
  expect(summary({ ...edit, status: "failed", error })).toMatchObject({ added: 0, text: "Not in a.js" });
});

test("an edit keeps the note on its missing diffs, but no other text", () => {
  const diff = { type: "diff" as const, path: "a.js", oldText: "a", newText: "b" };
  expect(summary({ content: [diff, ...text("[50 items cut]"), diff, ...text("Updated a.js")] }).text).toBe("[50 items cut]");
});

test("the description of a command is not its output", () => {
  expect(summary({ ...TEST, content: text("Test"), output: "(Bash completed with no output)" }).text).toBe("");
});
