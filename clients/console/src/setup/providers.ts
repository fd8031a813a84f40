import type { ModelListRequest, NewAgent } from "#sdk";

/** A provider of language models. */
export interface Provider {
  /** Part of the page's address, and agent type of the provider's first agent. */
  readonly id: string;
  readonly name: string;
  readonly api: ModelListRequest["api"];
  /** Page on which people create keys. Absent if a key is optional. */
  readonly keyPage?: string;
  /** Example of an address. Absent if the provider has a fixed one. */
  readonly exampleUrl?: string;
  readonly needsUrl?: boolean;
}

const COMPATIBLE: Provider = {
  id: "compatible",
  name: "Compatible server",
  api: "openai",
  exampleUrl: "https://models.example.com/v1",
  needsUrl: true,
};

export const PROVIDERS: readonly Provider[] = [
  { id: "anthropic", name: "Anthropic", api: "anthropic", keyPage: "https://console.anthropic.com/settings/keys" },
  { id: "openai", name: "OpenAI", api: "openai-responses", keyPage: "https://platform.openai.com/api-keys" },
  { id: "google", name: "Google", api: "gemini", keyPage: "https://aistudio.google.com/apikey" },
  { id: "openrouter", name: "OpenRouter", api: "openrouter", keyPage: "https://openrouter.ai/settings/keys" },
  { id: "ollama", name: "Ollama", api: "ollama", exampleUrl: "http://127.0.0.1:11434" },
  COMPATIBLE,
];

/** Returns the provider of a stored agent. One with its own address has a field for it. Pure. */
export function providerOf({ api, url }: NewAgent): Provider {
  const known = PROVIDERS.find((provider) => provider.api === api);
  return known !== undefined && (url === undefined || known.exampleUrl !== undefined)
    ? known
    : { ...COMPATIBLE, ...(url === undefined ? { needsUrl: false } : {}) };
}
