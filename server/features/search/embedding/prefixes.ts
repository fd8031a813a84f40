/** The prefixes that a model was trained with. `/embeddings` cannot distinguish queries from texts, so clients add them. */
export interface Prefixes {
  readonly query: string;
  readonly text: string;
}

/** The first match applies. */
const PREFIXES_BY_FAMILY: readonly (readonly [name: RegExp, prefixes: Prefixes])[] = [
  [/(\b|_)e5-(small|base|large)(?!-instruct)/i, { query: "query: ", text: "passage: " }],
  [/nomic-embed-text/i, { query: "search_query: ", text: "search_document: " }],
  [/embeddinggemma/i, { query: "task: search result | query: ", text: "title: none | text: " }],
  [/arctic-embed(2|-\w+-v2)/i, { query: "query: ", text: "" }],
  [/arctic-embed|mxbai-embed-large|bge-\w+-en\b/i, { query: "Represent this sentence for searching relevant passages: ", text: "" }],
];

/** Returns the prefixes for the name of a model; empty ones if it is unknown. Pure. */
export function modelPrefixes(model: string): Prefixes {
  return PREFIXES_BY_FAMILY.find(([name]) => name.test(model))?.[1] ?? { query: "", text: "" };
}
