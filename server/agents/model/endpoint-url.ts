import type { EnsembleAgent } from "../../../generated/gateway/types.ts";

/** Addresses that are used if the catalogue entry has none. */
const DEFAULT_URLS: Readonly<Record<EnsembleAgent["api"], string>> = {
  openai: "https://api.openai.com/v1",
  anthropic: "https://api.anthropic.com/v1",
  ensemble: "http://127.0.0.1:5180",
};

/** Returns the base URL of an agent's endpoint, without a slash at the end. */
export function endpointUrl({ api, url = DEFAULT_URLS[api] }: Pick<EnsembleAgent, "api" | "url">): string {
  return url.replace(/\/+$/, "");
}
