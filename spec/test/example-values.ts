import { isDeepStrictEqual } from "node:util";
import type { JsonSchema } from "@diminuendo/typespec-protocol/model";
import * as fc from "fast-check";
import { xorshift128plus } from "pure-rand/generator/xorshift128plus";
import { optionsOf } from "../../conformance/negatives/schema.ts";
import { FORMS, hasForm, isWithin } from "../../conformance/negatives/texts.ts";
import { parsed } from "./example-files.ts";
import type { Spec } from "./specs.ts";

export type Fields = Record<string, unknown>;

/** Each names a scope of configuration, and stands with that scope only. */
export const SCOPE_IDS = ["sessionId", "projectId", "deviceId"];

/** Texts by format or encoding. */
const TEXTS: Readonly<Record<string, string>> = {
  "date-time": "2026-03-12T09:30:00.000Z",
  date: "2026-03-12",
  time: "09:30:00Z",
  duration: "PT1H",
  uri: "https://example.com/",
  base64: "QUJD",
};

/** Returns the fields that fit into one value: of those that exclude each other the first, and of the IDs of scopes that of its own. */
export function compatibleFields({ properties = {}, required = [], not }: JsonSchema, value: Fields): string[] {
  const [, ...excluded] = not?.required ?? [];
  const others = "scope" in properties ? SCOPE_IDS.filter((name) => name !== `${String(value["scope"])}Id`) : [];
  return Object.keys(properties).filter((name) => required.includes(name) || ![...excluded, ...others].includes(name));
}

/** Adds missing fields to an object. They come from the examples of the most similar types, so that they agree with each other. */
export function filled(spec: Spec, { properties = {} }: JsonSchema, value: Fields, names: string[], around: JsonSchema[] = []): Fields {
  const missing = names.filter((name) => !(name in value));
  if (missing.length === 0) return value;
  const shapeOf = (one: JsonSchema = {}) => optionsOf(spec.protocol, one).options.map(({ schema: { description: _, ...shape } }) => shape);
  const isAlike = (one?: JsonSchema, other?: JsonSchema) => one !== undefined && isDeepStrictEqual(shapeOf(one), shapeOf(other));
  const known = spec.examples
    .filter(({ name, type }) => name === "valid-full" && spec.wire.includes(type))
    .map((example) => {
      const schemas = spec.definition(example.type).properties ?? {};
      const fields = Object.entries(parsed(example) as Fields).filter(([, one]) => one !== null);
      return fields.map(([name, one]) => ({ name, one, schema: schemas[name], isShared: isAlike(properties[name], schemas[name]) }));
    })
    .sort((left, right) => right.filter(({ isShared }) => isShared).length - left.filter(({ isShared }) => isShared).length)
    .flat();
  const valueFor = (name: string, schema: JsonSchema) => {
    // Such a scope needs no ID, which the minimal example could not have.
    const scope = name === "scope" ? spec.resolved(schema).enum?.find((one) => !SCOPE_IDS.includes(`${one}Id`)) : undefined;
    const sameType = known.filter((other) => schema.$ref && other.schema?.$ref === schema.$ref && isAlike(schema, other.schema));
    const other = known.find((field) => field.name === name && field.isShared) ?? sameType.find(({ one }) => typeof one !== "object");
    return scope ?? other?.one ?? exampleValue(spec, name, schema, around);
  };
  const added = missing.map((name) => [name, valueFor(name, properties[name] ?? {})]);
  return { ...value, ...Object.fromEntries(added.filter(([, one]) => one !== undefined)) };
}

/** Makes up a valid value. Returns undefined if it finds none. @param around schemas of the enclosing values, which end a recursion */
export function exampleValue(spec: Spec, name: string, schema: JsonSchema, around: JsonSchema[] = []): unknown {
  if (around.includes(schema)) return undefined;
  const inner = (one: JsonSchema) => exampleValue(spec, name, one, [...around, schema]);
  const plain = spec.resolved(schema);
  if ("const" in plain) return plain.const;
  if (plain.enum) return plain.enum[0];
  if (plain.anyOf)
    return plain.anyOf
      .values()
      .map(inner)
      .find((value) => value !== undefined);
  if (plain.prefixItems) return plain.prefixItems.map(inner);
  if (plain.type === "null") return null;
  if (plain.type === "boolean") return true;
  if (plain.type === "integer" || plain.type === "number") return numberFor(plain);
  if (plain.type === "array") {
    const item = inner(plain.items ?? {});
    return item === undefined ? [] : Array(Math.min(plain.minItems || 1, plain.maxItems ?? Number.POSITIVE_INFINITY)).fill(item);
  }
  if (plain.type !== "object") return textFor(name, plain);
  if (plain.properties === undefined) return { example: inner(Object(plain.additionalProperties)) };
  const written = spec.examples.find((one) => one.name === "valid-full" && schema.$ref?.endsWith(`/${one.type}`));
  const base = written === undefined ? {} : (parsed(written) as Fields);
  const value = filled(spec, plain, base, compatibleFields(plain, base), [...around, schema]);
  return (plain.required ?? []).every((field) => field in value) ? value : undefined;
}

function numberFor({ type, exclusiveMinimum: above = -Infinity, exclusiveMaximum: below = Infinity, ...limits }: JsonSchema): unknown {
  const { minimum = above, maximum = below } = limits;
  return [1, minimum, minimum + 1, maximum, maximum - 1, (minimum + maximum) / 2].find(
    (one) => one >= minimum && one <= maximum && one > above && one < below && (type === "number" || Number.isInteger(one)),
  );
}

function textFor(name: string, schema: JsonSchema): string | undefined {
  const { format, contentEncoding, minLength = 0, maxLength, pattern = "" } = schema;
  const fits = (text?: string) => text !== undefined && isWithin(schema, text) && hasForm(schema, text);
  const words = `Example ${name.replace(/[A-Z]/g, " $&").toLowerCase()}`.padEnd(minLength, ".").slice(0, maxLength);
  const usual = [TEXTS[format ?? contentEncoding ?? ""], words, "example".padEnd(minLength, "s"), TEXTS["uri"], ...FORMS].find(fits);
  if (usual !== undefined) return usual;
  // The generator knows no assertions, so `fits` alone checks them.
  const form = fc.stringMatching(new RegExp(pattern.replace(/\(\?<?[=!](?:\\.|[^()\\]|\([^()]*\))*\)|\\b/g, ""), "u"));
  const random = new fc.Random(xorshift128plus(1));
  return Array.from({ length: 1000 }, () => form.generate(random, undefined).value).find(fits);
}
