import { lookup } from "node:dns/promises";
import type { IncomingMessage } from "node:http";
import { untilAborted } from "../../../packages/async/timeout.ts";
import { AddressRanges, canonicalAddress } from "../../../packages/network/address-ranges.ts";
import { endpointOf } from "../../../packages/network/endpoint.ts";
import { headersOf, type OpenRequest, sendRequest } from "../../../packages/network/fetch.ts";
import { operatorProxyFor } from "../../../packages/network/operator-proxy.ts";
import { isLoopbackHost, isPublicAddress } from "../../../packages/network/public-address.ts";
import { type RequestOptions, type Route, requestBy, schemeOf } from "../../../packages/network/route.ts";
import type { Variables } from "../../../packages/network/variables.ts";
import { isPrivateName, proxiedLookup, type Resolve } from "./proxied-lookup.ts";

/** Time for a request, from the look-up to the last byte of the response, in ms. */
export const REQUEST_MS = 5000;
/** Maximum size of a response body in bytes. */
export const MAX_RESPONSE_BYTES = 1_048_576;

/** Error message for a field with a URL outside of the networks that webhooks may reach. */
export const NOT_PERMITTED = "must not be in a private network, unless the operator permits it by WEBHOOK_ALLOW";

/** Limits of a request, by default `REQUEST_MS` and `MAX_RESPONSE_BYTES`. */
export interface RequestBounds {
  readonly timeoutMs?: number;
  readonly maxBytes?: number;
}

/** The host of a URL is unknown, or has an address that must not be contacted. */
export class HostNotPermittedError extends Error {
  override readonly name = "HostNotPermittedError";
  /** Whether the host is known. The message leaves this open, so that it does not reveal the names of a private network. */
  readonly isPrivate: boolean;

  constructor(host: string, isPrivate: boolean) {
    super(`${host} is unknown or in a private network.`);
    this.isPrivate = isPrivate;
  }
}

/**
 * Returns a function that opens requests to URLs that somebody of a tenant has named, by the way that `permittedRoute` finds. Each has its own
 * connection, because one that is open may lead to an address that was not checked for this request. It does not follow redirects.
 *
 * @param networks private addresses and ranges that are permitted
 * @throws HostNotPermittedError, OperatorProxyError from the function
 */
export function restrictedRequest(networks: readonly string[], resolve?: Resolve): OpenRequest {
  const routeTo = permittedRoute(networks, resolve);
  return async (url, options) => requestBy(await routeTo(url), url, options as RequestOptions);
}

/**
 * Returns a `fetch` with the restrictions of `restrictedRequest`.
 *
 * @param bounds limits of each request
 */
export function restrictedFetch(
  networks: readonly string[],
  resolve?: Resolve,
  { timeoutMs = REQUEST_MS, maxBytes = MAX_RESPONSE_BYTES }: RequestBounds = {},
): typeof fetch {
  const open = restrictedRequest(networks, resolve);
  return async (input, init) => {
    const request = new Request(input, init);
    const signal = AbortSignal.any([request.signal, AbortSignal.timeout(timeoutMs)]);
    signal.throwIfAborted();
    // A look-up cannot be cancelled.
    return untilAborted(
      sendRequest(open, request, signal).then((message) => toResponse(message, maxBytes)),
      signal,
    );
  };
}

/**
 * Returns a function that finds the way to a URL's host. It throws a `HostNotPermittedError` unless all its addresses are public, or in one of
 * the networks. A direct connection uses these addresses, because another look-up could return others. A name that is unknown here is left to
 * the operator's proxy, if it can be on the internet.
 *
 * @param networks see `restrictedRequest`
 * @param sources see `proxyVariable`
 */
export function permittedRoute(
  networks: readonly string[],
  resolve: Resolve = lookup,
  sources: readonly Variables[] = [process.env],
): (url: URL) => Promise<Route> {
  const isPermitted = permittedIn(networks);
  return async (url) => {
    const endpoint = endpointOf(url);
    if (endpoint === null) throw new HostNotPermittedError(url.host, false);
    const proxy = operatorProxyFor(sources, schemeOf(url), endpoint);
    const host = urlHost(url);
    const found = await (proxy === null ? resolve(host, { all: true }).catch(() => []) : proxiedLookup(resolve, host));
    const addresses = found.map(({ address }) => canonicalAddress(address) ?? "");
    const isLeftToProxy = proxy !== null && canonicalAddress(endpoint.host) === null && !isPrivateName(endpoint.host);
    if (found.length === 0 ? !isLeftToProxy : !addresses.every(isPermitted)) throw new HostNotPermittedError(url.host, found.length > 0);
    // The proxy's loopback is not the one that was permitted.
    return { endpoint, proxy: addresses.some(isLoopbackHost) ? null : proxy, addresses };
  };
}

/**
 * Returns a function that checks whether a URL's host may be contacted, as far as that is known without a look-up: names may be, except
 * `localhost`. It serves to reject a URL early, and does not replace `restrictedRequest`.
 *
 * @param networks see `restrictedFetch`
 */
export function permittedHost(networks: readonly string[]): (url: URL) => boolean {
  const isPermitted = permittedIn(networks);
  return (url) => {
    const host = urlHost(url);
    const address = /(^|\.)localhost\.?$/.test(host) ? "127.0.0.1" : canonicalAddress(host);
    return address === null || isPermitted(address);
  };
}

/** Returns a function that checks whether a canonical address is public, or in one of the networks. */
function permittedIn(networks: readonly string[]): (address: string) => boolean {
  const permitted = new AddressRanges(networks);
  return (address) => isPublicAddress(address) || permitted.includes(address);
}

function urlHost(url: URL): string {
  return url.hostname.replace(/^\[|\]$/g, "");
}

async function toResponse(message: IncomingMessage, maxBytes: number): Promise<Response> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of message as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > maxBytes) throw new Error(`The response exceeds the maximum size of ${maxBytes} bytes.`);
    chunks.push(chunk);
  }
  return new Response(size === 0 ? null : Buffer.concat(chunks), { status: message.statusCode ?? 0, headers: headersOf(message) });
}
