import { RoomError } from "../../../../packages/rooms/src/core/room-error.ts";
import { jsonSchema } from "../../../../packages/rooms/src/json-schema.ts";
import { BoundedMap } from "../../../core/util/bounded-map.ts";
import { uncheckable } from "./uncheckable.ts";

/* Compiles and applies schemas, which are given as JSON, on the calling thread. */

type Schema = ReturnType<typeof jsonSchema>;
type Result = Awaited<ReturnType<Schema["~standard"]["validate"]>>;

/** Violations of a schema; undefined if there are none. */
export type Issues = Result["issues"];

interface Compiled {
  /** The schema, or the reason why it cannot be used. */
  readonly result: Schema | string;
  readonly jsonLength: number;
}

const cache = new BoundedMap<string, Compiled>(1000, { maxBytes: 1024 * 1024, bytesOf: ({ jsonLength }) => jsonLength });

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

function compiled(schema: string): Compiled["result"] {
  const known = cache.use(schema);
  if (known !== undefined) return known.result;
  const result = compile(schema);
  cache.set(schema, { result, jsonLength: schema.length });
  return result;
}

function compile(schema: string): Compiled["result"] {
  try {
    return jsonSchema(JSON.parse(schema));
  } catch (error) {
    if (!(error instanceof RoomError)) throw error;
    return error.message.replace(/^The schema |\.$/g, "");
  }
}
