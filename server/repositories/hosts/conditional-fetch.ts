/** Maximum number of responses that are kept for each token, and the maximum length of their bodies together, in characters. */
const MAX_RESPONSES = 200;
const MAX_TEXT = 4 * 1024 * 1024;
const MAX_REDIRECTS = 3;

interface KeptResponse {
  readonly etag: string;
  readonly headers: [string, string][];
  readonly body: string;
}

/**
 * Returns a `fetch` that asks conditionally for what it has received before, which does not count against the rate limit of GitHub. Use
 * one for each token, because ETags differ between tokens. It follows redirects within an origin, and returns all others.
 *
 * @param send sends a request; must not follow redirects
 */
export function conditionalFetch(send: typeof fetch): typeof fetch {
  const kept = new Map<string, KeptResponse>();
  let length = 0;
  const forget = (url: string) => {
    length -= kept.get(url)?.body.length ?? 0;
    kept.delete(url);
  };
  return async (input, init) => {
    const request = new Request(input, init);
    if (request.method !== "GET") return followed(send, request);
    const known = kept.get(request.url);
    if (known !== undefined) request.headers.set("if-none-match", known.etag);
    const response = await followed(send, request);
    if (response.status === 304 && known !== undefined) {
      // The rate limit in the headers is that of now.
      const headers = new Headers(response.headers);
      for (const [name, value] of known.headers) if (/^(content-type|link)$/.test(name)) headers.set(name, value);
      return new Response(known.body, { status: 200, headers });
    }
    const etag = response.headers.get("etag");
    if (response.status !== 200 || etag === null) return response;
    const body = await response.text();
    forget(request.url);
    kept.set(request.url, { etag, headers: [...response.headers], body });
    length += body.length;
    for (const oldest of kept.keys()) {
      if (kept.size <= MAX_RESPONSES && length <= MAX_TEXT) break;
      forget(oldest);
    }
    return new Response(body, response);
  };
}

/** Repeats a redirected request with its method and body. Hosts redirect the former names of a repository. */
async function followed(send: typeof fetch, request: Request): Promise<Response> {
  const { method, headers, signal } = request;
  const body = request.body === null ? null : await request.arrayBuffer();
  for (let url = new URL(request.url), redirects = 0; ; redirects++) {
    const response = await send(new Request(url, { method, headers, signal, body }));
    const target = redirectTarget(method, url, response);
    if (target === null || redirects === MAX_REDIRECTS) return response;
    url = target;
  }
}

/** Returns the URL at which to repeat a request; null if there is none, or if it must not receive the token or the change. */
function redirectTarget(method: string, url: URL, { status, headers }: Response): URL | null {
  const location = headers.get("location");
  const target = location !== null && [301, 302, 307, 308].includes(status) ? URL.parse(location, url.href) : null;
  if (target?.origin !== url.origin) return null;
  // A move changes the start of a path. Another end is another operation, or a page for signing in.
  return method === "GET" || target.pathname.split("/").at(-1) === url.pathname.split("/").at(-1) ? target : null;
}
