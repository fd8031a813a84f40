import { LeftClusterError, toStorageError } from "../../../packages/event-log/storage-error.ts";
import type { Cluster } from "../cluster.ts";
import type { Registries } from "../registries/registries.ts";
import { AccessFollower, type AccessFollowerOptions } from "./access-follower.ts";
import { PlatformFollower, type PlatformFollowerOptions } from "./platform-follower.ts";

/**
 * Keeps what this gateway has of tenants and their people up to date with the changes of other gateways. Call it before anything runs in
 * a tenant.
 */
export async function joinTenants(cluster: Cluster, parts: Omit<AccessFollowerOptions & PlatformFollowerOptions, "read">): Promise<void> {
  const { changes, storage } = cluster;
  // A follower that fails ends the gateway, so it waits for as long as PostgreSQL is away.
  const read: Registries["read"] = (...query) =>
    storage.tables.read<never>(...query).catch((error: unknown) => {
      if (error instanceof LeftClusterError || toStorageError(error).failure !== "away") throw error;
      return read(...query);
    });
  const access = new AccessFollower({ ...parts, read });
  await changes.paused(async () => {
    const platform = await PlatformFollower.start({ ...parts, read });
    changes.follow(async (entry, gateway) => {
      if (entry.kind !== "notifications") return;
      const isOwn = gateway === cluster.id;
      for (const notification of entry.notifications) {
        if (notification.type !== "journal.entry_added") continue;
        if (entry.tenantId === "") await platform.follow(notification, isOwn);
        else if (!isOwn) await access.follow(entry.tenantId, notification);
      }
    });
  });
}
