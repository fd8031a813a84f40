import { toStorageError } from "../../../log/storage-error.ts";
import type { Cluster } from "../cluster.ts";
import { ROOM_RETRY_MS } from "./local-disk.ts";

/** Time for which a gateway with a full disk keeps its sessions from gateways that could continue them, in multiples of `TAKEOVER_TIME`. */
export const FULL_DISK_PATIENCE = 10;

/** Looks for room while the disk is full. Leaves the cluster if that lasts, unless no other gateway serves. */
export function watchDisk(cluster: Cluster): void {
  const { storage, fence, config } = cluster;
  cluster.every(ROOM_RETRY_MS, "looking for room on the disk failed", async () => {
    if (storage.disk.fullMs === null) return;
    try {
      await storage.disk.check();
    } catch (error) {
      const isOverdue = (storage.disk.fullMs ?? 0) > FULL_DISK_PATIENCE * config.takeoverMs && cluster.successors().length > 0;
      if (toStorageError(error).failure !== "full") fence.close("the local copies cannot be written", error);
      else if (isOverdue) fence.close("the disk stays full", error);
    }
  });
}
