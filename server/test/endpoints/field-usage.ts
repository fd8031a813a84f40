import { isDeepStrictEqual } from "node:util";
import type { JsonSchema } from "@diminuendo/typespec-protocol/model";
import { refName, resolved } from "../../../spec/test/gateway-model.ts";
import { isRecord } from "../../core/util/objects.ts";

type Fields = Record<string, unknown>;

/** Records how a handler uses the fields of its input, over several calls. Fields are named `Type.field`. */
export class FieldUsage {
  readonly #declared = new Set<string>();
  /** Fields that were read by name, rejected, or returned in an answer. */
  readonly #used = new Set<string>();
  /** Fields that were passed on in a copy, such as `{ ...body }`, whose reads cannot be recorded. */
  readonly #copied = new Set<string>();
  readonly #lost = new Set<string>();

  /**
   * Returns a finding for each field that was neither used nor copied, or that an answer returned with another value.
   *
   * @param source code of the handler's feature, which has to name the fields that were only copied
   */
  ignored(source: string): string[] {
    if (this.#declared.size === 0) return ["The handler was never called."];
    const isNamed = (field: string) => new RegExp(`\\b${field.split(".").at(-1)}\\b`).test(source);
    const unused = [...this.#declared].filter((field) => !this.#used.has(field) && !(this.#copied.has(field) && isNamed(field)));
    return [...unused.map((field) => `${field} is never read`), ...this.#lost];
  }

  /** Returns a value that records the reads of its fields at any depth. @param owner name for a schema that has none */
  watch(schema: JsonSchema, value: unknown, owner: string): unknown {
    return mapObjects(schema, value, owner, (object, type, properties, original) => {
      for (const name of Object.keys(properties)) this.#declared.add(`${type}.${name}`);
      // A spread asks for the descriptor of each property right before it reads it.
      let described: PropertyKey | null = null;
      return new Proxy(object, {
        getOwnPropertyDescriptor(target, name) {
          described = name;
          return Reflect.getOwnPropertyDescriptor(target, name);
        },
        get: (target, name) => {
          if (name === described) addFields(this.#copied, { properties }, { [name]: original[String(name)] }, type);
          else this.#used.add(`${type}.${String(name)}`);
          described = null;
          return Reflect.get(target, name);
        },
      });
    });
  }

  /** Whether the handler is known to use a field of a type. */
  isUsed(type: string, name: string): boolean {
    return this.#used.has(`${type}.${name}`);
  }

  /** Records that a handler has rejected a field by its name. */
  reject(schema: JsonSchema, name: string): void {
    addFields(this.#used, schema, { [name]: null }, "");
  }

  /** Compares a field that was sent with the field of the same name in an answer. */
  compare(schema: JsonSchema, name: string, sent: unknown, returned: unknown): void {
    addFields(this.#used, schema, { [name]: sent }, "");
    if (contains(returned ?? OMITTED[name], sent)) return;
    this.#lost.add(`${refName(schema.$ref ?? "")}.${name} is sent as ${JSON.stringify(sent)} and returned as ${JSON.stringify(returned)}`);
  }
}

/** Values that the spec lets an answer leave out, by field. */
const OMITTED: Readonly<Record<string, unknown>> = { visibility: "tenant" };

/** Adds the fields of a value at any depth. */
function addFields(fields: Set<string>, schema: JsonSchema, value: unknown, owner: string): void {
  mapObjects(schema, value, owner, (object, type) => {
    for (const name of Object.keys(object)) fields.add(`${type}.${name}`);
    return object;
  });
}

/** Copies a value, and replaces each object whose schema declares fields, the innermost first. */
function mapObjects(
  schema: JsonSchema,
  value: unknown,
  owner: string,
  replace: (copy: Fields, type: string, properties: Record<string, JsonSchema>, original: Fields) => Fields,
): unknown {
  const type = schema.$ref === undefined ? owner : refName(schema.$ref);
  const { anyOf, items, properties, additionalProperties } = resolved(schema);
  if (anyOf !== undefined) return mapObjects(anyOf.find((option) => isOption(option, value)) ?? {}, value, type, replace);
  if (Array.isArray(value)) return value.map((item) => mapObjects(items ?? {}, item, type, replace));
  // A stream of bytes has no fields.
  if (!isRecord(value) || Symbol.asyncIterator in value) return value;
  const others = typeof additionalProperties === "object" ? additionalProperties : {};
  const fields = Object.entries(value).map(([name, field]) => [
    name,
    mapObjects(properties?.[name] ?? others, field, `${type}.${name}`, replace),
  ]);
  return properties === undefined ? Object.fromEntries(fields) : replace(Object.fromEntries(fields), type, properties, value);
}

function isOption(option: JsonSchema, value: unknown): boolean {
  const { type, properties = {}, required = [] } = resolved(option);
  if (!isRecord(value)) return type === "array";
  return type === "object" && required.every((name) => name in value && (properties[name]?.const ?? value[name]) === value[name]);
}

/** Whether a returned value has all that was sent, except a secret. It may have more and another order, and omit what is null or false. */
function contains(returned: unknown, sent: unknown): boolean {
  if (Array.isArray(sent)) return Array.isArray(returned) && sent.every((item) => returned.some((one) => contains(one, item)));
  if (isRecord(sent))
    return (
      isRecord(returned) &&
      Object.entries(sent).every(([name, field]) => contains(returned[name], name === "clientSecret" ? undefined : field))
    );
  return isDeepStrictEqual(returned, sent) || (returned === undefined && (sent === null || sent === false));
}
