import type { JsonSchema, ProtocolModel } from "../model.ts";
import { referencedName } from "../schema-parts.ts";
import { type Discriminated, narrowed, resolved } from "./discriminator.ts";
import { directReferences, schemaReferences } from "./schema-references.ts";
import {
  type Field,
  fieldOf,
  fieldsOf,
  isAny,
  joined,
  json,
  type Piece,
  type Place,
  parameter,
  quoted,
  withoutDocs,
} from "./serializer-code.ts";
import { literal, pascalCase } from "./source-code.ts";
import { storedName, storedTypes } from "./stored.ts";
import { asStored } from "./stored-types.ts";
import { isLong, typeOf } from "./types.ts";
import { mergedArray, mergedObject, unionMembers } from "./union-members.ts";

/** Fields that the log adds to an event. */
const LOG_FIELDS = new Set(["type", "sessionId", "seq", "ts"]);

/**
 * Care that values of a type need when they are serialized. 0: none, `JSON.stringify` is correct. 1: they may contain numbers that
 * JSON does not have. 2: they contain objects with named fields, or other values that have to be serialized one by one.
 */
type Care = 0 | 1 | 2;

/** Options for a project's serializers. */
export interface WriterOptions {
  /**
   * Writes texts with a format that cannot contain characters to escape, such as UUIDs, without escaping them. It applies only to types
   * with a pattern. That has to enforce the format, since validators ignore formats.
   */
  readonly trustsFormats?: boolean;
  /**
   * Leaves out the search for numbers that JSON does not have in values of the type `unknown`. Use it only if these values come
   * from JSON themselves.
   */
  readonly trustsValues?: boolean;
  /** Writes durable events with `serializeDurable`, which receives the fields added by the log. */
  readonly hasLog?: boolean;
}

/**
 * Writes a serializer function for each named type. Serializers write the fields in the spec and no others, at any depth, and
 * throw for values that JSON cannot represent.
 */
export class SerializerWriter {
  readonly #protocol: ProtocolModel;
  /** Events with a `type`, which callers omit. */
  readonly #eventModels: Set<string>;
  readonly #durableModels: Set<string>;
  readonly #stored: Set<string>;
  readonly #options: WriterOptions;
  readonly #used = new Set<string>();
  /** Functions for types without a name, by their schema. */
  readonly #unnamed = new Map<string, { name: string; code: string }>();
  /** Types that the functions for types without a name mention. */
  readonly #mentioned = new Set<string>();

  constructor(protocol: ProtocolModel, options: WriterOptions = {}) {
    this.#protocol = protocol;
    this.#options = options;
    this.#stored = storedTypes(protocol);
    this.#eventModels = new Set(protocol.events.filter(({ typeProperty }) => typeProperty === undefined).map(({ model }) => model));
    this.#durableModels = new Set(protocol.events.filter(({ durable }) => durable).map(({ model }) => model));
  }

  /** Requests the serializer of a named type, and returns its name. */
  use(name: string): string {
    this.#used.add(name);
    return `serialize${name}`;
  }

  /** Requests the serializers of all responses of endpoints. */
  useResponses(): void {
    for (const { responses, error } of this.#protocol.operations) {
      for (const schema of [error, ...responses.flatMap(({ content }) => Object.values(content))])
        if (schema?.$ref) this.use(referencedName(schema.$ref));
    }
  }

  /** Returns the types that the functions mention. */
  used(): string[] {
    return [...new Set([...this.#used, ...this.#mentioned])];
  }

  /** Returns the requested functions, and those that they call. */
  functions(): string[] {
    const written: string[] = [];
    // Iteration includes the names that are added during the loop.
    for (const name of this.#used) written.push(this.#function(name));
    return [...written, ...[...this.#unnamed.values()].map(({ code }) => code)];
  }

  logFunction(name: string, type: string): string {
    const schema = this.#schema(name);
    const fields = fieldsOf(schema).filter((field) => !LOG_FIELDS.has(field.name));
    const place: Place = { value: "value", path: [name], typed: true };
    const head: Piece[] = [{ text: `{"type":${literal(type)}` }, { code: "head" }];
    const body = this.#fields(head, fields, this.#furtherFields(schema, place), place);
    return `function log${name}(${parameter(body)}: LogBody<${name}>, head: string): string {\n${body}\n}`;
  }

  #function(name: string): string {
    const schema = this.#schema(name);
    const body = this.#body(schema, { value: "value", path: [name], typed: true });
    return `export function serialize${name}(${parameter(body)}: ${this.#typeOf(name)}): string {\n${body}\n}`;
  }

  /** Returns the body of a function that serializes `value`. */
  #body(schema: JsonSchema, place: Place): string {
    const union = narrowed(this.#protocol, schema);
    if (union !== undefined) return this.#selection(union, place);
    if (schema.type !== "object") return `  return ${this.#whole(schema, "value") ?? `String(${this.#expression(schema, place)})`};`;
    const fields = fieldsOf(schema);
    const [first, ...rest] = fields;
    if (first === undefined) return `  return ${this.#record(schema, place)};`;
    const further = this.#furtherFields(schema, place);
    if (first.required) {
      const head: Piece[] = [{ text: `{${literal(first.name)}:` }, ...this.#pieces(first.schema, fieldOf(place, first.name))];
      return this.#fields(head, rest, further, place);
    }
    const statements = [...fields.map((field) => this.#optional(field, place)), ...further];
    return `  let json = "";\n${statements.join("\n")}\n  return \`{\${json.slice(1)}}\`;`;
  }

  /** Returns the statements that write the fields of an object after its first, and return it. */
  #fields(head: readonly Piece[], fields: readonly Field[], further: readonly string[], place: Place): string {
    const required = fields.filter((field) => field.required).flatMap((field) => this.#field(field, place));
    const statements = [...fields.filter((field) => !field.required).map((field) => this.#optional(field, place)), ...further];
    if (statements.length === 0) return `  return ${joined([...head, ...required, { text: "}" }])};`;
    return `  let json = ${joined([...head, ...required])};\n${statements.join("\n")}\n  return json + "}";`;
  }

  /**
   * Selects the member of a union by its literal. Durable events are serialized with the fields added by the log, so that they are
   * identical when replayed.
   */
  #selection({ tag, options }: Discriminated, place: Place): string {
    const names = options.map(({ schema }) => (schema.$ref === undefined ? "" : referencedName(schema.$ref)));
    if (this.#options.hasLog && names.every((name) => this.#durableModels.has(name))) {
      return "  return serializeDurable(value, logHead(value.sessionId, value.seq, value.ts));";
    }
    const cases = options.map(
      ({ values, schema }) =>
        `${values.map((value) => `    case ${literal(value)}:\n`).join("")}      return ${this.#expression(schema, place)};`,
    );
    return `  switch (${fieldOf(place, tag).value}) {\n${cases.join("\n")}\n    default:\n      throw notInSpec(value);\n  }`;
  }

  #typeOf(name: string): string {
    const type = this.#stored.has(name) ? storedName(name) : name;
    return this.#eventModels.has(name) ? `Untyped<${type}>` : type;
  }

  #field({ name, schema }: Field, place: Place): Piece[] {
    return [{ text: `,${literal(name)}:` }, ...this.#pieces(schema, fieldOf(place, name))];
  }

  #optional(field: Field, place: Place): string {
    // Every object inherits fields such as `constructor`.
    const own = field.name in {} ? `Object.hasOwn(${place.value}, ${literal(field.name)}) && ` : "";
    return `  if (${own}${fieldOf(place, field.name).value} !== undefined) json += ${joined(this.#field(field, place))};`;
  }

  /** Returns the statement that writes the fields without a name in the spec, if the type allows them. */
  #furtherFields({ properties = {}, additionalProperties: others }: JsonSchema, place: Place): string[] {
    if (others === undefined || others === false) return [];
    const known = `new Set(${literal(Object.keys(properties))})`;
    return [`  json += jsonFields(value, ${known}, ${this.#callback(others === true ? {} : others, { ...place, typed: false })});`];
  }

  /** Returns the parts of a serialized value. Quotes are constants, so that they can be joined with the name of a field. */
  #pieces(schema: JsonSchema, place: Place): Piece[] {
    const plain = schema["x-json-text"] || schema.$ref === undefined ? schema : this.#inlined(referencedName(schema.$ref));
    if (plain["x-json-text"]) return [{ code: this.#expression(schema, place) }];
    if ("const" in plain) return [{ text: literal(plain.const) }];
    if (plain.type === "string" && this.#isPlain(plain)) return [{ text: '"' }, { code: place.value }, { text: '"' }];
    return [{ code: this.#expression(schema, place) }];
  }

  /** Returns the schema of a type that is serialized inline; an empty one for all others. */
  #inlined(name: string): JsonSchema {
    const schema = this.#hasFunction(name) ? {} : this.#schema(name);
    return schema.$ref === undefined ? schema : this.#inlined(referencedName(schema.$ref));
  }

  /** Returns an expression that serializes a value. */
  #expression(schema: JsonSchema, place: Place): string {
    const { value } = place;
    if (schema["x-json-text"]) return `(${value} ?? "null")`;
    if (schema.$ref) {
      const name = referencedName(schema.$ref);
      return this.#hasFunction(name) ? `${this.use(name)}(${value})` : this.#expression(this.#schema(name), place);
    }
    if ("const" in schema) return literal(literal(schema.const));
    if (schema.anyOf) return this.#union(schema, place);
    switch (schema.type) {
      case "string":
        return this.#isPlain(schema) ? quoted(value) : `JSON.stringify(${value})`;
      case "integer":
      case "number":
        return isLong(schema) ? `jsonInteger(${value})` : `jsonNumber(${value})`;
      case "boolean":
        return value;
      case "array":
        return this.#array(schema, place);
      case "object":
        return schema.properties === undefined ? this.#record(schema, place) : `${this.#functionFor(schema, place)}(${value})`;
      default:
        return this.#whole(schema, value) ?? json(value);
    }
  }

  #union(schema: JsonSchema, place: Place): string {
    const { value } = place;
    const { isNullable, scalars, arrays, objects } = unionMembers(this.#protocol, schema.anyOf ?? []);
    const [only, ...others] = [...scalars, ...arrays, ...objects];
    const whole = others.length === 0 ? undefined : this.#whole(schema, value);
    if (whole !== undefined) return whole;
    const write = () => {
      if (only === undefined) return literal("null");
      if (others.length === 0) return this.#expression(only, place);
      if (scalars.some((option) => isAny(resolved(this.#protocol, option)))) return `jsonOf(${value})`;
      const [structured, ...more] = [...arrays, ...objects];
      if (structured === undefined) return `jsonScalar(${value})`;
      if (more.length > 0) return `${this.#functionFor(schema, place)}(${value})`;
      return `(typeof ${value} === "object" ? ${this.#expression(structured, place)} : jsonScalar(${value}))`;
    };
    return isNullable ? `(${value} === null ? "null" : ${write()})` : write();
  }

  /** Returns the body of a function for a union with several kinds of objects or arrays, which no literal identifies. */
  #mixture(schema: JsonSchema, place: Place): string {
    const { arrays, objects } = unionMembers(this.#protocol, schema.anyOf ?? []);
    const lines: string[] = [];
    if (arrays.length > 0)
      lines.push(`  if (Array.isArray(value)) return ${this.#expression(mergedArray(this.#protocol, arrays), place)};`);
    if (objects.length > 0) {
      const union = { anyOf: objects };
      const all = narrowed(this.#protocol, union) === undefined ? mergedObject(this.#protocol, objects) : union;
      lines.push(`  if (typeof value === "object" && value !== null) return ${this.#functionFor(all, place)}(value);`);
    }
    return `${lines.join("\n")}\n  return jsonScalar(value);`;
  }

  #array({ items = {}, prefixItems }: JsonSchema, place: Place): string {
    const { value } = place;
    const whole = this.#whole({ type: "array", items, ...(prefixItems ? { prefixItems } : {}) }, value);
    if (whole !== undefined) return whole;
    if (prefixItems !== undefined) {
      const elements = prefixItems.map((item, index) => `\${${this.#expression(item, { ...place, value: `${value}[${index}]` })}}`);
      return `\`[${elements.join(",")}]\``;
    }
    return `\`[\${${value}.map(${this.#callback(items, place)}).join(",")}]\``;
  }

  /** Serializes an object without named fields. */
  #record({ additionalProperties: values }: JsonSchema, place: Place): string {
    if (values === undefined || values === false) return literal("{}");
    if (values === true) return this.#whole({}, place.value) ?? json(place.value);
    return this.#whole(values, place.value) ?? `jsonRecord(${place.value}, ${this.#callback(values, place)})`;
  }

  /** Returns a function that serializes an element of an array or record. */
  #callback(schema: JsonSchema, place: Place): string {
    const expression = this.#expression(schema, { ...place, value: "item" });
    const called = /^(\w+)\(item\)$/.exec(expression)?.[1];
    const item = /\bitem\b/.test(expression) ? `item${place.typed ? "" : ": any"}` : "";
    return called ?? `(${item}) => ${expression}`;
  }

  /** Returns the name of a function for a type without a name. */
  #functionFor(schema: JsonSchema, { path }: Place): string {
    const key = JSON.stringify(withoutDocs(schema));
    const known = this.#unnamed.get(key);
    if (known !== undefined) return known.name;
    const names = new Set([...Object.keys(this.#protocol.$defs), ...[...this.#unnamed.values()].map(({ name }) => name)]);
    const base = `write${pascalCase(path.join("_")).replace(/\W/g, "")}`;
    let name = base;
    for (let count = 2; names.has(name); count++) name = `${base}${count}`;
    const entry = { name, code: "" };
    this.#unnamed.set(key, entry);
    const typed = schema.type === "object" && schema.required !== undefined;
    const place: Place = { value: "value", path, typed };
    const isTagged = narrowed(this.#protocol, schema) !== undefined;
    const body = schema.anyOf !== undefined && !isTagged ? this.#mixture(schema, place) : this.#body(schema, place);
    entry.code = `function ${name}(${parameter(body)}: ${typed ? this.#unnamedType(schema) : "any"}): string {\n${body}\n}`;
    return name;
  }

  #unnamedType(schema: JsonSchema): string {
    for (const name of directReferences(schema)) this.#mentioned.add(name);
    return typeOf(asStored(withoutDocs(schema), this.#stored), "", "readonly ");
  }

  /** Returns true for types that get their own function. All others are serialized inline. */
  #hasFunction(name: string): boolean {
    const schema = this.#schema(name);
    if (schema.properties !== undefined || narrowed(this.#protocol, schema) !== undefined) return true;
    return this.#careFor(schema) === 2 && schemaReferences(this.#protocol, directReferences(schema)).includes(name);
  }

  /** Returns an expression that serializes a value as a whole; undefined if parts of it have to be serialized one by one. */
  #whole(schema: JsonSchema, value: string): string | undefined {
    const care = this.#careFor(schema);
    if (care === 2) return undefined;
    return care === 1 ? `jsonOf(${value})` : json(value);
  }

  #careFor(schema: JsonSchema, seen: ReadonlySet<string> = new Set()): Care {
    const max = (parts: readonly JsonSchema[]) => Math.max(0, ...parts.map((part) => this.#careFor(part, seen))) as Care;
    if (schema["x-json-text"]) return 2;
    if (schema.$ref !== undefined) {
      const name = referencedName(schema.$ref);
      return seen.has(name) ? 0 : this.#careFor(this.#schema(name), new Set([...seen, name]));
    }
    if ("const" in schema || schema.enum !== undefined) return 0;
    if (schema.anyOf) return max(schema.anyOf);
    switch (schema.type) {
      case "string":
      case "boolean":
      case "null":
        return 0;
      case "array":
        return max(schema.prefixItems ?? [schema.items ?? {}]);
      case "object":
        if (schema.properties !== undefined || typeof schema.additionalProperties === "boolean") {
          return schema.properties === undefined && schema.additionalProperties === true ? this.#careFor({}) : 2;
        }
        return schema.additionalProperties === undefined ? 2 : max([schema.additionalProperties]);
      default:
        if (isAny(schema)) return this.#options.trustsValues === true ? 0 : 1;
        return isLong(schema) ? 2 : 1;
    }
  }

  /** Returns true for texts that need no escaping in JSON. */
  #isPlain({ format, pattern, enum: words }: JsonSchema): boolean {
    if (words !== undefined) return words.every((word) => typeof word === "string" && JSON.stringify(word) === `"${word}"`);
    return this.#options.trustsFormats === true && pattern !== undefined && (format === "uuid" || format === "date-time");
  }

  #schema(name: string): JsonSchema {
    return (Object.hasOwn(this.#protocol.$defs, name) ? this.#protocol.$defs[name] : undefined) ?? {};
  }
}
