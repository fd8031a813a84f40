import type { AgentConfig } from "../../../../generated/gateway/types.ts";
import { isRecord } from "../../../core/util/is-record.ts";
import type { Environment } from "../../process/process-environment.ts";
import { type AgentConfigSource, merge, nested, parseConfig } from "./inherited-config.ts";
import type { KeyPlan, Upstream } from "./key-plan.ts";
import { type Fields, fieldsOf } from "./model-apis.ts";

const URL_NAME = "(?:base[-_]?url|api[-_]?base)";
const URL_FIELD = new RegExp(`${URL_NAME}$`, "i");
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
  readonly #configs: readonly AgentConfigSource[];
  readonly #origin: string;

  /** @param origin of the proxy in the sandbox */
  constructor(plan: KeyPlan, entry: AgentConfig | undefined, configs: readonly AgentConfigSource[], origin: string) {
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
        const text = this.#plan.environment[source.variable] || "{}";
        const given = parseConfig(text);
        const config = given && this.#config(source, given, this.#plan.isOperators(source.variable, text));
        return config && Object.keys(config).length > 0 ? [[source.variable, JSON.stringify(config)]] : [];
      }),
    );
  }

  /** The variable takes precedence over the operator's files, and those over the defaults. */
  #config({ providers, inherited }: AgentConfigSource, given: Fields, isTrusted: boolean): Fields {
    let config = merge(this.#proxiedTables(inherited, true), merge(given, this.#proxiedTables(given, isTrusted)));
    for (const upstream of this.#plan.agentUpstreams) {
      const { provider, keys } = upstream;
      const known = provider && providers[provider.name];
      if (!provider || !known) continue;
      const own = (fields: Fields, isOperators: boolean) => {
        const url = known.urlPath.reduce<unknown>((value, name) => fieldsOf(value)[name], fields);
        return isWebUrl(url) ? this.#proxied(url, isOperators) : undefined;
      };
      const version = /\/v\d\w*\/?$/.test(upstream.url) ? "" : provider.version;
      const url = own(given, isTrusted) ?? own(inherited, true) ?? this.#urlOf(upstream) + version;
      const unset = Object.entries(known.defaults).filter(([name]) => typeof inherited[name] !== "string");
      const defaults = JSON.stringify(Object.fromEntries(unset))
        .replaceAll("$URL", url)
        .replaceAll("$KEY_VARIABLE", keys[0]?.variable ?? "");
      config = merge(merge(JSON.parse(defaults), config), nested(known.urlPath, url));
    }
    return config;
  }

  /** Returns the objects that have a base URL and name one of the keys, with their texts only, and with the proxy as that URL. */
  #proxiedTables(table: Fields, isTrusted: boolean): Fields {
    const texts = Object.entries(table).filter((field): field is [string, string] => typeof field[1] === "string");
    const usesKey = this.#plan.keys.some(({ variable, value }) => texts.some(([, text]) => text.includes(variable) || text === value));
    const urls = texts.filter(([name, text]) => usesKey && URL_FIELD.test(name) && isWebUrl(text));
    if (urls.length > 0) return Object.fromEntries([...texts, ...urls.map(([name, url]) => [name, this.#proxied(url, isTrusted)])]);
    const inner = Object.entries(table).map(
      ([name, value]) => [name, isRecord(value) ? this.#proxiedTables(value, isTrusted) : {}] as const,
    );
    return Object.fromEntries(inner.filter(([, fields]) => Object.keys(fields).length > 0));
  }

  #proxied(url: string, isTrusted: boolean): string {
    return this.#urlOf(this.#plan.configured(url, isTrusted));
  }
}

function isWebUrl(value: unknown): value is string {
  return typeof value === "string" && /^https?:\/\//.test(value);
}
