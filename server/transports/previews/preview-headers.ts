import type { IncomingHttpHeaders, OutgoingHttpHeaders } from "node:http";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { PreviewGrant } from "../../sessions/previews/preview-grants.ts";

/* The headers that pass between a browser and the server of a preview. All functions are pure. */

const COOKIE = "__Host-preview";
/** Headers about one connection. Node.js frames the body of a request by `transfer-encoding`, so that one stays. */
const OF_CONNECTION = /^(?:connection|keep-alive|proxy-.*|te|trailer|upgrade|expect)$/;
/** Headers of the operator's proxy. A server would compare them with the rewritten origin. */
const OF_PROXY = /^(?:forwarded|x-forwarded-.*|x-real-ip)$/;
/** Response headers that would direct the operator's proxy, or affect other previews. */
const NOT_RETURNED = /^(?:transfer-encoding|x-accel-.*|x-sendfile|alt-svc|clear-site-data|strict-transport-security)$/;

/** Returns the `Set-Cookie` header for a secret. Without `SameSite=None` and `Partitioned`, a frame would not send the cookie. */
export function cookieHeader(secret: string): string {
  return `${COOKIE}=${secret}; Path=/; Max-Age=${LIMITS.previewAccess / 1000}; HttpOnly; Secure; SameSite=None; Partitioned`;
}

/** Returns the secrets in a request. A browser can have one for frames and one for tabs. */
export function cookieSecrets({ cookie = "" }: IncomingHttpHeaders): string[] {
  return cookie.split(";").flatMap((pair) => (isOwnCookie(pair) ? [pair.slice(pair.indexOf("=") + 1).trim()] : []));
}

/** Whether a page of another origin has caused a request, other than by a link or a frame. Browsers send the cookie with those, too. */
export function isForeign(headers: IncomingHttpHeaders, { origin: own }: PreviewGrant): boolean {
  const { origin, "sec-fetch-site": site = "none", "sec-fetch-mode": mode } = headers;
  // Forms of pages that send no referrer have the origin `null`.
  if (site === "same-origin") return false;
  return origin === undefined ? site !== "none" && mode !== "navigate" : origin !== own;
}

/** Returns the headers of a request as the server would receive them from a browser on its own machine. */
export function requestHeaders(headers: IncomingHttpHeaders, { origin: own, port }: PreviewGrant): OutgoingHttpHeaders {
  const { origin, referer, cookie = "", ...others } = headers;
  const host = `localhost:${port}`;
  const cookies = cookie.split(";").filter((pair) => pair.trim() !== "" && !isOwnCookie(pair));
  return {
    ...Object.fromEntries(Object.entries(others).filter(([name]) => !OF_CONNECTION.test(name) && !OF_PROXY.test(name))),
    host,
    ...(origin !== undefined && { origin: `http://${host}` }),
    ...(referer?.startsWith(`${own}/`) && { referer: `http://${host}${referer.slice(own.length)}` }),
    ...(cookies.length > 0 && { cookie: cookies.join(";").trim() }),
  };
}

/** Returns the headers of a response for the browser. */
export function responseHeaders(headers: IncomingHttpHeaders, { ancestors }: PreviewGrant): OutgoingHttpHeaders {
  const { "set-cookie": cookies = [], "cache-control": caching, "content-security-policy": policy, ...others } = headers;
  return {
    ...Object.fromEntries(Object.entries(others).filter(([name]) => !OF_CONNECTION.test(name) && !NOT_RETURNED.test(name))),
    "set-cookie": cookies.filter((cookie) => !isOwnCookie(cookie)).map((cookie) => cookie.replaceAll(/;\s*domain\s*=[^;]*/gi, "")),
    "cache-control": caching === undefined ? "private" : `private, ${caching}`,
    "content-security-policy": [`frame-ancestors ${ancestors.join(" ")}`, ...(policy === undefined ? [] : [policy])].join(", "),
    "x-accel-buffering": "no",
  };
}

/** Returns the port of a URL on the server's own machine, and the rest of it; null for any other URL. */
export function localPlace(url: string): { port: number; page: string } | null {
  const [, port, page = ""] = /^http:\/\/(?:localhost|127\.0\.0\.1|\[::1\]):(\d+)([/?#].*)?$/.exec(url) ?? [];
  return port === undefined ? null : { port: Number(port), page };
}

/** Returns headers without those about one connection. */
export function endToEndHeaders(headers: IncomingHttpHeaders): IncomingHttpHeaders {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !OF_CONNECTION.test(name)));
}

function isOwnCookie(pair: string): boolean {
  return pair.split("=")[0]?.trim() === COOKIE;
}
