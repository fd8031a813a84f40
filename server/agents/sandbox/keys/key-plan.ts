import type { AgentConfig } from "../../../../generated/gateway/types.ts";
import { type KeyProvider, knownAgentOf } from "../../known-agents.ts";
import { entryMcpServers } from "../../mcp/agent-servers.ts";
import { type Environment, minimalEnvironment } from "../../process/process-environment.ts";
import type { AgentLaunchSettings } from "../../runtime/agent-runtime.ts";
import { KEY_PROVIDERS, KEY_VARIABLES, type KeyProviderSettings } from "./key-providers.ts";

/** Shorter keys are replaced only in their own variable, because they occur in ordinary text. */
const MIN_SEARCHED_LENGTH = 8;

/** A key that stays outside of the sandbox. */
export interface ModelKey {
  readonly variable: string;
  readonly value: string;
  /** Value that programs receive in its place. */
  readonly placeholder: string;
  readonly isOperators: boolean;
}

/** A base URL that the proxy stands in for. */
export interface Upstream {
  /** First segment of the proxy's paths. */
  readonly name: string;
  readonly url: string;
  /** The URL by the program's variables alone. Absent if it has no `provider`. */
  readonly givenUrl?: string;
  /** Whether the provider or the operator has chosen the URL. Others must be public, and never receive a key of the operator. */
  readonly isTrusted: boolean;
  /** Keys that requests may use. */
  readonly keys: readonly ModelKey[];
  /** Null for a URL in the agent's arguments or configuration. Its name is secret, so that requests need no key. */
  readonly provider: KeyProviderSettings | null;
  /** See `MeteredRequest.isOfAgent`. */
  readonly isOfAgent: boolean;
}

export interface KeySources {
  readonly entry: AgentConfig | undefined;
  readonly launchSettings: Pick<AgentLaunchSettings, "environment" | "mcpServers">;
  /** Environment of the gateway. */
  readonly gateway: Readonly<NodeJS.ProcessEnv>;
}

/**
 * The model keys of a session, and where each may be sent. Only the configuration of the agent and its MCP servers decides on that, never
 * the environment of a command.
 */
export class KeyPlan {
  readonly keys: ModelKey[] = [];
  readonly upstreams: Upstream[] = [];
  /** Configured variables of the agent's program. */
  readonly environment: Environment;
  readonly #secret: string;
  readonly #agentProviders: readonly KeyProvider[];
  /** Upstreams of the agent, then those of each MCP server. */
  readonly #programs: (readonly Upstream[])[] = [];
  /** Variables that the operator has set. */
  readonly #operators: readonly KeySources["gateway"][];

  /**
   * @param secret random text that all placeholders contain
   * @param inherited base URLs in the operator's settings for the agent, by variable. They replace those of the providers
   */
  constructor(sources: KeySources, secret: string, inherited: Readonly<Environment>) {
    const { entry } = sources;
    const [operators, ...environments] = environmentsOf(sources);
    this.#secret = secret;
    this.environment = environments[0];
    this.#agentProviders = agentProviders(entry);
    const ofServers = Object.values(entry === undefined ? {} : entryMcpServers(entry)).map(
      (server): Environment => ("env" in server && server.env) || {},
    );
    this.#operators = [operators, ...ofServers, sources.gateway, inherited];
    for (const [index, environment] of environments.entries()) this.#addProgram(environment, index === 0 ? inherited : null);
  }

  /** Upstreams of the providers for which the agent has a key. */
  get agentUpstreams(): readonly Upstream[] {
    return this.#programs[0] ?? [];
  }

  /** Returns the upstreams whose key and base URL a command has in its environment. */
  upstreamsOf(environment: Readonly<Environment>): Upstream[] {
    return KEY_PROVIDERS.flatMap((provider) => {
      const url = urlIn(environment, provider);
      const isUsed = ({ variable, value }: ModelKey) => environment[variable] === value;
      const withKey = this.upstreams.filter((upstream) => upstream.provider === provider && upstream.keys.some(isUsed));
      // A command can have a key without the entry's base URL, which applies to it all the same.
      return withKey.find((upstream) => upstream.givenUrl === url) ?? (url === provider.defaultUrl ? withKey.slice(0, 1) : []);
    });
  }

  /** Returns the upstream for a base URL in the agent's arguments or configuration. */
  configured(url: string, isTrusted: boolean): Upstream {
    const known = this.upstreams.find((other) => other.provider === null && other.url === url && other.isTrusted === isTrusted);
    if (known !== undefined) return known;
    const keys = this.agentUpstreams.flatMap((upstream) => upstream.keys);
    const upstream = { name: `${this.#secret}-${this.upstreams.length}`, url, isTrusted, keys, provider: null, isOfAgent: true };
    this.upstreams.push(upstream);
    return upstream;
  }

  /** Whether the catalogue, the operator's settings or the gateway's environment give a variable this value. */
  #isOperators(variable: string, value: string): boolean {
    return this.#operators.some((environment) => environment[variable] === value);
  }

  /** Replaces the keys in an argument, or in the value of a variable. */
  conceal(text: string, variable?: string): string {
    const own = this.keys.find((key) => key.variable === variable && key.value === text);
    if (own !== undefined) return own.placeholder;
    const searched = this.keys.filter(({ value }) => value.trim().length >= MIN_SEARCHED_LENGTH);
    return searched.reduce((result, { value, placeholder }) => result.replaceAll(value.trim(), placeholder), text);
  }

  /** @param inherited null for an MCP server */
  #addProgram(environment: Environment, inherited: Readonly<Environment> | null): void {
    const upstreams = KEY_PROVIDERS.flatMap((provider): Upstream[] => {
      const keys = provider.keyVariables.flatMap((variable) => this.#keyOf(variable, environment[variable] ?? "") ?? []);
      if (keys.length === 0) return [];
      const givenUrl = urlIn(environment, provider);
      const url = provider.urlVariables.some((variable) => environment[variable]) ? givenUrl : urlIn(inherited ?? {}, provider);
      const name = inherited !== null ? provider.name : `${provider.name}-${this.#programs.length}`;
      const isTrusted = url === provider.defaultUrl || provider.urlVariables.some((variable) => this.#isOperators(variable, url));
      return [{ name, url, givenUrl, isTrusted, keys, provider, isOfAgent: this.#agentProviders.includes(provider.name) }];
    });
    this.#programs.push(upstreams);
    this.upstreams.push(...upstreams);
  }

  #keyOf(variable: string, value: string): ModelKey | undefined {
    if (value.trim() === "") return undefined;
    const others = this.keys.filter((key) => key.variable === variable);
    const known = others.find((key) => key.value === value);
    if (known !== undefined) return known;
    // It does not depend on the value, so one that an agent has stored also stands for the next key.
    const placeholder = `placeholder-${this.#secret}-${KEY_VARIABLES.indexOf(variable)}-${others.length}`;
    const key = { variable, value, placeholder, isOperators: this.#isOperators(variable, value) };
    this.keys.push(key);
    return key;
  }
}

/** Whether a program of a session is configured with a model key. Pure. */
export function hasModelKeys(sources: KeySources): boolean {
  return environmentsOf(sources).some((environment) => KEY_VARIABLES.some((name) => environment[name]?.trim()));
}

/** Returns the variables with a base URL that the proxy replaces for an agent. Pure. */
export function replacedVariables(sources: KeySources): string[] {
  return providersWithKey(sources).flatMap(({ urlVariables }) => urlVariables);
}

/** Returns the hosts of the providers whose key the proxy holds for an agent. Pure. */
export function proxiedHosts(sources: KeySources): string[] {
  return providersWithKey(sources).map(({ defaultUrl }) => new URL(defaultUrl).hostname);
}

function providersWithKey(sources: KeySources): KeyProviderSettings[] {
  const [, environment] = environmentsOf(sources);
  return KEY_PROVIDERS.filter(({ keyVariables }) => keyVariables.some((name) => environment[name]?.trim()));
}

/** Variables that a person's own keys or sign-in replace, and those among them that the agent does not receive. */
export interface PersonalKeys {
  readonly replaced: readonly string[];
  readonly withheld: readonly string[];
}

/** Whether an agent in a sandbox reaches its model with a key that the proxy holds. Pure. */
export function hasProxiedKey(entry: AgentConfig, gateway: KeySources["gateway"], personal: PersonalKeys | null): boolean {
  const operators = operatorEnvironment(entry, gateway);
  const isGiven = (name: string) =>
    Boolean(operators[name]?.trim() || entry.credentials?.includes(name) || personal?.replaced.includes(name));
  const providers = KEY_PROVIDERS.filter(({ name }) => agentProviders(entry).includes(name));
  return providers.some(({ keyVariables }) => keyVariables.some((name) => isGiven(name) && !personal?.withheld.includes(name)));
}

/** Returns the variables that the operator gives to an agent's program. Pure. */
export function operatorEnvironment(entry: AgentConfig | undefined, gateway: KeySources["gateway"]): Environment {
  return entry?.runtime === "acp" ? { ...minimalEnvironment(gateway, entry.passEnv), ...entry.env } : {};
}

/** Returns the operator's variables, all those of the agent, and those of each MCP server. */
function environmentsOf({ entry, launchSettings, gateway }: KeySources): [Environment, Environment, ...Environment[]] {
  const operators = operatorEnvironment(entry, gateway);
  const ofServers = (launchSettings.mcpServers ?? []).flatMap((server) =>
    "env" in server ? [Object.fromEntries(server.env.map(({ name, value }) => [name, value]))] : [],
  );
  return [operators, { ...operators, ...launchSettings.environment }, ...ofServers];
}

/** A model agent sends its requests from outside of the sandbox, so it has none. */
function agentProviders(entry: AgentConfig | undefined): readonly KeyProvider[] {
  if (entry?.runtime !== "acp") return [];
  return knownAgentOf(entry)?.keyProviders ?? KEY_PROVIDERS.map(({ name }) => name);
}

function urlIn(environment: Readonly<Environment>, { urlVariables, defaultUrl }: KeyProviderSettings): string {
  return urlVariables.map((name) => environment[name]).find((value) => value) ?? defaultUrl;
}
