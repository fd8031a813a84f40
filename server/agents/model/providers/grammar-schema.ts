import type { JSONSchema7 } from "ai";
import { isRecord } from "../../../core/util/objects.ts";

/** llama.cpp rejects a grammar that repeats something more often. */
const MAX_REPETITIONS = 1999;
const COUNTS: ReadonlySet<string> = new Set(["minLength", "maxLength", "minItems", "maxItems"]);
/** Keywords whose value is a schema or a list of schemas. */
const SUBSCHEMAS: ReadonlySet<string> = new Set(["items", "prefixItems", "additionalProperties", "anyOf", "oneOf", "allOf"]);
/** Keywords whose value has schemas by name. */
const NAMED_SUBSCHEMAS: ReadonlySet<string> = new Set(["properties", "$defs", "definitions"]);

/**
 * Returns a tool's schema in a form that local servers can compile to a grammar. Patterns and large counts, for which llama.cpp
 * rejects the request or discards the grammar of all tools, move into the description. The tool still validates its input.
 */
export function grammarSchema(schema: JSONSchema7): JSONSchema7 {
  return simplify(schema) as JSONSchema7;
}

function simplify(schema: unknown): unknown {
  if (schema === true) return { description: "Any value." };
  if (Array.isArray(schema)) return schema.map(simplify);
  if (!isRecord(schema)) return schema;
  const { moved = [], kept = [] } = Object.groupBy(Object.entries(schema), (entry) => (breaksGrammar(...entry) ? "moved" : "kept"));
  const result = Object.fromEntries(kept.map(([keyword, value]) => [keyword, simplifyKeyword(keyword, value)]));
  if (moved.length === 0) return result;
  const note = moved.map(([keyword, value]) => `${keyword}: ${value}`).join(", ");
  return { ...result, description: `${schema["description"] ?? ""} (${note})`.trim() };
}

function breaksGrammar(keyword: string, value: unknown): boolean {
  return keyword === "pattern" || (COUNTS.has(keyword) && Number(value) > MAX_REPETITIONS);
}

function simplifyKeyword(keyword: string, value: unknown): unknown {
  if (SUBSCHEMAS.has(keyword)) return simplify(value);
  if (!NAMED_SUBSCHEMAS.has(keyword) || !isRecord(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, schema]) => [name, simplify(schema)]));
}
