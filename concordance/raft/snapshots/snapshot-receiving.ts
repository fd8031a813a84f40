import type { NodeId, SnapshotMeta } from "../entry.ts";
import { onLeaderMessage } from "../follower.ts";
import type { SnapshotChunk } from "../messages.ts";
import { isSnapshotOld } from "../rules.ts";
import { sendWhenDurable } from "../send.ts";
import type { RaftState } from "../state.ts";

export function onSnapshotChunk(raft: RaftState, chunk: SnapshotChunk): void {
  onLeaderMessage(raft, chunk);
  const { snapshot, from, offset, data, done } = chunk;
  if (isSnapshotOld(raft, snapshot)) {
    acknowledge(raft, from, raft.commit);
    return;
  }
  if (logIncludes(raft, snapshot)) {
    raft.commit = snapshot.index;
    acknowledge(raft, from, raft.commit);
    return;
  }
  if (!isSame(raft, chunk)) {
    // Ignore a delayed chunk of an older snapshot.
    if (raft.receiving?.from === from && raft.receiving.snapshot.index > snapshot.index) return;
    raft.receiving = { from, snapshot, offset: 0, writing: false, last: false };
  }
  const { receiving } = raft;
  if (receiving === null || receiving.writing) return;
  if (receiving.offset !== offset) {
    requestChunk(raft);
    return;
  }
  receiving.writing = true;
  receiving.last = done;
  raft.outputs.push({ kind: "write_snapshot_chunk", snapshot, offset, data, done });
}

/** Whether the log has the snapshot's last entry. It then has everything in the snapshot, and all of that is committed. */
function logIncludes(raft: RaftState, { index, term }: SnapshotMeta): boolean {
  return index > raft.commit && raft.log.termAt(index) === term;
}

function isSame({ receiving }: RaftState, { from, snapshot }: SnapshotChunk): boolean {
  return receiving?.from === from && receiving.snapshot.index === snapshot.index && receiving.snapshot.term === snapshot.term;
}

export function onChunkWritten(raft: RaftState, index: number, nextOffset: number, valid: boolean): void {
  const { receiving } = raft;
  if (receiving === null || receiving.snapshot.index !== index || !receiving.writing) return;
  receiving.writing = false;
  receiving.offset = valid ? nextOffset : 0;
  if (valid && receiving.last) install(raft, receiving.from, receiving.snapshot);
  else requestChunk(raft);
}

/** Requests the next chunk. */
function requestChunk(raft: RaftState): void {
  const { receiving } = raft;
  if (receiving === null || receiving.from !== raft.leader) return;
  sendWhenDurable(raft, receiving.from, { kind: "snapshot_response", index: receiving.snapshot.index, offset: receiving.offset }, "term");
}

function install(raft: RaftState, from: NodeId, snapshot: SnapshotMeta): void {
  raft.receiving = null;
  // The log may have received the same entries in the meantime.
  if (!isSnapshotOld(raft, snapshot) && !logIncludes(raft, snapshot)) {
    raft.log.reset(snapshot);
    raft.memberships.reset(snapshot.index, snapshot.membership);
    raft.writes.stageSnapshot(snapshot);
    raft.snapshot = snapshot;
    raft.snapshotAsked = snapshot.index;
    raft.commit = snapshot.index;
    raft.restoring = snapshot;
  }
  if (raft.leader === from) acknowledge(raft, from, Math.max(raft.commit, snapshot.index));
}

/** Replaces the state by the received snapshot once that is durable, so that the state is never ahead of the log. */
export function restoreInstalled(raft: RaftState): void {
  const { restoring } = raft;
  if (restoring === null || raft.writes.durableIndex < restoring.index) return;
  raft.restoring = null;
  raft.applied = restoring.index;
  raft.outputs.push({ kind: "restore", snapshot: restoring });
  forgetProposals(raft);
}

/** Reports an unknown outcome for proposals that the snapshot replaced: it does not show whether they were committed. */
function forgetProposals(raft: RaftState): void {
  for (const { id, index } of raft.orphanedProposals) if (index <= raft.applied) raft.outcomes.push({ id, result: "unknown" });
  raft.orphanedProposals = raft.orphanedProposals.filter(({ index }) => index > raft.applied);
}

function acknowledge(raft: RaftState, to: NodeId, match: number): void {
  sendWhenDurable(raft, to, { kind: "append_response", match, rejected: 0, hintIndex: 0, hintTerm: 0 }, "log");
}
