import type { JsonSchema, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { withoutDocs } from "../../../../spec/protocol/src/emit/serializer-code.ts";
import { referencedName } from "../../../../spec/protocol/src/schema-parts.ts";

/* Reduces JSON Schema to the types that languages with nominal types can declare. */

/** `json` is any JSON value, kept as it is. `mixed` is one of several primitives, or the value of a free-form object. */
export type Primitive = "string" | "integer" | "number" | "boolean" | "time" | "json" | "mixed";

export type Type = { readonly isNullable?: boolean; readonly isSecret?: boolean } & (
  | { readonly kind: Primitive }
  | { readonly kind: "list" | "map"; readonly item: Type }
  | { readonly kind: "object" | "union" | "enum"; readonly name: string }
);

export interface Field {
  readonly name: string;
  readonly doc: string;
  readonly type: Type;
  readonly isRequired: boolean;
  /** The only value of a required field, which the SDK sets itself. */
  readonly constant?: string;
  /** Place and name in the request, if the field is a parameter. */
  readonly parameter?: { readonly in: string; readonly wireName: string };
}

export interface ObjectType {
  readonly name: string;
  readonly doc: string;
  readonly fields: Field[];
}

/** A member of a union. A value belongs to it if it has `field`, with `value` unless that is empty. */
interface Variant {
  readonly name: string;
  readonly field: string;
  readonly value: string;
}

export interface UnionType {
  readonly name: string;
  readonly doc: string;
  readonly variants: readonly Variant[];
  /** Fields that all variants have, of those that the variant `Unknown` has. */
  readonly shared: readonly ("type" | "seq")[];
}

export interface EnumType {
  readonly name: string;
  readonly doc: string;
  readonly values: readonly string[];
}

/** Types whose names mean something else in Go and Java. */
const RENAMED: Readonly<Record<string, string>> = { Error: "ErrorEvent" };

const SYMBOLS: Record<string, string> = { "+": "plus", "-": "minus", "#": "sharp", "<": "less", ">": "greater", "=": "equal", "!": "not" };

/** Splits a name in any case into its words, in lower case. */
export function wordsOf(name: string): string[] {
  return (name.match(/[A-Z][A-Z\d]*(?![a-z])|[A-Z]?[a-z\d]+/g) ?? []).map((word) => word.toLowerCase());
}

/** Returns the constants of an enum. Values with the same words, such as `c` and `c++`, get words for their other characters. */
export function constantsOf(values: EnumType["values"]): { value: string; name: string }[] {
  const alike = Map.groupBy(new Set(values), (value) => wordsOf(value).join());
  return [...alike.values()].flatMap((group) =>
    group.map((value) => {
      const spelled = value.replaceAll(/\W/gu, (symbol) => ` ${SYMBOLS[symbol] ?? `u${symbol.codePointAt(0)?.toString(16)}`} `);
      return { value, name: group.length > 1 ? spelled : value };
    }),
  );
}

export function upperFirst(name: string): string {
  return name.charAt(0).toUpperCase() + name.slice(1);
}

/** Whether a field has three states: absent, null, or a value. */
export function hasThreeStates({ isRequired, type }: Field): boolean {
  return !isRequired && type.isNullable === true;
}

/** Returns the type of the innermost items of lists and maps, or else the type itself. */
export function elementOf(type: Type): Type {
  return "item" in type ? elementOf(type.item) : type;
}

/** Whether a value, or an item of a list or map, is a secret. */
export function holdsSecret(type: Type): boolean {
  return type.isSecret === true || ("item" in type && holdsSecret(type.item));
}

/** Collects the declarations of the types that it is asked for. */
export class TypeTable {
  readonly objects = new Map<string, ObjectType>();
  readonly unions = new Map<string, UnionType>();
  readonly enums = new Map<string, EnumType>();
  /** Names that different types need. */
  readonly collisions = new Set<string>();
  readonly #shapes = new Map<string, string>();
  /** Named types that are being converted within the current object. */
  #open = new Set<string>();
  readonly #defs: ProtocolModel["$defs"];

  constructor($defs: ProtocolModel["$defs"]) {
    this.#defs = $defs;
  }

  named(original: string): Type {
    const [schema = {}, name] = [this.#defs[original], RENAMED[original] ?? original];
    // A type that contains itself without an object in between has no declaration to refer to.
    if (this.#open.has(name)) return { kind: "mixed" };
    this.#open.add(name);
    const type = this.typeOf(schema, name);
    this.#open.delete(name);
    const values = valuesOf(schema);
    if (type.kind !== "string" || values.length === 0) return type;
    this.enums.set(name, { name, doc: schema.description ?? "", values });
    return { ...type, kind: "enum", name };
  }

  /** @param name of the declaration, if the schema needs one */
  typeOf(schema: JsonSchema, name: string): Type {
    const { $ref, anyOf, type, additionalProperties: values } = schema;
    // `@secret` in the spec.
    if (schema.format === "password") return { ...this.typeOf({ ...schema, format: "" }, name), isSecret: true };
    if ($ref !== undefined) return this.named(referencedName($ref));
    if (anyOf !== undefined) return this.#oneOf(anyOf, name, schema.description ?? "");
    if (Object.keys(schema.properties ?? {}).length > 0) return this.#object(schema, name);
    if (type === "array" || type === "object") {
      const item = this.typeOf(schema.items ?? (typeof values === "object" ? values : {}), `${name}Item`);
      return { kind: type === "array" ? "list" : "map", item: item.kind === "json" ? { kind: "mixed" } : item };
    }
    if (schema.format === "date-time") return { kind: "time" };
    return { kind: type === "string" || type === "integer" || type === "number" || type === "boolean" ? type : "json" };
  }

  fieldOf(owner: string, name: string, schema: JsonSchema, isRequired: boolean): Field {
    const type = this.typeOf(schema, owner + upperFirst(name));
    if (isRequired && typeof schema.const === "string") {
      return { name, type: { kind: "string" }, isRequired, doc: `Always \`${schema.const}\`.`, constant: schema.const };
    }
    const about = schema.description ?? this.#defs[referencedName(schema.$ref ?? "")]?.description ?? "";
    const values = valuesOf(schema.items ?? schema).map((value) => `\`${value}\``);
    const notes = [
      values.every((value) => about.includes(value)) ? "" : `Values: ${values.join(", ")}.`,
      schema.default === undefined ? "" : `Default: \`${JSON.stringify(schema.default)}\`.`,
    ];
    return { name, type, isRequired, doc: `${about}${about.includes("\n") ? "\n\n" : " "}${notes.join(" ").trim()}`.trim() };
  }

  /** Reserves the name of a declaration for types of one shape. */
  claim(name: string, schema: JsonSchema): void {
    const shape = JSON.stringify(withoutDocs(schema));
    if ((this.#shapes.get(name) ?? shape) !== shape) this.collisions.add(name);
    this.#shapes.set(name, shape);
  }

  /** Returns the unions to which an object belongs. */
  unionsOf(name: string): UnionType[] {
    return [...this.unions.values()].filter(({ variants }) => variants.some((variant) => variant.name === name));
  }

  /** Returns the declaration of an example of an object or a union, and the fields that a program sets to build it. */
  instanceOf(typeName: string, example: unknown): { name: string; members: [Field, unknown][] } {
    const values: Readonly<Record<string, unknown>> = Object.assign(Object.create(null), example);
    const matches = ({ field, value }: Variant) => (value === "" ? field in values : values[field] === value);
    const name = this.unions.get(typeName)?.variants.find(matches)?.name ?? typeName;
    const fields = this.objects.get(name)?.fields.filter((field) => field.constant === undefined && values[field.name] !== undefined);
    if (fields === undefined) throw new Error(`The example ${JSON.stringify(example)} is no variant of ${typeName}.`);
    return { name, members: fields.map((field) => [field, values[field.name]]) };
  }

  #object({ description: doc = "", properties = {}, required = [] }: JsonSchema, name: string): Type {
    this.claim(name, { properties, required });
    if (!this.objects.has(name)) {
      const [entries, around] = [Object.entries(properties), this.#open];
      // Declare it before the types of its fields, which may refer to it. A union among them needs only the names and the constants.
      const fields = entries.map(([key, schema]) => this.fieldOf(name, key, { const: schema.const }, required.includes(key)));
      this.objects.set(name, { name, doc, fields });
      this.#open = new Set();
      for (const [index, [key, schema]] of entries.entries()) fields[index] = this.fieldOf(name, key, schema, required.includes(key));
      this.#open = around;
    }
    return { kind: "object", name };
  }

  #oneOf(all: readonly JsonSchema[], name: string, doc: string): Type {
    const parts = all.filter(({ type }) => type !== "null");
    const nullable = parts.length < all.length ? { isNullable: true } : {};
    const types = parts.map((part, index) => this.typeOf(part, parts.length === 1 ? name : `${name}${index + 1}`));
    if (types.length === 1 && types[0] !== undefined) return { ...types[0], ...nullable };
    if (types.every(({ kind }) => kind === "string" || kind === "enum")) return { kind: "string", ...nullable };
    const objects = types.flatMap((type) => (type.kind === "object" && this.objects.get(type.name)) || []);
    const variants = [...new Set(objects)].flatMap((object) => variantOf(object, objects) ?? []);
    if (variants.length < types.length) return { kind: "mixed", ...nullable };
    const isShared = (key: string) => objects.every(({ fields }) => fields.some((field) => field.name === key && fitsGetter(field)));
    this.claim(name, { anyOf: parts });
    this.unions.set(name, { name, doc, variants, shared: (["type", "seq"] as const).filter(isShared) });
    return { kind: "union", name, ...nullable };
  }
}

/** Whether the field `type` or `seq` has the type that it has in the variant `Unknown`. */
function fitsGetter({ name, type, isRequired }: Field): boolean {
  return isRequired && !type.isNullable && (name === "seq" ? ["integer"] : ["string", "enum"]).includes(type.kind);
}

/** Finds a required field that sets an object apart from the others of its union, by its constant or by its presence. */
function variantOf(object: ObjectType, all: readonly ObjectType[]): Variant | undefined {
  const others = all.filter((other) => other !== object).flatMap(({ fields }) => fields);
  const telling = object.fields.filter(
    ({ name, constant, isRequired }) =>
      isRequired && !others.some((other) => other.name === name && (!constant || other.constant === constant)),
  );
  const field = telling.find(({ constant }) => constant !== undefined) ?? telling[0];
  return field && { name: object.name, field: field.name, value: field.constant ?? "" };
}

function valuesOf(schema: JsonSchema): string[] {
  return (schema.enum ?? schema.anyOf?.flatMap(valuesOf) ?? [schema.const]).filter((value) => typeof value === "string");
}
