import type { IncomingHttpHeaders } from "node:http";
import { parse } from "node:querystring";
import type { RouteRow } from "../../generated/concordance/routes.ts";
import type { Validator } from "../../generated/runtime/validation.ts";
import { invalidRequest, validationError } from "./validation-errors.ts";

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
  if (validate !== undefined && !validate(value)) throw validationError(validate.errors, place);
}
