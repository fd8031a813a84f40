import { eventJson } from "../generated/event-json.ts";
import { discard, foreignResponse } from "../shared/foreign-response.ts";
import type { RestFiles, Route } from "./rest-caller.ts";

const MAX_REDIRECTS = 5;
/** Statuses of redirects that keep the method and the body. After the others, a request continues as a GET. */
const METHOD_PRESERVING_STATUSES: readonly number[] = [307, 308];
const REDIRECT_STATUSES: readonly number[] = [301, 302, 303, ...METHOD_PRESERVING_STATUSES];

/** Arguments for `fetch`. */
export interface HttpRequest {
  readonly url: string;
  readonly method: string;
  readonly headers: Record<string, string>;
  readonly body?: string | FormData | Blob;
}

/**
 * Returns the base URL of the gateway's REST API. `address` may be relative to the page.
 *
 * @throws TypeError if `address` is not a valid gateway URL
 */
export function httpUrl(address: string): string {
  const url = new URL(address, globalThis.location?.href);
  if (!/^https?:$/.test(url.protocol)) throw new TypeError(`Invalid gateway URL: ${address}. Use http or https.`);
  return `${url.origin}${url.pathname.replace(/\/+$/, "")}`;
}

/** Builds a request from an endpoint's parameters. Those that are undefined or null are omitted, and a list repeats its parameter. */
export function httpRequest(base: string, route: Route, input: object): HttpRequest {
  const { method, path, query = [], headers = {}, takesFiles, takesBytes } = route;
  const { body, ...parameters } = input as { readonly body?: unknown } & Readonly<Record<string, unknown>>;
  rejectOtherSpellings(Object.keys(parameters), [...query, ...Object.keys(headers)]);
  const pathname = path.replace(/\{(\w+)\}/g, (_, name: string) => segment(name, parameters[name]));
  const search = new URLSearchParams();
  for (const name of query) {
    for (const value of [parameters[name]].flat().filter(isGiven)) search.append(name, parameterText(name, value));
  }
  const sent: Record<string, string> = {};
  for (const [name, wireName] of Object.entries(headers)) if (isGiven(parameters[name])) sent[wireName] = String(parameters[name]);
  const url = `${base}${pathname}${search.size === 0 ? "" : `?${search}`}`;
  if (body === undefined) return { url, method, headers: sent };
  // The platform sets the content type of a form, which contains the boundary of its parts.
  if (takesFiles) return { url, method, headers: sent, body: formOf(body as RestFiles) };
  if (takesBytes) return { url, method, headers: { ...sent, "content-type": takesBytes }, body: body as Blob };
  rejectFunctions((body as { readonly outputSchema?: unknown } | null)?.outputSchema);
  // JSON has null for an invalid date, which would remove an expiry.
  for (const [name, value] of Object.entries(body ?? {})) if (value instanceof Date) timeText(name, value);
  // The gateway checks the size of a room's event, but cannot notice what JSON has lost.
  const event = path.endsWith("/events") && eventJson(body, "The event", Number.POSITIVE_INFINITY, TypeError);
  return { url, method, headers: { ...sent, "content-type": "application/json" }, body: event || JSON.stringify(body) };
}

/** Returns the size of a request body: characters of JSON, or bytes of files. */
export function sizeOf({ body }: Pick<HttpRequest, "body">): number {
  if (body === undefined || typeof body === "string") return body?.length ?? 0;
  if (body instanceof Blob) return body.size;
  let size = 0;
  for (const value of body.values()) size += typeof value === "string" ? value.length : value.size;
  return size;
}

/** JSON omits functions, so the gateway cannot reject the schemas of libraries that are functions or classes. @throws TypeError */
function rejectFunctions(outputSchema: unknown): void {
  JSON.stringify(outputSchema, function (this: Readonly<Record<string, unknown>>, name, value: unknown) {
    if (typeof this[name] !== "function") return value;
    throw new TypeError("outputSchema contains a function. Convert it to JSON Schema, for example with z.toJSONSchema.");
  });
}

/**
 * Rejects a parameter such as `if_match`, which is not sent, so that the gateway cannot reject it. Other names pass, because TypeScript
 * lets an object have more properties than its type.
 *
 * @throws TypeError
 */
function rejectOtherSpellings(given: readonly string[], known: readonly string[]): void {
  const plain = (name: string) => name.replace(/[_-]/g, "").toLowerCase();
  for (const name of given) {
    const meant = known.includes(name) ? undefined : known.find((one) => plain(one) === plain(name));
    if (meant !== undefined) throw new TypeError(`${name} is not a known parameter. Use ${meant}.`);
  }
}

function isGiven(value: unknown): boolean {
  return value !== undefined && value !== null;
}

function formOf(files: RestFiles): FormData {
  if (files instanceof FormData) return files;
  const form = new FormData();
  for (const file of files instanceof Blob ? [files] : files) form.append("file", file);
  return form;
}

/** @throws TypeError if a URL cannot contain the value unchanged */
function parameterText(name: string, value: unknown): string {
  const text = value instanceof Date ? timeText(name, value) : String(value);
  if (/\p{Surrogate}/u.test(text)) throw new TypeError(`${name} is not valid Unicode.`);
  return text;
}

/** @throws TypeError for an invalid date */
function timeText(name: string, time: Date): string {
  if (Number.isNaN(time.getTime())) throw new TypeError(`${name} is an invalid Date.`);
  return time.toISOString();
}

/** Encodes a path segment. Rejects `.` and `..`, which URLs resolve as other paths. */
function segment(name: string, value: unknown): string {
  const text = parameterText(name, value ?? "");
  if (text === "" || text === "." || text === "..") throw new TypeError(`${name} cannot be ${JSON.stringify(text)}.`);
  return encodeURIComponent(text);
}

/** A request to an endpoint of the gateway. */
interface EndpointRequest {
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
    if (target === null || redirects === MAX_REDIRECTS || !mayFollow(request, status, target)) throw foreignResponse(response, url);
    url = target.href;
  }
}

function mayFollow({ base, url, init, hasCredentials }: EndpointRequest, status: number, target: URL): boolean {
  const { origin, pathname, search } = new URL(url);
  const endpoint = pathname.slice(new URL(base).pathname.replace(/\/$/, "").length);
  const isSameRequest = (init.method === "GET" || METHOD_PRESERVING_STATUSES.includes(status)) && target.pathname.endsWith(endpoint);
  return isSameRequest && target.search === search && (target.origin === origin || !hasCredentials);
}
