import { LRUCache } from "lru-cache";
import { RoomError } from "../../../../packages/rooms/src/core/room-error.ts";
import { jsonSchema } from "../../../../packages/rooms/src/json-schema.ts";
import { uncheckable } from "./uncheckable.ts";

/* Compiles and applies schemas, which are given as JSON, on the calling thread. */

type Schema = ReturnType<typeof jsonSchema>;
type Result = Awaited<ReturnType<Schema["~standard"]["validate"]>>;

/** Violations of a schema; undefined if there are none. */
export type Issues = Result["issues"];

/** A schema, or the reason why it cannot be used. */
type Compiled = Schema | string;

const cache = new LRUCache<string, Compiled>({ max: 1000, maxSize: 1024 * 1024, sizeCalculation: (_, schema) => schema.length + 1 });

/** Returns why a schema cannot be used, to follow the words "The schema"; null if it can. */
export function schemaProblem(schema: string): string | null {
  const result = compiled(schema);
  return typeof result === "string" ? result : null;
}

export function dataIssues(schema: string, data: unknown): Issues {
  const result = compiled(schema);
  if (typeof result === "string") return uncheckable(result);
  return (result["~standard"].validate(data) as Result).issues;
}

function compiled(schema: string): Compiled {
  const known = cache.get(schema);
  if (known !== undefined) return known;
  const result = compile(schema);
  cache.set(schema, result);
  return result;
}

function compile(schema: string): Compiled {
  try {
    return jsonSchema(JSON.parse(schema));
  } catch (error) {
    if (!(error instanceof RoomError)) throw error;
    return error.message.replace(/^The schema |\.$/g, "");
  }
}
