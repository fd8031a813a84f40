import { setTimeout as delay } from "node:timers/promises";
import type { EnsembleAgent } from "../../generated/gateway/types.ts";
import { isRecord } from "../core/util/is-record.ts";
import { assistant } from "./default-assistant.ts";

/** Time in which Ollama must answer, in ms. */
const ANSWER_MS = 1_000;
/** Time between two attempts, in ms. */
const RETRY_MS = 5_000;

/** Waits until an Ollama server answers that has a model, and returns an agent for the newest one. */
export async function findOllama(url: string): Promise<EnsembleAgent> {
  for (;;) {
    const model = await newestModel(url).catch(() => null);
    if (model !== null) return assistant({ api: "openai", url: `${url}/v1`, model });
    await delay(RETRY_MS, undefined, { ref: false });
  }
}

async function newestModel(url: string): Promise<string | null> {
  const response = await fetch(`${url}/api/tags`, { redirect: "error", signal: AbortSignal.timeout(ANSWER_MS) });
  const body: unknown = await response.json();
  const models = isRecord(body) && Array.isArray(body["models"]) ? body["models"].filter(isRecord) : [];
  // Ollama lists the newest model first.
  const name = models[0]?.["name"];
  return typeof name === "string" && name !== "" ? name : null;
}
