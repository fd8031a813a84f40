import type { JsonSchema, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { type Option, optionPath, optionsOf, resolved } from "./schema.ts";
import { textFor } from "./texts.ts";

type Fields = Record<string, unknown>;

/** A field in a valid value. */
export interface ValueField {
  /** Path in the schema. */
  field: string;
  /** JSON Pointer into the value. */
  pointer: string;
  /** Schemas of the field, several for a union. */
  schemas: JsonSchema[];
  isNullable: boolean;
  /** True if the value is invalid without the field. */
  isRequired: boolean;
  /** Pointer to the enclosing union if the field selects its option. Errors may name that pointer, too. */
  union: string | null;
  /** A valid item if the field is an array. */
  item: unknown;
  /** Returns the whole value with this field replaced. */
  put(value: unknown): unknown;
  without(): unknown;
}

/** Members of an object that exclude each other. */
export interface Exclusion {
  pointer: string;
  /** Path of the object in the schema. */
  field: string;
  /** The whole value with all of these members. */
  value: unknown;
}

/** Finds all fields in a value. */
export class ValueFields {
  readonly places: ValueField[] = [];
  readonly exclusions: Exclusion[] = [];
  readonly #protocol: ProtocolModel;

  constructor(protocol: ProtocolModel, schema: JsonSchema, base: unknown) {
    this.#protocol = protocol;
    this.#within(schema, base, "", "", (value) => value);
  }

  #within(schema: JsonSchema, value: unknown, field: string, pointer: string, put: (value: unknown) => unknown): void {
    const { options } = optionsOf(this.#protocol, schema);
    for (const option of options) {
      const { properties, items } = option.schema;
      const here = optionPath(field, option);
      const union = options.length > 1 && !isDiscriminated(option) ? pointer : null;
      if (properties !== undefined) this.#members(option.schema, value as Fields, here, pointer, union, put);
      // The value may belong to another option of the union.
      if (items !== undefined)
        this.#items(items, Array.isArray(value) ? value : [sampleOf(this.#protocol, items)], `${here}/-`, pointer, put);
    }
  }

  #members(
    schema: JsonSchema,
    value: Fields,
    field: string,
    pointer: string,
    union: string | null,
    put: (value: unknown) => unknown,
  ): void {
    const { properties = {}, required = [], not } = schema;
    for (const [name, property] of Object.entries(properties)) {
      const partners = not?.required?.includes(name) ? not.required : [];
      const others = Object.fromEntries(Object.entries(value).filter(([key]) => key !== name && !partners.includes(key)));
      const current = value[name] ?? sampleOf(this.#protocol, property);
      const at = `${pointer}/${name}`;
      const putHere = (one: unknown) => put({ ...others, [name]: one });
      const { options, isNullable } = optionsOf(this.#protocol, property);
      const isRequired = required.includes(name);
      this.places.push({
        field: `${field}/${name}`,
        pointer: at,
        schemas: options.map((option) => option.schema),
        isNullable,
        isRequired,
        union,
        item: Array.isArray(current) ? plainest(this.#protocol, property, current) : null,
        put: putHere,
        without: () => put(others),
      });
      this.#within(property, current, `${field}/${name}`, at, putHere);
    }
    if (not?.required !== undefined) {
      const all = Object.fromEntries(not.required.map((name) => [name, sampleOf(this.#protocol, properties[name] ?? {})]));
      this.exclusions.push({ pointer, field, value: put({ ...value, ...all }) });
    }
  }

  /** Visits each kind of item, inserted in place of a similar one. */
  #items(items: JsonSchema, value: unknown[], field: string, pointer: string, put: (value: unknown) => unknown): void {
    const { options } = optionsOf(this.#protocol, items);
    const itself = {
      field,
      schemas: options.map((option) => option.schema),
      isNullable: false,
      isRequired: false,
      union: null,
      item: null,
    };
    const putFirst = (one: unknown) => put([one, ...value.slice(1)]);
    this.places.push({ ...itself, pointer: `${pointer}/0`, put: putFirst, without: () => put(value.slice(1)) });
    for (const option of options) {
      const found = value.findIndex((one) => isOf(option, one));
      const index = found === -1 ? 0 : found;
      const current = found === -1 ? sampleOf(this.#protocol, option.schema) : value[found];
      const at = `${pointer}/${index}`;
      const putHere = (one: unknown) => put(value.toSpliced(index, 1, one));
      const union = options.length > 1 && !isDiscriminated(option) ? at : null;
      if (option.schema.properties !== undefined) {
        this.#members(option.schema, current as Fields, optionPath(field, option), at, union, putHere);
      }
    }
  }
}

/** Returns a minimal valid value for a schema. */
export function sampleOf(protocol: ProtocolModel, schema: JsonSchema): unknown {
  const [option] = optionsOf(protocol, schema).options;
  const plain = resolved(protocol, option?.schema ?? schema);
  if ("const" in plain) return plain.const;
  switch (plain.type) {
    case "string":
      return textFor(plain);
    case "integer":
    case "number":
      return plain.minimum ?? 1;
    case "boolean":
      return false;
    case "array":
      return Array.from({ length: Math.max(1, plain.minItems ?? 0) }, () => sampleOf(protocol, plain.items ?? {}));
    case "object":
      return Object.fromEntries((plain.required ?? []).map((name) => [name, sampleOf(protocol, plain.properties?.[name] ?? {})]));
    default:
      return "anything";
  }
}

/** Returns an item without optional members, so that many of them stay small and do not conflict. */
function plainest(protocol: ProtocolModel, schema: JsonSchema, items: readonly unknown[]): unknown {
  const plain = resolved(protocol, schema);
  const [option] = optionsOf(protocol, plain.items ?? {}).options;
  const first = items.find((one) => option !== undefined && isOf(option, one)) ?? sampleOf(protocol, plain.items ?? {});
  if (typeof first !== "object" || first === null) return first;
  return Object.fromEntries(Object.entries(first).filter(([name]) => option?.schema.required?.includes(name)));
}

/** Returns true if a constant identifies the option of a union. */
function isDiscriminated({ schema }: Option): boolean {
  return Object.values(schema.properties ?? {}).some((property) => "const" in property);
}

function isOf({ schema }: Option, value: unknown): boolean {
  if (typeof value !== "object" || value === null) return schema.properties === undefined;
  const fields = value as Fields;
  return (
    (schema.required ?? []).every((name) => name in fields) &&
    Object.entries(schema.properties ?? {}).every(([name, property]) => !("const" in property) || property.const === fields[name])
  );
}
