import { advanceCatchUp, newCatchUp } from "./catch-up.ts";
import type { Progress, RaftState } from "./state.ts";

export function newProgress(raft: Pick<RaftState, "log" | "now">): Progress {
  return {
    match: 0,
    next: raft.log.lastIndex + 1,
    mode: "probe",
    probing: false,
    inflight: [],
    nudge: false,
    matchAtHeartbeat: 0,
    sentCommit: 0,
    heardAt: raft.now,
    round: 0,
    transfer: null,
    recovery: null,
    slowedSince: null,
    leaving: null,
    catchUp: newCatchUp(raft),
  };
}

export function probe(progress: Progress): void {
  progress.mode = "probe";
  progress.probing = false;
  progress.inflight = [];
  progress.transfer = null;
  progress.next = progress.match + 1;
}

/** Whether a follower recovers by a snapshot and makes progress. */
export function isRecovering({ recovery }: Progress, now: number, timeoutMs: number): boolean {
  return recovery !== null && now - recovery.advancedAt <= timeoutMs;
}

/** Records that the follower's log matches up to `match`. */
export function acknowledge(progress: Progress, match: number, raft: RaftState): void {
  const before = progress.match;
  if (progress.recovery !== null && match > before) progress.recovery.advancedAt = raft.now;
  progress.match = Math.max(before, match);
  progress.next = Math.max(progress.next, match + 1);
  while ((progress.inflight[0] ?? Number.POSITIVE_INFINITY) <= match) progress.inflight.shift();
  const wasDone = progress.catchUp.done;
  advanceCatchUp(progress, before, match, raft);
  if (progress.catchUp.done && !wasDone) progress.recovery = null;
}
