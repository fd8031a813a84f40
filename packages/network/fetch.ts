import type { ClientRequest, IncomingMessage } from "node:http";
import https, { type RequestOptions as NodeRequestOptions } from "node:https";
import { pipeline, Readable } from "node:stream";
import { untilAborted } from "../async/timeout.ts";
import { OperatorProxyError } from "./operator-proxy.ts";
import { Outgoing, type RequestOptions } from "./route.ts";
import { hasProxy } from "./variables.ts";

/** Statuses of responses that have no body. */
const WITHOUT_BODY = [204, 205, 304];
const PROXY_AUTHENTICATION_REQUIRED = 407;
/** Time in ms after which an unused connection is closed, before its server does so during a request. */
const IDLE_MS = 4000;

/** Opens a request, whose body is still to be written. */
export type OpenRequest = (url: URL, options: NodeRequestOptions) => Promise<ClientRequest>;
export type StreamingFetch = (url: string | URL, init?: RequestInit) => Promise<Response>;

/** `fetch` for a URL that the operator has named. It obeys the proxy variables. Do not rely on it to follow redirects. */
export const outgoingFetch: typeof fetch = fetchBy(new Outgoing([process.env], IDLE_MS));

const forOwn = new Outgoing([process.env], IDLE_MS);
/** Like `outgoingFetch`, but never calls the global `fetch`, so that it can be part of a replacement for it. It follows no redirects. */
export const ownOutgoingFetch: StreamingFetch = streamingFetch(async (url, options) => forOwn.request(url, options as RequestOptions));

/** `fetch` for our own processes and the members of a cluster. It uses no proxy, even with `NODE_USE_ENV_PROXY`. */
export const directFetch: typeof fetch = fetchBy(new Outgoing([], IDLE_MS));

/** Like `directFetch`, but only for HTTPS with the authorities that `ca` returns, if it is given. */
export function directFetchTrusting(ca: (() => string) | undefined): StreamingFetch {
  if (ca === undefined) return directFetch;
  const agent = new https.Agent({ keepAlive: true, timeout: IDLE_MS });
  return streamingFetch(async (url, options) => https.request(url, { ...options, agent, ca: ca(), rejectUnauthorized: true }));
}

function fetchBy(outgoing: Outgoing): typeof fetch {
  const send = streamingFetch(async (url, options) => outgoing.request(url, options as RequestOptions));
  return (input, init) => {
    // The CLI replaces the global function only if there is a proxy.
    if (!hasProxy(process.env)) return fetch(input, init);
    const { url, method, headers, body, signal } = input instanceof Request ? input : { url: String(input) };
    const whole = { method, headers, body, signal, duplex: "half", ...init } as RequestInit;
    return send(url, whole).catch((cause: unknown) => {
      // Callers recognize a failed connection by this error.
      throw whole.signal?.aborted ? cause : new TypeError("fetch failed", { cause });
    });
  };
}

/** Returns a `fetch` for responses that are streams. It limits neither time nor size, and does not follow redirects. */
export function streamingFetch(open: OpenRequest): StreamingFetch {
  return async (url, init) => {
    // The signal of a `Request` stops following the caller's once the request is garbage-collected.
    const signal = init?.signal ?? new AbortController().signal;
    signal.throwIfAborted();
    const request = new Request(url, { ...init, signal: null });
    if (init?.body instanceof Blob) request.headers.set("content-length", `${init.body.size}`);
    const isLong = init?.body instanceof Blob || init?.body instanceof ReadableStream;
    const message = await untilAborted(sendRequest(open, request, signal, isLong), signal);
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

/** Sends a request, and returns the first part of its response. @param isLong whether the body is sent while it is read */
export async function sendRequest(open: OpenRequest, request: Request, signal: AbortSignal, isLong = false): Promise<IncomingMessage> {
  const body = isLong && request.body !== null ? request.body : Buffer.from(await request.arrayBuffer());
  // Some servers reject requests without a user agent.
  const headers = { "user-agent": "diminuendo", ...Object.fromEntries(request.headers), "accept-encoding": "identity" };
  const outgoing = await open(new URL(request.url), { method: request.method, headers, signal });
  const message = await new Promise<IncomingMessage>((resolve, reject) => {
    outgoing.on("response", resolve).on("error", reject);
    if (Buffer.isBuffer(body)) outgoing.end(body);
    else pipeline(body, outgoing, (error) => error && reject(error));
  });
  if (message.statusCode !== PROXY_AUTHENTICATION_REQUIRED) return message;
  message.destroy();
  throw new OperatorProxyError("The operator's proxy rejects the credentials (HTTP 407).");
}

export function headersOf({ headersDistinct }: IncomingMessage): [string, string][] {
  return Object.entries(headersDistinct).flatMap(([name, values = []]) => values.map((value): [string, string] => [name, value]));
}
