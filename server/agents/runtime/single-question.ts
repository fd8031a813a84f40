import { randomUUID } from "node:crypto";
import { untilAborted } from "../../../packages/async/timeout.ts";
import { AgentError, type AgentInstance, type SingleQuestion, type TurnOutput } from "./agent-runtime.ts";

/** Discards the output, and rejects all requests. */
export const UNATTENDED_OUTPUT: TurnOutput = {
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
 * Runs the only turn of an agent.
 *
 * @throws AgentError unless it completes; the signal's reason
 */
export async function askInstance(instance: AgentInstance, { text, options, output, signal }: SingleQuestion): Promise<void> {
  const run = async () => {
    for (const { optionId, value } of options) await instance.setOption?.(optionId, value);
    signal.throwIfAborted();
    return instance.prompt({ text, attachments: [] }, output);
  };
  const exit = instance.exited.then((failure) => (failure === null ? null : ({ kind: "failed", ...failure } as const)));
  const cancel = () => instance.cancel();
  signal.addEventListener("abort", cancel);
  const outcome = await untilAborted(Promise.race([run(), exit]), signal).finally(() => signal.removeEventListener("abort", cancel));
  if (outcome?.kind === "failed") throw new AgentError({ code: outcome.code, message: outcome.message }, { isSafe: true });
  if (outcome?.kind !== "complete") throw new AgentError({ code: "AGENT_FAILED", message: "The agent did not answer a prompt." });
}
