import { advanceCatchUp, type CatchUp, newCatchUp } from "./catch-up.ts";
import type { SnapshotMeta } from "./entry.ts";
import type { RaftState } from "./state.ts";

/** Replication state of another node, as known by the leader. */
export interface Progress {
  /** Its durable log matches the leader's up to this index. */
  match: number;
  /** Index of the next entry to send. */
  next: number;
  /**
   * - `probe`: it is not known where the logs differ. One append at a time is sent.
   * - `replicate`: appends are sent without waiting for responses.
   * - `snapshot`: the entries that it needs have been compacted.
   */
  mode: "probe" | "replicate" | "snapshot";
  /** In `probe` mode: an append is waiting for its response. */
  probing: boolean;
  /** Last index of each append without a response. */
  inflight: number[];
  /** Send an append even without new entries. Its response shows whether earlier appends arrived. */
  nudge: boolean;
  /** `match` when the last heartbeat was sent. If it does not advance until the response, appends were probably lost. */
  matchAtHeartbeat: number;
  /** The last commit index sent to it. */
  sentCommit: number;
  /** Time of its last message in this term. */
  heardAt: number;
  /** The last heartbeat round that it has answered. */
  round: number;
  /** The snapshot that is being sent. `isLost` if its file was replaced by that of a newer one, which is not reported yet. */
  transfer: { readonly snapshot: SnapshotMeta; offset: number; sentAt: number; isLost: boolean } | null;
  /** Set while it recovers by a snapshot, until it has caught up with the log after it. */
  recovery: { advancedAt: number } | null;
  /** Time since which proposals have been slowed down for it, or null. */
  slowedSince: number | null;
  /**
   * Set for a removed member: the index of the entry that removes it, and the time until which it is informed that this entry is
   * committed.
   */
  leaving: { readonly at: number; readonly until: number } | null;
  catchUp: CatchUp;
}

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
