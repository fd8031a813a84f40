import { expect, test, vi } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { knownAgentNamed } from "../known-agents.ts";
import { AgentPrompts } from "./agent-prompts.ts";

const USAGE = { method: "session/update", params: { update: { sessionUpdate: "usage_update" } } };
const TITLE = { method: "session/update", params: { update: { sessionUpdate: "session_info_update" } } };
const STARTED = { method: "_claude/sdkMessage", params: { message: { type: "command_lifecycle", state: "started" } } };

/** Sends a prompt to an agent, which answers it with `respond`. */
function prompted(agent: string) {
  vi.useFakeTimers();
  const response = Promise.withResolvers();
  const cancel = vi.fn(async () => undefined);
  const prompts = new AgentPrompts({
    connection: { agent: { request: () => response.promise, notify: cancel } },
    authentication: { runPrompt: (send: () => unknown) => send() },
    failure: { reset: () => undefined, answered: () => undefined },
    sessionId: () => "session",
    known: () => knownAgentNamed(agent),
  } as never);
  const ended = prompts.prompt({ isCancelled: false } as never, [{ type: "text", text: "Go" }]);
  return { prompts, cancel, ended, respond: response.resolve };
}

test.each([
  ["copilot", USAGE],
  ["claude-agent-acp", STARTED],
])("%s is cancelled only when it has the prompt, which it would otherwise discard", (agent, notification) => {
  const { prompts, cancel } = prompted(agent);
  prompts.cancel();
  prompts.notified(TITLE);
  expect(cancel).not.toHaveBeenCalled();
  prompts.notified(notification);
  prompts.notified(notification);
  expect(cancel).toHaveBeenCalledOnce();
});

test.each([
  ["copilot", [USAGE]],
  ["qwen", []],
])("%s is cancelled at once after %j", (agent, notifications) => {
  const { prompts, cancel } = prompted(agent);
  for (const notification of notifications) prompts.notified(notification);
  expect(cancel).not.toHaveBeenCalled();
  prompts.cancel();
  expect(cancel).toHaveBeenCalledOnce();
});

test("an agent that reports nothing is cancelled before a stop would kill it", async () => {
  const { prompts, cancel } = prompted("copilot");
  prompts.cancel();
  await vi.advanceTimersByTimeAsync(LIMITS.agentStopTimeout - 1000);
  expect(cancel).toHaveBeenCalledOnce();
});

test("the cancellation of a prompt that has ended meanwhile cannot hit the next one", async () => {
  const { prompts, cancel, ended, respond } = prompted("copilot");
  prompts.cancel();
  respond({ stopReason: "end_turn" });
  await ended;
  prompts.notified(USAGE);
  await vi.runAllTimersAsync();
  expect(cancel).not.toHaveBeenCalled();
});
