import { expect, test } from "vitest";
import { knownAgentNamed } from "../../known-agents.ts";
import { PromptFailure } from "../agent-prompts.ts";
import { withStatusAsNotice } from "./status-messages.ts";

const message = (text: string) => ({ sessionUpdate: "agent_message_chunk", content: { type: "text", text } });

test.each([
  ["copilot", "Info: Retrying...", "notice"],
  ["copilot", "Information", "agent_message_chunk"],
  ["pi-acp", "Retrying (attempt 1/3, waiting 2s)...", "notice"],
  ["pi-acp", "pi v1.12.0\n---\n", undefined],
  ["other", "Info: Retrying...", "agent_message_chunk"],
])("from %s, the message %j becomes %s", (name, text, kind) => {
  expect((withStatusAsNotice(message(text), knownAgentNamed(name)) as { sessionUpdate?: string }).sessionUpdate).toBe(kind);
});

test.each([
  ["copilot", ["Looking.", "Error: 400 Use another model."], "400 Use another model."],
  ["copilot", ["Error: ", "that is what the log has."], null],
  ["pi-acp", ["pi v1.12.0\n---\n", "Retry finished, resuming."], expect.stringContaining("without an answer")],
  ["pi-acp", ["Done."], null],
  ["other", [], null],
])("a prompt that %s ends normally after %j fails with %j", (name, texts, reason) => {
  const failure = new PromptFailure({ known: () => knownAgentNamed(name), cancel: () => undefined, clean: String });
  for (const text of texts) failure.notified({ method: "session/update", params: { update: message(text) } });
  failure.answered({ stopReason: "end_turn" });
  expect(failure.reason).toEqual(reason);
});
