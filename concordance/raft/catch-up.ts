import type { NodeId } from "./entry.ts";
import { memberOf } from "./membership.ts";
import { maySlowDown, recordSlowing } from "./slowing.ts";
import type { CatchUp, Progress, RaftState } from "./state.ts";

/** Part of a node's own speed at which it may fall behind. It then halves its lag in each round. */
const CATCH_UP_SHARE = 1 / 2;
/** Lowest speed to which proposals are slowed down for a node that catches up, in bytes per ms. */
const MIN_PROPOSAL_SPEED = 64;

export function newCatchUp({ log, now }: Pick<RaftState, "log" | "now">): CatchUp {
  return { target: log.lastIndex, startedAt: now, done: false, stored: null };
}

/** Begins to measure the speed of a node that now receives entries without pauses. */
export function measureCatchUp({ catchUp }: Progress, now: number): void {
  if (!catchUp.done) catchUp.stored ??= { since: now, bytes: 0, advancedAt: now };
}

/** Records that the node has stored the entries after `before` up to `match`. */
export function advanceCatchUp({ catchUp }: Progress, before: number, match: number, { log, now, options }: RaftState): void {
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
