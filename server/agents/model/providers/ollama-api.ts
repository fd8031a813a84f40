import { z } from "zod";
import { outgoingFetch } from "../../../../packages/network/fetch.ts";
import { parsedLargeJson } from "../../../core/util/json.ts";

/** Time in which Ollama must describe its models, in ms. */
const RESPONSE_MS = 3_000;
/** Time in which Ollama must load a model, in ms. Node.js closes connections that are silent for longer. */
const LOAD_MS = 295_000;

const Models = z.object({ models: z.array(z.object({ name: z.string().min(1), context_length: z.int().optional() })) });

const Details = z.object({
  /** One parameter of the Modelfile a line. */
  parameters: z.string().default(""),
  model_info: z.record(z.string(), z.unknown()).nullish(),
  capabilities: z.array(z.string()).optional(),
  /** Set for a model that runs in Ollama's cloud. */
  remote_host: z.string().optional(),
});

/** Client of Ollama's own API. Its methods reject if the server does not answer as documented. */
export class OllamaApi {
  readonly #url: string;
  readonly #fetch: typeof fetch;

  /** @param url address of the server, without `/v1` */
  constructor(url: string, send: typeof fetch = outgoingFetch) {
    this.#url = url;
    this.#fetch = send;
  }

  /** Returns the names of the installed models, the newest first. */
  async modelNames(): Promise<string[]> {
    return Models.parse(await this.#call("tags")).models.map(({ name }) => name);
  }

  /** Whether a model can answer prompts, unlike one for embeddings. True if the server does not say. */
  async canAnswer(model: string): Promise<boolean> {
    return (await this.#details(model)).capabilities?.includes("completion") ?? true;
  }

  /**
   * Returns the context size of a model, in tokens. Ollama chooses it when it loads the model; until then, the result is an upper bound.
   *
   * @param mayLoad whether to load the model, which takes time and memory
   */
  async contextTokens(model: string, mayLoad: boolean): Promise<number | undefined> {
    const running = await this.#runningContext(model);
    if (running !== undefined) return running;
    const { parameters, model_info: info, remote_host: remoteHost } = await this.#details(model);
    if (mayLoad && remoteHost === undefined) {
      // A request without a prompt only loads the model.
      await this.#call("generate", { model, stream: false }, LOAD_MS);
      const loaded = await this.#runningContext(model);
      if (loaded !== undefined) return loaded;
    }
    const bounds = [/^num_ctx\s+(\d+)/m.exec(parameters)?.[1], info?.[`${info["general.architecture"]}.context_length`]];
    const known = bounds.map(Number).filter((tokens) => tokens > 0);
    return known.length === 0 ? undefined : Math.min(...known);
  }

  async #runningContext(model: string): Promise<number | undefined> {
    const { models } = Models.parse(await this.#call("ps"));
    return models.find(({ name }) => shortName(name) === shortName(model))?.context_length || undefined;
  }

  async #details(model: string): Promise<z.output<typeof Details>> {
    return Details.parse(await this.#call("show", { model }));
  }

  async #call(path: string, body?: object, timeoutMs = RESPONSE_MS): Promise<unknown> {
    const post = body === undefined ? {} : { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
    const response = await this.#fetch(`${this.#url}/api/${path}`, { ...post, redirect: "error", signal: AbortSignal.timeout(timeoutMs) });
    const answer = await parsedLargeJson(await response.text());
    if (!response.ok) throw new Error(`Ollama answered with status ${response.status}.`);
    if (answer === undefined) throw new Error("The answer of Ollama is not JSON, or has too many values.");
    return answer;
  }
}

/** Ollama ignores the case of names, and adds the default tag. */
function shortName(name: string): string {
  return name.toLowerCase().replace(/:latest$/, "");
}
