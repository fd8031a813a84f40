import type { JsonObject } from "../../trace/format.ts";
import type { Mutant } from "../mutant.ts";
import { changed, onHttp } from "../tamper.ts";

/** Responds to a search with the last response to the same query that had results. */
function cachedAnswers(concerns: (item: JsonObject) => boolean) {
  return onHttpSearch(() => {
    const cache = new Map<string, JsonObject>();
    return (query, body) => {
      if ((body["items"] as JsonObject[]).some(concerns)) cache.set(query, body);
      return cache.get(query) ?? body;
    };
  });
}

function onHttpSearch(create: () => (query: string, body: JsonObject) => JsonObject): Parameters<typeof onHttp>[1] {
  return () => {
    const change = create();
    return {
      answer: ({ path }, answer) =>
        /^\/api\/v1\/search(\?|$)/.test(path) && answer.status === 200
          ? { ...answer, body: change(path, answer.body as JsonObject) }
          : answer,
    };
  };
}

/** Servers that violate the requirements for search. */
export const SEARCH_MUTANTS: readonly Mutant[] = [
  onHttp(
    { name: "search-without-marks", rule: "REST-SEARCH-1", about: "Marks no matches." },
    onHttpSearch(() => (_query, body) => {
      const items = JSON.parse(JSON.stringify(body["items"]).replaceAll('"marked":true', '"marked":false')) as JsonObject[];
      return changed(body, { items });
    }),
  ),
  onHttp(
    { name: "search-shares-results", rule: "REST-SEARCH-2", about: "Gives everybody the entries that an auditor has found." },
    cachedAnswers(({ type }) => type === "entry"),
  ),
  onHttp(
    { name: "search-finds-deleted", rule: "REST-SEARCH-3", about: "Keeps finding the messages of a deleted session." },
    cachedAnswers(({ type }) => type === "message"),
  ),
  onHttp(
    { name: "search-omits-tool-calls", rule: "REST-SEARCH-4", about: "Finds no tool calls." },
    onHttpSearch(
      () => (_query, body) => changed(body, { items: (body["items"] as JsonObject[]).filter(({ activity }) => activity !== "tool_call") }),
    ),
  ),
  onHttp(
    { name: "search-relaxes-silently", rule: "REST-SEARCH-5", about: "Does not name the query that it has used." },
    onHttpSearch(
      () =>
        (_query, { relaxedQuery: _omitted, ...body }) =>
          body,
    ),
  ),
];
