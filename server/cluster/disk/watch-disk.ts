import { toStorageError } from "../../../packages/event-log/storage-error.ts";
import { Unreachable } from "../../core/util/gateways.ts";
import type { Cluster } from "../cluster.ts";
import { ROOM_RETRY_MS } from "./local-disk.ts";

/** Time for which a gateway with a full disk keeps its sessions from gateways that could continue them, in multiples of `TAKEOVER_TIME`. */
export const FULL_DISK_TIMEOUT_FACTOR = 10;
/** Call that asks whether the disk of a gateway has room, and its time limit in ms. */
const HAS_ROOM = "disk.has-room";
const ASK_MS = 2000;

/** Looks for room while the disk is full. Leaves the cluster if that lasts, and another gateway has room: they may share a disk. */
export function watchDisk(cluster: Cluster): void {
  const { storage, fence, config } = cluster;
  cluster.serve(HAS_ROOM, () => storage.disk.hasRoom());
  cluster.every(ROOM_RETRY_MS, "checking for disk space failed", async () => {
    if (storage.disk.fullMs === null) return;
    try {
      await storage.disk.check();
    } catch (error) {
      const isOverdue = (storage.disk.fullMs ?? 0) > FULL_DISK_TIMEOUT_FACTOR * config.takeoverMs;
      if (toStorageError(error).failure !== "full") fence.close("the local copies cannot be written", error);
      else if (isOverdue && (await hasAnotherRoom(cluster))) fence.close("the disk stays full", error);
    }
  });
}

async function hasAnotherRoom(cluster: Cluster): Promise<boolean> {
  for (const peer of cluster.successors()) {
    try {
      if (await cluster.callWithin<boolean>(peer, HAS_ROOM, null, ASK_MS)) return true;
    } catch (error) {
      if (!(error instanceof Unreachable)) throw error;
    }
  }
  return false;
}
