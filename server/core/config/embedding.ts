import { httpUrl, type Variables } from "./variables.ts";

/** A model that turns texts into vectors. */
export interface EmbeddingConfig {
  /** Base URL of an API with OpenAI's `/embeddings`. */
  readonly url: string;
  readonly model: string;
  /** Null if the API requires none. */
  readonly apiKey: string | null;
}

/** Reads `EMBEDDING_URL`, `EMBEDDING_MODEL` and `EMBEDDING_API_KEY`. Returns null if there is no model. */
export function readEmbedding(env: Variables, problems: string[]): EmbeddingConfig | null {
  const url = httpUrl(env, "EMBEDDING_URL", problems);
  const model = env["EMBEDDING_MODEL"] || null;
  const apiKey = env["EMBEDDING_API_KEY"] || null;
  if (url !== null && URL.canParse(url) && new URL(url).username !== "") {
    problems.push("EMBEDDING_URL: must not contain a user name. Set EMBEDDING_API_KEY to the key.");
  }
  if (url !== null && model === null) problems.push("EMBEDDING_MODEL: must name the model, because EMBEDDING_URL is set.");
  if (url === null && model !== null) problems.push("EMBEDDING_URL: must be the address of the API, because EMBEDDING_MODEL is set.");
  return url === null || model === null ? null : { url: url.replace(/\/+$/, ""), model, apiKey };
}
