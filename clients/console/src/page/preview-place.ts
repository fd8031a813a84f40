/** A page of an application that listens in a session. */
export interface PreviewPlace {
  readonly port: number;
  /** Path with query and fragment. Begins with one slash. */
  readonly page: string;
}

/** Names by which a server in a session is known there. */
const LOOPBACK = /^(?:localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1?\])$/;

/** Returns the place that an address such as `http://localhost:5173/cart` means within a session; null for other addresses. Pure. */
export function placeOfUrl(address: string): PreviewPlace | null {
  const url = URL.canParse(address) ? new URL(address) : null;
  if (url?.protocol !== "http:" || !LOOPBACK.test(url.hostname) || !Number(url.port)) return null;
  return { port: Number(url.port), page: url.pathname.replace(/^\/+/, "/") + url.search + url.hash };
}

/** Reads a path on a port, a port with or without a path, or a whole address. Returns null for anything else. Pure. */
export function placeOfInput(input: string, port: number | undefined): PreviewPlace | null {
  const typed = input.trim();
  if (/^[a-z]+:\/\//i.test(typed)) return placeOfUrl(typed);
  if (/^:?\d+(?:\/|$)/.test(typed)) return placeOfUrl(`http://localhost:${typed.replace(/^:/, "")}`);
  if (/^[^/?#]+:\d/.test(typed)) return placeOfUrl(`http://${typed}`);
  return port === undefined ? null : placeOfUrl(`http://localhost:${port}/${typed}`);
}

/** Returns the query of the tab Preview for a place. Pure. */
export function previewQuery({ port, page }: PreviewPlace): string {
  return `?${new URLSearchParams({ port: String(port), ...(page === "/" ? {} : { page }) })}`;
}

/** Reverses `previewQuery`. Returns null if the query names no place. Pure. */
export function placeOfQuery(query: string): PreviewPlace | null {
  const values = new URLSearchParams(query);
  return placeOfUrl(`http://localhost:${Number(values.get("port"))}/${values.get("page") ?? ""}`);
}
