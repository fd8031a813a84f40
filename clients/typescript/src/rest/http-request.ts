import type { RestFiles, Route } from "./rest-caller.ts";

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

/** Builds a request from an endpoint's parameters. Those that are undefined or null are omitted. */
export function httpRequest(base: string, route: Route, input: object): HttpRequest {
  const { method, path, query = [], headers = {}, takesFiles, takesBytes } = route;
  const { body, ...parameters } = input as { readonly body?: unknown } & Readonly<Record<string, unknown>>;
  const pathname = path.replace(/\{(\w+)\}/g, (_, name: string) => segment(name, parameters[name]));
  const search = new URLSearchParams();
  for (const name of query) if (isGiven(parameters[name])) search.set(name, parameterText(name, parameters[name]));
  const sent: Record<string, string> = {};
  for (const [name, wireName] of Object.entries(headers)) if (isGiven(parameters[name])) sent[wireName] = String(parameters[name]);
  const url = `${base}${pathname}${search.size === 0 ? "" : `?${search}`}`;
  if (body === undefined) return { url, method, headers: sent };
  // The platform sets the content type of a form, which contains the boundary of its parts.
  if (takesFiles) return { url, method, headers: sent, body: formOf(body as RestFiles) };
  if (takesBytes) return { url, method, headers: { ...sent, "content-type": takesBytes }, body: body as Blob };
  rejectFunctions((body as { readonly outputSchema?: unknown } | null)?.outputSchema);
  return { url, method, headers: { ...sent, "content-type": "application/json" }, body: JSON.stringify(body) };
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
  const text = String(value);
  if (/\p{Surrogate}/u.test(text)) throw new TypeError(`${name} is not valid Unicode.`);
  return text;
}

/** Encodes a path segment. Rejects `.` and `..`, which URLs resolve as other paths. */
function segment(name: string, value: unknown): string {
  const text = parameterText(name, value ?? "");
  if (text === "" || text === "." || text === "..") throw new TypeError(`${name} cannot be ${JSON.stringify(text)}.`);
  return encodeURIComponent(text);
}
