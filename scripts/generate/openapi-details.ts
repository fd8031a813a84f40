import { STATUS_CODES } from "node:http";
import type { ErrorCodeModel, JsonSchema, OperationModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { resolved } from "../../spec/protocol/src/emit/discriminator.ts";
import { permissionsSentence } from "./emit/needed-permissions.ts";
import { exampleRequestOf } from "./example-requests.ts";
import { type Examples, typeName } from "./examples.ts";
import type { OpenApi, OpenApiContent, OpenApiOperation, OpenApiResponse } from "./openapi.ts";
import { firstSentence } from "./reference/markdown.ts";
import { operationError } from "./spec-error.ts";

/** Examples of types for an OpenAPI document. */
export interface ExampleSource {
  /** Example to show, by type. It has all fields, unless it is a request. */
  full: Examples;
  /** Example with the required fields only, by type. */
  minimal: Examples;
}

/** Servers can reject oversized headers before they process a request (RFC 6585, section 5). */
const HEADERS_TOO_LARGE = 431;

/** Adds parts that the official emitter omits: summaries, permissions, examples, and the types of streamed bodies. */
export function withDetails(openapi: OpenApi, protocol: ProtocolModel, examples: ExampleSource): OpenApi {
  for (const operation of protocol.operations) {
    const found = openapi.paths[operation.path]?.[operation.method.toLowerCase()];
    if (found === undefined)
      throw operationError(operation, `is missing in the OpenAPI document, as ${operation.method} ${operation.path}.`);
    found.summary ??= operationSummary(operation);
    if (operation.permission !== null) found.description = `${operation.doc}\n\n${permissionsSentence(operation)}`;
    if (operation.forOperators) found.description = `${operation.doc}\n\nOnly for operators.`;
    Object.assign(found, accessExtensions(operation));
    // Without authentication, the official emitter writes a list with one empty option. Tools handle an empty list better.
    if (!operation.authenticated) found.security = [];
    for (const parameter of found.parameters ?? []) {
      // A list repeats its parameter. TypeSpec's default is to join the items with commas, which they then cannot contain.
      const shared = openapi.components.parameters?.[typeName(parameter)] ?? parameter;
      if (resolved(protocol, operation.parameters.find(({ wireName }) => wireName === shared.name)?.schema ?? {}).items)
        shared.explode = true;
    }
    if (operation.longRunning) found["x-long-running"] = operation.longRunning;
    exemplifyParameters(found, operation, protocol, examples.full);
    exemplifyBody(found, operation, examples.full);
    for (const [status, response] of Object.entries(found.responses)) describe(status, response, operation, protocol, examples.full);
    // Every operation needs a documented 4xx response.
    if (!Object.keys(found.responses).some((status) => status.startsWith("4"))) {
      found.responses[HEADERS_TOO_LARGE] = { description: STATUS_CODES[HEADERS_TOO_LARGE] ?? "" };
    }
  }
  openapi.components = { ...openapi.components, examples: errorExamples(protocol, examples.minimal) };
  return openapi;
}

/** Returns the conditions for a caller as data. Scopes in `security` cannot hold them, because OpenAPI 3.0 has those only for OAuth. */
function accessExtensions({ access, permission, furtherPermissions = [], forOperators, stepUp }: OperationModel): object {
  if (access !== null) return { "x-access": access };
  return {
    "x-permissions": permission === null ? [] : [permission, ...furtherPermissions],
    ...(forOperators && { "x-for-operators": true }),
    ...(stepUp && { "x-step-up": true }),
  };
}

/** Returns an example of each error that operations can fail with, by code. */
function errorExamples({ operations, errorCodes }: ProtocolModel, minimal: Examples): Record<string, { value: object }> {
  const codes = new Set(operations.flatMap(({ errors }) => errors));
  const example = operations.map(({ error }) => minimal.get(typeName(error))).find((found) => found !== undefined) as object;
  return Object.fromEntries(
    errorCodes.filter(({ name }) => codes.has(name)).map((code) => [code.name, { value: errorExample(example, code) }]),
  );
}

/** Returns the first sentence of an operation's description, which is its title unless it has `@summary`. */
function operationSummary({ doc }: OperationModel): string {
  return firstSentence(doc).replaceAll("`", "").replace(/\.$/, "");
}

/** Returns an example of an error. @param minimal smallest example of the error type */
export function errorExample(minimal: object, code: ErrorCodeModel): object {
  if ("error" in minimal) return { ...minimal, error: errorExample(minimal.error as object, code) };
  return {
    ...minimal,
    ...("status" in minimal ? { title: STATUS_CODES[code.status], status: code.status } : {}),
    code: code.name,
    ["detail" in minimal ? "detail" : "message"]: firstSentence(code.doc),
  };
}

function exemplifyParameters(
  { parameters = [] }: OpenApiOperation,
  operation: OperationModel,
  protocol: ProtocolModel,
  full: Examples,
): void {
  for (const { wireName, value } of exampleRequestOf(operation, protocol, full).parameters) {
    const parameter = parameters.find(({ name }) => name?.toLowerCase() === wireName.toLowerCase());
    if (parameter !== undefined) parameter.example = value;
  }
}

function exemplifyBody({ requestBody }: OpenApiOperation, { body }: OperationModel, full: Examples): void {
  const value = full.get(typeName(body));
  for (const content of Object.values(requestBody?.content ?? {})) if (value !== undefined) content.example = value;
}

function describe(status: string, response: OpenApiResponse, operation: OperationModel, protocol: ProtocolModel, full: Examples): void {
  const answer = operation.responses.find((candidate) => String(candidate.status) === status);
  for (const [mediaType, content] of Object.entries(response.content ?? {})) {
    if (answer === undefined) {
      const codes = protocol.errorCodes.filter(({ name, status: own }) => operation.errors.includes(name) && String(own) === status);
      if (codes.length > 0)
        content.examples = Object.fromEntries(codes.map(({ name }) => [name, { $ref: `#/components/examples/${name}` }]));
      continue;
    }
    const schema = answer.content[mediaType] ?? null;
    if (schema === null) describeStream(mediaType, content, operation.method === "GET");
    else if (full.has(typeName(schema))) content.example = full.get(typeName(schema));
  }
}

/**
 * Describes text as a string, and omits the schema of other bytes. For server-sent events, generators expect the schema of one event. JSON
 * Lines have that of a line in the extension for `itemSchema` of OpenAPI 3.2, because generators would parse the body as a single value.
 */
function describeStream(mediaType: string, content: OpenApiContent, isEndless: boolean): void {
  if ((content.schema as JsonSchema | undefined)?.$ref !== undefined) {
    if (mediaType === "text/event-stream") {
      // Validating proxies read a stream that ends as one string.
      if (!isEndless) content.schema = { anyOf: [content.schema, { type: "string" }] };
      return;
    }
    content["x-oai-itemSchema"] = content.schema;
  }
  if (mediaType.startsWith("text/") || mediaType === "application/x-ndjson") content.schema = { type: "string" };
  else delete content.schema;
}
