import type { SessionVisibility } from "../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { ApproverList } from "../../../sessions/approvers.ts";
import type { ConfigStore } from "../config-store.ts";
import { APPROVERS, DEFAULT_VISIBILITY, FILE_QUOTA, readSetting } from "./known-settings.ts";

/**
 * Returns a function that reads who approves in a tenant; null for everybody. While the store is unavailable, the list that was read last
 * applies. If there is none, the function throws, so that a failure lifts no restriction.
 */
export function approverLists(store: Pick<ConfigStore, "tenant" | "mayHaveEntries">) {
  return lastKnown<ApproverList | null>(async (tenantId) =>
    (await store.mayHaveEntries()) ? readSetting(await store.tenant(tenantId), tenantId, APPROVERS) : APPROVERS.byDefault,
  );
}

/**
 * Returns a function that reads the audience of a tenant's new sessions. While the configuration store is unavailable, the value that was
 * read last applies, or else `private`: that can be undone.
 */
export function defaultVisibilities(store: Pick<ConfigStore, "tenant" | "mayHaveEntries">) {
  const read = async (tenantId: string): Promise<SessionVisibility> =>
    (await store.mayHaveEntries()) ? readSetting(await store.tenant(tenantId), tenantId, DEFAULT_VISIBILITY) : DEFAULT_VISIBILITY.byDefault;
  return lastKnown(read, "private");
}

/**
 * Returns a function that reads the quota of a tenant for files, in bytes. While the configuration store is unavailable, the quota that was
 * read last applies, so that uploads continue.
 *
 * @param max largest quota that the operator allows; null if there is no such limit
 */
export function fileQuotas(store: Pick<ConfigStore, "tenant" | "mayHaveEntries">, max: number | null) {
  const read = async (tenantId: string): Promise<number> =>
    (await store.mayHaveEntries()) ? readSetting(await store.tenant(tenantId), tenantId, FILE_QUOTA) : FILE_QUOTA.byDefault;
  const quotaOf = lastKnown(read, FILE_QUOTA.byDefault);
  return async (tenantId: string): Promise<number> => Math.min(await quotaOf(tenantId), max ?? Number.POSITIVE_INFINITY);
}

/**
 * Returns a function that reads a setting of a tenant. While the configuration store is unavailable, the value that was read last applies.
 *
 * @param fallback applies if none was read. Without it, the function then throws CONFIG_UNAVAILABLE
 */
function lastKnown<Value>(read: (tenantId: string) => Promise<Value>, fallback?: Value): (tenantId: string) => Promise<Value> {
  const known = new Map<string, Value>();
  return async (tenantId) => {
    try {
      const value = await read(tenantId);
      known.set(tenantId, value);
      return value;
    } catch (error) {
      // The store itself logs that it is unavailable.
      if (!(error instanceof GatewayError && error.code === "CONFIG_UNAVAILABLE")) throw error;
      const value = known.has(tenantId) ? known.get(tenantId) : fallback;
      if (value === undefined) throw error;
      return value;
    }
  };
}
