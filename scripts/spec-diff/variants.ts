import type { JsonSchema } from "@diminuendo/typespec-protocol/model";
import { type Pairs, paired } from "./pairs.ts";

/** A variant of a union, with its reference resolved. */
export interface Variant {
  schema: JsonSchema;
  resolved: JsonSchema;
}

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

/** Pairs the variants of two versions of a union. Variants with the same identity are paired in order. */
export function pairedVariants(before: readonly Variant[], after: readonly Variant[]): Pairs<Variant> {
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
