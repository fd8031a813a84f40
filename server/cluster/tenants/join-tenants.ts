import type { PurgeStep } from "../../core/modules/module.ts";
import type { Cluster } from "../cluster.ts";
import { AccessFollower, type AccessFollowerOptions } from "./access-follower.ts";
import { PlatformFollower, type PlatformFollowerOptions } from "./platform-follower.ts";
import { TenantRemains } from "./tenant-remains.ts";

/**
 * Keeps what this gateway has of tenants and their people up to date with the changes of other gateways. Call it before anything runs in
 * a tenant. Returns the last step of purges.
 */
export async function joinTenants(
  cluster: Cluster,
  parts: Omit<AccessFollowerOptions & PlatformFollowerOptions, "storage">,
): Promise<PurgeStep> {
  const options = { ...parts, storage: cluster.storage };
  const remains = new TenantRemains(cluster);
  await remains.removeSearchIndexes();
  const access = new AccessFollower(options);
  const platform = new PlatformFollower(options);
  cluster.storage.onNotification("journal.entry_added", (entry, { tenantId, isOwn }) => {
    try {
      if (tenantId === "") platform.follow(entry, isOwn);
      else if (!isOwn) access.follow(tenantId, entry);
    } catch (error) {
      // Otherwise callers would keep rights here that they have lost.
      cluster.fence.close("a change of access could not be applied", error);
    }
  });
  return remains;
}
