import type { IncomingHttpHeaders, IncomingMessage } from "node:http";
import { PATHS } from "../../../generated/gateway/paths.ts";
import { SOCKETS } from "../../../generated/gateway/sockets.ts";
import { AddressRanges, canonicalAddress } from "../../../packages/network/address-ranges.ts";

/** Elements of a list, and parameters of an element; separators within quotes are ignored. */
const FORWARDED_ELEMENTS = /(?:[^",]|"(?:[^"\\]|\\.)*")+/g;
const FORWARDED_PARAMETERS = /(?:[^";]|"(?:[^"\\]|\\.)*")+/g;
const FOR_PARAMETER = /^for\s*=\s*(?:"(.*)"|(.*))$/is;

export interface ReverseProxiesOptions {
  /** Addresses and ranges of the proxies whose forwarding headers are trusted. */
  readonly trustedProxies: readonly string[];
  /** Public URL of the gateway; null if it is not configured. */
  readonly publicUrl: string | null;
}

/** Paths of the gateway itself. */
const OWN_PATHS = [...Object.values(PATHS), ...Object.values(SOCKETS), "/docs", "/socket.io"];
const HOST = /^(?:[\w.-]+|\[[\da-f:]+\])(?::\d+)?$/i;
/** A path of one or more segments. Empty segments are invalid, as `//` would turn a link into the address of another host. */
const PREFIX = /^(?:\/[\w.~!$&'()*+;=:@%-]+)+$/;

/** Evaluates the forwarding headers of trusted reverse proxies: the client's address, and the path that the gateway is served under. */
export class ReverseProxies {
  readonly #trusted: AddressRanges;
  /** Path of the public URL, without a trailing slash. */
  readonly #publicPath: string;
  readonly publicUrl: string | null;
  /** Whether the public path is also the prefix of one of the gateway's own paths, so that it cannot be removed safely. */
  readonly #isAmbiguous: boolean;

  constructor({ trustedProxies, publicUrl }: ReverseProxiesOptions) {
    this.#trusted = new AddressRanges(trustedProxies);
    this.publicUrl = publicUrl?.replace(/(?<!\/)\/+$/, "") ?? null;
    this.#publicPath = this.publicUrl === null ? "" : new URL(this.publicUrl).pathname.replace(/(?<!\/)\/+$/, "");
    this.#isAmbiguous = OWN_PATHS.some((path) => `${path}/`.startsWith(`${this.#publicPath}/`));
  }

  /**
   * Returns the client's IP address. Each trusted proxy names the hop before it, so the headers are read from right to left up to
   * the first hop that is not trusted. Headers of untrusted senders are ignored.
   */
  callerOf(request: IncomingMessage): string {
    const { headers } = request;
    const peer = peerAddress(request);
    if (!this.#isTrusted(peer)) return peer;
    const callers = [parseXForwardedFor(headers), parseForwarded(headers)]
      .filter((hops) => hops.length > 0)
      .map((hops) => this.#firstUntrusted(peer, hops));
    // A proxy passes on the header that it does not write itself. If the two differ, the client may have forged one of them.
    const [caller = peer] = callers;
    return callers.every((other) => other === caller) ? caller : peer;
  }

  /** Returns the path that the client reaches the gateway under: empty, or for instance `/gateway`. */
  prefixOf(request: IncomingMessage): string {
    const given = request.headers["x-forwarded-prefix"];
    if (given === undefined || !this.#isTrusted(peerAddress(request))) return this.#publicPath;
    // Each proxy appends its value, so the outermost one comes first.
    const prefix = String(given)
      .split(",")
      .map((part) => part.trim().replace(/(?<!\/)\/+$/, ""))
      .join("");
    return prefix === "" || PREFIX.test(prefix) ? prefix : this.#publicPath;
  }

  /**
   * Returns the prefix of links from a page to the gateway's own paths. It is relative if no path prefix is known, as a proxy may
   * have removed one without sending it.
   */
  rootFor(request: IncomingMessage): string {
    const prefix = this.prefixOf(request);
    if (prefix !== "") return `${prefix}/`;
    const [path = ""] = (request.url ?? "").split("?");
    return "../".repeat(Math.max(0, path.split("/").length - 2)) || "./";
  }

  /** Returns the URL under which the client reaches the gateway; null if the request has no `Host`. */
  urlFor(request: IncomingMessage): string | null {
    const { host = "", "x-forwarded-proto": protocol } = request.headers;
    if (this.publicUrl !== null) return this.publicUrl;
    if (!HOST.test(host)) return null;
    const isSecure = protocol === "https" && this.#isTrusted(peerAddress(request));
    return `${isSecure ? "https" : "http"}://${host}${this.prefixOf(request)}`;
  }

  /**
   * Whether a request comes from a page of this gateway. Browsers set `Origin` and `Host` themselves, so no other page can forge them.
   * The scheme is not compared, because a proxy may have ended TLS without saying so.
   */
  isOwnPage({ headers: { origin, host = "" } }: IncomingMessage): boolean {
    if (origin === undefined || !/^https?:/.test(origin) || !URL.canParse(origin)) return false;
    if (this.publicUrl !== null && new URL(this.publicUrl).origin === origin) return true;
    // Some proxies add the default port, which browsers leave out.
    const { protocol, host: page } = new URL(origin);
    const requested = `${protocol}//${host}`;
    return HOST.test(host) && URL.canParse(requested) && new URL(requested).host === page;
  }

  /** Removes the path of the public URL from a request URL if the proxy has not done so. */
  localUrl(url: string): string {
    const path = this.#publicPath;
    if (this.#isAmbiguous || !url.startsWith(path)) return url;
    const rest = url.slice(path.length);
    if (rest === "" || rest.startsWith("?")) return `/${rest}`;
    return rest.startsWith("/") ? rest : url;
  }

  #isTrusted(address: string): boolean {
    return address !== "" && this.#trusted.includes(address);
  }

  #firstUntrusted(peer: string, hops: Hops): string {
    let caller = peer;
    for (const hop of hops.toReversed()) {
      // If a trusted proxy does not name the client, use the address of the proxy.
      if (hop === null) return caller;
      caller = hop;
      if (!this.#isTrusted(caller)) return caller;
    }
    return caller;
  }
}

/** Returns the remote address of a request's connection; empty if it has closed. */
function peerAddress({ socket }: IncomingMessage): string {
  return canonicalAddress(socket.remoteAddress ?? "") ?? "";
}

/** Addresses that a request was forwarded for, the nearest hop last; null for a hop without an address. */
type Hops = readonly (string | null)[];

/** Parses `X-Forwarded-For`. Pure. */
function parseXForwardedFor({ "x-forwarded-for": header }: IncomingHttpHeaders): Hops {
  return String(header ?? "")
    .split(",")
    .filter((hop) => hop.trim() !== "")
    .map(hopAddress);
}

/** Parses `Forwarded` (RFC 7239). Returns no hops if no element has `for`: some proxies write the header for `proto` alone. Pure. */
export function parseForwarded({ forwarded: header = "" }: IncomingHttpHeaders): Hops {
  const nodes = (header.match(FORWARDED_ELEMENTS) ?? [])
    .filter((element) => element.trim() !== "")
    .map((element) => {
      const matches = (element.match(FORWARDED_PARAMETERS) ?? []).map((parameter) => FOR_PARAMETER.exec(parameter.trim()));
      const match = matches.find((found) => found !== null);
      return match?.[1] ?? match?.[2];
    });
  return nodes.every((node) => node === undefined) ? [] : nodes.map((node) => hopAddress(node ?? ""));
}

/** Removes the port and the brackets of an IPv6 address. */
function hopAddress(node: string): string | null {
  const text = node.trim();
  const [, address = text] = /^\[(.+)\](?::\w+)?$/.exec(text) ?? /^([\d.]+):\w+$/.exec(text) ?? [];
  return canonicalAddress(address);
}
