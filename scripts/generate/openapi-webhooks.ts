import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { reachableDefinitions } from "./client-parts.ts";
import type { Examples } from "./examples.ts";
import type { OpenApi } from "./openapi.ts";
import { SpecError } from "./spec-error.ts";

const COMPONENTS = "#/components/schemas/";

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
