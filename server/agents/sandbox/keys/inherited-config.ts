import { parseJsonWithComments } from "../../../../packages/text-files/json-with-comments.ts";
import { isRecord } from "../../../core/util/is-record.ts";
import { readHomeFile } from "../../home/home-files.ts";
import { hasTokens } from "../../home/refreshed-tokens.ts";
import type { ProviderConfig } from "../../known-agents.ts";
import type { HomeFile, PrivateHome } from "../../process/isolation.ts";
import { type Fields, fieldsOf } from "./model-apis.ts";

const TOML_TABLE = /^\s*\[+([^\]]+)\]/;
const TOML_STRING = /^\s*([\w."'-]+)\s*=\s*(?:"([^"\\]*)"|'([^']*)')/;

/** The `providerConfig` of an agent, with the operator's own settings files. */
export interface AgentConfigSource extends ProviderConfig {
  readonly inherited: Fields;
}

/**
 * Reads the settings files that a session's home inherits. It reads the originals, because programs can change the copies. Omits the
 * configuration of an agent that prefers its sign-in to a key.
 */
export async function readConfigs(configs: readonly ProviderConfig[], home: PrivateHome | undefined): Promise<AgentConfigSource[]> {
  const read = async (files: readonly HomeFile[] = [], path: string | undefined) => {
    const source = files.find((file) => file.path === path)?.source;
    return (source && (await readHomeFile(source.folder, source.path).catch(() => null))) ?? "";
  };
  const sources: AgentConfigSource[] = [];
  for (const config of configs) {
    if (hasTokens(await read(home?.signIns, config.preferredSignIn))) continue;
    let inherited: Fields = {};
    for (const path of config.files) {
      const text = await read(home?.operatorSettings, path);
      inherited = merge(inherited, path.endsWith(".toml") ? tomlStrings(text) : (parseConfig(text) ?? {}));
    }
    sources.push({ ...config, inherited });
  }
  return sources;
}

/** Returns the inherited settings files that set one of the variables, which the proxy cannot replace there. */
export async function filesSetting(variables: readonly string[], home: PrivateHome | undefined): Promise<string[]> {
  const paths: string[] = [];
  for (const { path, source } of home?.operatorSettings ?? []) {
    const text = (await readHomeFile(source.folder, source.path).catch(() => null)) ?? "";
    if (!path.endsWith(".md") && variables.some((name) => new RegExp(`^[^#]*\\b${name}"?\\s*[:=]`, "m").test(text))) paths.push(path);
  }
  return paths;
}

/** Returns null for invalid text, which the agent reports itself. */
export function parseConfig(text: string): Fields | null {
  try {
    return fieldsOf(parseJsonWithComments(text));
  } catch {
    return null;
  }
}

/** Returns the plain strings of a TOML document, in their tables. */
function tomlStrings(text: string): Fields {
  const namesOf = (key: string) => key.split(".").map((name) => name.trim().replace(/^["']|["']$/g, ""));
  let table: string[] = [];
  let all: Fields = {};
  for (const line of text.split("\n")) {
    const [, header] = TOML_TABLE.exec(line) ?? [];
    const [, key, basic, literal] = TOML_STRING.exec(line) ?? [];
    if (header !== undefined) table = namesOf(header);
    else if (key !== undefined) all = merge(all, nested([...table, ...namesOf(key)], basic ?? literal));
  }
  return all;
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
