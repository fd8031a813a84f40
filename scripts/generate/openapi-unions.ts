import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { discriminated } from "../../spec/protocol/src/emit/discriminator.ts";

const COMPONENTS = "#/components/schemas/";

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
  visitObjects(openapi, (schema: UnionSchema) => {
    const names = (schema.anyOf ?? []).flatMap(({ $ref }) => ($ref?.startsWith(COMPONENTS) ? [$ref.slice(COMPONENTS.length)] : []));
    // A mapping can only name types.
    if (names.length === 0 || names.length !== schema.anyOf?.length) return;
    const found = discriminated(protocol, { anyOf: names.map((name) => ({ $ref: `#/$defs/${name}` })) });
    if (found === undefined) return;
    schema.oneOf = schema.anyOf;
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
