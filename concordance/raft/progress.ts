import type { NodeId } from "./entry.ts";
import { memberOf } from "./membership.ts";
import { maySlowDown, recordSlowing } from "./slowing.ts";
import type { CatchUp, Progress, RaftState } from "./state.ts";

/** Part of a node's own speed at which it may fall behind. It then halves its lag in each round. */
const CATCH_UP_SHARE = 1 / 2;
/** Lowest speed to which proposals are slowed down for a node that catches up, in bytes per ms. */
const MIN_PROPOSAL_SPEED = 64;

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
    lastContactAt: raft.now,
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

export function newCatchUp({ log, now }: Pick<RaftState, "log" | "now">): CatchUp {
  return { target: log.lastIndex, startedAt: now, done: false, stored: null };
}

/** Begins to measure the speed of a node that now receives entries without pauses. */
export function measureCatchUp({ catchUp }: Progress, now: number): void {
  if (!catchUp.done) catchUp.stored ??= { since: now, bytes: 0, advancedAt: now };
}

/** Records that the node has stored the entries after `before` up to `match`. */
function advanceCatchUp({ catchUp }: Progress, before: number, match: number, { log, now, options }: RaftState): void {
  const { stored } = catchUp;
  if (catchUp.done) return;
  if (stored !== null && match > before) {
    stored.bytes += log.bytesBetween(before, match);
    stored.advancedAt = now;
  }
  if (match < catchUp.target) return;
  // Without new entries there is no further response that could end another round.
  if (now - catchUp.startedAt <= options.electionTimeoutMinMs || match >= log.lastIndex) {
    catchUp.done = true;
  } else {
    catchUp.target = log.lastIndex;
    catchUp.startedAt = now;
  }
}

/**
 * Returns the speed at which proposals may be appended so that all nodes catch up that make progress, in bytes per ms. Infinite if
 * there are none. Nodes that have just begun, that hang or that have been too slow for long do not count.
 */
export function speedForCatchUp(raft: RaftState): number {
  const { now, options } = raft;
  let speed = Number.POSITIVE_INFINITY;
  for (const [id, progress] of raft.progress) {
    const { stored } = progress.catchUp;
    if (stored === null || !isCatchingUp(raft, id, progress)) continue;
    const elapsed = now - stored.since;
    const makesProgress = now - stored.advancedAt <= options.electionTimeoutMaxMs;
    if (elapsed <= options.electionTimeoutMinMs || !makesProgress || !maySlowDown(raft, id, progress)) continue;
    recordSlowing(raft, id, progress);
    speed = Math.min(speed, Math.max(MIN_PROPOSAL_SPEED, (CATCH_UP_SHARE * stored.bytes) / elapsed));
  }
  return speed;
}

/** Whether a node joins or recovers. Others that are behind, for example because of a slow disk, delay nobody. */
function isCatchingUp({ memberships }: RaftState, id: NodeId, { catchUp, mode, leaving, recovery }: Progress): boolean {
  if (catchUp.done || mode !== "replicate" || leaving !== null) return false;
  return recovery !== null || memberOf(memberships.current, id)?.role === "joining";
}
