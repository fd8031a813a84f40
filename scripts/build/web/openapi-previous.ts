import type { OpenApi } from "../../generate/openapi.ts";
import { visitObjects } from "../../generate/openapi.ts";

const COMPONENTS = "#/components/schemas/";
const SPDX_LICENSES = "https://spdx.org/licenses/";
const BINARY = { type: "string", format: "binary" };

/** The parts of a schema that OpenAPI 3.0 treats differently. */
interface Schema {
  $ref?: string;
  type?: string;
  allOf?: Schema[];
  anyOf?: Schema[];
  nullable?: boolean;
  enum?: unknown[];
  default?: unknown;
  format?: string;
  contentMediaType?: string;
  items?: Schema;
  properties?: Record<string, Schema>;
}

/** Converts a document to OpenAPI 3.0, for generators that support no other version. Omits webhooks and code samples. */
export function previousOpenApi(current: OpenApi): OpenApi {
  const { webhooks: _, ...openapi } = structuredClone(current);
  for (const operation of Object.values(openapi.paths).flatMap((item) => Object.values(item))) {
    delete operation["x-codeSamples"];
    markFiles(operation.requestBody?.content["multipart/form-data"]?.schema ?? {});
  }
  // A separate pass, because the next one copies referenced schemas.
  visitObjects(openapi, (schema: Schema) => {
    replaceMediaType(schema);
    replaceNullOption(schema);
  });
  const { schemas = {} } = openapi.components as { schemas?: Record<string, Schema> };
  visitObjects(openapi, (schema: Schema) => {
    besideReference(schema);
    withNullOrDefault(schema, schemas);
    withNullInOption(schema);
  });
  const { license } = openapi.info as { license?: { identifier?: string } };
  if (license?.identifier !== undefined) {
    Object.assign(license, { "x-oai-license-identifier": license.identifier, url: `${SPDX_LICENSES}${license.identifier}.html` });
    delete license.identifier;
  }
  return withoutUnusedComponents(Object.assign(openapi, { openapi: "3.0.0" }));
}

/** Omits the components that no operation refers to. */
export function withoutUnusedComponents(document: OpenApi): OpenApi {
  const { securitySchemes, ...referable } = document.components;
  const groups = referable as Record<string, Record<string, unknown>>;
  const used = new Set<string>();
  const follow = (value: unknown): void => {
    for (const [reference, group = "", name = ""] of JSON.stringify(value).matchAll(/#\/components\/(\w+)\/([^"/]+)/g)) {
      if (used.has(reference)) continue;
      used.add(reference);
      follow(groups[group]?.[name] ?? null);
    }
  };
  follow(document.paths);
  const kept = Object.entries(groups).map(([group, members]) => [
    group,
    Object.fromEntries(Object.entries(members).filter(([name]) => used.has(`#/components/${group}/${name}`))),
  ]);
  return { ...document, components: { ...Object.fromEntries(kept), securitySchemes } };
}

/** Gives a type to the files of a form, whose schemas are empty in OpenAPI 3.1. */
function markFiles({ properties = {} }: Schema): void {
  for (const field of Object.values(properties)) {
    const part = field.items ?? field;
    if (Object.keys(part).every((keyword) => keyword === "description")) Object.assign(part, BINARY);
  }
}

function replaceMediaType(schema: Schema): void {
  if (typeof schema.contentMediaType !== "string") return;
  Object.assign(schema, BINARY);
  delete schema.contentMediaType;
}

/** Replaces the type `null`, which this version lacks, by `nullable`. */
function replaceNullOption(schema: Schema): void {
  const options = schema.anyOf?.filter(({ type }) => type !== "null");
  if (options === undefined || options.length === schema.anyOf?.length) return;
  delete schema.anyOf;
  Object.assign(schema, options.length === 1 ? options[0] : { anyOf: options }, { ...schema, nullable: true });
  replaceMediaType(schema);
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
