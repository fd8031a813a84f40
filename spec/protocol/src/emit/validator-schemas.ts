import type { JsonSchema, ProtocolModel } from "../model.ts";
import { mapParts, partsOf, referencedName } from "../schema-parts.ts";
import { discriminated, resolved } from "./discriminator.ts";
import { isLong } from "./types.ts";

/** Ids of the schemas with all definitions: as in the spec, and without defaults. */
export const DEFINITIONS = "spec://protocol/";
export const PLAIN_DEFINITIONS = "spec://plain/";

/** A schema in Ajv's dialect, which has its own keywords. */
type AjvSchema = Record<string, unknown>;

interface Options {
  /** Selects the member of a union by its literal first. */
  discriminate: boolean;
  /** Accepts `bigint` for 64-bit integers, and rejects numbers that may have been rounded. */
  long: boolean;
  /** Checks and normalizes texts with the format `date-time`. */
  times: boolean;
}

/** Converts schemas of a protocol for Ajv. */
export class ValidatorSchemas {
  readonly #protocol: Pick<ProtocolModel, "$defs">;
  readonly #options: Options;

  constructor(protocol: Pick<ProtocolModel, "$defs">, options: Options) {
    this.#protocol = protocol;
    this.#options = options;
  }

  /** Returns the definitions of some types. */
  definitions(names: readonly string[]): AjvSchema {
    return Object.fromEntries(names.map((name) => [name, this.converted(this.#protocol.$defs[name] ?? {})]));
  }

  /** Converts a schema. References point to the schema that contains all definitions. */
  converted(schema: JsonSchema): AjvSchema {
    return this.#converted(schema, DEFINITIONS);
  }

  /** Returns the definitions of some types without defaults. Values are compared with them to select the member of a union. */
  plainDefinitions(names: readonly string[]): AjvSchema {
    return Object.fromEntries(names.map((name) => [name, this.#plain(this.#protocol.$defs[name] ?? {})]));
  }

  #plain(schema: JsonSchema): AjvSchema {
    const { default: _, ...rest } = this.#converted(withoutDefaults(schema), PLAIN_DEFINITIONS);
    return rest;
  }

  #converted({ description: _, ...schema }: JsonSchema, definitions: string): AjvSchema {
    if (this.#options.times && schema.format === "date-time") {
      const { pattern: _pattern, format: _format, ...rest } = schema;
      return { ...rest, "x-time": true };
    }
    const union = this.#tagged(schema);
    if (union !== undefined) return this.#converted(union, definitions);
    if (definitions === DEFINITIONS && this.#isDefaulting(schema)) return this.#selecting(schema);
    const { prefixItems, ...parts } = mapParts(schema, (part) => this.#converted(part, definitions)) as JsonSchema;
    const { oneOf } = schema as { oneOf?: JsonSchema[] };
    return {
      ...(this.#options.long && isLong(schema) ? asLong(parts) : withInherited(parts)),
      ...(schema.$ref === undefined ? {} : { $ref: definitions + schema.$ref }),
      ...(prefixItems === undefined ? {} : { items: prefixItems }),
      ...(oneOf === undefined ? {} : { oneOf: oneOf.map((part) => this.#converted(part, definitions)) }),
    };
  }

  /** Adds a `discriminator` to a union whose members are identified by a literal. */
  #tagged(schema: JsonSchema): JsonSchema | undefined {
    const union = this.#options.discriminate ? discriminated(this.#protocol, schema) : undefined;
    if (union === undefined) return undefined;
    const { anyOf, ...rest } = schema;
    const { tag, options } = union;
    return {
      ...rest,
      type: "object",
      required: [tag],
      properties: { [tag]: { enum: options.flatMap(({ values }) => values) } },
      ...{ discriminator: { propertyName: tag }, oneOf: anyOf },
    };
  }

  /** Returns true for unions of which a member has defaults. Ajv does not fill in defaults inside of `anyOf`. */
  #isDefaulting({ anyOf = [] }: JsonSchema): boolean {
    return anyOf.some((option) => this.#hasDefaults(option, new Set()));
  }

  #hasDefaults(schema: JsonSchema, seen: Set<string>): boolean {
    if (schema.$ref !== undefined) {
      const name = referencedName(schema.$ref);
      if (seen.has(name)) return false;
      seen.add(name);
      return this.#hasDefaults(resolved(this.#protocol, schema), seen);
    }
    return schema.default !== undefined || partsOf(schema).some((part) => this.#hasDefaults(part, seen));
  }

  /** Converts a union so that the first member that fits fills in its defaults, and no other. */
  #selecting({ anyOf = [], ...rest }: JsonSchema): AjvSchema {
    const members = anyOf.filter(({ type }) => type !== "null");
    const none: AjvSchema = { anyOf: members.map((member) => this.#plain(member)) };
    const [only, ...others] = members;
    const choose = (otherwise: AjvSchema, member: JsonSchema): AjvSchema => {
      // biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
      return { if: this.#plain(member), then: this.converted(member), else: otherwise };
    };
    const select = only !== undefined && others.length === 0 ? this.converted(only) : members.reduceRight(choose, none);
    const isNullable = members.length < anyOf.length;
    return { ...rest, ...(isNullable ? { if: { type: "null" }, else: select } : "if" in select ? select : { allOf: [select] }) };
  }
}

function withoutDefaults({ default: _, ...schema }: JsonSchema): JsonSchema {
  return mapParts(schema, withoutDefaults);
}

/** Replaces the type and the limits of a 64-bit integer by a keyword, because Ajv's do not know `bigint`. */
function asLong(schema: JsonSchema): AjvSchema {
  const { type: _, format, minimum, maximum, exclusiveMinimum, exclusiveMaximum, ...rest } = schema;
  return { ...rest, "x-long": { format, minimum, maximum, exclusiveMinimum, exclusiveMaximum } };
}

/**
 * Moves the defaults of properties with a name that every object inherits, such as `constructor`, to a keyword, because Ajv takes
 * the inherited value for that of the property.
 */
function withInherited(schema: JsonSchema): AjvSchema {
  const inherited = Object.entries(schema.properties ?? {}).filter(([name, property]) => name in {} && property.default !== undefined);
  if (inherited.length === 0) return { ...schema };
  return {
    ...schema,
    properties: { ...schema.properties, ...Object.fromEntries(inherited.map(([name, { default: _, ...property }]) => [name, property])) },
    "x-defaults": Object.fromEntries(inherited.map(([name, property]) => [name, property.default])),
  };
}
