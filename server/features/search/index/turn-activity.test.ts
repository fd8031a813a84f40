import { expect, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { type ActivityEvent, activityOf } from "./turn-activity.ts";

/** Returns the text of each activity of some events, which belong to one tool call by default. */
function textsOf(...events: Partial<ActivityEvent>[]) {
  const found = activityOf(events.map((event, at) => ({ toolCallId: "a", seq: at + 1, ts: 0, ...event }) as ActivityEvent));
  const textOf = (wanted: string) => found.flatMap(({ type, text }) => (type === wanted ? text : [])).join("\n");
  return { calls: textOf("tool_call"), changes: textOf("file_change") };
}

test.for(["compiling module", "warning: unused import in", "✓ reports an error in"])(
  "problems and the end are kept among many lines of %s",
  (filler) => {
    const noise = (first: number) =>
      Array.from({ length: 20_000 }, (_, at) => `\u001b[32m${filler}\u001b[0m src/modules/part${first + at}.ts\r\n`).join("");
    const output = `${noise(0)}\u001b[1;31mTypeError\u001b[0m: rate is null\n${noise(2e4)}The ledger drifted\nbuild 7 is over`;
    const pieces = (output.match(/.{1,4099}/gs) ?? []).map((data) => ({ type: "terminal.stream", data }) as const);
    const { calls } = textsOf(...pieces);
    expect(calls.split("\n")).toEqual(expect.arrayContaining(["TypeError: rate is null", "The ledger drifted", "build 7 is over"]));
    expect(calls.length).toBeLessThan(1.1 * (LIMITS.searchProblemLength + LIMITS.searchOutputLength));
  },
);

test("an unusual line is kept, and so is an error within one long line", () => {
  const noise = (first: number) => Array.from({ length: 900 }, (_, at) => `fetched package ${first + at}`);
  for (const [line, separator] of [
    ["the ledger drifted", "\n"],
    ["ECONNRESET", ","],
  ] as const) {
    expect(textsOf({ type: "tool_result", output: { stdout: [...noise(0), line, ...noise(900)].join(separator) } }).calls).toContain(line);
  }
});

test("a command is kept whole, and what a tool has read only if it failed", () => {
  expect(textsOf({ type: "tool_call", toolName: "shell", input: { command: ["git", "add", "git"] } }).calls).toBe("shell git add git");
  const start = { type: "tool_call_start", toolName: "read", kind: "read", title: "Read .env" } as const;
  expect(textsOf(start, { type: "tool_result", output: "KEY=1" })).toEqual({ calls: "Read .env", changes: "" });
  expect(textsOf(start, { type: "tool_error", message: "EACCES" }).calls).toBe("Read .env\nEACCES");
});

test("paths count as changed by events, checkpoints, patches and edits that have succeeded", () => {
  const edit = { type: "tool_call_update", kind: "edit", input: { file_path: "a.ts", content: "text" } } as const;
  const patch = { type: "tool_call", input: { command: ["apply_patch", "*** Begin Patch\n*** Update File: b c.ts\n+x"] } } as const;
  const done = { type: "tool_result", output: null } as const;
  expect(textsOf(edit, done, { type: "file_changed", path: "a.ts" }, { type: "checkpoint.created", changedPaths: ["d.ts"] })).toEqual({
    calls: "a.ts",
    changes: "a.ts\nd.ts",
  });
  expect(textsOf(patch, done).changes).toBe("b c.ts");
  expect([textsOf(edit, { type: "tool_error", message: "Rejected" }).changes, textsOf(edit).changes]).toEqual(["", ""]);
});

test.for(["/code/src/a.ts", "C:\\code\\src\\a.ts"])("a change of %s is listed once", (path) => {
  const edit = { type: "tool_call_update", kind: "edit", input: { file_path: path } } as const;
  expect(textsOf({ ...edit, locations: [{ path: "src/a.ts" }] }, { type: "tool_result", output: null }).changes).toBe("src/a.ts");
});
