import { expect, test } from "vitest";
import { knownAgentNamed } from "../known-agents.ts";
import { rejectClearCommand, slashCommandOf } from "./slash-command.ts";

test.each([
  ["/status", "status"],
  [" /review the parser\nand its tests", "review"],
  ["/etc/hosts is wrong", undefined],
  ["Explain /status", undefined],
])("the slash command of %j is %s", (text, command) => {
  expect(slashCommandOf(text)).toBe(command);
});

test("a command that clears the conversation is rejected only for an agent that is known to lose it", () => {
  const claude = knownAgentNamed("claude-agent-acp");
  expect(() => rejectClearCommand("/clear", claude)).toThrow('does not support the command "clear"');
  expect(() => rejectClearCommand("/clear-cache", claude)).not.toThrow();
  expect(() => rejectClearCommand("/clear", undefined)).not.toThrow();
});
