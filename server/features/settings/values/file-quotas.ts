import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { ConfigStore } from "../config-store.ts";
import { FILE_QUOTA, readSetting } from "../known-settings.ts";

/**
 * Returns a function that reads the quota of a tenant for files, in bytes. While the configuration store is unavailable, the quota that was
 * read last applies, so that uploads continue.
 *
 * @param most largest quota that the operator allows; null if there is no such limit
 */
export function fileQuotas(store: Pick<ConfigStore, "tenant" | "mayHaveEntries">, most: number | null) {
  const known = new Map<string, number>();
  return async (tenantId: string): Promise<number> => {
    try {
      if (await store.mayHaveEntries()) known.set(tenantId, await readSetting(await store.tenant(tenantId), tenantId, FILE_QUOTA));
    } catch (error) {
      // The store itself logs that it is unavailable.
      if (!(error instanceof GatewayError && error.code === "CONFIG_UNAVAILABLE")) throw error;
    }
    return Math.min(known.get(tenantId) ?? FILE_QUOTA.byDefault, most ?? Number.POSITIVE_INFINITY);
  };
}
