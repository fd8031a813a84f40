import type { EnsembleAgent } from "../../../generated/gateway/types.ts";
import type { Variables } from "./variables.ts";

const PORT = "11434";

/** Model of the agent that the gateway offers without `AGENTS_FILE`. */
export type AssistantModel = Pick<EnsembleAgent, "api" | "url" | "model" | "models" | "apiKey">;

/** Source of the assistant. At most one of `assistant` and `ollamaUrl` is not null. */
export interface AssistantConfig {
  /** Model that a provider's key or `ASSISTANT_MODEL` selects. */
  assistant: AssistantModel | null;
  /** Address of an Ollama server whose models the gateway offers. */
  ollamaUrl: string | null;
  /** Whether the assistant uses OpenAI's own address although `OPENAI_BASE_URL` is set. */
  ignoresBaseUrl: boolean;
}

/** Variables of the providers, with their default models. The first one that is set counts. */
const SOURCES = [
  { provider: "anthropic", variable: "ANTHROPIC_API_KEY", api: "anthropic", model: "claude-sonnet-5-5" },
  { provider: "openai", variable: "OPENAI_API_KEY", api: "openai-responses", model: "gpt-6-astra", urlVariable: "OPENAI_BASE_URL" },
  { provider: "ollama", variable: "OLLAMA_HOST", api: "ollama" },
  { provider: "gemini", variable: "GEMINI_API_KEY", api: "gemini", model: "gemini-3.8-flash" },
  { provider: "gemini", variable: "GOOGLE_GENERATIVE_AI_API_KEY", api: "gemini", model: "gemini-3.8-flash" },
  { provider: "azure", variable: "AZURE_OPENAI_API_KEY", api: "azure", model: "gpt-6-astra", urlVariable: "AZURE_OPENAI_ENDPOINT" },
  { provider: "openrouter", variable: "OPENROUTER_API_KEY", api: "openrouter", model: "anthropic/claude-sonnet-5.5" },
] as const;

/**
 * Providers that their variable alone selects. The variables of the others, and addresses, count only with `ASSISTANT_PROVIDER`:
 * they may be set for other programs, and an upgrade must not change the default agent or where sessions and keys are sent.
 */
const IMPLICIT: readonly string[] = ["anthropic", "openai", "ollama"];

const NONE: AssistantConfig = { assistant: null, ollamaUrl: null, ignoresBaseUrl: false };

/** Reads the variables of the assistant. Nothing is sent to a provider, not even a local one, unless a variable selects it. */
export function readAssistant(env: Variables, problems: string[]): AssistantConfig {
  const source = sourceOf(env, problems);
  if (source === undefined) return NONE;
  const chosen = env["ASSISTANT_MODEL"];
  if (source.api === "ollama") {
    const url = readOllama(env[source.variable] ?? "", problems);
    return chosen && url !== null ? { ...NONE, assistant: { api: "ollama", url, model: chosen } } : { ...NONE, ollamaUrl: url };
  }
  const assistant = { api: source.api, apiKey: source.variable, model: chosen || source.model };
  if (!("urlVariable" in source)) return { ...NONE, assistant };
  const url = env[source.urlVariable];
  if (!env["ASSISTANT_PROVIDER"]) return { ...NONE, assistant, ignoresBaseUrl: Boolean(url) };
  if (url ? !isBaseUrl(url) : source.api === "azure") {
    problems.push(`${source.urlVariable}: must be an http or https URL without a password or a query.`);
  }
  return { ...NONE, assistant: { ...assistant, ...(url ? { url } : {}) } };
}

function sourceOf(env: Variables, problems: string[]): (typeof SOURCES)[number] | undefined {
  const named = env["ASSISTANT_PROVIDER"];
  if (env["AGENTS_FILE"]) {
    const unused = (["ASSISTANT_PROVIDER", "ASSISTANT_MODEL"] as const).filter((name) => env[name]);
    problems.push(...unused.map((name) => `${name}: has no effect with AGENTS_FILE. Describe the model there.`));
    return undefined;
  }
  const candidates = SOURCES.filter(({ provider }) => (named ? provider === named : IMPLICIT.includes(provider)));
  const source = candidates.find(({ variable }) => env[variable]);
  if (source !== undefined) return source;
  const variables = candidates.map(({ variable }) => variable).join(" or ");
  if (candidates.length === 0) {
    problems.push(`ASSISTANT_PROVIDER: must be one of ${[...new Set(SOURCES.map(({ provider }) => provider))].join(", ")}.`);
  } else if (named) problems.push(`ASSISTANT_PROVIDER: ${named} needs ${variables}.`);
  else if (env["ASSISTANT_MODEL"]) problems.push(`ASSISTANT_MODEL: needs ASSISTANT_PROVIDER or ${variables}.`);
  return undefined;
}

function isBaseUrl(url: string): boolean {
  return URL.canParse(url) && /^https?:\/\/[^\s/?#@]+(\/[^\s?#]*)?$/.test(url);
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
