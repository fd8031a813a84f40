import type { Entry, NodeId } from "./entry.ts";
import { NO_ROUND } from "./messages.ts";
import { send } from "./send.ts";
import { startSnapshot } from "./snapshots/snapshot-sending.ts";
import type { Progress, RaftState } from "./state.ts";

/** Sends pending entries to all other nodes. Runs at the end of a step, so that all entries appended in it are sent together. */
export function replicate(raft: RaftState): void {
  for (const [id, progress] of raft.progress) replicateTo(raft, id, progress);
}

function replicateTo(raft: RaftState, to: NodeId, progress: Progress): void {
  const { log } = raft;
  while (progress.mode !== "snapshot") {
    const hasEntries = progress.next <= log.lastIndex;
    const sendsCommit = progress.sentCommit < raft.commit && progress.inflight.length === 0;
    if (progress.mode === "probe" ? progress.probing : hasEntries && !progress.nudge && isWindowFull(raft, progress)) return;
    if (!hasEntries && !progress.nudge) {
      if (!sendsCommit) return;
      if (progress.mode === "replicate") {
        sendCommitIndex(raft, to, progress);
        return;
      }
    }
    if (log.termAt(progress.next - 1) === undefined) {
      startSnapshot(raft, to, progress);
      return;
    }
    sendAppend(raft, to, progress);
  }
}

/** Sends the commit index without requesting a response, which would only add latency to single writes. */
function sendCommitIndex(raft: RaftState, to: NodeId, progress: Progress): void {
  progress.sentCommit = raft.commit;
  send(raft, to, { kind: "heartbeat", commit: Math.min(progress.match, raft.commit), round: NO_ROUND });
}

/** Whether so much is unanswered that no more entries are sent. */
function isWindowFull({ log, options }: RaftState, { inflight, match, next }: Progress): boolean {
  if (inflight.length === 0) return false;
  return inflight.length >= options.maxInflight || log.bytesBetween(match, next - 1) >= options.maxInflightBytes;
}

function sendAppend(raft: RaftState, to: NodeId, progress: Progress): void {
  const { log, commit } = raft;
  const prevIndex = progress.next - 1;
  const entries = isWindowFull(raft, progress) ? [] : nextEntries(raft, progress.next);
  send(raft, to, { kind: "append_request", prevIndex, prevTerm: log.termAt(prevIndex) ?? 0, entries, commit });
  progress.nudge = false;
  progress.sentCommit = Math.min(commit, prevIndex + entries.length);
  if (progress.mode === "probe") {
    progress.probing = true;
  } else if (entries.length > 0) {
    progress.next += entries.length;
    progress.inflight.push(progress.next - 1);
  }
}

function nextEntries({ log, options }: RaftState, first: number): Entry[] {
  const max = Math.min(log.lastIndex, first + options.maxAppendEntries - 1);
  let last = first;
  while (last < max && log.payloadBytes(first, last) < options.maxAppendBytes) last += 1;
  return log.slice(first, last);
}
