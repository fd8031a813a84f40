import type { SessionVisibility } from "../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { ApproverList } from "../../../sessions/approvers.ts";
import type { ConfigStore } from "../config-store.ts";
import { APPROVERS, DEFAULT_VISIBILITY, FILE_QUOTA, type KnownSetting, readSetting } from "./known-settings.ts";

type Store = Pick<ConfigStore, "tenant" | "mayHaveEntries">;

/**
 * Returns a function that reads who approves in a tenant; null for everybody. While the store is unavailable, the list that was read last
 * applies. If there is none, the function throws, so that a failure lifts no restriction.
 */
export function approverLists(store: Store): (tenantId: string) => Promise<ApproverList | null> {
  return lastKnown(store, APPROVERS);
}

/**
 * Returns a function that reads the audience of a tenant's new sessions. While the configuration store is unavailable, the value that was
 * read last applies, or else `private`: that can be undone.
 */
export function defaultVisibilities(store: Store): (tenantId: string) => Promise<SessionVisibility> {
  return lastKnown(store, DEFAULT_VISIBILITY, "private");
}

/**
 * Returns a function that reads the quota of a tenant for files, in bytes. While the configuration store is unavailable, the quota that was
 * read last applies, so that uploads continue.
 *
 * @param max largest quota that the operator allows; null if there is no such limit
 */
export function fileQuotas(store: Store, max: number | null) {
  const quotaOf = lastKnown(store, FILE_QUOTA, FILE_QUOTA.byDefault);
  return async (tenantId: string): Promise<number> => Math.min(await quotaOf(tenantId), max ?? Number.POSITIVE_INFINITY);
}

/**
 * Returns a function that reads a setting of a tenant. While the configuration store is unavailable, the value that was read last applies.
 *
 * @param fallback applies if none was read. Without it, the function then throws CONFIG_UNAVAILABLE
 */
function lastKnown<Value>(store: Store, setting: KnownSetting<Value>, fallback?: Value): (tenantId: string) => Promise<Value> {
  const known = new Map<string, Value>();
  return async (tenantId) => {
    try {
      const value = (await store.mayHaveEntries()) ? await readSetting(await store.tenant(tenantId), tenantId, setting) : setting.byDefault;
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
