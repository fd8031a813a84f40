import { hash } from "node:crypto";
import { untilAborted } from "../../../../packages/async/timeout.ts";
import type { EmbeddingConfig } from "../../../core/config/embedding.ts";
import type { Meaning } from "../index/calls.ts";
import type { Vector } from "../index/vectors.ts";
import { Calibration } from "./calibration.ts";
import { EmbeddingEndpoint } from "./embedding-endpoint.ts";
import { REFERENCE_NOISE, REFERENCE_QUERIES, REFERENCE_TEXTS } from "./reference-texts.ts";

/** The first match applies. */
const PREFIXES_BY_FAMILY: readonly (readonly [name: RegExp, prefixes: Prefixes])[] = [
  [/(\b|_)e5-(small|base|large)(?!-instruct)/i, { query: "query: ", text: "passage: " }],
  [/nomic-embed-text/i, { query: "search_query: ", text: "search_document: " }],
  [/embeddinggemma/i, { query: "task: search result | query: ", text: "title: none | text: " }],
  [/arctic-embed(2|-\w+-v2)/i, { query: "query: ", text: "" }],
  [/arctic-embed|mxbai-embed-large|bge-\w+-en\b/i, { query: "Represent this sentence for searching relevant passages: ", text: "" }],
];

/** Returns the name under which the vectors of a model are stored. It changes with the inputs that they depend on. Pure. */
export function vectorSpaceOf({ model }: EmbeddingConfig): string {
  return `${model}#${hash("sha256", JSON.stringify([modelPrefixes(model), REFERENCE_TEXTS, REFERENCE_QUERIES, REFERENCE_NOISE])).slice(0, 8)}`;
}

/** Turns texts and queries into calibrated vectors. */
export class EmbeddingModel {
  /** The name under which its vectors are stored. */
  readonly name: string;
  readonly #texts: EmbeddingEndpoint;
  readonly #queries: EmbeddingEndpoint;
  readonly #closed = new AbortController();
  #calibration: Promise<Calibration> | null = null;

  constructor(config: EmbeddingConfig) {
    const { query, text } = modelPrefixes(config.model);
    this.name = vectorSpaceOf(config);
    this.#texts = new EmbeddingEndpoint(config, text);
    this.#queries = new EmbeddingEndpoint(config, query);
  }

  /** Returns the vector of each text; null for one that the model rejects. @throws Error if the endpoint fails */
  async embedTexts(texts: readonly string[], signal: AbortSignal): Promise<(Vector | null)[]> {
    const { calibration, vectors } = await this.#embed(this.#texts, texts, signal);
    return vectors.map((vector) => vector && calibration.project(vector));
  }

  /** Returns the meaning of a query; null if the model rejects it. @throws Error if the endpoint fails */
  async embedQuery(text: string, signal: AbortSignal): Promise<Meaning | null> {
    const { calibration, vectors } = await this.#embed(this.#queries, [text], signal);
    const [vector = null] = vectors;
    return vector && { model: this.name, vector: calibration.project(vector), minSimilarity: calibration.minSimilarityFor(vector) };
  }

  /** Aborts a calibration in progress. */
  close(): void {
    this.#closed.abort();
  }

  async #embed(endpoint: EmbeddingEndpoint, texts: readonly string[], signal: AbortSignal) {
    signal.throwIfAborted();
    // All callers share the calibration, so it continues when one of them stops waiting.
    this.#calibration ??= this.#calibrate().catch((error: unknown) => {
      this.#calibration = null;
      throw error;
    });
    const calibration = await untilAborted(this.#calibration, signal);
    const vectors = await endpoint.embed(texts, signal);
    if (vectors.every((vector) => vector === null || vector.length === calibration.dimensions)) return { calibration, vectors };
    this.#calibration = null;
    throw new Error("The embedding model has changed its number of dimensions. Give another model another name in EMBEDDING_MODEL.");
  }

  async #calibrate(): Promise<Calibration> {
    const embed = async (endpoint: EmbeddingEndpoint, inputs: readonly string[]) => {
      const vectors = (await endpoint.embed(inputs, this.#closed.signal)).filter((vector) => vector !== null);
      if (vectors.length < inputs.length / 2) throw new Error("The embedding model rejects most of the reference texts.");
      return vectors;
    };
    const texts = await embed(this.#texts, REFERENCE_TEXTS);
    const queries = await embed(this.#queries, REFERENCE_QUERIES);
    return new Calibration({ texts, queries, noise: await embed(this.#queries, REFERENCE_NOISE) });
  }
}

/** The prefixes that a model was trained with. `/embeddings` cannot distinguish queries from texts, so clients add them. */
interface Prefixes {
  readonly query: string;
  readonly text: string;
}

/** Returns the prefixes for the name of a model; empty ones if it is unknown. Pure. */
function modelPrefixes(model: string): Prefixes {
  return PREFIXES_BY_FAMILY.find(([name]) => name.test(model))?.[1] ?? { query: "", text: "" };
}
