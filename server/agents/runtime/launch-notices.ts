import { hash } from "node:crypto";
import type { AgentEvent } from "./agent-runtime.ts";

/**
 * Returns the notices of a start that the session has not shown, and the hashes of all, to be stored for the next start. Pure.
 *
 * @param shown the hashes of the previous start
 */
export function unshownNotices(events: readonly AgentEvent[], shown: readonly string[]): { unshown: AgentEvent[]; hashes: string[] } {
  const byHash = new Map(events.map((event) => [hash("sha256", JSON.stringify(event), "base64url"), event]));
  return { unshown: [...byHash].flatMap(([key, event]) => (shown.includes(key) ? [] : [event])), hashes: [...byHash.keys()] };
}
