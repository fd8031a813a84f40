import { CONFIG_SCOPE_NEEDS } from "../../../generated/gateway/access-tables.ts";
import type { ConfigGetParams, ConfigScope, Permission } from "../../../generated/gateway/types.ts";
import { canonicalId, requirePermission } from "../../core/request/authorize.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { deviceNamespace, preferencesNamespace, projectNamespace, sessionNamespace, settingsNamespace } from "./namespaces.ts";

/** Parameters that identify a scope. */
export type ConfigTarget = Pick<ConfigGetParams, "scope" | IdName>;

/** Kind of access to a scope. */
export type Access = "read" | "write";

/** A scope, resolved for a caller. */
export interface ResolvedScope {
  /** Target as sent to clients: only the ids of the scope, in canonical form. */
  readonly target: ConfigTarget;
  readonly namespace: string;
  /** Permission that is required to read the scope. */
  readonly readPermission: Permission;
}

type IdName = "sessionId" | "projectId" | "deviceId";

/** Id parameter of each scope. */
const ID_OF: Readonly<Record<ConfigScope, IdName | null>> = {
  user: null,
  tenant: null,
  session: "sessionId",
  project: "projectId",
  device: "deviceId",
};
const IDS: readonly IdName[] = ["sessionId", "projectId", "deviceId"];
/** Parameters that callers may not send, as the token determines them. */
const IDENTITY = ["userId", "tenantId"];
/** Keys that can only be written over REST, by scope. */
const OWN_KEYS: Readonly<Partial<Record<ConfigScope, RegExp>>> = {
  project: /^(project|skill:[0-9a-f-]{36})$/,
  session: /^skill:[0-9a-f-]{36}$/,
  device: /^device$/,
};

/**
 * Resolves a target to the namespace for a caller. Pure: does not check that the session or project exists.
 *
 * @param at JSON Pointer to the target in the message
 * @throws GatewayError INVALID_MESSAGE for missing or wrong ids, and for `userId` and `tenantId`; FORBIDDEN
 */
export function locate(target: ConfigTarget, membership: Membership, access: Access, at = ""): ResolvedScope {
  const { scope } = target;
  const { tenantId, userId } = membership;
  const own = ID_OF[scope];
  for (const name of IDENTITY) {
    if (name in target) throw invalidField(`${at}/${name}`, "must not be given: it is the caller's own");
  }
  for (const name of IDS) {
    const isGiven = target[name] !== undefined;
    if (isGiven && name !== own) throw invalidField(`${at}/${name}`, `must not be given with the scope "${scope}"`);
    if (!isGiven && name === own) throw invalidField(`${at}/${name}`, `must be given with the scope "${scope}"`);
  }
  const [readPermission, writePermission] = CONFIG_SCOPE_NEEDS[scope];
  for (const permission of access === "read" ? [readPermission] : [readPermission, writePermission]) {
    requirePermission(membership, permission);
  }
  const id = own === null ? "" : normalizedId(own, target[own] ?? "");
  const namespace = namespaceOf(scope, tenantId, userId, id);
  return { target: { scope, ...(own === null ? {} : { [own]: id }) }, namespace, readPermission };
}

/** Whether the gateway keeps its own data under a key. */
export function isOwnKey(scope: ConfigScope, key: string): boolean {
  return OWN_KEYS[scope]?.test(key) === true;
}

/**
 * Checks that an entry may be written by `config/*`.
 *
 * @throws GatewayError INVALID_MESSAGE
 */
export function mustBeWritable({ scope }: ConfigTarget, key: string, at = ""): void {
  if (isOwnKey(scope, key)) throw invalidField(`${at}/key`, `is written over REST only in the scope "${scope}"`);
}

/** Returns UUIDs in lower case. Device ids are chosen by clients and stay unchanged. */
function normalizedId(name: IdName, id: string): string {
  return name === "deviceId" ? id : canonicalId(id);
}

function namespaceOf(scope: ConfigScope, tenantId: string, userId: string, id: string): string {
  switch (scope) {
    case "user":
      return preferencesNamespace(tenantId, userId);
    case "tenant":
      return settingsNamespace(tenantId);
    case "session":
      return sessionNamespace(tenantId, id);
    case "project":
      return projectNamespace(tenantId, id);
    case "device":
      return deviceNamespace(tenantId, userId, id);
  }
}
