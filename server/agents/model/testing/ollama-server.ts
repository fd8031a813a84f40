import type { RequestListener } from "node:http";
import { json } from "node:stream/consumers";
import { onTestFinished } from "vitest";
import { startModelEndpoint } from "./model-endpoint.ts";

const TRAINED = { "general.architecture": "qwen3", "qwen3.context_length": 40_960 };

/** Answers of `/api/show`, the newest model first. */
const MODELS: Readonly<Record<string, object>> = {
  "embedder:latest": { capabilities: ["embedding"] },
  "qwen3:latest": { capabilities: ["completion", "tools"], model_info: TRAINED },
  "qwen3:short": { capabilities: ["completion"], model_info: TRAINED, parameters: "top_k       20\nnum_ctx     2048" },
  "large:cloud": { capabilities: ["completion"], model_info: TRAINED, remote_host: "https://ollama.example" },
};

/** Starts a mock of Ollama for the duration of the test. Its models answer `Done.` */
export async function startOllama() {
  /** `contextLength` is the size with which models are loaded; `loaded` has the size of each loaded model. */
  const state = { contextLength: 4_096, loaded: new Map<string, number>() };
  const ownApi: RequestListener = async (request, response) => {
    const send = (body: object, status = 200) => void response.writeHead(status).end(JSON.stringify(body));
    if (request.url === "/api/tags") return send({ models: Object.keys(MODELS).map((name) => ({ name })) });
    if (request.url === "/api/ps") return send({ models: [...state.loaded].map(([name, size]) => ({ name, context_length: size })) });
    const { model } = (await json(request)) as { model: string };
    const name = (model.includes(":") ? model : `${model}:latest`).toLowerCase();
    const details = MODELS[name];
    if (details === undefined) return send({ error: `model '${model}' not found` }, 404);
    if (request.url === "/api/show") return send(details);
    state.loaded.set(name, state.contextLength);
    send({ model, response: "", done: true, done_reason: "load" });
  };
  const endpoint = await startModelEndpoint("openai", () => ({ steps: [{ text: "Done." }] }), ownApi);
  onTestFinished(() => endpoint.close());
  return Object.assign(state, { url: new URL(endpoint.url).origin, requests: endpoint.requests });
}
