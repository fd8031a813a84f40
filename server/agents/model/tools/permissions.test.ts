import { access } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { testTools } from "../testing/test-tools.ts";

const edit = ["write_file", { path: "f", content: "x" }] as const;
const run = ["run_command", { command: "true" }] as const;
const read = ["list_files", {}] as const;

test.each([
  ["ask", ["write_file", "run_command"]],
  ["edit", ["run_command"]],
  ["auto", []],
])("mode %s asks for %j", async (mode, asked) => {
  const { output, modes, call } = await testTools();
  expect(modes.modes).toMatchObject({ currentModeId: "ask", available: [{ modeId: "ask" }, { modeId: "edit" }, { modeId: "auto" }] });
  await modes.set(mode);
  output.answers = [
    { optionId: "allow", dismissed: false },
    { optionId: "allow", dismissed: false },
  ];
  for (const [name, input] of [read, edit, run]) expect((await call(name, input)).isError).toBe(false);
  expect(output.of("permission").map(({ toolName }) => toolName)).toEqual(asked);
});

test("a permission request shows the call, and a rejection ends it", async () => {
  const { root, output, call } = await testTools();
  output.answers = [{ optionId: "reject", dismissed: false }, { dismissed: true }];
  expect(await call(...edit)).toMatchObject({ isError: true, text: expect.stringContaining("The user rejected this.") });
  expect(await call(...edit)).toMatchObject({ isError: true });
  await expect(access(join(root, "f"))).rejects.toThrow("ENOENT");
  expect(output.of("permission")[0]).toEqual({
    type: "permission",
    toolCallId: "call-1",
    toolName: "write_file",
    title: "Create f",
    kind: "edit",
    input: { path: "f", content: "x" },
    locations: [{ path: "f" }],
    content: [{ type: "diff", path: "f", oldText: null, newText: "x" }],
    options: [
      { optionId: "allow", name: "Allow once", kind: "allow_once" },
      { optionId: "allow-session", name: "Allow all edits in this session", kind: "allow_always" },
      { optionId: "reject", name: "Reject", kind: "reject_once" },
    ],
  });
});

test("what is allowed for the session covers the same command only, and survives the agent", async () => {
  const first = await testTools();
  first.output.answers = [{ optionId: "allow-session", dismissed: false }];
  await first.call("run_command", { command: "echo 1" });
  await first.call("run_command", { command: "echo 1" });
  expect(first.output.of("permission")).toHaveLength(1);
  expect(await first.memory.read()).not.toContain("echo");
  const next = await testTools({ memory: first.memory });
  next.output.answers = [
    { optionId: "reject", dismissed: false },
    { optionId: "reject", dismissed: false },
  ];
  expect(await next.call("run_command", { command: "echo 1" })).toMatchObject({ isError: false });
  expect(await next.call("run_command", { command: "echo 1; echo 2" })).toMatchObject({ isError: true });
  expect(await next.call("run_command", { command: "echo 1", folder: "." })).toMatchObject({ isError: true });
});

test("a new agent asks until its session applies a mode, and an unknown one is rejected", async () => {
  const { modes, memory } = await testTools();
  await modes.set("auto");
  expect((await testTools({ memory })).modes.modes.currentModeId).toBe("ask");
  await expect(modes.set("constructor")).rejects.toThrow("no such mode");
});

test("a permission that is awaited when the turn is stopped changes nothing", async () => {
  const { root, output, call } = await testTools();
  const stop = new AbortController();
  const calling = call(...edit, stop.signal);
  await output.until(() => output.of("permission").length === 1);
  stop.abort();
  expect(await calling).toEqual({ text: "The turn was stopped.", images: [], isError: true });
  await expect(access(join(root, "f"))).rejects.toThrow("ENOENT");
});
