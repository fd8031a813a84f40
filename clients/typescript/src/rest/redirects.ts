import { discard, foreignAnswer } from "../shared/foreign-answer.ts";

const MAX_REDIRECTS = 5;
/** Statuses of redirects that keep the method and the body. After the others, a request continues as a GET. */
const METHOD_PRESERVING_STATUSES: readonly number[] = [307, 308];
const REDIRECT_STATUSES: readonly number[] = [301, 302, 303, ...METHOD_PRESERVING_STATUSES];

/** A request to an endpoint of the gateway. */
export interface EndpointRequest {
  /** URL of the gateway, which is a prefix of `url`. */
  readonly base: string;
  readonly url: string;
  readonly init: RequestInit;
  /** Whether the headers or the body contain credentials, which must not reach another origin. */
  readonly hasCredentials: boolean;
}

/**
 * Sends a request. Follows only redirects that repeat it at another address of the gateway: with the same method, endpoint and query. The
 * response to any other request would pass for the result of this one.
 *
 * @throws UnexpectedAnswerError for any other redirect, and for all in browsers, which hide their targets; the errors of `fetch`
 */
export async function fetchEndpoint(fetch: typeof globalThis.fetch, request: EndpointRequest): Promise<Response> {
  let { url } = request;
  for (let redirects = 0; ; redirects++) {
    const response = await fetch(url, { ...request.init, redirect: "manual" });
    const { status } = response;
    if (!REDIRECT_STATUSES.includes(status) && response.type !== "opaqueredirect") return response;
    await discard(response);
    const location = response.headers.get("location");
    const target = location !== null && URL.canParse(location, url) ? new URL(location, url) : null;
    if (target === null || redirects === MAX_REDIRECTS || !mayFollow(request, status, target)) throw foreignAnswer(response, url);
    url = target.href;
  }
}

function mayFollow({ base, url, init, hasCredentials }: EndpointRequest, status: number, target: URL): boolean {
  const { origin, pathname, search } = new URL(url);
  const endpoint = pathname.slice(new URL(base).pathname.replace(/\/$/, "").length);
  const isSameRequest = (init.method === "GET" || METHOD_PRESERVING_STATUSES.includes(status)) && target.pathname.endsWith(endpoint);
  return isSameRequest && target.search === search && (target.origin === origin || !hasCredentials);
}
