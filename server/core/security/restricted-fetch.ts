import type { LookupAddress } from "node:dns";
import { lookup } from "node:dns/promises";
import http, { type ClientRequest, type IncomingMessage } from "node:http";
import https from "node:https";
import type { TcpSocketConnectOpts } from "node:net";
import { Readable } from "node:stream";
import { untilAborted } from "../../../packages/async/timeout.ts";
import { AddressRanges, canonicalAddress } from "../config/address-ranges.ts";
import { isPublicAddress } from "./public-address.ts";

/** Time for a request, from the look-up to the last byte of the response, in ms. */
export const REQUEST_MS = 5000;
/** Maximum size of a response body in bytes. */
export const MAX_RESPONSE_BYTES = 1_048_576;
/** Statuses of responses that have no body. */
const WITHOUT_BODY = [204, 205, 304];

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

/** Looks up the addresses of a host; returns an address as it is. */
export type Resolve = (host: string, options: { all: true }) => Promise<LookupAddress[]>;

/** Opens a request, whose body is still to be written. */
export type OpenRequest = (url: URL, options: https.RequestOptions) => Promise<ClientRequest>;

/**
 * Returns a function that opens requests to URLs that somebody of a tenant has named. It contacts a host only if all its addresses are public,
 * or in one of the private networks that the operator permits. It connects to the addresses that it has checked, because another look-up could
 * return others, and does not follow redirects.
 *
 * @param networks private addresses and ranges that are permitted
 * @throws HostNotPermittedError from the function
 */
export function restrictedRequest(networks: readonly string[], resolve: Resolve = lookup): OpenRequest {
  const addressesOf = permittedAddresses(networks, resolve);
  return async (url, options) => {
    const addresses = await addressesOf(url);
    const connection: https.RequestOptions & Pick<TcpSocketConnectOpts, "autoSelectFamily"> = {
      // Its own connection: one that is open may lead to an address that was not checked for this request.
      agent: false,
      // Lets Node.js ask for all addresses, whatever its flags are.
      autoSelectFamily: true,
      lookup: (_host, _options, callback) => callback(null, addresses),
    };
    return (url.protocol === "https:" ? https : http).request(url, { ...options, ...connection });
  };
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
      send(open, request, signal).then((message) => toResponse(message, maxBytes)),
      signal,
    );
  };
}

export type StreamingFetch = (url: string | URL, init?: RequestInit) => Promise<Response>;

/** Returns a `fetch` for responses that are streams. It limits neither time nor size, and does not follow redirects. */
export function streamingFetch(open: OpenRequest): StreamingFetch {
  return async (url, init) => {
    // The signal of a `Request` stops following the caller's once the request is garbage-collected.
    const signal = init?.signal ?? new AbortController().signal;
    signal.throwIfAborted();
    const message = await untilAborted(send(open, new Request(url, { ...init, signal: null }), signal), signal);
    const status = message.statusCode ?? 0;
    const hasBody = !WITHOUT_BODY.includes(status);
    if (!hasBody) message.resume();
    try {
      return new Response(hasBody ? (Readable.toWeb(message) as ReadableStream) : null, { status, headers: headersOf(message) });
    } catch (error) {
      message.destroy();
      throw error;
    }
  };
}

/**
 * Returns a function that looks up the addresses of a URL's host, and throws a `HostNotPermittedError` unless all of them may be contacted.
 *
 * @param networks see `restrictedFetch`
 */
export function permittedAddresses(
  networks: readonly string[],
  resolve: (host: string, options: { all: true }) => Promise<LookupAddress[]> = lookup,
): (url: URL) => Promise<LookupAddress[]> {
  const isPermitted = permittedIn(networks);
  return async (url) => {
    const addresses = await resolve(hostOf(url), { all: true }).catch(() => []);
    if (addresses.length === 0 || !addresses.every(({ address }) => isPermitted(canonicalAddress(address) ?? ""))) {
      throw new HostNotPermittedError(url.host, addresses.length > 0);
    }
    return addresses;
  };
}

/**
 * Returns a function that says whether the host of a URL may be contacted, as far as that is known without a look-up: names may be, except
 * `localhost`. It serves to reject a URL early, and does not replace `restrictedRequest`.
 *
 * @param networks see `restrictedFetch`
 */
export function permittedHost(networks: readonly string[]): (url: URL) => boolean {
  const isPermitted = permittedIn(networks);
  return (url) => {
    const host = hostOf(url);
    const address = /(^|\.)localhost\.?$/.test(host) ? "127.0.0.1" : canonicalAddress(host);
    return address === null || isPermitted(address);
  };
}

/** Returns a function that says whether a canonical address is public, or in one of the networks. */
function permittedIn(networks: readonly string[]): (address: string) => boolean {
  const permitted = new AddressRanges(networks);
  return (address) => isPublicAddress(address) || permitted.includes(address);
}

function hostOf(url: URL): string {
  return url.hostname.replace(/^\[|\]$/g, "");
}

async function send(open: OpenRequest, request: Request, signal: AbortSignal): Promise<IncomingMessage> {
  const body = Buffer.from(await request.arrayBuffer());
  // Some servers reject requests without a user agent.
  const headers = { "user-agent": "diminuendo", ...Object.fromEntries(request.headers), "accept-encoding": "identity" };
  const outgoing = await open(new URL(request.url), { method: request.method, headers, signal });
  return new Promise((resolve, reject) => {
    outgoing.on("response", resolve).on("error", reject).end(body);
  });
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

function headersOf({ headersDistinct }: IncomingMessage): [string, string][] {
  return Object.entries(headersDistinct).flatMap(([name, values = []]) => values.map((value): [string, string] => [name, value]));
}
