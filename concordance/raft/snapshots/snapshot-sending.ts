import type { NodeId } from "../entry.ts";
import { progressOfSender } from "../leader.ts";
import type { SnapshotResponse } from "../messages.ts";
import { newCatchUp } from "../progress.ts";
import type { Progress, RaftState } from "../state.ts";

/** Starts to send the newest snapshot to a follower that needs compacted entries. */
export function startSnapshot(raft: RaftState, to: NodeId, progress: Progress): void {
  progress.mode = "snapshot";
  progress.inflight = [];
  progress.transfer = { snapshot: raft.snapshot, offset: 0, sentAt: raft.now, isLost: false };
  progress.recovery ??= { advancedAt: raft.now };
  progress.catchUp = newCatchUp(raft);
  sendChunk(raft, to, progress);
}

/** Sends the requested chunk. Ignores repeated requests, which would double the traffic. */
export function onSnapshotResponse(raft: RaftState, response: SnapshotResponse): void {
  const progress = progressOfSender(raft, response);
  const transfer = progress?.transfer;
  if (progress === undefined || !transfer || transfer.snapshot.index !== response.index || transfer.offset === response.offset) return;
  transfer.offset = response.offset;
  progress.recovery = { advancedAt: raft.now };
  sendChunk(raft, response.from, progress);
}

export function onSnapshotUnavailable(raft: RaftState, to: NodeId, index: number): void {
  const progress = raft.progress.get(to);
  if (progress?.transfer?.snapshot.index !== index) return;
  if (index === raft.snapshot.index) progress.transfer.isLost = true;
  else startSnapshot(raft, to, progress);
}

/** Sends the snapshot that was just taken instead of those whose files it has replaced. */
export function replaceLostSnapshots(raft: RaftState): void {
  for (const [id, progress] of raft.progress) if (progress.transfer?.isLost) startSnapshot(raft, id, progress);
}

/** Repeats chunks without a response. */
export function retryChunks(raft: RaftState): void {
  for (const [id, progress] of raft.progress) {
    if (progress.transfer !== null && raft.now - progress.transfer.sentAt >= raft.options.snapshotRetryMs) sendChunk(raft, id, progress);
  }
}

function sendChunk(raft: RaftState, to: NodeId, { transfer }: Progress): void {
  if (transfer === null) return;
  transfer.sentAt = raft.now;
  const { cluster, id, term } = raft;
  const message = { cluster, from: id, to, term, kind: "snapshot_chunk", snapshot: transfer.snapshot, offset: transfer.offset } as const;
  raft.outputs.push({ kind: "send_snapshot_chunk", message });
}
