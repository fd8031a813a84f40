import type { GatewayStatus, Takeover } from "#sdk";

type Holder = Pick<GatewayStatus, "unstoredSessions">;

/** Describes the event `files_unstored`. */
export const UNSTORED_WARNING =
  "The latest changes to files are only on one disk, because the bucket is unavailable. The gateway keeps trying to store them.";

/** Names the sessions with changes that are only on the disk of a gateway. Pure. */
export function unstoredText(sessionIds: readonly string[]): string {
  return `Changes of these sessions are only on its disk, because the bucket is unavailable: ${sessionIds.join(", ")}.`;
}

/** Explains a drain that has not stored all files. Pure. */
export function drainLossText(sessionIds: readonly string[], hasExited: boolean): string {
  return hasExited
    ? `The gateway has exited. ${unstoredText(sessionIds)} To keep them, start it again on that disk.`
    : `The gateway keeps running. ${unstoredText(sessionIds)} It exits once they are stored, or if you drain it with --accept-loss.`;
}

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
