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
