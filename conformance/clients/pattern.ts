import type { Json } from "./protocol.ts";

/** Values of the names in a scenario. */
export type Names = ReadonlyMap<string, unknown>;

/**
 * Describes the first difference between a value and a pattern; returns null if it matches.
 *
 * @param path path of the value, for the message
 */
export function firstMismatch(pattern: unknown, value: unknown, path = ""): string | null {
  if (pattern === "*") return value === undefined ? `${path || "it"} is missing` : null;
  if (Array.isArray(pattern)) {
    if (!Array.isArray(value) || value.length !== pattern.length) return `${path || "it"} is ${show(value)}, not ${show(pattern)}`;
    return first(pattern.map((part, index) => firstMismatch(part, value[index], `${path}/${index}`)));
  }
  if (!isObject(pattern)) return Object.is(pattern, value) ? null : `${path || "it"} is ${show(value)}, not ${show(pattern)}`;
  if (pattern["$absent"] === true) return value === undefined ? null : `${path} is ${show(value)}, expected it to be absent`;
  if (Array.isArray(pattern["$oneOf"])) {
    const isOne = pattern["$oneOf"].some((option) => firstMismatch(option, value) === null);
    return isOne ? null : `${path || "it"} is ${show(value)}, none of ${show(pattern["$oneOf"])}`;
  }
  if (typeof pattern["$atLeast"] === "number") {
    const isEnough = typeof value === "number" && value >= pattern["$atLeast"];
    return isEnough ? null : `${path || "it"} is ${show(value)}, not at least ${pattern["$atLeast"]}`;
  }
  if (!isObject(value)) return `${path || "it"} is ${show(value)}, not ${show(pattern)}`;
  return first(Object.entries(pattern).map(([key, part]) => firstMismatch(part, value[key], `${path}/${key}`)));
}

/**
 * Replaces names in a template by their values.
 *
 * @throws Error if a name is unknown
 */
export function substitute(template: unknown, names: Names): unknown {
  if (typeof template === "string" && /^\$\w/.test(template)) return lookUp(template, names);
  if (Array.isArray(template)) return template.map((part) => substitute(part, names));
  if (!isObject(template)) return template;
  const { $repeat } = template;
  if (Array.isArray($repeat)) return String($repeat[0]).repeat($repeat[1]);
  return Object.fromEntries(Object.entries(template).map(([key, part]) => [key, substitute(part, names)]));
}

function lookUp(reference: string, names: Names): unknown {
  const [name = "", ...path] = reference.slice(1).split(".");
  if (!names.has(name)) throw new Error(`Unknown name ${name}.`);
  return path.reduce((value, key) => (isObject(value) ? value[key] : undefined), names.get(name));
}

function isObject(value: unknown): value is Json {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function first(departures: readonly (string | null)[]): string | null {
  return departures.find((found) => found !== null) ?? null;
}

/** Formats a value for a message, truncated. */
export function show(value: unknown): string {
  const text = JSON.stringify(value) ?? "not there";
  return text.length > 400 ? `${text.slice(0, 400)}…` : text;
}
