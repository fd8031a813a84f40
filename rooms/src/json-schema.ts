import type { StandardSchemaV1 } from "@standard-schema/spec";
import { Ajv2020, type ErrorObject } from "ajv/dist/2020.js";
import { RoomError } from "./core/room-error.ts";

/** Maximum size of a schema as JSON, in bytes. */
const SCHEMA_BYTES = 16 * 1024;
/** Maximum nesting of a schema. */
const SCHEMA_DEPTH = 32;

/**
 * Keywords that are not supported, because schemas come from users: with them, small data can keep the process busy for minutes, or the
 * schema would depend on another document.
 */
const UNSUPPORTED = new Set(["pattern", "patternProperties", "uniqueItems", "$ref", "$dynamicRef", "$recursiveRef", "$async"]);
/** Keywords that name a schema. Nothing can refer to it, and the name could replace a schema of the validator that all rooms share. */
const NAMES = new Set(["$id", "$anchor", "$dynamicAnchor"]);
/** Keywords whose value is data. */
const DATA = new Set(["const", "enum", "default", "examples", "example"]);
/** Keywords whose value has schemas by a name that is no keyword. */
const BY_NAME = new Set(["properties", "dependentSchemas", "$defs", "definitions"]);

const ajv = new Ajv2020({ strict: false, validateFormats: false, addUsedSchema: false, logger: false, allErrors: false });

/**
 * Makes a schema for the events of a room from a JSON Schema (draft 2020-12). Formats are not checked.
 *
 * @throws RoomError INVALID_REQUEST if it is no JSON Schema, too large, or uses an unsupported keyword
 */
export function jsonSchema(schema: object): StandardSchemaV1 {
  const json = JSON.stringify(schema);
  if (Buffer.byteLength(json) > SCHEMA_BYTES) throw invalid(`exceeds the maximum size of ${SCHEMA_BYTES} bytes`);
  // A copy, because the validator remembers schemas by identity until they are removed.
  const copy = JSON.parse(json) as object;
  checkKeywords(copy, 0);
  try {
    const check = ajv.compile(copy);
    return {
      "~standard": {
        version: 1,
        vendor: "json-schema",
        validate: (value) => (check(value) ? { value } : { issues: (check.errors ?? []).map(issueOf) }),
      },
    };
  } catch (error) {
    throw invalid(`is invalid: ${(error as Error).message}`);
  } finally {
    ajv.removeSchema(copy);
  }
}

/** Rejects unsupported keywords, and removes those that name a schema. */
function checkKeywords(schema: unknown, depth: number): void {
  if (typeof schema !== "object" || schema === null) return;
  if (depth > SCHEMA_DEPTH) throw invalid(`is nested more than ${SCHEMA_DEPTH} levels deep`);
  if (Array.isArray(schema)) {
    for (const each of schema) checkKeywords(each, depth + 1);
    return;
  }
  for (const [keyword, value] of Object.entries(schema)) {
    if (UNSUPPORTED.has(keyword)) throw invalid(`uses '${keyword}', which is not supported`);
    if (NAMES.has(keyword)) Reflect.deleteProperty(schema, keyword);
    if (DATA.has(keyword)) continue;
    if (BY_NAME.has(keyword) && typeof value === "object" && value !== null) {
      for (const each of Object.values(value)) checkKeywords(each, depth + 1);
    } else {
      checkKeywords(value, depth + 1);
    }
  }
}

function issueOf({ instancePath, message = "is invalid", params, keyword }: ErrorObject): StandardSchemaV1.Issue {
  const path = instancePath
    .split("/")
    .slice(1)
    .map((part) => part.replaceAll("~1", "/").replaceAll("~0", "~"));
  const allowed = keyword === "enum" ? `: ${(params["allowedValues"] as unknown[]).join(", ")}` : "";
  return { message: `${message}${allowed}`, path };
}

function invalid(problem: string): RoomError {
  return new RoomError("INVALID_REQUEST", `The schema ${problem}.`);
}
