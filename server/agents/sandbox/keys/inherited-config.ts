import { basename, dirname, isAbsolute } from "node:path";
import type { AgentConfig } from "../../../../generated/gateway/types.ts";
import { type Fields, fieldsAt, fieldsOf, isRecord } from "../../../core/util/objects.ts";
import { isWithin } from "../../../files/workspace/workspace-path.ts";
import { readHomeFile } from "../../home/home-files.ts";
import { hasTokens } from "../../home/refreshed-tokens.ts";
import { type KnownAgent, knownAgentOf, type ProviderConfig, possibleAgentsOf } from "../../known-agents.ts";
import type { HomeFile, PrivateHome } from "../../process/isolation.ts";
import type { Environment } from "../../process/process-environment.ts";
import { merge, parseConfig, valueAt } from "./config-fields.ts";
import { KEY_PROVIDERS, KEY_VARIABLES } from "./key-providers.ts";

const URL_FIELD = /(?:base[-_]?url|api[-_]?base)$/i;
const URL_VARIABLES = KEY_PROVIDERS.flatMap(({ urlVariables }) => urlVariables);

/** The settings of a known agent that decide where it sends a key. */
export interface InheritedConfig {
  readonly agent: KnownAgent;
  /** Content of the files of its `providerConfig`. */
  readonly files: Fields;
  /** Content of the variable of its `providerConfig`; null if it is invalid. */
  readonly given: Fields | null;
  /** Whether the operator has set that variable, or nobody. */
  readonly isGivenTrusted: boolean;
  /** Content of its `variablesFile`. */
  readonly variables: Fields;
  readonly hasPreferredSignIn: boolean;
}

export interface ConfigSources {
  readonly entry: AgentConfig | undefined;
  readonly home: Partial<Pick<PrivateHome, "operatorSettings" | "signIns" | "mounts">> | undefined;
  /** Variables that the operator gives to the agent. */
  readonly operators: Readonly<Environment>;
  /** All of its variables. */
  readonly environment: Readonly<Environment>;
}

/** Reads the operator's settings for each agent that an entry may run. It reads the originals, because programs can change the copies. */
export function readConfigs(sources: ConfigSources): Promise<InheritedConfig[]> {
  return Promise.all(possibleAgentsOf(sources.entry).map((agent) => readConfig(agent, sources)));
}

async function readConfig(agent: KnownAgent, { home, operators, environment }: ConfigSources): Promise<InheritedConfig> {
  const { providerConfig: config, variablesFile, preferredSignIn } = agent;
  const settings = (path?: string) => home?.operatorSettings?.find((file) => file.path === path);
  const fieldsIn = async (file?: HomeFile) => {
    const text = await readConfigText(file);
    return (text === "" ? null : await parseConfig(text, file?.path)) ?? {};
  };
  const named = operators[config?.fileVariable ?? ""] ?? "";
  const isOperators = isAbsolute(named) && !home?.mounts?.some(({ source }) => isWithin(source, named));
  const own = isOperators ? [{ path: named, source: { folder: dirname(named), path: basename(named) } }] : [];
  const files = (await Promise.all([...(config?.files ?? []).map(settings), ...own].map(fieldsIn))).reduce(merge, {});
  const profile = config?.hasProfiles ? fieldsAt(files, "profiles", String(files["profile"])) : {};
  const { variable = "" } = config ?? {};
  const given = await parseConfig(environment[variable] || "{}");
  const variables = valueAt(await fieldsIn(settings(variablesFile?.path)), variablesFile?.field === undefined ? [] : [variablesFile.field]);
  return {
    agent,
    files: withUrlVariables(merge(files, profile), operators),
    given: given && withUrlVariables(given, operators),
    isGivenTrusted: environment[variable] === operators[variable],
    variables: fieldsOf(variables),
    hasPreferredSignIn: hasTokens(await readConfigText(home?.signIns?.find(({ path }) => path === preferredSignIn))),
  };
}

async function readConfigText(file: HomeFile | undefined): Promise<string> {
  return (file && (await readHomeFile(file.source.folder, file.source.path).catch(() => null))) ?? "";
}

/** Replaces `{env:NAME}` in base URLs, except for the variables that lead to the proxy. */
function withUrlVariables(fields: Fields, variables: Readonly<Environment>): Fields {
  const replaced = (text: string) =>
    text.replace(/\{env:(\w+)\}/g, (match, name: string) => (URL_VARIABLES.includes(name) ? match : (variables[name] ?? match)));
  const entries = Object.entries(fields).map(([name, value]) => {
    if (isRecord(value)) return [name, withUrlVariables(value, variables)];
    return [name, typeof value === "string" && isUrlField(name) ? replaced(value) : value];
  });
  return Object.fromEntries(entries);
}

/** Whether a setting holds a base URL. */
export function isUrlField(name: string): boolean {
  return URL_FIELD.test(name);
}

/** Returns the variables with a key that the settings of a provider use. Pure. */
export function keysOfTable(table: Fields, { agent, hasPreferredSignIn }: InheritedConfig): string[] {
  const usesStoredKey = !hasPreferredSignIn && table[agent.providerConfig?.storedKeyFlag ?? ""] === true;
  const words: readonly string[] = JSON.stringify(table).match(/\w+/g) ?? [];
  return KEY_VARIABLES.filter((name) => words.includes(name) || (usesStoredKey && agent.home.keyVariables.includes(name)));
}

/** Returns the settings of the provider that an agent uses by default. */
function selectedTable({ selection }: ProviderConfig, config: Fields): Fields {
  const [id = ""] = String(config[selection.field]).split("/");
  return fieldsOf(valueAt(config, selection.table.with(1, id)));
}

/** Returns the base URLs that the operator's settings give to the keys, as variables. Pure. */
export function baseUrlsOf(inherited: InheritedConfig): Environment {
  const { agent, files, given, isGivenTrusted, variables } = inherited;
  const config = merge(files, (isGivenTrusted && given) || {});
  const table = agent.providerConfig === undefined ? {} : selectedTable(agent.providerConfig, config);
  const keys = keysOfTable(table, inherited);
  const urls = KEY_PROVIDERS.flatMap(({ name, keyVariables, urlVariables: [variable = ""], version }) => {
    const ofTable = keyVariables.some((key) => keys.includes(key)) ? table[Object.keys(table).find(isUrlField) ?? ""] : undefined;
    const urlPath = agent.providerConfig?.providers[name]?.urlPath;
    const url = ofTable ?? (urlPath && valueAt(config, urlPath)) ?? variables[variable];
    if (typeof url !== "string" || url === "" || url.includes(`{env:${variable}}`)) return [];
    return [[variable, url.replace(new RegExp(`${version}/?$`), "")]];
  });
  return Object.fromEntries(urls);
}

/** Whether a known agent reaches its model by a sign-in, although it has a key. */
export async function prefersSignIn(sources: ConfigSources): Promise<boolean> {
  const agent = sources.entry && knownAgentOf(sources.entry);
  return agent?.preferredSignIn !== undefined && usesSignIn(await readConfig(agent, sources));
}

/** Like `prefersSignIn`, for settings that were read. Pure. */
export function usesSignIn(inherited: InheritedConfig): boolean {
  const { agent } = inherited;
  const table = agent.providerConfig && selectedTable(agent.providerConfig, merge(inherited.files, inherited.given ?? {}));
  return inherited.hasPreferredSignIn && keysOfTable(table ?? {}, inherited).length === 0;
}
