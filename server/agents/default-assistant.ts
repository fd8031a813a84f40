import type { EnsembleAgent } from "../../generated/gateway/types.ts";
import type { Env } from "../core/config/variables.ts";

/** Agent type of the model agent that needs no configuration but a key. */
export const ASSISTANT = "assistant";

/** Models of the providers whose keys are found in the environment. The first key counts. */
const PROVIDERS = [
  { apiKey: "ANTHROPIC_API_KEY", api: "anthropic", model: "claude-sonnet-5-5" },
  { apiKey: "OPENAI_API_KEY", api: "openai", model: "gpt-6-astra" },
] as const;

/** Returns the agent that the gateway offers without `AGENTS_FILE` if the environment contains the key of a provider. Pure. */
export function assistantFor(env: Env): EnsembleAgent | null {
  const provider = PROVIDERS.find(({ apiKey }) => env[apiKey]);
  return provider === undefined ? null : assistant(provider);
}

/** Creates the catalogue entry of the assistant. */
export function assistant(model: Pick<EnsembleAgent, "api" | "url" | "model" | "apiKey">): EnsembleAgent {
  return { runtime: "ensemble", title: "Assistant", description: `Uses the model ${model.model}.`, default: true, ...model };
}
