import type { AcpAgent, AgentConfig, EnsembleAgent } from "../../generated/gateway/types.ts";
import { isModelKey, knownAgentOf } from "./known-agents.ts";
import type { Environment } from "./process/process-environment.ts";

/** Variables that specify where requests go. With their own value, members would receive the keys of the tenant or the operator. */
const ADDRESS_VARIABLE_NAME = /(?:BASE_URL|API_BASE|ENDPOINT|PROXY)$/i;

type Variables = Readonly<NodeJS.ProcessEnv>;

/** Names of variables with secrets, such as `OPENAI_API_KEY` and `AWS_ACCESS_KEY_ID`. */
const SECRET_NAME = /(?:key|token|secret|password|passwd|credentials?|auth)(?:_id)?$/i;
const SECRET_HEADER = /(?:authorization|cookie)$/i;

/**
 * Returns the secrets that an agent has from its catalogue entry.
 *
 * @param gateway environment of the gateway
 */
export function secretVariables(entry: AgentConfig, gateway: Variables): string[] {
  if (entry.runtime === "ensemble") return headerSecrets(entry, variableValues(gateway, secretNames(entry)));
  if (entry.runtime !== "acp") return [];
  const { env = {}, passEnv = [] } = entry;
  const secret = (names: readonly string[]) => names.filter((name) => SECRET_NAME.test(name));
  return [...variableValues(env, secret(Object.keys(env))), ...variableValues(gateway, secret(passEnv))];
}

/** Returns the values of the variables whose names indicate a secret. Omits paths, and values that could be ordinary words. Pure. */
export function secretsByName(variables: Variables): string[] {
  const names = Object.keys(variables).filter((name) => SECRET_NAME.test(name));
  return variableValues(variables, names).filter((value) => /^[^/~].{15}/s.test(value));
}

/** Returns the names of the credentials or variables that the requests of a model agent need. */
export function secretNames({ apiKey, secretHeaders = {} }: EnsembleAgent): string[] {
  return [...(apiKey === undefined ? [] : [apiKey]), ...Object.values(secretHeaders)];
}

/**
 * Returns the secrets in the headers of a model agent, each also without a scheme such as `Bearer`.
 *
 * @param resolved values of the credentials or variables that the entry names
 */
export function headerSecrets({ headers = {} }: Pick<EnsembleAgent, "headers">, resolved: readonly string[]): string[] {
  const names = Object.keys(headers).filter((name) => SECRET_NAME.test(name) || SECRET_HEADER.test(name));
  return [
    ...new Set([...resolved, ...variableValues(headers, names)].flatMap((value) => [value, value.replace(/^(?:Bearer|Basic) +/i, "")])),
  ];
}

function variableValues(variables: Variables, names: readonly string[]): string[] {
  return names.flatMap((name) => variables[name] ?? []);
}

/** Returns the variables of an agent program's entry that hold the key of a known provider. Pure. */
export function modelKeyNames(entry: AgentConfig | undefined): string[] {
  if (entry?.runtime !== "acp") return [];
  const { credentials = [], passEnv = [], env = {} } = entry;
  return [...new Set([...credentials, ...passEnv, ...Object.keys(env)])].filter(isModelKey);
}

/** Variable that looks like a key, but holds the token of a subscription. */
export const SUBSCRIPTION_VARIABLE = "CLAUDE_CODE_OAUTH_TOKEN";

/** Whether an entry gives its agent `SUBSCRIPTION_VARIABLE`. @param gateway environment of the gateway */
export function passesSubscription(entry: AgentConfig | undefined, gateway: Variables): boolean {
  if (entry?.runtime !== "acp") return false;
  const { credentials = [], passEnv = [], env = {} } = entry;
  const name = SUBSCRIPTION_VARIABLE;
  return credentials.includes(name) || Boolean(env[name]) || (passEnv.includes(name) && Boolean(gateway[name]));
}

/** Returns the names of the personal credentials that an agent uses. Pure. */
export function personalCredentialNames(entry: AgentConfig | undefined): string[] {
  const named = (entry?.credentials ?? []).filter((name) => !ADDRESS_VARIABLE_NAME.test(name));
  return [...new Set([...named, ...(entry?.runtime === "ensemble" ? secretNames(entry) : modelKeyNames(entry))])];
}

/** Adds the variables with which an agent uses a stored key, unless it already has a key under that name. See `KnownAgent.keyAlias`. Pure. */
export function withKeyAlias(entry: AcpAgent, environment: Environment): Environment {
  const alias = knownAgentOf(entry)?.keyAlias;
  const key = alias && entry.credentials?.includes(alias.credential) ? environment[alias.credential] : undefined;
  return alias && key && !environment[alias.variable] ? { ...alias.defaults, ...environment, [alias.variable]: key } : environment;
}
