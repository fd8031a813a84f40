import { randomUUID } from "node:crypto";
import { untilAborted } from "../../../packages/async/timeout.ts";
import { AgentError, type AgentInstance, type TurnOutput } from "../runtime/agent-runtime.ts";

const TEST_PROMPT = "Answer with OK. Use no tools.";

/** Discards the output, and rejects all requests. */
const UNATTENDED_OUTPUT: TurnOutput = {
  turnId: randomUUID(),
  text: () => undefined,
  thought: () => undefined,
  emit: () => undefined,
  ask: async () => ({ dismissed: true }),
  requestPermission: async () => ({ dismissed: true }),
  wroteFile: async () => undefined,
  ready: async () => undefined,
};

/**
 * Runs a short turn.
 *
 * @throws AgentError unless it completes
 */
export async function sendTestPrompt(instance: AgentInstance, signal: AbortSignal): Promise<void> {
  const turn = instance.prompt({ text: TEST_PROMPT, attachments: [] }, UNATTENDED_OUTPUT);
  const exit = instance.exited.then((failure) => (failure === null ? null : ({ kind: "failed", ...failure } as const)));
  const outcome = await untilAborted(Promise.race([turn, exit]), signal);
  if (outcome?.kind === "failed") throw new AgentError({ code: outcome.code, message: outcome.message }, { isSafe: true });
  if (outcome?.kind !== "complete") throw new AgentError({ code: "AGENT_FAILED", message: "The agent did not answer a prompt." });
}
