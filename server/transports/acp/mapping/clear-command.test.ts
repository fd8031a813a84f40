import { expect, test } from "vitest";
import { withClear } from "../../../../packages/conversation/clear-command.ts";
import { readClear } from "./clear-command.ts";

test("only the whole word at the start of a prompt is the command", () => {
  expect(["/clear", " /clear\nSo far ", "/clear-cache", "Run /clear"].map(readClear)).toEqual([{}, { summary: "So far" }, null, null]);
});

test("the command replaces that of the agent", () => {
  const own = ["clear", "plan"].map((name) => ({ name, description: "" }));
  expect(withClear(own)).toMatchObject([own[1], { name: "clear", description: expect.stringContaining("new conversation") }]);
});
