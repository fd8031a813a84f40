import type { IncomingHttpHeaders } from "node:http";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { memberWithout } from "../../core/request/testing/access-checks.ts";
import type { PreviewGrant } from "../../sessions/previews/preview-grants.ts";
import { cookieHeader, cookieSecrets, isForeign, requestHeaders, responseHeaders } from "./preview-headers.ts";
import { noticePage } from "./preview-pages.ts";

const OWN = "https://a.previews.example";
const GRANT: PreviewGrant = { membership: memberWithout(), sessionId: "s", port: 3000, origin: OWN, page: "/", ancestors: ["'self'", OWN] };
const OF_CONNECTION = ["connection", "keep-alive", "proxy-authorization", "te", "trailer", "upgrade", "expect"];

const headersNamed = (names: readonly string[]) => Object.fromEntries(names.map((name) => [name, "1"]));

test("the cookie lasts as long as the access, and is told from the cookies of the page", () => {
  const attributes = `Path=/; Max-Age=${LIMITS.previewAccess / 1000}; HttpOnly; Secure; SameSite=None; Partitioned`;
  expect(cookieHeader("a")).toBe(`__Host-preview=a; ${attributes}`);
  expect(cookieSecrets({ cookie: "__Host-preview=a ; __Host-preview2=b; x=__Host-preview=c; __Host-preview=d" })).toEqual(["a", "d"]);
  expect(cookieSecrets({})).toEqual([]);
});

test.each<[IncomingHttpHeaders, boolean]>([
  [{}, false],
  [{ origin: OWN }, false],
  [{ origin: `${OWN}.other.example` }, true],
  [{ origin: "null" }, true],
  [{ origin: "null", "sec-fetch-site": "same-origin" }, false],
  [{ "sec-fetch-site": "same-origin", "sec-fetch-mode": "no-cors" }, false],
  [{ "sec-fetch-site": "cross-site", "sec-fetch-mode": "cors" }, true],
  [{ "sec-fetch-site": "cross-site", "sec-fetch-mode": "navigate" }, false],
  [{ origin: "https://other.example", "sec-fetch-site": "cross-site", "sec-fetch-mode": "navigate" }, true],
])("a request with %j is foreign: %s", (headers, expected) => {
  expect(isForeign(headers, GRANT)).toBe(expected);
});

test("a server learns neither the secret nor the origin of its preview, and nothing of the operator's proxy", () => {
  const kept = headersNamed(["accept", "transfer-encoding", "date", "upgrade-insecure-requests"]);
  const dropped = headersNamed([...OF_CONNECTION, "forwarded", "x-forwarded-for", "x-real-ip"]);
  const host = "localhost:3000";
  const hidden = { host: "a.previews.example", cookie: "__Host-preview=a", referer: `${OWN}.other.example/` };
  expect(requestHeaders({ ...kept, ...dropped, ...hidden }, GRANT)).toEqual({ ...kept, host });
  expect(requestHeaders({}, GRANT)).toEqual({ host });
  expect(requestHeaders({ origin: OWN, referer: `${OWN}/a?b`, cookie: "__Host-preview=a; b=2" }, GRANT)).toEqual({
    host,
    origin: `http://${host}`,
    referer: `http://${host}/a?b`,
    cookie: "b=2",
  });
});

test("a response directs no proxy or shared cache, and sets nothing for other previews", () => {
  const names = ["transfer-encoding", "x-accel-redirect", "x-sendfile", "alt-svc", "clear-site-data", "strict-transport-security"];
  expect(responseHeaders({ ...headersNamed([...OF_CONNECTION, ...names]), etag: "1" }, GRANT)).toEqual({
    etag: "1",
    "set-cookie": [],
    "cache-control": "private",
    "content-security-policy": `frame-ancestors 'self' ${OWN}`,
    "x-accel-buffering": "no",
  });
  const cookies = [" __Host-preview =a", "b=2;DOMAIN =previews.example; Path=/; domain=previews.example"];
  const headers = { "set-cookie": cookies, "cache-control": "max-age=5", "content-security-policy": "img-src 'none'" };
  expect(responseHeaders(headers, GRANT)).toMatchObject({
    "set-cookie": ["b=2; Path=/"],
    "cache-control": "private, max-age=5",
    "content-security-policy": `frame-ancestors 'self' ${OWN}, img-src 'none'`,
  });
});

test("a notice shows its text as text, runs nothing and is not cached", () => {
  const { headers, body } = noticePage(404, "Title", "<b>ä & <i> &");
  expect(body).toContain("&lt;b&gt;ä &amp; &lt;i&gt; &amp;");
  expect(headers).toEqual({
    "content-type": "text/html; charset=utf-8",
    "content-length": Buffer.byteLength(body),
    "content-security-policy": "default-src 'none'; style-src 'unsafe-inline'",
    "cache-control": "no-store",
  });
});
