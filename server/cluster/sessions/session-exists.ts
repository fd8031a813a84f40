import { existsSync } from "node:fs";
import { isScratchSession } from "../../sessions/agent/scratch-sessions.ts";
import type { Cluster } from "../cluster.ts";

const CALL = "sessions.has-folder";
const CALL_MS = 5000;

/** Returns a function that reports whether any tenant has a session, or any gateway a scratch session. In doubt, it does. */
export function sessionExists(cluster: Cluster): (sessionId: string) => Promise<boolean> {
  const hasFolder = (sessionId: string) => existsSync(cluster.storage.layout.session(sessionId));
  cluster.serve(CALL, hasFolder);
  return async (sessionId) => {
    if (hasFolder(sessionId)) return true;
    if (!isScratchSession(sessionId))
      return (await cluster.database.query("SELECT FROM log WHERE log_id = $1 LIMIT 1", [sessionId])).length > 0;
    const asked = cluster.others.map((peer) => cluster.callWithin<boolean>(peer, CALL, sessionId, CALL_MS).catch(() => true));
    return (await Promise.all(asked)).includes(true);
  };
}
