import type { JsonSchema, ProtocolModel } from "../model.ts";
import { referencedName } from "../schema-parts.ts";

/** A union whose members are identified by a property. */
export interface Discriminated {
  /** Name of the property. */
  tag: string;
  /** Members with the values of the property that identify them. */
  options: { values: string[]; schema: JsonSchema }[];
}

/** Finds the property that identifies the members of a union. Returns undefined if there is none, or if the schema is not a union. */
export function discriminated(protocol: Pick<ProtocolModel, "$defs">, { anyOf = [] }: JsonSchema): Discriminated | undefined {
  const objects = anyOf.map((schema) => resolved(protocol, schema));
  for (const tag of Object.keys(objects[0]?.properties ?? {})) {
    const values = objects.map((schema) => requiredLiterals(schema, tag));
    const all = values.flat();
    if (values.every(({ length }) => length > 0) && new Set(all).size === all.length) {
      return { tag, options: anyOf.map((schema, index) => ({ values: values[index] ?? [], schema })) };
    }
  }
  return undefined;
}

/**
 * Finds a property that narrows a union down. Unlike with `discriminated`, members may be unions themselves, and those that share a
 * value become one option. Returns undefined if no property distinguishes any members.
 */
export function narrowed(protocol: Pick<ProtocolModel, "$defs">, schema: JsonSchema): Discriminated | undefined {
  const { anyOf: members = [] } = schema;
  const exact = discriminated(protocol, schema);
  if (exact !== undefined) return exact;
  const leaves = members.flatMap((member) => leavesOf(protocol, member));
  // Properties of base types are the last ones. They select the subtype, whose own properties then select among its subtypes.
  for (const tag of Object.keys(leaves[0]?.properties ?? {}).reverse()) {
    if (leaves.some((leaf) => requiredLiterals(leaf, tag).length === 0)) continue;
    const groups = grouped(members, (member) => leavesOf(protocol, member).flatMap((leaf) => requiredLiterals(leaf, tag)));
    if (groups.length === 1 && members.length > 1) continue;
    return {
      tag,
      options: groups.map(({ values, members: [only = {}, ...more] }) => ({
        values,
        schema: more.length === 0 ? only : { anyOf: [only, ...more] },
      })),
    };
  }
  return undefined;
}

interface Group {
  values: string[];
  members: JsonSchema[];
}

/** Puts members that share a value into the same group. */
function grouped(members: readonly JsonSchema[], valuesOf: (member: JsonSchema) => string[]): Group[] {
  return members.reduce<Group[]>((groups, member) => {
    const own = valuesOf(member);
    const isRelated = ({ values }: Group) => values.some((value) => own.includes(value));
    const related = groups.filter(isRelated);
    const values = [...new Set([...related.flatMap((group) => group.values), ...own])];
    return [...groups.filter((group) => !isRelated(group)), { values, members: [...related.flatMap((group) => group.members), member] }];
  }, []);
}

/** Returns the members of a union, and those of its members that are unions; for any other schema, the schema itself. */
function leavesOf(protocol: Pick<ProtocolModel, "$defs">, schema: JsonSchema, seen: readonly JsonSchema[] = []): JsonSchema[] {
  const target = resolved(protocol, schema);
  if (seen.includes(target)) return [];
  return target.anyOf === undefined ? [target] : target.anyOf.flatMap((member) => leavesOf(protocol, member, [...seen, target]));
}

/** Follows the references of a schema to the type that it names. */
export function resolved(protocol: Pick<ProtocolModel, "$defs">, schema: JsonSchema): JsonSchema {
  const target = schema.$ref === undefined ? undefined : protocol.$defs[referencedName(schema.$ref)];
  return target === undefined ? schema : resolved(protocol, target);
}

function requiredLiterals({ properties = {}, required = [] }: JsonSchema, tag: string): string[] {
  const property = required.includes(tag) && Object.hasOwn(properties, tag) ? (properties[tag] ?? {}) : {};
  const values = "const" in property ? [property.const] : (property.enum ?? []);
  return values.every((value) => typeof value === "string") ? values : [];
}
