import type { IncomingMessage } from "node:http";
import { expect, test } from "vitest";
import { ReverseProxies } from "./reverse-proxies.ts";

type Headers = Record<string, string>;

const proxies = new ReverseProxies({ trustedProxies: ["127.0.0.1", "10.0.0.0/8", "fd00::/8"], publicUrl: null });
const behind = (publicUrl: string) => new ReverseProxies({ trustedProxies: ["127.0.0.1"], publicUrl });
const from = (remoteAddress: string | undefined, headers: Headers = {}, url = "/") =>
  ({ socket: { remoteAddress }, headers, url }) as unknown as IncomingMessage;

test.each<[string, string, Headers, string]>([
  ["nothing is told", "127.0.0.1", {}, "127.0.0.1"],
  ["who is not trusted tells something", "198.51.100.1", { "x-forwarded-for": "203.0.113.7" }, "198.51.100.1"],
  ["a proxy tells it", "127.0.0.1", { "x-forwarded-for": "203.0.113.7" }, "203.0.113.7"],
  ["the gateway listens on IPv6, too", "::ffff:127.0.0.1", { "x-forwarded-for": "::ffff:203.0.113.7" }, "203.0.113.7"],
  ["the client has told something before", "127.0.0.1", { "x-forwarded-for": "192.0.2.1, 203.0.113.7" }, "203.0.113.7"],
  ["it came through several", "127.0.0.1", { "x-forwarded-for": "192.0.2.1, 203.0.113.7,10.0.0.3 , fd00::1" }, "203.0.113.7"],
  ["every hop is trusted", "127.0.0.1", { "x-forwarded-for": "10.0.0.2, 10.0.0.3" }, "10.0.0.2"],
  ["a port is told, too", "127.0.0.1", { "x-forwarded-for": "203.0.113.7:4711" }, "203.0.113.7"],
  ["an IPv6 port is told, too", "127.0.0.1", { "x-forwarded-for": "[2001:DB8::1]:4711" }, "2001:db8::1"],
  ["the nearest hop is no address", "127.0.0.1", { "x-forwarded-for": "203.0.113.7, unknown" }, "127.0.0.1"],
  ["a hop behind a proxy is no address", "127.0.0.1", { "x-forwarded-for": "203.0.113.7, unknown, 10.0.0.3" }, "10.0.0.3"],
  ["the header is empty", "127.0.0.1", { "x-forwarded-for": "" }, "127.0.0.1"],
  ["it is the standard's header", "127.0.0.1", { forwarded: "for=192.0.2.1, proto=https;For=203.0.113.7;by=10.0.0.1" }, "203.0.113.7"],
  ["the standard's header is quoted", "127.0.0.1", { forwarded: 'for="[2001:db8::1]:4711";host="a,b;c"' }, "2001:db8::1"],
  ["the client has left a quote open", "127.0.0.1", { forwarded: 'for="192.0.2.1, for=203.0.113.7' }, "203.0.113.7"],
  ["the hop hides", "127.0.0.1", { forwarded: "for=_hidden" }, "127.0.0.1"],
  ["both headers agree", "127.0.0.1", { forwarded: "for=203.0.113.7", "x-forwarded-for": "192.0.2.1, 203.0.113.7" }, "203.0.113.7"],
  [
    "the standard's header tells the scheme alone",
    "127.0.0.1",
    { forwarded: "proto=https", "x-forwarded-for": "203.0.113.7" },
    "203.0.113.7",
  ],
  ["an element of the list is empty", "127.0.0.1", { "x-forwarded-for": "203.0.113.7, ," }, "203.0.113.7"],
  ["one header is the client's own", "127.0.0.1", { forwarded: "for=192.0.2.1", "x-forwarded-for": "203.0.113.7" }, "127.0.0.1"],
])("where %s, a request from %s with %j is from %s", (_name, peer, headers, caller) => {
  expect(proxies.callerOf(from(peer, headers))).toBe(caller);
});

test("a connection that has ended is from nowhere, whatever it told", () => {
  expect(proxies.callerOf(from(undefined, { "x-forwarded-for": "203.0.113.7" }))).toBe("");
});

test.each<[string, Headers, string]>([
  ["127.0.0.1", {}, ""],
  ["127.0.0.1", { "x-forwarded-prefix": "/gateway" }, "/gateway"],
  ["127.0.0.1", { "x-forwarded-prefix": "/one/two/" }, "/one/two"],
  ["127.0.0.1", { "x-forwarded-prefix": "/outer, /inner" }, "/outer/inner"],
  ["127.0.0.1", { "x-forwarded-prefix": "/" }, ""],
  ["127.0.0.1", { "x-forwarded-prefix": "//evil.example" }, ""],
  ["127.0.0.1", { "x-forwarded-prefix": "https://evil.example" }, ""],
  ["127.0.0.1", { "x-forwarded-prefix": '/"><script>' }, ""],
  ["198.51.100.1", { "x-forwarded-prefix": "/gateway" }, ""],
])("a request from %s with %j finds the gateway below %j", (peer, headers, prefix) => {
  expect(proxies.prefixOf(from(peer, headers))).toBe(prefix);
});

test("the public URL tells the path where no proxy does", () => {
  const known = behind("https://example.com/gateway/");
  expect(known.publicUrl).toBe("https://example.com/gateway");
  expect(known.prefixOf(from("198.51.100.1"))).toBe("/gateway");
  expect(known.prefixOf(from("127.0.0.1", { "x-forwarded-prefix": "/other" }))).toBe("/other");
  expect(behind("https://example.com").prefixOf(from("198.51.100.1"))).toBe("");
});

test.each([
  ["https://example.com/gateway", "/gateway/ready?a=/gateway/", "/ready?a=/gateway/"],
  ["https://example.com/gateway", "/gateway", "/"],
  ["https://example.com/gateway", "/gateway?a", "/?a"],
  ["https://example.com/gateway", "/gateways/ready", "/gateways/ready"],
  ["https://example.com/gateway", "/ready", "/ready"],
  ["https://example.com", "/ready", "/ready"],
  // A proxy that takes /api off leaves the same path behind as one that does not.
  ["https://example.com/api", "/api/v1/sessions", "/api/v1/sessions"],
  ["https://example.com/docs", "/docs/protocol.json", "/docs/protocol.json"],
])("below %s a proxy may leave %s as it is: it is %s", (publicUrl, url, local) => {
  expect(behind(publicUrl).localUrl(url)).toBe(local);
});

test.each([
  ["/", "./"],
  ["/docs", "./"],
  ["/docs/", "../"],
  ["/docs/reference/gateway/errors?a=/b/c", "../../../"],
])("links of a page at %s are relative, as long as no path is known", (url, root) => {
  expect(proxies.rootFor(from("127.0.0.1", {}, url))).toBe(root);
  expect(proxies.rootFor(from("127.0.0.1", { "x-forwarded-prefix": "/gateway" }, url))).toBe("/gateway/");
});

test("the address for programs is the public one, else what the request tells", () => {
  const headers = { host: "gw.example:81", "x-forwarded-proto": "https", "x-forwarded-prefix": "/gateway" };
  expect(proxies.urlFor(from("127.0.0.1", headers))).toBe("https://gw.example:81/gateway");
  expect(proxies.urlFor(from("198.51.100.1", headers))).toBe("http://gw.example:81");
  expect(proxies.urlFor(from("198.51.100.1", { host: '"><b>' }))).toBeNull();
  expect(behind("https://example.com/").urlFor(from("127.0.0.1", headers))).toBe("https://example.com");
});

test.each<[string, string, boolean]>([
  ["https://gw.example", "gw.example", true],
  ["https://gw.example", "GW.example:443", true],
  ["http://gw.example", "gw.example:80", true],
  ["http://[::1]:8080", "[::1]:8080", true],
  ["https://gw.example", "gw.example:8443", false],
  ["https://gw.example:8443", "gw.example", false],
  ["https://evil.example", "gw.example", false],
  ["https://gw.example.evil.example", "gw.example", false],
  ["https://gw.example", "gw.example/evil", false],
  ["file://gw.example", "gw.example", false],
  ["null", "gw.example", false],
])("a page of %s at the host %s is the gateway's own: %s", (origin, host, isOwn) => {
  expect(proxies.isOwnPage(from("127.0.0.1", { origin, host }))).toBe(isOwn);
});

test("pages of the public URL are the gateway's own, whatever host a proxy names", () => {
  const known = behind("https://example.com/gateway");
  expect(known.isOwnPage(from("127.0.0.1", { origin: "https://example.com", host: "10.0.0.1:8080" }))).toBe(true);
  expect(known.isOwnPage(from("127.0.0.1", { origin: "http://example.com", host: "10.0.0.1:8080" }))).toBe(false);
  expect(known.isOwnPage(from("127.0.0.1", { host: "example.com" }))).toBe(false);
});
