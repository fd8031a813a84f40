import type { OperationModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { SecurityScheme } from "../../spec/protocol/src/emit/asyncapi.ts";
import type { DocumentHead } from "../../spec/protocol/src/emit/document.ts";
import { operationError } from "./spec-error.ts";

/** The parts of an OpenAPI document used here. */
export interface OpenApi extends DocumentHead {
  components: { securitySchemes: Record<string, SecurityScheme>; examples?: Record<string, { value: unknown }> };
  paths: Record<string, Record<string, OpenApiOperation>>;
  webhooks?: OpenApi["paths"];
  "x-webhooks"?: OpenApi["paths"];
}

export interface OpenApiOperation {
  summary?: string;
  description?: string;
  "x-codeSamples"?: readonly { lang: string; label: string; source: string }[];
  security?: Record<string, string[]>[];
  parameters?: { name?: string; example?: unknown }[];
  requestBody?: { content: Record<string, OpenApiContent> };
  responses: Record<string, OpenApiResponse>;
}

export interface OpenApiResponse {
  description?: string;
  headers?: Record<string, object>;
  content?: Record<string, OpenApiContent>;
}

export interface OpenApiContent {
  schema?: unknown;
  example?: unknown;
  examples?: Record<string, { $ref: string }>;
}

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

/** Adds Markdown to the description of the API. */
export function withIntroduction(openapi: OpenApi, introduction: string | undefined): OpenApi {
  if (introduction === undefined) return openapi;
  const { description } = openapi.info as { description?: string };
  const info = { ...openapi.info, description: `${description}\n\n${introduction.trim()}` };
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

function isRedirect(status: number): boolean {
  return status >= 300 && status < 400;
}
