import { createHash } from "node:crypto";
import type { AgentConfig } from "../../../generated/gateway/types.ts";
import { secretNames } from "../../agents/entry-secrets.ts";
import type { Isolation } from "../../agents/process/isolation.ts";

/** Returns a value that changes when the operator changes the rules of a sandbox; undefined without a sandbox. */
export function isolationDigest(isolation: Isolation | undefined): string | undefined {
  if (isolation === undefined) return undefined;
  const { launcher, read, hidden, hosts, limits, isRequired } = isolation;
  return digest([launcher, read, hidden, hosts, limits, isRequired]);
}

/**
 * Returns a value that changes with what a running agent has from its entry, including the variables that the entry names. Pure.
 *
 * @param gateway the gateway's variables
 */
export function entryDigest(entry: AgentConfig, gateway: Readonly<NodeJS.ProcessEnv>): string {
  const { title: _title, description: _description, default: _default, ...used } = entry;
  const names = entry.runtime === "ensemble" ? secretNames(entry) : entry.runtime === "acp" ? (entry.passEnv ?? []) : [];
  return digest([used, names.map((name) => gateway[name])]);
}

function digest(value: unknown): string {
  return createHash("sha256").update(JSON.stringify(value)).digest("base64url");
}
