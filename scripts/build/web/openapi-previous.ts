import type { OpenApi } from "./openapi.ts";
import { visit } from "./openapi-unions.ts";

const COMPONENTS = "#/components/schemas/";
const SPDX_LICENSES = "https://spdx.org/licenses/";

/** The parts of a schema that OpenAPI 3.0 treats differently. */
interface Schema {
  $ref?: string;
  type?: string;
  allOf?: Schema[];
  anyOf?: Schema[];
  nullable?: boolean;
  enum?: unknown[];
  default?: unknown;
}

/** Corrects what the official emitter writes for OpenAPI 3.0, but validators of this version reject or ignore. */
export function correctOpenApi30(openapi: OpenApi): OpenApi {
  const { schemas = {} } = openapi.components as { schemas?: Record<string, Schema> };
  visit(openapi, (schema: Schema) => {
    besideReference(schema);
    withNullOrDefault(schema, schemas);
    withNullInOption(schema);
  });
  // Some types have been copied to every place that they were used in.
  const used = new Set(JSON.stringify(openapi).match(/(?<=")#\/components\/schemas\/[^"]+/g));
  for (const name of Object.keys(schemas)) if (!used.has(COMPONENTS + name)) delete schemas[name];
  const { license } = openapi.info as { license?: { url?: string; "x-oai-license-identifier"?: string } };
  const identifier = license?.["x-oai-license-identifier"];
  if (license !== undefined && identifier !== undefined) license.url = `${SPDX_LICENSES}${identifier}.html`;
  return openapi;
}

/** Keeps the constraints next to a reference, which are ignored in this version. */
function besideReference(schema: Schema): void {
  const { $ref } = schema;
  if ($ref === undefined || Object.keys(schema).length === 1) return;
  delete schema.$ref;
  schema.allOf = [{ $ref }];
}

/**
 * Copies a referenced schema to a place that also allows null, which the schema itself would reject. The same for places with a
 * default, except for named enums: generators write the default of a reference as if it were code.
 */
function withNullOrDefault(schema: Schema, schemas: Readonly<Record<string, Schema>>): void {
  const referenced = (schema.allOf ?? []).map(({ $ref = "" }) => schemas[$ref.slice(COMPONENTS.length)] ?? {});
  const hasDefault = "default" in schema && referenced.every((one) => one.enum === undefined);
  if (referenced.length === 0 || !(schema.nullable || hasDefault)) return;
  delete schema.allOf;
  Object.assign(schema, ...referenced, { ...schema });
  if (schema.nullable && schema.enum !== undefined) schema.enum = [...schema.enum, null];
}

/** Moves `nullable` of a union to one of its options, because it is valid only beside `type`. */
function withNullInOption(schema: Schema): void {
  const option = schema.anyOf?.find(({ type, enum: values }) => type !== undefined && values === undefined);
  if (!schema.nullable || schema.type !== undefined || option === undefined) return;
  delete schema.nullable;
  option.nullable = true;
}
