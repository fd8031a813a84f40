import type { EnsembleAgent } from "../../../generated/gateway/types.ts";
import type { Variables } from "./variables.ts";

const PORT = "11434";

/** Model of the agent `assistant`. */
export type AssistantModel = Pick<EnsembleAgent, "api" | "url" | "model" | "models" | "apiKey">;

/** A provider whose variable is set: a model, or an Ollama server whose models the gateway offers. */
export type AssistantSource = ({ model: AssistantModel } | { ollamaUrl: string }) & {
  provider: string;
  /** Set if the assistant uses the provider's own address although `ANTHROPIC_BASE_URL` or `OPENAI_BASE_URL` is set. */
  ignoresBaseUrl?: true;
};

/** Variables of the assistant. */
export interface AssistantConfig {
  /** Possible sources, in the order in which they count. */
  assistantSources: AssistantSource[];
  /** Whether `ASSISTANT_PROVIDER` or `ASSISTANT_MODEL` is set. */
  choosesAssistant: boolean;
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

type Provider = (typeof SOURCES)[number];

/** Reads the variables of the assistant. Nothing is sent to a provider, not even a local one, unless a variable selects it. */
export function readAssistant(env: Variables, problems: string[]): AssistantConfig {
  const choosesAssistant = Boolean(env["ASSISTANT_PROVIDER"] || env["ASSISTANT_MODEL"]);
  const needsFirst = choosesAssistant || !env["AGENTS_FILE"];
  // Other variables may be meant for other programs, so their errors do not prevent a start.
  const sources = providersOf(env, problems).map((provider, index) => readSource(provider, env, needsFirst && index === 0 ? problems : []));
  return { assistantSources: sources.filter((source) => source !== null), choosesAssistant };
}

/**
 * Returns the source of the assistant; null if there is none. Beside an agents file, a key may be meant for an agent program: it counts
 * only if the installation has offered the assistant with it, or if a variable asks for the assistant.
 *
 * @param offered the provider with which the installation has offered the assistant last; null if it never has
 */
export function chooseAssistant(config: AssistantConfig & { agentsFile: string | null }, offered: string | null): AssistantSource | null {
  const [first = null] = config.assistantSources;
  if (config.agentsFile === null) return first;
  return config.assistantSources.find(({ provider }) => provider === offered) ?? (config.choosesAssistant ? first : null);
}

function providersOf(env: Variables, problems: string[]): Provider[] {
  const named = env["ASSISTANT_PROVIDER"];
  if (named === "none") {
    if (env["ASSISTANT_MODEL"]) problems.push("ASSISTANT_MODEL: has no effect with ASSISTANT_PROVIDER=none.");
    return [];
  }
  const candidates = SOURCES.filter(({ provider }) => (named ? provider === named : IMPLICIT.includes(provider)));
  const set = candidates.filter(({ variable }) => env[variable]);
  if (set.length > 0) return set;
  const variables = candidates.map(({ variable }) => variable).join(" or ");
  if (candidates.length === 0) {
    problems.push(`ASSISTANT_PROVIDER: must be one of ${[...new Set(SOURCES.map(({ provider }) => provider)), "none"].join(", ")}.`);
  } else if (named) problems.push(`ASSISTANT_PROVIDER: ${named} needs ${variables}.`);
  else if (env["ASSISTANT_MODEL"]) problems.push(`ASSISTANT_MODEL: needs ASSISTANT_PROVIDER or ${variables}.`);
  return [];
}

function readSource(source: Provider, env: Variables, problems: string[]): AssistantSource | null {
  const { provider } = source;
  const chosen = env["ASSISTANT_MODEL"];
  if (source.api === "ollama") {
    const url = readOllama(env[source.variable] ?? "", problems);
    if (url === null) return null;
    return chosen ? { provider, model: { api: "ollama", url, model: chosen } } : { provider, ollamaUrl: url };
  }
  const model = { api: source.api, apiKey: source.variable, model: chosen || source.model };
  if (provider === "anthropic" && env["ANTHROPIC_BASE_URL"]) return { provider, model, ignoresBaseUrl: true };
  if (!("urlVariable" in source)) return { provider, model };
  const url = env[source.urlVariable];
  if (!env["ASSISTANT_PROVIDER"]) return { provider, model, ...(url ? { ignoresBaseUrl: true } : {}) };
  if (url ? !isBaseUrl(url) : source.api === "azure") {
    problems.push(`${source.urlVariable}: must be an http or https URL without a password or a query.`);
  }
  return { provider, model: { ...model, ...(url ? { url } : {}) } };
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
