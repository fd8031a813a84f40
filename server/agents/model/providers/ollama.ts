import { setTimeout as delay } from "node:timers/promises";
import type { AssistantModel } from "../../../core/config/assistant.ts";
import { OllamaApi } from "./ollama-api.ts";

/** Time between two attempts, in ms. */
const RETRY_MS = 5_000;
const MAX_MODELS = 100;

/** Waits until an Ollama server answers that has a language model, and returns its language models, the newest first. */
export async function findOllama(url: string, signal?: AbortSignal): Promise<AssistantModel> {
  for (;;) {
    const [model, ...others] = await languageModels(new OllamaApi(url)).catch(() => []);
    if (model !== undefined) return { api: "ollama", url, model, models: others.map((name) => ({ model: name })) };
    await delay(RETRY_MS, undefined, { ref: false, signal });
  }
}

async function languageModels(ollama: OllamaApi): Promise<string[]> {
  const names = (await ollama.modelNames()).slice(0, MAX_MODELS);
  const canAnswer = await Promise.all(names.map((name) => ollama.canAnswer(name).catch(() => true)));
  return names.filter((_, index) => canAnswer[index]);
}
