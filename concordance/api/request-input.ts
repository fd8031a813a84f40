import type { IncomingHttpHeaders, IncomingMessage } from "node:http";
import { parse } from "node:querystring";
import { LIMITS } from "../../generated/concordance/limits.ts";
import type { RouteRow } from "../../generated/concordance/routes.ts";
import type { Validator } from "../../generated/runtime/validation.ts";
import { validateExact } from "../../packages/json/exact-json.ts";
import { ConcordanceError } from "../errors.ts";
import { parseJson } from "../wire/json.ts";
import { invalidRequest, validationError } from "./validation-errors.ts";

const JSON_CONTENT_TYPE = /^\s*application\/json\s*(;|$)/i;

/** Parts of a request that contain parameters. */
export interface RequestParts {
  /** Decoded path parameters. Validation may change them. */
  readonly path: Record<string, unknown>;
  /** Query without the question mark. */
  readonly query: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: unknown;
}

/**
 * Validates the parameters and the body, applies defaults, and returns them under the names used by the handler.
 *
 * @throws ConcordanceError INVALID_REQUEST, TOO_LARGE
 */
export function readInput(row: RouteRow, { path, query, headers, body }: RequestParts): Record<string, unknown> {
  const { validators, parameters } = row;
  // Validators modify their input (defaults, conversion to numbers), so each gets its own object.
  const places = {
    path,
    query: readQuery(query),
    header: headersOf(row, headers),
  };
  checkAgainstSchema(validators.path, places.path, "/path");
  checkAgainstSchema(validators.query, places.query, "/query");
  checkAgainstSchema(validators.header, places.header, "/headers");
  const input: Record<string, unknown> = {};
  for (const { name, wireName, in: place } of parameters) {
    const value = places[place][wireName];
    if (value !== undefined) input[name] = value;
  }
  if (validators.body !== undefined) {
    checkAgainstSchema(validators.body, body, "/body");
    input["body"] = body;
  }
  return input;
}

/** Returns the headers that are parameters. */
function headersOf({ parameters }: RouteRow, headers: IncomingHttpHeaders): Record<string, unknown> {
  const given: Record<string, unknown> = {};
  for (const { wireName, in: place } of parameters) {
    if (place === "header" && headers[wireName] !== undefined) given[wireName] = headers[wireName];
  }
  return given;
}

/** A percent sign that begins no escape stands for itself, as browsers send it. */
const LITERAL_PERCENT = /%(?![0-9a-f]{2})/gi;

/** @throws ConcordanceError INVALID_REQUEST if the escapes are not UTF-8 */
function readQuery(query: string): Record<string, unknown> {
  if (query === "") return {};
  const escaped = query.replace(LITERAL_PERCENT, "%25");
  try {
    decodeURIComponent(escaped);
  } catch {
    throw invalidRequest([{ path: "/query", message: "must be percent-encoded UTF-8" }]);
  }
  return { ...parse(escaped) };
}

function checkAgainstSchema(validate: Validator | undefined, value: unknown, place: string): void {
  if (validate !== undefined && !validateExact(validate, value)) throw validationError(validate.errors, place);
}

/**
 * Returns whether a request has a JSON body to read. Many clients send a content type with every request, so it has no meaning
 * without a body, unless a body is required.
 *
 * @throws ConcordanceError INVALID_REQUEST if the body has another type
 */
export function hasJsonBody({ method, headers }: IncomingMessage, isRequired: boolean): boolean {
  if (method === "GET" || method === "HEAD") return false;
  const type = headers["content-type"];
  const isEmpty = headers["transfer-encoding"] === undefined && Number(headers["content-length"] ?? 0) === 0;
  if (isEmpty && (type === undefined || !isRequired)) return false;
  if (type !== undefined && JSON_CONTENT_TYPE.test(type)) return true;
  throw new ConcordanceError("INVALID_REQUEST", "Send the body as application/json.", {
    details: [{ path: "/headers/content-type", message: "must be application/json" }],
  });
}

/** Returns undefined if there is no body: an empty one in chunks is recognized only here. @throws ConcordanceError INVALID_JSON */
export function parseBody(bytes: Buffer, isRequired: boolean): unknown {
  return bytes.length === 0 && !isRequired ? undefined : parseJson(bytes);
}

/** Receives the body. @throws ConcordanceError TOO_LARGE; the error of the request if the client has disconnected */
export function receiveBody(request: IncomingMessage): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const tooLarge = () => new ConcordanceError("TOO_LARGE", `Body exceeds the maximum size of ${LIMITS.frameBytes} bytes.`);
    if (Number(request.headers["content-length"] ?? 0) > LIMITS.frameBytes) return reject(tooLarge());
    const chunks: Buffer[] = [];
    let length = 0;
    request.on("data", (chunk: Buffer) => {
      length += chunk.length;
      if (length <= LIMITS.frameBytes) chunks.push(chunk);
      else reject(tooLarge());
    });
    request.on("end", () => resolve(chunks.length === 1 ? (chunks[0] as Buffer) : Buffer.concat(chunks)));
    request.on("error", reject);
  });
}
