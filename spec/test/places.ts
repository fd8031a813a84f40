import type { JsonSchema } from "@diminuendo/typespec-protocol/model";
import type { Spec } from "./specs.ts";

/** A field within a valid value of a type. */
export interface FieldLocation {
  type: string;
  /** JSON Pointer to the field. */
  pointer: string;
  /** Its schema, without references. */
  schema: JsonSchema;
  /** Its value. */
  value: unknown;
  /** The value around it. */
  base: unknown;
}

/** Every field of a valid value, at any depth, that the type says something of. */
export function placesIn(spec: Spec, type: string, base: unknown): FieldLocation[] {
  const found: FieldLocation[] = [];
  const visit = (pointer: string, schema: JsonSchema, value: unknown): void => {
    const plain = spec.resolved(schema);
    for (const option of plain.anyOf ?? []) if (fits(spec, option, value)) visit(pointer, option, value);
    if (plain.anyOf === undefined) found.push({ type, pointer, schema: plain, value, base });
    if (Array.isArray(value)) for (const [index, item] of value.entries()) visit(`${pointer}/${index}`, plain.items ?? {}, item);
    else if (typeof value === "object" && value !== null) {
      for (const [name, field] of Object.entries(value)) visit(`${pointer}/${name}`, fieldSchema(plain, name), field);
    }
  };
  visit("", spec.definition(type), base);
  return found;
}

/** The value in which the field holds something else. It shares all other fields with the base. */
export function placed({ pointer, base }: FieldLocation, value: unknown): unknown {
  const put = (holder: unknown, [name, ...rest]: string[]): unknown => {
    if (name === undefined) return value;
    const inner = put((holder as Record<string, unknown>)[name], rest);
    return Array.isArray(holder) ? holder.with(Number(name), inner) : { ...(holder as object), [name]: inner };
  };
  return put(base, pointer.split("/").slice(1));
}

function fieldSchema({ properties, additionalProperties }: JsonSchema, name: string): JsonSchema {
  const named = properties?.[name];
  if (named !== undefined) return named;
  return typeof additionalProperties === "object" ? additionalProperties : {};
}

/** Whether a value is of this option of a union, as far as its fields tell. */
function fits(spec: Spec, option: JsonSchema, value: unknown): boolean {
  const plain = spec.resolved(option);
  if (plain.type === "null") return value === null;
  if (plain.properties === undefined || typeof value !== "object" || value === null) return value !== null;
  const fields = value as Record<string, unknown>;
  return (
    (plain.required ?? []).every((name) => name in fields) &&
    Object.entries(plain.properties).every(([name, property]) => !("const" in property) || property.const === fields[name])
  );
}
