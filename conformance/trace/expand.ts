import { randomUUID } from "node:crypto";
import type { Json, JsonObject, RelativeSize } from "./format.ts";
import { isObject, type Variables } from "./match.ts";

const WHOLE = /^\$\{([\w.-]+)\}$/;
const WITHIN = /\$\{([\w.-]+)\}/g;

/** Limits of the spec by name. */
export type Limits = ReadonlyMap<string, number>;

/** A trace refers to an unknown variable, limit or generator. */
export class ExpansionError extends Error {
  override readonly name = "ExpansionError";
}

/**
 * Fills in variables and generators. `"${name}"` becomes the variable's value, `"a ${name}"` a text containing it. `{"$text":
 * "é", "limit": "name", "plus": 1}` and `{"$text": "é", "times": 3}` become a text with that number of code points; `{"$limit":
 * "name", "plus": 1}` a number; `{"$list": value, "times": 3}` a list; `{"$nested": 64}` nested arrays; `{"$uuid": true}` a new
 * UUID.
 *
 * @throws ExpansionError
 */
export function expand(value: Json, variables: Variables, limits: Limits): Json {
  if (typeof value === "string") return expandText(value, variables);
  if (Array.isArray(value)) return value.map((one) => expand(one, variables, limits));
  if (!isObject(value)) return value;
  if (typeof value["$text"] === "string") {
    return String(expandText(value["$text"], variables)).repeat(timesOf(value, limits));
  }
  if (typeof value["$limit"] === "string") return limitOf({ limit: value["$limit"], plus: Number(value["plus"] ?? 0) }, limits);
  if (value["$list"] !== undefined) {
    return Array.from({ length: timesOf(value, limits) }, (_, index) =>
      expand(value["$list"] as Json, new Map([...variables, ["index", String(index + 1)]]), limits),
    );
  }
  if (value["$uuid"] === true) return randomUUID();
  if (value["$nested"] !== undefined) return nested(numberOf(value["$nested"], limits));
  const entries = Object.entries(value).map(([name, one]): [string, Json] => [
    String(expandText(name, variables)),
    expand(one, variables, limits),
  ]);
  return Object.fromEntries(entries);
}

/** Returns the value of a limit. @throws ExpansionError */
export function limitOf({ limit, plus = 0 }: RelativeSize, limits: Limits): number {
  const value = limits.get(limit);
  if (value === undefined) throw new ExpansionError(`The spec has no limit "${limit}".`);
  return value + plus;
}

/** Serializes a frame, padded with a member `pad` to exactly `bytes` bytes. */
export function padded(frame: JsonObject, bytes: number): string {
  const bare = Buffer.byteLength(JSON.stringify({ ...frame, pad: "" }));
  return JSON.stringify({ ...frame, pad: "x".repeat(Math.max(0, bytes - bare)) });
}

function expandText(text: string, variables: Variables): Json {
  const whole = WHOLE.exec(text)?.[1];
  if (whole !== undefined) return variable(whole, variables);
  return text.replace(WITHIN, (_, name: string) => String(variable(name, variables)));
}

function variable(name: string, variables: Variables): Json {
  const value = variables.get(name);
  if (value === undefined) throw new ExpansionError(`Variable "${name}" is not set.`);
  return value;
}

function timesOf(value: JsonObject, limits: Limits): number {
  if (typeof value["limit"] === "string") return limitOf({ limit: value["limit"], plus: Number(value["plus"] ?? 0) }, limits);
  return Number(value["times"] ?? 1);
}

function numberOf(value: Json, limits: Limits): number {
  return isObject(value) && typeof value["limit"] === "string"
    ? limitOf({ limit: value["limit"], plus: Number(value["plus"] ?? 0) }, limits)
    : Number(value);
}

/** Returns arrays nested to this depth. */
export function nested(depth: number): Json {
  let value: Json = [];
  for (let level = 1; level < depth; level += 1) value = [value];
  return value;
}
