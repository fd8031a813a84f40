import { outgoingFetch } from "../../../../packages/network/fetch.ts";
import type { EmbeddingConfig } from "../../../core/config/embedding.ts";
import { fieldsOf, objectsIn } from "../../../core/util/objects.ts";
import { EMBEDDING_MS, type Vector } from "../index/vectors.ts";
import { textPrefix } from "../text/words.ts";

/** A failed request that its texts may have caused. */
interface Rejection {
  readonly error: Error;
  /** Whether the response names the size of the input as the cause. */
  readonly isTooLarge: boolean;
}

/** Statuses that an input can cause: 400 of OpenAI, Ollama and vLLM, 413, 422 and 424 of TEI, and 500 of llama.cpp. */
const REJECTED: readonly number[] = [400, 413, 422, 424, 500];
const TOO_LARGE = /input.{0,30} too (large|long)|context (length|size)|less than \d+ tokens/i;
/** A text that every model accepts. */
const PROBE = "search";
/** Length up to which a rejected text is not shortened. */
const SHORT_LENGTH = 100;
const MAX_DIMENSIONS = 8192;

/** A client of an API with OpenAI's `/embeddings`, for one kind of input. */
export class EmbeddingEndpoint {
  readonly #config: EmbeddingConfig;
  readonly #prefix: string;

  /** @param prefix precedes each text */
  constructor(config: EmbeddingConfig, prefix: string) {
    this.#config = config;
    this.#prefix = prefix;
  }

  /**
   * Returns the vector of each text. Halves a rejected batch, then a rejected text. The vector is null if even its first part is rejected.
   *
   * @throws Error if the cause of a failure is not in the texts, for example an outage or a wrong key
   */
  async embed(texts: readonly string[], signal: AbortSignal): Promise<(Vector | null)[]> {
    const answer = await this.#request(texts, signal);
    if (Array.isArray(answer)) return answer;
    if (texts.length > 1) {
      const half = Math.ceil(texts.length / 2);
      return [...(await this.embed(texts.slice(0, half), signal)), ...(await this.embed(texts.slice(half), signal))];
    }
    const [text = ""] = texts;
    const isLong = text.length > SHORT_LENGTH;
    const retried = isLong && answer.isTooLarge ? null : await this.#retry(text, signal);
    return retried ?? (isLong ? this.embed([textPrefix(text, Math.ceil(text.length / 2))], signal) : [null]);
  }

  /** Returns null only if the text fails twice in a row while the endpoint works before and after, because outages have the same statuses. */
  async #retry(text: string, signal: AbortSignal): Promise<Vector[] | null> {
    await this.#probe(signal);
    for (let attempt = 0; attempt < 2; attempt++) {
      const answer = await this.#request([text], signal);
      if (Array.isArray(answer)) return answer;
    }
    await this.#probe(signal);
    return null;
  }

  async #probe(signal: AbortSignal): Promise<void> {
    const answer = await this.#request([PROBE], signal);
    if (!Array.isArray(answer)) throw answer.error;
  }

  async #request(texts: readonly string[], signal: AbortSignal): Promise<Vector[] | Rejection> {
    const { url, model, apiKey } = this.#config;
    const response = await outgoingFetch(`${url}/embeddings`, {
      method: "POST",
      headers: { "content-type": "application/json", ...(apiKey === null ? {} : { authorization: `Bearer ${apiKey}` }) },
      body: JSON.stringify({ model, input: texts.map((text) => this.#prefix + text) }),
      // Another address must not receive the key.
      redirect: "error",
      signal: AbortSignal.any([signal, AbortSignal.timeout(EMBEDDING_MS)]),
    });
    if (!response.ok) {
      const isTooLarge = TOO_LARGE.test(await response.text());
      // Errors are logged, and the body may quote the texts or the key.
      const error = new Error(`The embedding model answered with status ${response.status}.`);
      if (REJECTED.includes(response.status)) return { error, isTooLarge };
      throw error;
    }
    const body: unknown = await response.json().catch(() => null);
    const items = objectsIn(fieldsOf(body)["data"]);
    const vectors = texts.map((_text, at) => items.find((item, position) => (item["index"] ?? position) === at)?.["embedding"]);
    if (vectors.every(isVector)) return vectors;
    return { error: new Error("The answer of the embedding model lacks a valid vector."), isTooLarge: false };
  }
}

function isVector(value: unknown): value is Vector {
  return Array.isArray(value) && value.length > 0 && value.length <= MAX_DIMENSIONS && value.every(Number.isFinite);
}
