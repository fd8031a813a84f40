import { parseEnv } from "node:util";
import { type Fields, fieldsOf, isRecord } from "../../../core/util/objects.ts";
import { parseSettings } from "../../home/settings-files.ts";

/**
 * Parses TOML, variables or JSON, by the file's name. Returns null for invalid text, which the agent reports itself.
 *
 * @throws what `parseSettings` throws
 */
export async function parseConfig(text: string, path = ""): Promise<Fields | null> {
  if (!/\.(?:toml|env)$/.test(path)) return parseSettings(text);
  // Few sessions need this parser.
  const parse = path.endsWith(".toml") ? (await import("smol-toml")).parse : parseEnv;
  try {
    return parse(text);
  } catch {
    return null;
  }
}

/** Returns the value at a path of names. */
export function valueAt(fields: Fields, path: readonly string[]): unknown {
  return path.reduce<unknown>((value, name) => fieldsOf(value)[name], fields);
}

/** Returns an object that has a value at a path. */
export function nested(path: readonly string[], value: unknown): Fields {
  return fieldsOf(path.reduceRight((inner, name) => ({ [name]: inner }), value));
}

/** Merges objects at all levels. */
export function merge(base: Fields, over: Fields): Fields {
  const merged = Object.entries(over).map(([name, value]) => {
    const other = base[name];
    return [name, isRecord(value) && isRecord(other) ? merge(other, value) : value];
  });
  return { ...base, ...Object.fromEntries(merged) };
}
