import type { AgentConfig } from "../../../../generated/gateway/types.ts";
import { type Fields, isRecord } from "../../../core/util/objects.ts";
import { readHomeFile, writeHomeFile } from "../../home/home-files.ts";
import type { ProviderConfig } from "../../known-agents.ts";
import type { Environment } from "../../process/process-environment.ts";
import { merge, nested, parseConfig, valueAt } from "./config-fields.ts";
import { type InheritedConfig, isUrlField, keysOfTable } from "./inherited-config.ts";
import type { KeyPlan, Upstream } from "./key-plan.ts";

/** Name of an argument with the base URL of a model. `--jira-base-url` has that of another service. */
const URL_NAME = String.raw`(?<![a-z\d][-_]?)(?:(?:openai|anthropic|gemini|google|llm|model|provider|api)[-_]?)*(?:base[-_]?url|api[-_]?base)`;
const URL_OPTION = new RegExp(`^-.*${URL_NAME}$`, "i");
/** A base URL within an argument: `--base-url=URL`, `model_providers.own.base_url="URL"`. */
const URL_SETTING = new RegExp(String.raw`(${URL_NAME}["']?\s*[=:]\s*["']?)(https?://[^\s"',}]+)`, "gi");

/** Arguments and variables of a program. */
export interface Invocation {
  readonly args: readonly string[];
  readonly env: Readonly<Environment>;
}

/** Rewrites the programs of a session, so that they send placeholders to the proxy instead of keys to providers. */
export class Redirection {
  readonly #plan: KeyPlan;
  readonly #entry: AgentConfig | undefined;
  readonly #configs: readonly InheritedConfig[];
  readonly #origin: string;

  /** @param origin of the proxy in the sandbox */
  constructor(plan: KeyPlan, entry: AgentConfig | undefined, configs: readonly InheritedConfig[], origin: string) {
    this.#configs = configs;
    this.#plan = plan;
    this.#entry = entry;
    this.#origin = origin;
  }

  apply({ args, env }: Invocation): Invocation {
    const plan = this.#plan;
    const upstreams = plan.upstreamsOf(env);
    const urls = upstreams.flatMap((upstream) => (upstream.provider?.urlVariables ?? []).map((name) => [name, this.#urlOf(upstream)]));
    const isOfAgent = upstreams.some((upstream) => plan.agentUpstreams.includes(upstream));
    const variables: Environment = { ...env, ...Object.fromEntries(urls), ...(isOfAgent ? this.#configVariables() : {}) };
    return {
      args: (isOfAgent ? this.#arguments(args) : args).map((arg) => plan.conceal(arg)),
      env: Object.fromEntries(Object.entries(variables).map(([name, value]) => [name, plan.conceal(value, name)])),
    };
  }

  /** Leads the variables in a settings file of the session's home to the proxy, because they override the agent's environment. */
  async applyToHome(home: string): Promise<void> {
    for (const source of this.#configs) {
      const { agent, variables } = source;
      await this.#rewriteConfig(home, source);
      const { path, field } = agent.variablesFile ?? {};
      if (path === undefined || field === undefined) continue;
      const urls = this.#plan.agentUpstreams.flatMap(({ provider, url, isTrusted }) => {
        const { urlVariables: [name = ""] = [], keyVariables = [] } = provider ?? {};
        const own = variables[name];
        if (isWebUrl(own)) return [[name, this.#proxied(own, true)]];
        // The usual base URL accepts only placeholders, and no key from the file.
        return keyVariables.some((key) => key in variables) ? [[name, this.#proxied(url, isTrusted)]] : [];
      });
      const copy = urls.length === 0 ? null : await parseConfig((await readHomeFile(home, path)) ?? "");
      if (copy === null) continue;
      await writeHomeFile(home, path, this.#plan.conceal(JSON.stringify(merge(copy, { [field]: Object.fromEntries(urls) }), null, 2)));
    }
  }

  /** Leads an agent that has no variable for its settings to the proxy by its file. */
  async #rewriteConfig(home: string, source: InheritedConfig): Promise<void> {
    const { providerConfig } = source.agent;
    const [path] = providerConfig?.files ?? [];
    if (providerConfig === undefined || providerConfig.variable !== undefined || path === undefined) return;
    const config = this.#config(source, providerConfig, {});
    if (Object.keys(config).length === 0) return;
    const copy = (await parseConfig((await readHomeFile(home, path)) ?? "{}")) ?? {};
    await writeHomeFile(home, path, this.#plan.conceal(JSON.stringify(merge(copy, config), null, 2)));
  }

  #urlOf({ name }: Upstream): string {
    return `${this.#origin}/${name}`;
  }

  /** Replaces the base URLs in the arguments of the entry. Those of other commands are the agent's choice, and must not receive a key. */
  #arguments(args: readonly string[]): readonly string[] {
    const configured = (this.#entry?.runtime === "acp" && this.#entry.args) || [];
    if (args.length !== configured.length || args.some((arg, index) => arg !== configured[index])) return args;
    const proxied = (url: string) => this.#proxied(url, true);
    return args.map((arg, index) =>
      URL_OPTION.test(args[index - 1] ?? "") && isWebUrl(arg)
        ? proxied(arg)
        : arg.replace(URL_SETTING, (_match, name: string, url: string) => name + proxied(url)),
    );
  }

  /** Returns the variables of agents that read their base URL from JSON. */
  #configVariables(): Environment {
    return Object.fromEntries(
      this.#configs.flatMap((source) => {
        const { providerConfig } = source.agent;
        if (providerConfig?.variable === undefined) return [];
        const config = source.given && this.#config(source, providerConfig, source.given);
        return config && Object.keys(config).length > 0 ? [[providerConfig.variable, JSON.stringify(config)]] : [];
      }),
    );
  }

  /** The variable takes precedence over the operator's files, and those over the defaults. */
  #config(source: InheritedConfig, { providers }: ProviderConfig, given: Fields): Fields {
    const { files: inherited, isGivenTrusted: isTrusted } = source;
    let config = merge(this.#proxiedTables(inherited, source, true), merge(given, this.#proxiedTables(given, source, isTrusted)));
    // The built-in provider then uses the sign-in.
    if (source.hasPreferredSignIn) return config;
    for (const upstream of this.#plan.agentUpstreams) {
      const { provider, keys } = upstream;
      const known = provider && providers[provider.name];
      if (!provider || !known) continue;
      const own = (fields: Fields, isOperators: boolean) => {
        const url = valueAt(fields, known.urlPath);
        return isWebUrl(url) ? this.#proxied(url, isOperators) : undefined;
      };
      const version = known.appendsVersion || /\/v\d\w*\/?$/.test(upstream.url) ? "" : provider.version;
      const url = own(given, isTrusted) ?? own(inherited, true) ?? this.#urlOf(upstream) + version;
      const unset = Object.entries(known.defaults).filter(([name]) => typeof inherited[name] !== "string");
      const defaults = JSON.stringify(Object.fromEntries(unset))
        .replaceAll("$URL", url)
        .replaceAll("$KEY_VARIABLE", keys[0]?.variable ?? "");
      config = merge(merge(JSON.parse(defaults), config), nested(known.urlPath, url));
    }
    return config;
  }

  /** Returns the inner objects that have a base URL and use one of the keys, with the proxy as that URL. */
  #proxiedTables(outer: Fields, source: InheritedConfig, isTrusted: boolean): Fields {
    const proxied = (table: Fields): Fields => {
      const texts = Object.entries(table).filter((field): field is [string, string] => typeof field[1] === "string");
      const urls = texts.filter(([name, text]) => isUrlField(name) && isWebUrl(text));
      if (urls.length === 0) return this.#proxiedTables(table, source, isTrusted);
      const named = keysOfTable(table, source);
      const usesKey = this.#plan.keys.some(({ variable, value }) => named.includes(variable) || texts.some(([, text]) => text === value));
      return usesKey ? { ...table, ...Object.fromEntries(urls.map(([name, url]) => [name, this.#proxied(url, isTrusted)])) } : {};
    };
    const inner = Object.entries(outer).map(([name, value]) => [name, isRecord(value) ? proxied(value) : {}] as const);
    return Object.fromEntries(inner.filter(([, fields]) => Object.keys(fields).length > 0));
  }

  #proxied(url: string, isTrusted: boolean): string {
    return this.#urlOf(this.#plan.configured(url, isTrusted));
  }
}

function isWebUrl(value: unknown): value is string {
  return typeof value === "string" && /^https?:\/\//.test(value);
}
