import { STATUS_CODES } from "node:http";
import { isDeepStrictEqual } from "node:util";
import type { OperationModel, ProtocolModel, WorkStates } from "@diminuendo/typespec-protocol/model";
import type { SecurityScheme } from "../../spec/protocol/src/emit/asyncapi.ts";
import { discriminated } from "../../spec/protocol/src/emit/discriminator.ts";
import type { DocumentHead } from "../../spec/protocol/src/emit/document.ts";
import { reachableDefinitions } from "./client-parts.ts";
import type { Examples } from "./examples.ts";
import { operationError, SpecError } from "./spec-error.ts";

const COMPONENTS = "#/components/schemas/";

/** The parts of an OpenAPI document used here. */
export interface OpenApi extends DocumentHead {
  components: {
    securitySchemes: Record<string, SecurityScheme>;
    examples?: Record<string, { value: unknown }>;
    responses?: Record<string, OpenApiResponse>;
    parameters?: Record<string, { name: string; explode?: boolean }>;
  };
  paths: Record<string, Record<string, OpenApiOperation>>;
  tags?: { name: string; description?: string; "x-task"?: string }[];
  "x-tagGroups"?: { name: string; tags: string[] }[];
  webhooks?: OpenApi["paths"];
  "x-webhooks"?: OpenApi["paths"];
}

export interface OpenApiOperation {
  operationId?: string;
  tags?: string[];
  summary?: string;
  description?: string;
  "x-codeSamples"?: readonly { lang: string; label: string; source: string }[];
  "x-essential"?: boolean;
  "x-badges"?: { name: string }[];
  "x-permissions"?: string[];
  "x-long-running"?: WorkStates;
  security?: Record<string, string[]>[];
  parameters?: { $ref?: string; name?: string; description?: string; example?: unknown; explode?: boolean }[];
  requestBody?: { content: Record<string, OpenApiContent> };
  responses: Record<string, OpenApiResponse>;
}

export interface OpenApiResponse {
  /** Refers to a shared response, in place of all other fields. */
  $ref?: string;
  description?: string;
  headers?: Record<string, object>;
  content?: Record<string, OpenApiContent>;
}

export interface OpenApiContent {
  schema?: unknown;
  "x-oai-itemSchema"?: unknown;
  example?: unknown;
  examples?: Record<string, { $ref: string }>;
}

const RESPONSES = "#/components/responses/";
/** Headers of a redirect. */
const LOCATION = { location: { description: "Address to repeat the request at.", required: true, schema: { type: "string" } } };

/**
 * Adds the errors of each operation by status. The official emitter writes one response for all errors, which remains for errors
 * from other sources, such as proxies.
 */
export function withErrorResponses(openapi: OpenApi, protocol: ProtocolModel): OpenApi {
  for (const operation of protocol.operations) {
    const found = openapi.paths[operation.path]?.[operation.method.toLowerCase()];
    if (found === undefined || operation.errors.length === 0) continue;
    const { default: others, ...expected } = found.responses;
    if (others?.content === undefined) throw operationError(operation, "has errors, but no error response.");
    found.responses = { ...expected, ...errorResponses(operation, protocol, others.content), default: others };
  }
  return openapi;
}

/** Moves the error responses to `components`, and refers to them. */
export function withSharedErrors(openapi: OpenApi): OpenApi {
  const shared = new Map<string, OpenApiResponse>();
  for (const { responses } of Object.values(openapi.paths).flatMap((item) => Object.values(item))) {
    for (const [status, response] of Object.entries(responses)) {
      const name = errorName(status, response);
      if (name === null || !isDeepStrictEqual(shared.get(name) ?? response, response)) continue;
      shared.set(name, response);
      responses[status] = { $ref: RESPONSES + name };
    }
  }
  openapi.components.responses = Object.fromEntries([...shared].sort(([one], [other]) => (one < other ? -1 : 1)));
  return openapi;
}

/** Returns the shared response that a response refers to, or else the response itself. */
export function resolveResponse<Response extends { $ref?: string }>(
  { components }: { components?: { responses?: Record<string, Response> } },
  response: Response,
): Response {
  return components?.responses?.[response.$ref?.slice(RESPONSES.length) ?? ""] ?? response;
}

/** Adds Markdown to the description of the API. @param firstSection inserted before the first heading of the introduction */
export function withIntroduction(openapi: OpenApi, introduction: string | undefined, firstSection: string): OpenApi {
  if (introduction === undefined) return openapi;
  const { description } = openapi.info as { description?: string };
  const [opening = "", ...sections] = introduction.trim().split(/\n\n(?=## )/);
  const info = { ...openapi.info, description: [description, opening, firstSection, ...sections].join("\n\n") };
  return { ...openapi, info };
}

/** @param content body of every error response */
function errorResponses(
  { errors }: OperationModel,
  { errorCodes }: ProtocolModel,
  content: Record<string, OpenApiContent>,
): Record<string, OpenApiResponse> {
  const byStatus = Map.groupBy(
    errorCodes.filter(({ name }) => errors.includes(name)),
    ({ status }) => status,
  );
  return Object.fromEntries(
    [...byStatus].map(([status, codes]) => [
      String(status),
      {
        description: codes.map(({ name, doc }) => `\`${name}\`: ${doc}`).join("\n\n"),
        ...(isRedirect(status) ? { headers: LOCATION } : {}),
        content: structuredClone(content),
      },
    ]),
  );
}

/**
 * Names an error response after its codes, such as `ForbiddenOrStepUpRequiredError`, so that other endpoints never affect the name.
 * Returns null for other responses.
 */
function errorName(status: string, { content }: OpenApiResponse): string | null {
  if (status === "default") return "UnexpectedError";
  if (content === undefined) return Number(status) >= 400 ? `${STATUS_CODES[status]?.replaceAll(" ", "")}Error` : null;
  const codes = Object.values(content).flatMap(({ examples = {} }) => Object.keys(examples));
  const words = codes.sort().join("_OR_").split("_");
  return codes.length === 0 ? null : `${words.map((word) => word.charAt(0) + word.slice(1).toLowerCase()).join("")}Error`;
}

function isRedirect(status: number): boolean {
  return status >= 300 && status < 400;
}

/** A schema of an OpenAPI document. */
interface UnionSchema {
  anyOf?: { $ref?: string }[];
  oneOf?: { $ref?: string }[];
  discriminator?: { propertyName: string; mapping: Record<string, string> };
}

/**
 * Names the property that distinguishes the members of a union, so that generated clients select a member by it instead of trying one
 * after another. Only one member can match, so `anyOf` becomes `oneOf`, which more generators support.
 */
export function withDiscriminators<T>(openapi: T, protocol: ProtocolModel): T {
  const leavesOf = ({ $ref = "" }: { $ref?: string }): string[] => {
    const name = $ref.slice($ref.lastIndexOf("/") + 1);
    return protocol.$defs[name]?.anyOf?.flatMap(leavesOf) ?? [name];
  };
  visitObjects(openapi, (schema: UnionSchema) => {
    // A mapping can only name types, and no unions.
    if (!schema.anyOf?.every(({ $ref }) => $ref?.startsWith(COMPONENTS))) return;
    const names = schema.anyOf.flatMap(leavesOf);
    const found = discriminated(protocol, { anyOf: names.map((name) => ({ $ref: `#/$defs/${name}` })) });
    if (found === undefined) return;
    schema.oneOf = names.map((name) => ({ $ref: COMPONENTS + name }));
    delete schema.anyOf;
    const mapping = found.options.flatMap(({ values }, index) => values.map((value) => [value, COMPONENTS + names[index]]));
    schema.discriminator = { propertyName: found.tag, mapping: Object.fromEntries(mapping) as Record<string, string> };
  });
  return openapi;
}

/** Calls a function for each object of a document. It may change the object. */
export function visitObjects(value: unknown, look: (object: object) => void): void {
  if (typeof value !== "object" || value === null) return;
  if (!Array.isArray(value)) look(value);
  for (const part of Object.values(value)) visitObjects(part, look);
}

/** Turns the spec's extension `x-webhooks` into the `webhooks` of OpenAPI 3.1, with the schemas and examples of their bodies. */
export function withWebhooks({ "x-webhooks": webhooks, ...openapi }: OpenApi, protocol: ProtocolModel, full: Examples): OpenApi {
  if (webhooks === undefined) return openapi;
  const { schemas } = openapi.components as { schemas?: Record<string, unknown> };
  for (const operation of Object.values(webhooks).flatMap((item) => Object.values(item))) {
    // The receiver has no token of the gateway.
    operation.security = [];
    for (const content of Object.values(operation.requestBody?.content ?? {})) {
      const type = (content.schema as { $ref: string }).$ref.slice(COMPONENTS.length);
      if (!(type in protocol.$defs)) throw new SpecError(type, `A webhook has the body ${type}, but the spec publishes no such type.`);
      content.example = full.get(type);
      for (const [name, schema] of Object.entries(reachableDefinitions(protocol, [type]))) {
        if (schemas !== undefined) schemas[name] ??= JSON.parse(JSON.stringify(schema).replaceAll("#/$defs/", COMPONENTS));
      }
    }
  }
  return { ...openapi, webhooks };
}
