import type { JsonSchema } from "@diminuendo/typespec-protocol/model";
import { ValueFields } from "../../conformance/negatives/value-fields.ts";
import { breaking, ofWrongType } from "../../conformance/negatives/values.ts";
import { placed, placesIn } from "./places.ts";
import { brokenRules } from "./rules.ts";
import type { Spec } from "./specs.ts";

/** The largest limits that examples exceed. `spec/limits.test.ts` breaks larger ones, and those in bytes. */
const LARGEST_LIMITS: Readonly<Record<string, number>> = {
  maxLength: 8192,
  maxItems: 100,
  "x-max-bytes": 0,
  "x-max-json-bytes": 0,
};

/** The full example of a type with one change. Values share their parts, so copy one before a validator fills in defaults. */
interface Variant {
  /** Position and kind of the change, for example `/attachments/0/name too-long`. */
  name: string;
  value: unknown;
}

/** A variant that the model's schema rejects. */
interface DerivedExample extends Variant {
  /** The rules that it breaks. */
  rules: string[];
}

const cache = new Map<string, DerivedExample[]>();

/** Derives invalid examples from the schema and the full example of a type, with the values of the conformance suite. */
export function derivedExamples(spec: Spec, type: string): DerivedExample[] {
  const key = `${spec.name} ${type}`;
  const examples = cache.get(key) ?? derive(spec, type);
  cache.set(key, examples);
  return examples;
}

function derive(spec: Spec, type: string): DerivedExample[] {
  const variants = spec.sent.includes(type) ? ofAllFields(spec, type) : ofPresentFields(spec, type);
  // A value that is wrong for one option of a union may fit another one.
  return variants.map((one) => ({ ...one, rules: brokenRules(spec, type, one.value) })).filter(({ rules }) => rules.length > 0);
}

/** Changes each field of each option of each union, and makes up those that the full example lacks. */
function ofAllFields(spec: Spec, type: string): Variant[] {
  const root = spec.definition(type);
  const { places, exclusions } = new ValueFields(spec.protocol, root, spec.exampleObject(type, "valid-full"));
  return [
    ...replacements("", [root], null, (value) => value),
    ...places.flatMap(({ pointer, schemas, item, put }) => replacements(pointer, schemas, item, put)),
    ...places.filter(({ isRequired }) => isRequired).map(({ pointer, without }) => ({ name: `${pointer} missing`, value: without() })),
    ...exclusions.map(({ pointer, value }) => ({ name: `${pointer} not-together`, value })),
  ];
}

/** Changes only the fields that the full example has, and the first item of a list: what servers send has too many options for more. */
function ofPresentFields(spec: Spec, type: string): Variant[] {
  const places = placesIn(spec, type, spec.exampleObject(type, "valid-full")).filter(({ pointer }) => !/\/[1-9]/.test(pointer));
  return places.flatMap((place) => {
    const { pointer, schema, value } = place;
    const missing = (schema.required ?? []).map((name) => {
      const { [name]: _missing, ...others } = value as Record<string, unknown>;
      return { name: `${pointer}/${name} missing`, value: placed(place, others) };
    });
    return [...missing, ...replacements(pointer, [schema], Array.isArray(value) ? value[0] : null, (one) => placed(place, one))];
  });
}

/** Puts one wrong value of each kind into a field. @param schemas several for a union */
function replacements(pointer: string, schemas: readonly JsonSchema[], item: unknown, put: (value: unknown) => unknown): Variant[] {
  const small = schemas.map((schema) =>
    Object.fromEntries(Object.entries(schema).filter(([keyword, limit]) => !isTooLarge(keyword, limit))),
  );
  return [ofWrongType(schemas, false), ...small.map((schema) => breaking(schema, item))].flatMap((trials) => {
    const byKind = new Map(trials.map(({ kind, value }) => [kind, value]));
    return [...byKind].map(([kind, value]) => ({ name: `${pointer} ${kind}`, value: put(value) }));
  });
}

/** Whether a limit is too large for an example to exceed it. */
export function isTooLarge(keyword: string, limit: unknown): boolean {
  return typeof limit === "number" && limit > (LARGEST_LIMITS[keyword] ?? Number.POSITIVE_INFINITY);
}
