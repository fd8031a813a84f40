import { isDeepStrictEqual } from "node:util";
import type { JsonSchema, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { referencedName } from "../../spec/protocol/src/schema-parts.ts";
import { type ChangeKind, type Changes, type Pairs, paired } from "./change.ts";
import { resolved } from "./schema-forms.ts";
import { boundEffects, type Effect, isHeldBy, setEffect, typesOf, valuesOf } from "./schema-sets.ts";

/**
 * Criteria to match a variant with the other version of its union, the most reliable first: an identical schema, the same name,
 * the same literals, the same type.
 */
const VARIANT_IDENTITIES: readonly ((variant: Variant) => string | undefined)[] = [
  ({ schema }) => JSON.stringify(schema),
  ({ schema }) => schema.$ref,
  ({ resolved }) => literalsOf(resolved),
  ({ schema, resolved }) => (schema.$ref === undefined ? JSON.stringify([resolved.type ?? null, resolved.const ?? null]) : undefined),
];

/** Side that writes the values of a schema. Values written by clients must stay accepted, and those written by servers must stay known. */
export type Writer = "client" | "server";

const REASONS: Readonly<Record<Writer, Record<Exclude<Effect, "same">, string>>> = {
  client: {
    narrowed: "values sent by clients may now be rejected",
    widened: "values sent by clients are still accepted",
    changed: "values sent by clients may now be rejected or misunderstood",
  },
  server: {
    narrowed: "clients receive no unknown values",
    widened: "clients may receive unknown values",
    changed: "clients may receive unknown values",
  },
};
const OPEN = "clients must accept unknown values of this type";
/** Keywords that do not change the set of values. `default` is compared separately. */
const BESIDE_THE_REFERENCE = new Set(["$ref", "title", "description", "deprecated", "default", "x-json-text"]);
/** Constraints whose values cannot be compared: a different one can allow anything. */
const FORMS = [
  ...["pattern", "format", "uniqueItems", "contentSchema", "contains", "propertyNames", "patternProperties", "dependentRequired"],
  ...["dependentSchemas", "if", "then", "else", "unevaluatedItems", "unevaluatedProperties"],
];
/** Keywords that define how to read a text. With another one it means something else. */
const ENCODINGS = ["contentEncoding", "contentMediaType"];
/** Patterns that every text matches. */
const ANY_TEXT = new Set<unknown>(["", ".*", "^.*$", "[\\s\\S]*", "^[\\s\\S]*$"]);
/**
 * Types by protocol whose values external systems assign, such as identity providers. Clients only pass them back, so a longer one
 * does not break them.
 */
const FOREIGN_NAMES: Readonly<Record<string, readonly string[]>> = { gateway: ["UserId"] };

/** Compares the types of two versions of a protocol, each pair once. */
export class SchemaComparison {
  readonly #before: ProtocolModel;
  readonly #after: ProtocolModel;
  readonly #changes: Changes;
  readonly #seen = new Set<string>();
  /** Error codes, permissions and events, of which clients must accept unknown values. */
  readonly #openValues: ReadonlySet<unknown>;
  readonly #openVariants: ReadonlySet<string>;

  constructor(before: ProtocolModel, after: ProtocolModel, changes: Changes) {
    this.#before = before;
    this.#after = after;
    this.#changes = changes;
    this.#openValues = new Set([...after.errorCodes.map(({ name }) => name), ...after.permissions.map(({ value }) => value)]);
    this.#openVariants = new Set(after.events.map(({ model }) => model));
  }

  /** Compares two schemas at a path. Changes inside named types are reported under the type's name. */
  compare(path: string, before: JsonSchema, after: JsonSchema, writer: Writer): void {
    const names = [nameIn(before), nameIn(after)];
    if (names.every((name) => name !== undefined)) {
      const key = `${names.join(" ")} ${writer}`;
      if (this.#seen.has(key)) return;
      this.#seen.add(key);
    }
    const place = names[0] !== undefined && names[0] === names[1] ? names[0] : path;
    const [old, now] = [resolved(this.#before, before), resolved(this.#after, after)];
    if (old.anyOf === undefined && now.anyOf === undefined) this.#plainValues(place, old, now, writer);
    else this.#variants(place, this.#expanded(this.#before, before), this.#expanded(this.#after, after), writer);
  }

  /** Compares two optional fields, including their default. */
  compareField(path: string, before: JsonSchema, after: JsonSchema, writer: Writer): void {
    if (!isDeepStrictEqual(before.default, after.default)) {
      const breaking = writer === "client" && before.default !== undefined;
      const reason = breaking ? "clients that omit it get a different value" : "no client relied on another default";
      this.#changes.add({ kind: "default-changed", path, before: before.default, after: after.default, breaking, reason });
    }
    this.compare(path, before, after, writer);
  }

  /** Compares two parameters. They arrive as text, which an array accepts as one element. */
  compareParameter(path: string, before: JsonSchema, after: JsonSchema): void {
    const [old, now] = [resolved(this.#before, before), resolved(this.#after, after)];
    const [oldTypes, newTypes] = [typesOf(old), typesOf(now)];
    const isText = newTypes.has("string") && valuesOf(now) === undefined && FORMS.every((form) => formOf(now, form) === undefined);
    const isList = now.type === "array" && now.items !== undefined && (now.minItems ?? 0) <= 1 && !oldTypes.has("array");
    if (isText && !oldTypes.has("string") && !oldTypes.has("array") && now.maxLength === undefined && (now.minLength ?? 0) <= 1) {
      this.#report("type-widened", path, old.type ?? "any", now.type ?? "any", "widened", "client");
    } else if (isList) {
      this.#report("type-widened", path, old.type ?? "any", now.type, "widened", "client");
      this.compareParameter(path, old, now.items ?? {});
    } else this.compareField(path, before, after, "client");
  }

  #plainValues(path: string, before: JsonSchema, after: JsonSchema, writer: Writer): void {
    const [oldTypes, newTypes] = [typesOf(before), typesOf(after)];
    const types = setEffect(oldTypes, newTypes);
    if (types !== "same") this.#report(`type-${types}`, path, before.type ?? "any", after.type ?? "any", types, writer);
    if (![...oldTypes].some((type) => newTypes.has(type))) return;
    this.#listedValues(path, before, after, writer);
    for (const bound of boundEffects(before, after)) {
      const kind = bound.effect === "narrowed" ? "bound-narrowed" : "bound-widened";
      if (kind === "bound-widened" && bound.keyword === "maxLength" && FOREIGN_NAMES[this.#after.name]?.includes(path)) {
        this.#changes.keeps(kind, `${path} ${bound.keyword}`, bound.before, bound.after, "clients only pass it back");
      } else this.#report(kind, `${path} ${bound.keyword}`, bound.before, bound.after, bound.effect, writer);
    }
    for (const keyword of FORMS) this.#optional("form", `${path} ${keyword}`, formOf(before, keyword), formOf(after, keyword), writer);
    for (const keyword of ENCODINGS) {
      const [old, now] = [formOf(before, keyword), formOf(after, keyword)];
      if (old !== now) this.#report("form-changed", `${path} ${keyword}`, old, now, "changed", writer);
    }
    this.#steps(path, before, after, writer);
    this.#tuple(path, before, after, writer);
    this.#optional("exclusion", path, before.not, after.not, writer);
    if (before.items !== undefined && after.items !== undefined) this.compare(`${path}/-`, before.items, after.items, writer);
    if (before.properties !== undefined || after.properties !== undefined) this.#fields(path, before, after, writer);
    const [oldRest, newRest] = [restOf(before), restOf(after)];
    if (oldTypes.has("object") && !isDeepStrictEqual(oldRest, newRest)) this.compare(`${path}/*`, oldRest, newRest, writer);
  }

  /** Compares `multipleOf`: a divisor of the old number allows more values, a multiple fewer. */
  #steps(path: string, before: JsonSchema, after: JsonSchema, writer: Writer): void {
    const [old, now] = [before, after].map((schema) => (schema as { multipleOf?: number }).multipleOf);
    if (old === now) return;
    if (old === undefined || now === undefined) this.#optional("form", `${path} multipleOf`, old, now, writer);
    else if (old % now === 0) this.#report("bound-widened", `${path} multipleOf`, old, now, "widened", writer);
    else if (now % old === 0) this.#report("bound-narrowed", `${path} multipleOf`, old, now, "narrowed", writer);
    else this.#report("form-changed", `${path} multipleOf`, old, now, "changed", writer);
  }

  /** Compares the elements of a tuple by position. Elements that only one version lists are of any type in the other. */
  #tuple(path: string, before: JsonSchema, after: JsonSchema, writer: Writer): void {
    const [old, now] = [before.prefixItems ?? [], after.prefixItems ?? []];
    for (let index = 0; index < Math.max(old.length, now.length); index++) {
      this.compare(`${path}/${index}`, old[index] ?? before.items ?? {}, now[index] ?? after.items ?? {}, writer);
    }
  }

  #listedValues(path: string, before: JsonSchema, after: JsonSchema, writer: Writer): void {
    const [old, now] = [valuesOf(before), valuesOf(after)];
    if (old === undefined && now !== undefined) this.#report("values-closed", path, "any", now, "narrowed", writer);
    if (old !== undefined && now === undefined) this.#report("values-opened", path, old, "any", "widened", writer);
    if (old === undefined || now === undefined) return;
    for (const value of old.filter((value) => !now.includes(value)))
      this.#report("value-removed", path, value, undefined, "narrowed", writer);
    for (const value of now.filter((value) => !old.includes(value))) {
      if (writer === "server" && this.#openValues.has(value)) this.#changes.keeps("value-added", path, undefined, value, OPEN);
      else this.#report("value-added", path, undefined, value, "widened", writer);
    }
  }

  #fields(path: string, before: JsonSchema, after: JsonSchema, writer: Writer): void {
    const fields = paired(Object.entries(before.properties ?? {}), Object.entries(after.properties ?? {}), ([name]) => name);
    const [wasRequired, isRequired] = [before.required ?? [], after.required ?? []];
    for (const [name, field] of fields.removed) {
      // An object without named fields, such as a record, still accepts it.
      const isIgnored = writer === "client" && after.properties !== undefined;
      const isMissed = writer === "server" && wasRequired.includes(name);
      const breaking = isIgnored || isMissed;
      const received = breaking ? "clients no longer receive it" : "clients could not rely on it";
      const sent = breaking ? "clients still send it, and it is ignored" : "values sent by clients are still accepted";
      const reason = writer === "client" ? sent : received;
      this.#changes.add({ kind: "field-removed", path: `${path}/${name}`, before: shown(field), after: undefined, breaking, reason });
    }
    for (const [name, field] of fields.added) {
      const breaking = writer === "client" && isRequired.includes(name);
      const reason = breaking ? "existing clients do not send it" : "existing clients can ignore it";
      this.#changes.add({ kind: "field-added", path: `${path}/${name}`, before: undefined, after: shown(field), breaking, reason });
    }
    for (const [[name, old], [, now]] of fields.both) {
      const [was, is] = [wasRequired.includes(name), isRequired.includes(name)];
      if (is && !was) this.#report("field-required", `${path}/${name}`, "optional", "required", "narrowed", writer);
      if (was && !is) this.#report("field-optional", `${path}/${name}`, "required", "optional", "widened", writer);
      this.compareField(`${path}/${name}`, old, now, writer);
    }
  }

  #variants(path: string, before: Variant[], after: Variant[], writer: Writer): void {
    const { removed, added, both } = pairedVariants(before, after);
    for (const [old, now] of both) this.compare(path, old.schema, now.schema, writer);
    const [gone, come] = [removed.filter((one) => !isHeldByAny(one, after)), added.filter((one) => !isHeldByAny(one, before))];
    const [onlyGone, onlyCome] = [gone[0], come[0]];
    if (onlyGone !== undefined && onlyCome !== undefined && gone.length === 1 && come.length === 1) {
      this.compare(path, onlyGone.schema, onlyCome.schema, writer);
      return;
    }
    for (const { schema } of gone) this.#report("variant-removed", path, shown(schema), undefined, "narrowed", writer);
    for (const { schema } of come) {
      const name = nameIn(schema);
      if (writer === "server" && name !== undefined && this.#openVariants.has(name)) {
        this.#changes.keeps("variant-added", path, undefined, shown(schema), OPEN);
      } else this.#report("variant-added", path, undefined, shown(schema), "widened", writer);
    }
  }

  /** Returns the variants of a union, including those of nested unions; for any other schema, the schema itself. */
  #expanded(protocol: ProtocolModel, schema: JsonSchema): Variant[] {
    const whole = resolved(protocol, schema);
    if (whole.anyOf !== undefined) return whole.anyOf.flatMap((one) => this.#expanded(protocol, one));
    if (!Array.isArray(whole.type)) return [{ schema, resolved: whole }];
    return whole.type.map((type) => ({ schema: { ...whole, type }, resolved: { ...whole, type } }));
  }

  #optional(kind: "form" | "exclusion", path: string, before: unknown, after: unknown, writer: Writer): void {
    if (isDeepStrictEqual(before, after)) return;
    if (before === undefined) this.#report(`${kind}-added`, path, before, after, "narrowed", writer);
    else if (after === undefined) this.#report(`${kind}-removed`, path, before, after, "widened", writer);
    else this.#report(`${kind}-changed`, path, before, after, "changed", writer);
  }

  #report(kind: ChangeKind, path: string, before: unknown, after: unknown, effect: Exclude<Effect, "same">, writer: Writer): void {
    const breaking = effect === "changed" || (writer === "client") === (effect === "narrowed");
    this.#changes.add({ kind, path, before, after, breaking, reason: REASONS[writer][effect] });
  }
}

/** Returns a reference to a named type. */
export function reference(name: string): JsonSchema {
  return { $ref: `#/$defs/${name}` };
}

/** Returns the name of a referenced type; undefined if the schema has further constraints. */
function nameIn(schema: JsonSchema): string | undefined {
  return Object.keys(schema).every((keyword) => BESIDE_THE_REFERENCE.has(keyword)) && schema.$ref ? referencedName(schema.$ref) : undefined;
}

/** Returns a constraint; undefined if every value satisfies it. */
function formOf(schema: JsonSchema, keyword: string): unknown {
  const value = (schema as Record<string, unknown>)[keyword];
  return value === false || (keyword === "pattern" && ANY_TEXT.has(value)) ? undefined : value;
}

/** Returns the schema of an object's unnamed fields. */
function restOf({ additionalProperties }: JsonSchema): JsonSchema {
  if (additionalProperties === false) return { type: [] };
  return typeof additionalProperties === "object" ? additionalProperties : {};
}

function isHeldByAny(variant: Variant, others: readonly Variant[]): boolean {
  return isHeldBy(
    variant.resolved,
    others.map((other) => other.resolved),
  );
}

/** Summarizes a schema in one word. */
function shown(schema: JsonSchema): unknown {
  if (schema.$ref !== undefined) return referencedName(schema.$ref);
  return "const" in schema ? schema.const : (schema.type ?? "any");
}

/** A variant of a union, with its reference resolved. */
interface Variant {
  schema: JsonSchema;
  resolved: JsonSchema;
}

/** Pairs the variants of two versions of a union. Variants with the same identity are paired in order. */
function pairedVariants(before: readonly Variant[], after: readonly Variant[]): Pairs<Variant> {
  const pairs: Pairs<Variant> = { removed: [...before], added: [...after], both: [] };
  for (const identity of VARIANT_IDENTITIES) {
    const { both } = paired(identified(pairs.removed, identity), identified(pairs.added, identity), ([key]) => key);
    for (const [[, old], [, now]] of both) {
      pairs.both.push([old, now]);
      pairs.removed.splice(pairs.removed.indexOf(old), 1);
      pairs.added.splice(pairs.added.indexOf(now), 1);
    }
  }
  return pairs;
}

/** Returns the variants that have an identity, each with a unique key. */
function identified(variants: readonly Variant[], identity: (variant: Variant) => string | undefined): [key: string, Variant][] {
  const byIdentity = Map.groupBy(variants, identity);
  byIdentity.delete(undefined);
  return [...byIdentity].flatMap(([key, alike]) => alike.map((variant, index): [string, Variant] => [`${index} ${key}`, variant]));
}

/** Returns the required literals of an object, such as its `type`. */
function literalsOf({ properties = {}, required = [] }: JsonSchema): string | undefined {
  const literals = required.flatMap((name) => {
    const property = properties[name];
    return property !== undefined && "const" in property ? [[name, property.const]] : [];
  });
  return literals.length === 0 ? undefined : JSON.stringify(literals);
}
