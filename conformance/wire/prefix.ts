/** Returns the path prefix of a server's address; empty if it has none. */
export function prefixOf(url: string): string {
  return new URL(url).pathname.replace(/\/$/, "");
}

/** Removes the prefix from a link to the API, which traces name without it. Other texts stay as they are. */
export function withoutPrefix(text: string, prefix: string): string {
  return text.startsWith(`${prefix}/api/v1/`) ? text.slice(prefix.length) : text;
}
