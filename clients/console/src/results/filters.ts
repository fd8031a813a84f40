import type { RestClient, SearchFacets } from "#sdk";

export type SearchRequest = Parameters<RestClient["search"]["find"]>[0];
export type Facet = keyof SearchFacets;

/** Words and filters of a search, as in the address of its page. Empty texts do not restrict it. */
export type SearchFilters = Readonly<Record<"q" | Facet, string>>;

export const FACETS: readonly Facet[] = ["type", "agentType", "projectId", "userId", "month"];
/** Maximum length of a query. */
export const MAX_QUERY_LENGTH = 256;
const MONTH = /^\d{4}-(0[1-9]|1[0-2])$/;

/** Reads the filters from the query of an address. Pure. */
export function readFilters(query: string): SearchFilters {
  const given = new URLSearchParams(query);
  const filters = Object.fromEntries(["q", ...FACETS].map((name) => [name, given.get(name) ?? ""])) as SearchFilters;
  return { ...filters, month: MONTH.test(filters.month) ? filters.month : "" };
}

/** Returns the filters as the query of an address. Pure. */
export function filterQuery(filters: Partial<SearchFilters>): string {
  const query = new URLSearchParams(Object.entries(filters).filter(([, value]) => value !== "")).toString();
  return query === "" ? "" : `?${query}`;
}

/** Returns the request for some filters; null if there are no words. Pure. */
export function searchRequest({ q = "", month = "", ...others }: Partial<SearchFilters>, limit: number): SearchRequest | null {
  if (q.trim() === "") return null;
  const filters = Object.fromEntries(Object.entries(others).filter(([, value]) => value !== ""));
  const request = { ...filters, q: q.trim().slice(0, MAX_QUERY_LENGTH), limit };
  if (month === "") return request;
  const [from, to] = [new Date(`${month}-01`), new Date(`${month}-01`)];
  to.setUTCMonth(to.getUTCMonth() + 1);
  return { ...request, from: from.toISOString(), to: to.toISOString() };
}
