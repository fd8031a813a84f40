/** Models that answer prompts, the newest first. */
export const LISTED_MODELS = ["large", "medium", "small"];

/** Size of a page, whatever the client asks for. */
const PAGE_SIZE = 2;

/** Answers a `GET` request in the documented format of a provider's list of models. @param path with the query */
export function modelPage(format: "openai" | "anthropic" | "gemini", path: string): { status: number; body: object } {
  const { pathname, searchParams } = new URL(path, "http://localhost");
  if (pathname !== (format === "gemini" ? "/v1beta/models" : "/v1/models"))
    return { status: 404, body: { error: { message: "Not found" } } };
  return { status: 200, body: PAGES[format](searchParams) };
}

const PAGES = {
  openai() {
    const ids = ["text-embedding-3-small", ...LISTED_MODELS.toReversed()];
    return { object: "list", data: ids.map((id, index) => ({ id, object: "model", created: 1_700_000_000 + index, owned_by: "system" })) };
  },
  anthropic(query: URLSearchParams) {
    const rest = LISTED_MODELS.slice(LISTED_MODELS.indexOf(query.get("after_id") ?? "") + 1);
    const ids = rest.slice(0, PAGE_SIZE);
    const about = { type: "model", created_at: "2026-01-01T00:00:00Z", max_input_tokens: 200_000 };
    const data = ids.map((id) => ({ id, display_name: `Claude ${id}`, ...about }));
    return { data, has_more: rest.length > PAGE_SIZE, first_id: ids[0] ?? null, last_id: ids.at(-1) ?? null };
  },
  gemini(query: URLSearchParams) {
    const ids = ["aqa", ...LISTED_MODELS];
    const start = Number(query.get("pageToken"));
    const models = ids.slice(start, start + PAGE_SIZE).map((id) => ({
      name: `models/${id}`,
      displayName: `Gemini ${id}`,
      inputTokenLimit: 1_048_576,
      supportedGenerationMethods: id === "aqa" ? ["generateAnswer"] : ["generateContent", "countTokens"],
    }));
    return { models, ...(start + PAGE_SIZE < ids.length ? { nextPageToken: String(start + PAGE_SIZE) } : {}) };
  },
};
