import {
  type Enum,
  getDeprecated,
  getDiscriminatedUnion,
  getDiscriminatedUnionFromInheritance,
  getDiscriminator,
  getSummary,
  isArrayModelType,
  isNeverType,
  type Model,
  type ModelProperty,
  type Program,
  resolveEncodedName,
  type Scalar,
  type Type,
  type Union,
  walkPropertiesInherited,
} from "@typespec/compiler";
import { getVisibilitySuffix, type Visibility } from "@typespec/http";
import { constraintsOf, isPattern } from "./constraints.ts";
import { events, exclusions, jsonSizes, jsonTexts, messages, rpcMethods, senders } from "./decorators.ts";
import { docOf } from "./docs.ts";
import { jsonValue } from "./json-value.ts";
import { reportDiagnostic } from "./lib.ts";
import type { JsonSchema } from "./model.ts";
import type { Existence } from "./newest-version.ts";
import { encodedSchema, standardScalarSchema } from "./scalar-schemas.ts";
import { referenceTo } from "./schema-parts.ts";
import { propertyOnWire } from "./tags.ts";
import { RECEIVED, SENT, VisibleProperties } from "./visibility.ts";

/** Settings of a `SchemaWriter`. */
export interface SchemaOptions {
  /** Decides which types and properties exist in the version to describe. */
  exists?: Existence;
  /** Types that need two definitions, because clients send other properties than the server. */
  twofold?: ReadonlySet<Type>;
}

/** Converts TypeSpec types to JSON Schema. Named types are collected in `definitions` and referenced. */
export class SchemaWriter {
  readonly definitions = new Map<string, JsonSchema>();
  /** Types that need two definitions and have only one. Convert everything again with them in the options. */
  readonly missing = new Set<Type>();
  /** Decides which types and properties exist in the version to describe. */
  readonly exists: Existence;
  readonly #sources = new Map<string, { type: Type; form: Visibility }>();
  readonly #program: Program;
  readonly #visible: VisibleProperties;
  readonly #twofold: ReadonlySet<Type>;
  /** Functions that report a problem. */
  readonly #problems: (() => void)[] = [];
  /** Unnamed types being converted within the current named one, to detect recursion. */
  #open = new Set<Type>();
  #visibility: Visibility = SENT;

  constructor(program: Program, { exists = () => true, twofold = new Set() }: SchemaOptions = {}) {
    this.#program = program;
    this.#visible = new VisibleProperties(program);
    this.exists = exists;
    this.#twofold = twofold;
  }

  /** Reports the types that could not be converted. */
  report(): void {
    for (const report of this.#problems) report();
  }

  /** Returns the schema of a type that clients send, with the properties that they may set. */
  receivedSchema(type: Type, visibility: Visibility): JsonSchema {
    return this.#seenWith(visibility, () => this.schemaOf(type));
  }

  /** Returns the schema of a type: a reference if the type is named, otherwise the schema itself. */
  schemaOf(type: Type): JsonSchema {
    const plainName = definitionName(type);
    if (plainName === undefined) return this.#inPlace(type);
    const visibility = this.#visibilityOf(type);
    const form = this.#visible.differs(type, visibility) ? visibility : SENT;
    const name = plainName + (form !== SENT && this.#twofold.has(type) ? getVisibilitySuffix(form, SENT) : "");
    const known = this.#sources.get(name);
    if (known === undefined) {
      this.#sources.set(name, { type, form });
      this.definitions.set(name, {});
      const around = this.#open;
      this.#open = new Set();
      this.definitions.set(name, { ...this.#described(type), ...this.#seenWith(visibility, () => this.#inline(type)) });
      this.#open = around;
    } else if (known.type !== type) {
      this.#problems.push(() => reportDiagnostic(this.#program, { code: "name-clash", format: { name }, target: type }));
    } else if (known.form !== form) {
      this.missing.add(type);
    }
    return { $ref: referenceTo(name) };
  }

  /** Adds a type to the definitions under a name that it does not have itself. Returns the name. */
  define(name: string, type: Type): string {
    if (this.#sources.has(name)) {
      this.#problems.push(() => reportDiagnostic(this.#program, { code: "name-clash", format: { name }, target: type }));
    }
    this.#sources.set(name, { type, form: SENT });
    this.definitions.set(name, this.#inPlace(type));
    return name;
  }

  /** Returns the schema of a property with its own constraints, default and documentation. */
  propertySchema(property: ModelProperty): JsonSchema {
    const constraints = this.#constraints(property);
    const encoded = encodedSchema(this.#program, property, () => this.#inline(property.type));
    const base = encoded ?? this.schemaOf(property.type);
    const narrowed = base.$ref !== undefined && Object.keys(constraints).length > 0;
    const schema: JsonSchema = narrowed ? { ...this.#inline(property.type), ...constraints } : { ...base, ...constraints };
    const size = jsonSizes.get(this.#program, property);
    if (size !== undefined) schema["x-max-json-bytes"] = size;
    if (jsonTexts.get(this.#program, property)) schema["x-json-text"] = true;
    return { ...this.#described(property), ...schema, ...this.#default(property) };
  }

  #default(property: ModelProperty): JsonSchema {
    if (property.defaultValue === undefined) return {};
    try {
      return { default: jsonValue(this.#program, property.defaultValue, property) };
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      this.#problems.push(() =>
        reportDiagnostic(this.#program, { code: "unsupported-value", format: { name: property.name, reason }, target: property }),
      );
      return {};
    }
  }

  /** Returns an object schema for properties, by their names on the wire. Omits those that do not exist, or are not visible. */
  objectSchema(properties: Iterable<ModelProperty>): JsonSchema {
    const schemas: [string, JsonSchema][] = [];
    const required: string[] = [];
    for (const property of properties) {
      if (isNeverType(property.type) || !this.exists(property) || !this.#visible.has(property, this.#visibility)) continue;
      const name = resolveEncodedName(this.#program, property, "application/json");
      schemas.push([name, this.propertySchema(property)]);
      if (!this.#visible.isOptional(property, this.#visibility)) required.push(name);
    }
    return { type: "object", properties: Object.fromEntries(schemas), required };
  }

  /** Messages and parameters are always sent by clients, events by the server. Other types are part of one of them. */
  #visibilityOf(type: Type): Visibility {
    if (messages.get(this.#program, type) || isSentByClient(this.#program, type)) return RECEIVED;
    return events.get(this.#program, type) ? SENT : this.#visibility;
  }

  #seenWith(visibility: Visibility, convert: () => JsonSchema): JsonSchema {
    const before = this.#visibility;
    this.#visibility = visibility;
    const schema = convert();
    this.#visibility = before;
    return schema;
  }

  #inPlace(type: Type): JsonSchema {
    if (this.#open.has(type)) {
      this.#problems.push(() =>
        reportDiagnostic(this.#program, {
          code: "unsupported-type",
          format: { kind: "recursive type without a name" },
          target: type,
        }),
      );
      return {};
    }
    this.#open.add(type);
    const schema = this.#inline(type);
    this.#open.delete(type);
    return schema;
  }

  #inline(type: Type): JsonSchema {
    switch (type.kind) {
      case "Model":
        return this.#model(type);
      case "ModelProperty":
        return this.propertySchema(type);
      case "Scalar":
        return this.#scalar(type);
      case "Enum":
        return this.#enum(type);
      case "Union":
        return this.#union(type);
      case "UnionVariant":
        return this.schemaOf(type.type);
      case "EnumMember":
        return { const: type.value ?? type.name };
      case "Tuple":
        return this.#tuple(type.values);
      case "String":
        return { type: "string", const: type.value };
      case "StringTemplate":
        return type.stringValue === undefined ? { type: "string" } : { type: "string", const: type.stringValue };
      case "Number":
        if (type.numericValue.asNumber() === null) return this.#unsupported(`${type.valueAsString}, which JavaScript rounds`, type);
        return { type: "number", const: type.value };
      case "Boolean":
        return { type: "boolean", const: type.value };
      case "Intrinsic":
        if (type.name === "unknown") return {};
        if (type.name === "null") return { type: "null" };
        return this.#unsupported(`"${type.name}"`, type);
    }
    return this.#unsupported(type.kind, type);
  }

  #enum(type: Enum): JsonSchema {
    const values = [...type.members.values()].filter(this.exists).map((member) => member.value ?? member.name);
    if (values.length === 0) return this.#unsupported("enum without members", type);
    if (values.every((value) => typeof value === "string")) return { type: "string", enum: values };
    return values.every(Number.isInteger) ? { type: "integer", enum: values } : { enum: values };
  }

  #unsupported(kind: string, target: Type): JsonSchema {
    this.#problems.push(() => reportDiagnostic(this.#program, { code: "unsupported-type", format: { kind }, target }));
    return {};
  }

  #model(model: Model): JsonSchema {
    if (isArrayModelType(model)) {
      return { type: "array", items: this.schemaOf(model.indexer.value), ...this.#constraints(model) };
    }
    const subtypes = this.#subtypes(model);
    if (subtypes.length > 0) return { anyOf: subtypes.map((subtype) => this.schemaOf(subtype)) };
    const properties = [...walkPropertiesInherited(model)];
    const others = indexerOf(model);
    if (others !== undefined && properties.length === 0) return { type: "object", additionalProperties: this.#others(others.value) };
    const schema = this.#withDiscriminator(model, this.objectSchema(properties));
    if (others !== undefined) schema.additionalProperties = this.#others(others.value);
    const excluded = exclusions.get(this.#program, model);
    if (excluded !== undefined) schema.not = { required: excluded.map((name) => propertyOnWire(this.#program, model, name)) };
    return schema;
  }

  /** Returns the schema of the fields without their own name. */
  #others(type: Type): JsonSchema | boolean {
    if (isNeverType(type)) return false;
    const schema = this.schemaOf(type);
    return Object.keys(schema).length === 0 ? true : schema;
  }

  /** Returns the subtypes of a model with `@discriminator`, of which every value has one; none for all other models. */
  #subtypes(model: Model): Model[] {
    const discriminator = getDiscriminator(this.#program, model);
    if (discriminator === undefined) return [];
    return [...new Set(getDiscriminatedUnionFromInheritance(model, discriminator)[0].variants.values())].filter(this.exists);
  }

  /** Adds the property that `@discriminator` names, if neither the model nor its bases declare it. */
  #withDiscriminator(model: Model, schema: JsonSchema): JsonSchema {
    for (let base: Model | undefined = model; base !== undefined; base = base.baseModel) {
      const tag = getDiscriminator(this.#program, base)?.propertyName;
      if (tag === undefined) continue;
      const name = propertyOnWire(this.#program, model, tag);
      if (Object.hasOwn(schema.properties ?? {}, name)) continue;
      schema.properties = { ...schema.properties, [name]: { type: "string" } };
      schema.required = [...(schema.required ?? []), name];
    }
    return schema;
  }

  #tuple(values: Type[]): JsonSchema {
    const items = values.map((value) => this.schemaOf(value));
    return { type: "array", prefixItems: items, minItems: items.length, maxItems: items.length };
  }

  #scalar(scalar: Scalar): JsonSchema {
    const inherited = scalar.baseScalar && !isStandard(scalar) ? this.#scalar(scalar.baseScalar) : standardScalarSchema(scalar);
    return { ...(encodedSchema(this.#program, scalar, () => inherited) ?? inherited), ...this.#constraints(scalar) };
  }

  #union(union: Union): JsonSchema {
    const envelopes = this.#envelopes(union);
    if (envelopes !== undefined) return { anyOf: envelopes };
    const variants = [...union.variants.values()].filter((variant) => this.exists(variant) && !isNeverType(variant.type));
    const types = variants.map((variant) => variant.type);
    const [only, ...others] = types;
    if (only === undefined) return this.#unsupported("union without variants", union);
    if (others.length === 0 && only.kind !== "String") return this.schemaOf(only);
    if (types.every((type) => type.kind === "String")) {
      return { type: "string", enum: [...new Set(types.map(({ value }) => value))] };
    }
    return { anyOf: types.map((type) => this.schemaOf(type)) };
  }

  /** Returns the variants of a union with `@discriminated` as they are on the wire: in an envelope, or with the name of the variant. */
  #envelopes(union: Union): JsonSchema[] | undefined {
    const [discriminated] = getDiscriminatedUnion(this.#program, union);
    if (discriminated === undefined) return undefined;
    const { options, variants, defaultVariant } = discriminated;
    const { envelope, discriminatorPropertyName: tag, envelopePropertyName: content } = options;
    const existing = [...variants].filter(([name]) => this.exists(union.variants.get(name) ?? union));
    const written = existing.map(([name, type]): JsonSchema => {
      const label: JsonSchema = { type: "string", const: name };
      if (envelope !== "none")
        return { type: "object", properties: { [tag]: label, [content]: this.schemaOf(type) }, required: [tag, content] };
      const schema = this.schemaOf(type);
      if (type.kind !== "Model" || [...walkPropertiesInherited(type)].some((property) => property.name === tag)) return schema;
      const { properties, required = [], ...rest } = this.#inline(type);
      return { ...rest, properties: { [tag]: label, ...properties }, required: [tag, ...required] };
    });
    return defaultVariant === undefined ? written : [...written, this.schemaOf(defaultVariant)];
  }

  #constraints(target: Model | ModelProperty | Scalar): JsonSchema {
    const constraints = constraintsOf(this.#program, target);
    const { pattern } = constraints;
    if (pattern !== undefined && !isPattern(pattern)) {
      this.#problems.push(() => reportDiagnostic(this.#program, { code: "invalid-pattern", format: { pattern }, target }));
    }
    return constraints;
  }

  #described(type: Type): JsonSchema {
    const title = getSummary(this.#program, type);
    const description = docOf(this.#program, type);
    return {
      ...(title === undefined ? {} : { title }),
      ...(description === "" ? {} : { description }),
      ...(getDeprecated(this.#program, type) === undefined ? {} : { deprecated: true }),
    };
  }
}

/** Returns true for the parameters of methods that clients call, and of notifications that they send. */
function isSentByClient(program: Program, type: Type): boolean {
  const usual = rpcMethods.get(program, type) === undefined ? [] : ["client"];
  return (senders.get(program, type) ?? usual).includes("client");
}

/** Returns the name of a type in `$defs`; undefined for types written inline. */
export function definitionName(type: Type): string | undefined {
  switch (type.kind) {
    case "Model":
      if (type.name === "" || isStandard(type)) return undefined;
      return type.templateMapper === undefined ? type.name : undefined;
    case "Scalar":
      return isStandard(type) ? undefined : type.name;
    case "Enum":
      return type.name;
    case "Union":
      return type.name;
    default:
      return undefined;
  }
}

/** Returns the indexer of a model for unnamed fields, which may be inherited. */
function indexerOf(model: Model): Model["indexer"] {
  return model.indexer ?? (model.baseModel && indexerOf(model.baseModel));
}

/** Returns true for the scalars of TypeSpec, and for its types `Array` and `Record`. */
function isStandard(type: Scalar | Model): boolean {
  return type.namespace?.name === "TypeSpec" && (type.kind === "Scalar" || type.name === "Array" || type.name === "Record");
}
