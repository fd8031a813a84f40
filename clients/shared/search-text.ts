/** Explains the `relaxedQuery` of a search. Pure. */
export function relaxedText(query: string): string {
  return `No exact match. Showing results for “${query}”${query.includes("…") ? ", where … is left out" : ""}.`;
}
