import { setTimeout as delay } from "node:timers/promises";
import type { EnsembleAgent } from "../../generated/gateway/types.ts";
import { isRecord } from "../core/util/is-record.ts";
import { assistant } from "./default-assistant.ts";

/** Time in which Ollama must answer, in ms. */
const ANSWER_MS = 1_000;
/** Time between two attempts, in ms. */
const RETRY_MS = 5_000;
const MAX_MODELS = 100;

/** Waits until an Ollama server answers that has a model, and returns an agent for its models, the newest first. */
export async function findOllama(url: string): Promise<EnsembleAgent> {
  for (;;) {
    const [model, ...others] = await modelNames(url).catch(() => []);
    if (model !== undefined) return assistant({ api: "ollama", url, model, models: others.map((name) => ({ model: name })) });
    await delay(RETRY_MS, undefined, { ref: false });
  }
}

async function modelNames(url: string): Promise<string[]> {
  const response = await fetch(`${url}/api/tags`, { redirect: "error", signal: AbortSignal.timeout(ANSWER_MS) });
  const body: unknown = await response.json();
  const models = isRecord(body) && Array.isArray(body["models"]) ? body["models"].filter(isRecord) : [];
  // Ollama lists the newest model first.
  return models.flatMap(({ name }) => (typeof name === "string" && name !== "" ? [name] : [])).slice(0, MAX_MODELS);
}
