import type { IncomingHttpHeaders, OutgoingHttpHeaders } from "node:http";
import { isSameSecret } from "../../../core/security/is-same-secret.ts";
import type { Upstream } from "./key-plan.ts";
import { KeyProxyError } from "./proxy-error.ts";

/** Headers of the connection and the encoding, and those with which a server could take a request for another one. */
const DROPPED_REQUEST_HEADERS =
  /^(?:host|connection|keep-alive|te|trailer|transfer-encoding|upgrade|expect|content-(?:length|encoding)|cookie|range|forwarded|proxy-.*|x-(?:forwarded|original|rewrite|envoy)-.*|x-.*method.*|x-goog-fieldmask)$/;
const CREDENTIAL_HEADER = /authorization$|key$|token$/;

/** Address and headers of a request, with the key. */
export interface UpstreamRequest {
  readonly url: URL;
  readonly headers: OutgoingHttpHeaders;
}

/**
 * Replaces the placeholders of a request by their keys. Pure.
 *
 * @param path follows the base URL, and must be checked before it is requested
 * @throws KeyProxyError if the request has no valid placeholder, or its key must not go to the upstream
 */
export function upstreamRequest(upstream: Upstream, path: string, query: URLSearchParams, given: IncomingHttpHeaders): UpstreamRequest {
  let isAuthorized = upstream.provider === null;
  const withKey = (text: string) => {
    const token = text.replace(/^Bearer +/i, "");
    const key = upstream.keys.find(({ placeholder }) => isSameSecret(token, placeholder));
    if (key === undefined) return text;
    if (key.isOperators && !upstream.isTrusted) {
      throw new KeyProxyError(400, `The operator's ${key.variable} is not sent to a base URL of the tenant. Store a key for that URL.`);
    }
    isAuthorized = true;
    return text.slice(0, -token.length) + key.value.trim();
  };
  const headers: OutgoingHttpHeaders = {};
  for (const [name, value] of Object.entries(given)) {
    if (!DROPPED_REQUEST_HEADERS.test(name))
      headers[name] = CREDENTIAL_HEADER.test(name) && typeof value === "string" ? withKey(value) : value;
  }
  const parameters = [...query].map(([name, value]) => [name, name === "key" ? withKey(value) : value] as const);
  if (!isAuthorized) throw new KeyProxyError(401, "The key proxy accepts only the key in the environment of this session.");
  const url = URL.parse(upstream.url);
  if (url === null || !/^https?:$/.test(url.protocol)) throw new KeyProxyError(400, "The agent's base URL must be an http or https URL.");
  url.pathname = url.pathname.replace(/(?<!\/)\/+$/, "") + path;
  for (const [name, value] of parameters) if (!url.searchParams.has(name)) url.searchParams.set(name, value);
  return { url, headers: { ...headers, "accept-encoding": "identity" } };
}
