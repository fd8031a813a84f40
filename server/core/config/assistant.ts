import type { EnsembleAgent } from "../../../generated/gateway/types.ts";
import type { Variables } from "./variables.ts";

const PORT = "11434";

/** Model of the agent that the gateway offers without `AGENTS_FILE`. */
export type AssistantModel = Pick<EnsembleAgent, "api" | "url" | "model" | "models" | "apiKey">;

/** Source of the assistant. At most one field is not null. */
export interface AssistantConfig {
  /** Model that a provider's key or `ASSISTANT_MODEL` selects. */
  assistant: AssistantModel | null;
  /** Address of an Ollama server whose models the gateway offers. */
  ollamaUrl: string | null;
}

/** Variables that select a provider, with its default model. The first one that is set counts. */
const SOURCES = [
  { variable: "ANTHROPIC_API_KEY", api: "anthropic", model: "claude-sonnet-5-5" },
  { variable: "OPENAI_API_KEY", api: "openai-responses", model: "gpt-6-astra", urlVariable: "OPENAI_BASE_URL" },
  { variable: "OLLAMA_HOST", api: "ollama" },
  { variable: "GEMINI_API_KEY", api: "gemini", model: "gemini-3.8-flash" },
  { variable: "GOOGLE_GENERATIVE_AI_API_KEY", api: "gemini", model: "gemini-3.8-flash" },
  { variable: "AZURE_OPENAI_API_KEY", api: "azure", model: "gpt-6-astra", urlVariable: "AZURE_OPENAI_ENDPOINT" },
  { variable: "OPENROUTER_API_KEY", api: "openrouter", model: "anthropic/claude-sonnet-5.5" },
] as const;

const NONE: AssistantConfig = { assistant: null, ollamaUrl: null };

/** Reads the variables of the assistant. Nothing is sent to a provider, not even a local one, unless a variable selects it. */
export function readAssistant(env: Variables, problems: string[]): AssistantConfig {
  const chosen = env["ASSISTANT_MODEL"];
  const sources = SOURCES.map((source) => ({ ...source, url: "urlVariable" in source ? env[source.urlVariable] : undefined }));
  // A key of Azure is valid only for its own endpoint.
  const [source] = sources.filter(({ variable, api, url }) => env[variable] && (api !== "azure" || url));
  if (env["AGENTS_FILE"] || source === undefined) {
    if (chosen) problems.push("ASSISTANT_MODEL: needs the key of a provider or OLLAMA_HOST, and has no effect with AGENTS_FILE.");
    return NONE;
  }
  if (source.api === "ollama") {
    const url = readOllama(env[source.variable] ?? "", problems);
    return chosen && url !== null ? { ...NONE, assistant: { api: "ollama", url, model: chosen } } : { ...NONE, ollamaUrl: url };
  }
  const { api, variable: apiKey, model, url } = source;
  if (url && "urlVariable" in source && !(URL.canParse(url) && /^https?:\/\/[^\s/?#@]+(\/[^\s?#]*)?$/.test(url))) {
    problems.push(`${source.urlVariable}: must be an http or https URL without a password or a query.`);
  }
  return { ...NONE, assistant: { api, apiKey, model: chosen || model, ...(url ? { url } : {}) } };
}

/** Reads `OLLAMA_HOST`, in the forms that Ollama itself accepts. Returns the server's address; null if it is invalid. */
function readOllama(host: string, problems: string[]): string | null {
  const hasScheme = /^https?:\/\//.test(host);
  const text = hasScheme ? host : `http://${host.startsWith(":") ? `127.0.0.1${host}` : host}`;
  if (!URL.canParse(text)) {
    problems.push("OLLAMA_HOST: must be an address like 127.0.0.1:11434.");
    return null;
  }
  const url = new URL(text);
  // The address on which a server listens, not one to connect to.
  if (url.hostname === "0.0.0.0" || url.hostname === "[::]") url.hostname = "127.0.0.1";
  if (url.port === "" && !hasScheme) url.port = PORT;
  return url.origin;
}
