import type { EnsembleAgent } from "../../generated/gateway/types.ts";
import { type AssistantModel, readAssistant } from "../core/config/assistant.ts";
import type { Env } from "../core/config/variables.ts";

/** Agent type of the model agent that needs no configuration but a key. */
export const ASSISTANT = "assistant";

/** Returns the agent that the gateway offers without `AGENTS_FILE` if the environment contains the key of a provider. Pure. */
export function assistantFor(env: Env): EnsembleAgent | null {
  const { assistant: model } = readAssistant(env, []);
  return model === null ? null : assistant(model);
}

/** Creates the catalogue entry of the assistant. */
export function assistant(model: AssistantModel): EnsembleAgent {
  return { runtime: "ensemble", title: "Assistant", description: `Uses the model ${model.model}.`, default: true, ...model };
}
