/** Maximum number of responses that are kept for each token, and the maximum length of their bodies together, in characters. */
const MAX_RESPONSES = 200;
const MAX_TEXT = 4 * 1024 * 1024;

interface KeptResponse {
  readonly etag: string;
  readonly headers: [string, string][];
  readonly body: string;
}

/**
 * Returns a `fetch` that asks conditionally for what it has received before, which does not count against the rate limit of GitHub. Use
 * one for each token, because ETags differ between tokens.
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
    if (request.method !== "GET") return send(request);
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

/** Follows one redirect within the same origin: GitHub answers so for a repository that was renamed. */
async function followed(send: typeof fetch, request: Request): Promise<Response> {
  const response = await send(request.clone());
  const location = response.headers.get("location");
  if (location === null || ![301, 302, 307, 308].includes(response.status) || !URL.canParse(location, request.url)) return response;
  const target = new URL(location, request.url);
  return target.origin === new URL(request.url).origin ? send(target, { headers: request.headers, signal: request.signal }) : response;
}
