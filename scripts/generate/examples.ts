import type { JsonSchema, ParameterModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { resolved } from "../../spec/protocol/src/emit/discriminator.ts";
import { referencedName } from "../../spec/protocol/src/schema-parts.ts";

/** Example values by type name. */
export type Examples = ReadonlyMap<string, unknown>;

/** Returns the name of the type that a schema references; empty if there is none. */
export function typeName(schema: JsonSchema | null): string {
  return schema?.$ref?.split("/").at(-1) ?? "";
}

/** Fields of examples, as name and value, by the reference to their type. */
type ExampleFields = ReadonlyMap<string | undefined, (readonly [name: string, value: unknown, $ref: string | undefined])[]>;

const exampleFieldIndexes = new WeakMap<Examples, ExampleFields>();

/**
 * Returns a value for a parameter: from an example that has a property of its type with its name, or else with the name `id` or any other,
 * otherwise the smallest valid value.
 */
export function sampleParameter(parameter: ParameterModel, protocol: ProtocolModel, full: Examples): unknown {
  const [{ name, schema }, { $defs }] = [parameter, protocol];
  const { items, enum: values } = resolved(protocol, schema);
  if (items !== undefined) return [sampleParameter({ ...parameter, name: "", schema: items }, protocol, full)];
  const found = fieldsByType($defs, full).get(schema.$ref) ?? [];
  const named = (wanted: string) => found.find(([key]) => key === wanted);
  const best = named(name) ?? (schema.$ref === undefined ? undefined : (named("id") ?? found[0]));
  if (best !== undefined) return best[1];
  const { $ref } = schema;
  const inner = $ref && [...full].flatMap(([type, example]) => valuesWithin($defs[type] ?? {}, example, $ref, $defs))[0];
  return inner || (schema.default ?? schema.minimum ?? values?.[0] ?? (schema.type === "string" ? "1" : schema.type === "boolean" || 1));
}

function fieldsByType($defs: ProtocolModel["$defs"], full: Examples): ExampleFields {
  const known = exampleFieldIndexes.get(full);
  if (known !== undefined) return known;
  const fields = Object.entries($defs).flatMap(([type, { properties = {} }]) => {
    const example = full.get(type);
    return isObject(example) ? Object.entries(properties).map(([key, { $ref }]) => [key, example[key], $ref] as const) : [];
  });
  const index = Map.groupBy(
    fields.filter(([, value]) => value !== undefined),
    ([, , $ref]) => $ref,
  );
  exampleFieldIndexes.set(full, index);
  return index;
}

/** Lists the values of a type in the objects and arrays of an example. */
function valuesWithin(schema: JsonSchema, value: unknown, $ref: string, $defs: ProtocolModel["$defs"]): unknown[] {
  if (schema.$ref === $ref) return [value];
  const target = schema.$ref === undefined ? schema : ($defs[referencedName(schema.$ref)] ?? {});
  if (Array.isArray(value)) return value.flatMap((item) => valuesWithin(target.items ?? {}, item, $ref, $defs));
  if (!isObject(value)) return [];
  return Object.keys(value).flatMap((key) => valuesWithin(target.properties?.[key] ?? {}, value[key], $ref, $defs));
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null;
}
