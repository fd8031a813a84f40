import type { AgentConfig } from "../../generated/gateway/types.ts";
import { KNOWN_HOMES } from "./known-agents.ts";
import { secretNames } from "./secret-variables.ts";

/** Variables that say where requests go. With a value of their own, members would receive the keys of the tenant or the operator. */
const ADDRESS_VARIABLE_NAME = /(?:BASE_URL|API_BASE|ENDPOINT|PROXY)$/i;

/** Returns the variables of an agent program's entry that hold the key of a known provider. Pure. */
export function modelKeyNames(entry: AgentConfig | undefined): string[] {
  if (entry?.runtime !== "acp") return [];
  const { credentials = [], passEnv = [], env = {} } = entry;
  const isKey = (name: string) => KNOWN_HOMES.some(({ keyVariables }) => keyVariables.includes(name));
  return [...new Set([...credentials, ...passEnv, ...Object.keys(env)])].filter(isKey);
}

/** Returns the names of the personal credentials that an agent uses. Pure. */
export function personalCredentialNames(entry: AgentConfig | undefined): string[] {
  const named = (entry?.credentials ?? []).filter((name) => !ADDRESS_VARIABLE_NAME.test(name));
  return [...new Set([...named, ...(entry?.runtime === "ensemble" ? secretNames(entry) : modelKeyNames(entry))])];
}
