import { readFileSync } from "node:fs";
import { diffChars } from "diff";
import { isRecord } from "../core/util/objects.ts";

const SCHEMAS = new URL("../../generated/json-schema/", import.meta.url);
/** Number of characters of a name that are compared. */
const MAX_COMPARED_LENGTH = 64;

/** The keywords of the generated JSON Schemas that describe fields. */
interface Schema {
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, Schema>>;
  readonly anyOf?: readonly Schema[];
  readonly const?: unknown;
  readonly items?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
  /** Schema of the values of a record. */
  readonly unevaluatedProperties?: Schema;
}

/** A field that the spec does not define. */
export interface UnknownField {
  /** Path within the entry, for example `pricing/inputToken`. */
  readonly field: string;
  /** Most similar name that is valid in its place. */
  readonly nearest: string;
}

const documents = new Map<string, Schema>();

/** Returns the unknown fields of a catalogue entry, at any depth. Empty if its runtime is unknown. */
export function unknownFieldsOf(entry: unknown): UnknownField[] {
  if (!isRecord(entry)) return [];
  const runtimes = (schemaDocument("AgentConfig.json").anyOf ?? []).map(({ $ref = "" }) => schemaDocument($ref));
  const schema = runtimes.find(({ properties }) => properties?.["runtime"]?.const === entry["runtime"]);
  return schema === undefined ? [] : unknownIn(entry, schema, schema, "");
}

/** @param document the file that contains the schema */
function unknownIn(value: unknown, schema: Schema, document: Schema, path: string): UnknownField[] {
  const { $ref, anyOf, items = {}, properties, unevaluatedProperties } = schema;
  if ($ref?.startsWith("#")) return unknownIn(value, document.$defs?.[$ref.slice("#/$defs/".length)] ?? {}, document, path);
  if ($ref !== undefined) return unknownIn(value, schemaDocument($ref), schemaDocument($ref), path);
  if (anyOf?.filter(isReference).length === 1) return anyOf.flatMap((variant) => unknownIn(value, variant, document, path));
  if (Array.isArray(value)) return value.flatMap((item, index) => unknownIn(item, items, document, `${path}${index}/`));
  if (!isRecord(value) || properties === undefined) return [];
  return Object.entries(value).flatMap(([name, inner]) => {
    const known = Object.hasOwn(properties, name) ? properties[name] : unevaluatedProperties;
    if (known !== undefined) return unknownIn(inner, known, document, `${path}${name}/`);
    return [{ field: path + name, nearest: nearestName(name, Object.keys(properties)) }];
  });
}

function isReference({ $ref }: Schema): boolean {
  return $ref !== undefined;
}

function schemaDocument(file: string): Schema {
  const document = documents.get(file) ?? (JSON.parse(readFileSync(new URL(file, SCHEMAS), "utf8")) as Schema);
  documents.set(file, document);
  return document;
}

function nearestName(name: string, known: readonly string[]): string {
  const given = name.slice(0, MAX_COMPARED_LENGTH);
  return known.toSorted((left, right) => similarity(given, right) - similarity(given, left))[0] ?? "";
}

/** Returns the share of characters that two names have in the same order, from 0 to 1. */
function similarity(left: string, right: string): number {
  const common = diffChars(left, right, { ignoreCase: true }).filter(({ added, removed }) => !added && !removed);
  return (2 * common.reduce((sum, { value }) => sum + value.length, 0)) / (left.length + right.length);
}

/** Describes an unknown field of an entry for the operator. */
export function describeUnknownField(agentType: string, { field, nearest }: UnknownField): string {
  return `"${agentType}": ${field} is not a known field. The nearest known one is ${nearest}.`;
}
