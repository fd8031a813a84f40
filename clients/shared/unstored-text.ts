import type { GatewayStatus, Takeover } from "#sdk";
import { unstoredText } from "../../packages/conversation/unstored-warnings.ts";

type Holder = Pick<GatewayStatus, "unstoredSessions">;

/** Warns of a drain while the bucket is unavailable; null if no gateway reports that. Pure. */
export function drainWarning(drained: Holder, running: readonly Holder[]): string | null {
  const effect = "the sessions of this gateway start no turn. Do not remove its disk before it has exited.";
  if (drained.unstoredSessions !== undefined) return `${unstoredText(drained.unstoredSessions)} Until they are stored, ${effect}`;
  return running.some((one) => one.unstoredSessions) ? `The bucket is unavailable to other gateways. While that lasts, ${effect}` : null;
}

/** Names the sessions whose only copy is on the disk of a gateway that has ended. Pure. @param ended the newest first */
export function strandedTexts(running: readonly Holder[], ended: readonly Pick<Takeover, "gateway" | "unstoredSessions">[]): string[] {
  // All gateways that have used a disk name its sessions.
  const named = new Set(running.flatMap(({ unstoredSessions = [] }) => unstoredSessions));
  return ended.flatMap(({ gateway, unstoredSessions = [] }) => {
    const ids = unstoredSessions.filter((id) => !named.has(id));
    for (const id of ids) named.add(id);
    if (ids.length === 0) return [];
    return `${gateway.name} has ended. To keep the changes of these sessions, start it again on its disk: ${ids.join(", ")}.`;
  });
}
