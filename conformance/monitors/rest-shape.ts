import type { JsonSchema, OperationModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { Schemas } from "../spec/schemas.ts";
import { isObject } from "../trace/match.ts";
import type { HttpResponse } from "../wire/peer.ts";
import type { Violation } from "./monitor.ts";
import { exposesInternals } from "./monitor.ts";

/** Rules to report for invalid HTTP responses. */
export interface RestRules {
  shape: string;
  error: string;
  /** Media type of error responses. */
  errorMedia: string;
}

/** Lowest HTTP status that is an error. */
const FIRST_ERROR = 400;
/** Media type of a documented response that can have any. */
const ANY_MEDIA = "*/*";

/** Finds the endpoint of the spec that matches a request. */
export function findOperation({ operations }: ProtocolModel, method: string, path: string): OperationModel | undefined {
  const segments = (path.split("?")[0] ?? "").split("/");
  const fitting = operations.filter((operation) => {
    if (operation.method !== method) return false;
    const parts = operation.path.split("/");
    return (
      parts.length === segments.length &&
      parts.every((part, index) => (part.startsWith("{") ? segments[index] !== "" : part === segments[index]))
    );
  });
  // Prefer the path with the fewest parameters.
  return fitting.toSorted((a, b) => parametersIn(a) - parametersIn(b))[0];
}

/** Checks a response against the spec of its endpoint. */
export function restViolations(
  protocol: ProtocolModel,
  schemas: Schemas,
  rules: RestRules,
  request: { method: string; path: string },
  answer: HttpResponse,
): Violation[] {
  const operation = findOperation(protocol, request.method, request.path);
  if (operation === undefined) return [];
  const { status, body, headers } = answer;
  const endpoint = `${request.method} ${operation.path}`;
  const documented = operation.responses.find((one) => one.status === status);
  const media = (headers["content-type"] ?? "").split(";")[0] ?? "";
  if (documented !== undefined) {
    const types = Object.keys(documented.content);
    if (types.length > 0 && !types.includes(media) && !types.includes(ANY_MEDIA)) {
      return [{ rule: rules.shape, what: `The answer to ${endpoint} has the wrong media type.`, expected: types, received: media }];
    }
    const schema = documented.content[media];
    return schema ? shape(schemas, rules.shape, `${endpoint} ${status}`, schema, body) : [];
  }
  // An endpoint may report an error by a redirect.
  const isError = status >= FIRST_ERROR || protocol.errorCodes.some((code) => code.status === status);
  if (!isError || operation.error === null) {
    return [{ rule: rules.shape, what: `Status ${status} is not documented for ${endpoint}.`, received: status }];
  }
  if (media !== rules.errorMedia) {
    return [{ rule: rules.error, what: `The error of ${endpoint} has the wrong media type.`, expected: rules.errorMedia, received: media }];
  }
  return [
    ...shape(schemas, rules.error, `${endpoint} error`, operation.error, body),
    ...errorCode(protocol, rules, status, body),
    ...words(rules, endpoint, body),
  ];
}

function shape(schemas: Schemas, rule: string, what: string, schema: JsonSchema, body: unknown): Violation[] {
  return schemas.errorsOfSchema(schema, body).map(({ path, message, received }) => ({
    rule,
    what: `${path || "the body"} of the answer to ${what} ${message}.`,
    received,
  }));
}

/** Checks that the texts of an error do not expose server internals. */
function words(rules: RestRules, endpoint: string, body: unknown): Violation[] {
  const { title, detail, message } = errorIn(body);
  return [title, detail, message].flatMap((text) =>
    typeof text === "string" && exposesInternals(text)
      ? [{ rule: rules.error, what: `The error of ${endpoint} exposes server internals.`, received: text }]
      : [],
  );
}

/** Errors of the gateway are the body itself; those of Concordance are in its field `error`. */
function errorIn(body: unknown): Readonly<Record<string, unknown>> {
  if (!isObject(body)) return {};
  return isObject(body["error"]) ? body["error"] : body;
}

function errorCode({ errorCodes }: ProtocolModel, rules: RestRules, status: number, body: unknown): Violation[] {
  const { code: name } = errorIn(body);
  const known = errorCodes.find((one) => one.name === name);
  if (known === undefined) return [{ rule: rules.error, what: "The error code is not in the spec.", received: name }];
  if (known.status === status) return [];
  return [{ rule: rules.error, what: `${known.name} was sent with the wrong status.`, expected: known.status, received: status }];
}

function parametersIn({ path }: OperationModel): number {
  return path.split("{").length;
}
