import { isIP } from "node:net";
import type { HostGrant } from "../../../../generated/gateway/types.ts";
import { type Endpoint, parseEndpoint } from "../../../../packages/network/endpoint.ts";
import { isLoopbackHost } from "../../../../packages/network/public-address.ts";
import { HostRules } from "../../../core/security/host-rules.ts";
import { readIfExists } from "../../../core/util/files.ts";
import type { GrantFiles } from "../../process/isolation.ts";

/** An item in a file of host grants. */
export interface StoredGrant extends Omit<HostGrant, "isActive"> {
  /** See `GrantFiles.repository`. Absent for the grant of a session. */
  readonly repository?: string;
}

/** The destinations that members have permitted for a session, and the operator's bound on them. */
export interface GrantedHosts {
  readonly endpoints: readonly Endpoint[];
  readonly bound: HostRules;
}

const NO_GRANTS: GrantedHosts = { endpoints: [], bound: new HostRules([]) };

/** Returns the grants in a file; none if it does not exist. */
export async function readGrants(file: string): Promise<StoredGrant[]> {
  return JSON.parse((await readIfExists(file)) ?? "[]") as StoredGrant[];
}

/** Returns the grants of a session, then those of its repository. */
export async function grantsOfSession({ session, tenant, repository }: GrantFiles): Promise<StoredGrant[]> {
  const shared = repository === null ? [] : await readGrants(tenant);
  return [...(await readGrants(session)), ...shared.filter((grant) => grant.repository === repository)];
}

/** Reads the current state. If a file cannot be read, nothing is permitted. */
export async function readGrantedHosts(files: GrantFiles | undefined): Promise<GrantedHosts> {
  try {
    const bound = files && (await readIfExists(files.bound));
    if (!files || !bound) return NO_GRANTS;
    const endpoints = (await grantsOfSession(files)).flatMap(({ host }) => parseEndpoint(host) ?? []);
    return { endpoints, bound: new HostRules(bound.split(",")) };
  } catch {
    return NO_GRANTS;
  }
}

/**
 * Whether the operator lets members permit a destination, as far as that is known without a look-up. Pure.
 *
 * @param hosts the rules of `SANDBOX_HOSTS`. A range of `bound` also applies behind the names that they permit.
 */
export function isWithinBound(endpoint: Endpoint, bound: HostRules, hosts: HostRules): boolean {
  if (isLoopbackHost(endpoint.host)) return false;
  if (isIP(endpoint.host) !== 0) return bound.permitsAddress(endpoint, endpoint.host);
  return bound.permitsName(endpoint) || (hosts.permitsName(endpoint) && bound.hasRangeAt(endpoint.port));
}

/** Like `isWithinBound`, but looks up a name that only a range can cover. */
export async function leadsIntoBound(
  endpoint: Endpoint,
  bound: HostRules,
  hosts: HostRules,
  lookUp: (name: string) => Promise<string[]>,
): Promise<boolean> {
  if (!isWithinBound(endpoint, bound, hosts)) return false;
  if (isIP(endpoint.host) !== 0 || bound.permitsName(endpoint)) return true;
  return (await lookUp(endpoint.host)).some((address) => bound.permitsAddress(endpoint, address));
}
