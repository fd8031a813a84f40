import type { StandardSchemaV1 } from "@standard-schema/spec";
import { Ajv2020, type ErrorObject } from "ajv/dist/2020.js";
import { RoomError } from "./core/room-error.ts";
import { countValues } from "./count-values.ts";

/** Maximum size of a schema as JSON, in bytes. */
const SCHEMA_BYTES = 16 * 1024;
/** Maximum nesting of a schema. */
const SCHEMA_DEPTH = 32;
/** Maximum product of the numbers of values in a schema and in data. The time of a check can grow with both. */
const CHECK_COST = 2_000_000;

/**
 * Keywords that are not supported, because schemas come from users: with them, small data can keep the process busy for minutes, or the
 * schema would depend on another document.
 */
const UNSUPPORTED = new Set(["pattern", "patternProperties", "uniqueItems", "$ref", "$dynamicRef", "$recursiveRef", "$async"]);
/** Keywords whose value is data. */
const DATA = new Set(["const", "enum", "default", "examples", "example"]);
/** Keywords whose value has schemas by a name that is not a keyword. */
const BY_NAME = new Set(["properties", "dependentSchemas", "dependencies", "$defs", "definitions"]);

const OPTIONS = { strict: false, validateFormats: false, logger: false, allErrors: false } as const;
/** Checks schemas against the meta-schema. */
const meta = new Ajv2020(OPTIONS);

/**
 * Makes a schema for the events of a room from a JSON Schema (draft 2020-12). Formats are not checked.
 *
 * @throws RoomError INVALID_REQUEST if it is not a JSON Schema, too large, or uses an unsupported keyword
 */
export function jsonSchema(schema: object): StandardSchemaV1 {
  const json = JSON.stringify(schema);
  if (Buffer.byteLength(json) > SCHEMA_BYTES) throw invalid(`exceeds the maximum size of ${SCHEMA_BYTES} bytes`);
  checkKeywords(schema, 0);
  try {
    meta.validateSchema(schema, true);
    // A compiler keeps everything that it has compiled, and shares the names in `$id`. Therefore each schema gets its own.
    const check = new Ajv2020({ ...OPTIONS, meta: false, validateSchema: false }).compile(schema);
    const maxValues = Math.floor(CHECK_COST / countValues(schema));
    const tooMany = { issues: [{ message: `has more than the ${maxValues} values that a schema of this size can check` }] };
    return {
      "~standard": {
        version: 1,
        vendor: "json-schema",
        validate(value) {
          if (countValues(value) > maxValues) return tooMany;
          return check(value) ? { value } : { issues: (check.errors ?? []).map(issueOf) };
        },
      },
    };
  } catch (error) {
    throw invalid(`is invalid: ${(error as Error).message}`);
  }
}

function checkKeywords(schema: unknown, depth: number): void {
  if (typeof schema !== "object" || schema === null) return;
  if (depth > SCHEMA_DEPTH) throw invalid(`is nested more than ${SCHEMA_DEPTH} levels deep`);
  if (Array.isArray(schema)) {
    for (const each of schema) checkKeywords(each, depth + 1);
    return;
  }
  for (const [keyword, value] of Object.entries(schema)) {
    if (UNSUPPORTED.has(keyword)) throw invalid(`uses '${keyword}', which is not supported`);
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
