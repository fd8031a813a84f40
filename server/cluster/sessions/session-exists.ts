import { existsSync } from "node:fs";
import { onEachDisk } from "../../features/disk-usage/each-disk.ts";
import { isScratchSession } from "../../sessions/agent/scratch-sessions.ts";
import type { Cluster } from "../cluster.ts";

/** Returns a function that reports whether any tenant has a session, or any gateway a scratch session. In doubt, it does. */
export function sessionExists(cluster: Cluster): (sessionId: string) => Promise<boolean> {
  const hasFolder = (sessionId: string) => existsSync(cluster.storage.layout.session(sessionId));
  const onDisks = onEachDisk({ storage: cluster.storage, gateways: cluster }, "sessions.has-folder", async (id: string) => hasFolder(id));
  return async (sessionId) => {
    if (hasFolder(sessionId)) return true;
    if (isScratchSession(sessionId)) return (await onDisks(sessionId)).some((answer) => answer !== false);
    return (await cluster.database.query("SELECT FROM log WHERE log_id = $1 LIMIT 1", [sessionId])).length > 0;
  };
}
