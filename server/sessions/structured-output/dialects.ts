import { subschemas } from "../../core/util/ignored-keywords.ts";
import { isRecord } from "../../core/util/objects.ts";

/* Translates what common libraries emit in place of standard JSON Schema, where its meaning is certain. Pure. */

type Schema = Record<string, unknown>;

/** Pydantic keeps its own names for the bounds of a union, and of a field with a validator. */
const PYDANTIC_BOUNDS = { ge: "minimum", gt: "exclusiveMinimum", le: "maximum", lt: "exclusiveMaximum" };
/** In OpenAPI 3.0, these keywords are flags of a bound. */
const EXCLUSIVE_FLAGS = { exclusiveMinimum: "minimum", exclusiveMaximum: "maximum" };
const ANCHORS: Readonly<Record<string, string>> = { "\\A": "(?<![^])", "\\z": "(?![^])", "\\Z": "(?![^])" };

/** Parses a schema, and returns it in standard form. */
export function parseSchema(json: string): Schema {
  const root = JSON.parse(json) as Schema;
  const identified = new Set<string>();
  const visit = (schema: unknown) => {
    if (!isRecord(schema)) return;
    dropRepeatedId(schema, identified);
    translateKeywords(schema, root["$schema"] !== undefined);
    for (const [, part] of subschemas(schema)) visit(part);
  };
  visit(root);
  return root;
}

/** Compiles a pattern that may be written for Python, Rust or Go. */
export function compilePattern(pattern: string, flags: string): RegExp {
  const [prefix = "", inline = ""] = /^\(\?([ims]+)\)/.exec(pattern) ?? [];
  const source = pattern.slice(prefix.length).replace(/\\.|\(\?P</g, (part) => (part === "(?P<" ? "(?<" : (ANCHORS[part] ?? part)));
  try {
    return new RegExp(source, flags + inline);
  } catch {
    // Those engines accept escapes such as `\-`, which the flag `u` rejects.
    return new RegExp(source, inline);
  }
}

/** TypeBox and Effect repeat a part with its `$id` wherever it is used. */
function dropRepeatedId(schema: Schema, identified: Set<string>): void {
  if (!("$id" in schema)) return;
  const json = JSON.stringify(schema);
  // A reference to a fragment is relative to the `$id`.
  if (identified.has(json) && !json.includes('"$ref":"#')) delete schema["$id"];
  identified.add(json);
}

function translateKeywords(schema: Schema, namesDraft: boolean): void {
  const rename = (from: string, to: string) => {
    if (!(from in schema) || to in schema) return;
    schema[to] = schema[from];
    delete schema[from];
  };
  for (const [name, keyword] of Object.entries(PYDANTIC_BOUNDS)) if (typeof schema[name] === "number") rename(name, keyword);
  for (const [flag, bound] of Object.entries(EXCLUSIVE_FLAGS)) {
    if (schema[flag] === true && bound in schema) schema[flag] = schema[bound];
    else if (schema[flag] === false) delete schema[flag];
  }
  // The validator supports `nullable` of OpenAPI 3.0 only beside a type.
  if (schema["nullable"] === true && !("type" in schema) && Array.isArray(schema["anyOf"])) {
    schema["anyOf"].push({ type: "null" });
    delete schema["nullable"];
  }
  // TypeBox writes the tuples of draft-07 without naming it.
  if (!namesDraft && Array.isArray(schema["items"])) {
    rename("items", "prefixItems");
    rename("additionalItems", "items");
  }
  const uuidVersion = typeof schema["format"] === "string" ? /^uuid([1-8])$/.exec(schema["format"])?.[1] : undefined;
  if (uuidVersion !== undefined) Object.assign(schema, { format: "uuid", pattern: schema["pattern"] ?? `^.{14}${uuidVersion}` });
}
