import { append, truncateFrom } from "./append.ts";
import { type AppendRequest, type Heartbeat, type Message, NO_ROUND } from "./messages.ts";
import { repeatForwarded } from "./reads.ts";
import { becomeFollower, resetElectionDeadline } from "./roles.ts";
import { truncatesConflicts } from "./rules.ts";
import { sendWhenDurable } from "./send.ts";
import { compactLog, isLogFull } from "./snapshots/compaction.ts";
import type { RaftState } from "./state.ts";

/** Records a sign of life from the leader of this term. */
export function onLeaderMessage(raft: RaftState, { from, term }: Message): void {
  if (raft.role === "leader") throw new Error(`${from} and ${raft.id} are both leader of term ${term}.`);
  if (raft.role !== "follower" || raft.leader !== from) becomeFollower(raft, term, from);
  raft.leaderContactAt = raft.now;
  resetElectionDeadline(raft);
}

export function onAppendRequest(raft: RaftState, request: AppendRequest): void {
  onLeaderMessage(raft, request);
  const { log, options } = raft;
  // A crash can undo a compaction, and a former leader has kept entries for its followers.
  if (log.bytes >= options.maxLogBytes) compactLog(raft);
  if (request.entries.length > 0 && isLogFull(raft)) return;
  // Compacted entries were committed, so the leader has the same ones.
  const known = Math.max(0, log.baseIndex - request.prevIndex);
  const fits = known > 0 || log.termAt(request.prevIndex) === request.prevTerm;
  if (!fits) {
    const hintIndex = log.lastNotAbove(Math.min(request.prevIndex - 1, log.lastIndex), request.prevTerm);
    const hintTerm = log.termAt(hintIndex) ?? 0;
    sendWhenDurable(raft, request.from, { kind: "append_response", match: null, rejected: request.prevIndex, hintIndex, hintTerm }, "term");
    return;
  }
  let match = request.prevIndex + Math.min(known, request.entries.length);
  for (const entry of known === 0 ? request.entries : request.entries.slice(known)) {
    const term = log.termAt(entry.index);
    if (term !== entry.term) {
      if (term !== undefined && truncatesConflicts(raft)) truncateFrom(raft, entry.index);
      if (entry.index > log.lastIndex) append(raft, entry);
    }
    match = entry.index;
  }
  advanceTo(raft, Math.min(request.commit, match));
  sendWhenDurable(raft, request.from, { kind: "append_response", match, rejected: 0, hintIndex: 0, hintTerm: 0 }, "log");
}

export function onHeartbeat(raft: RaftState, heartbeat: Heartbeat): void {
  onLeaderMessage(raft, heartbeat);
  // Only an entry of the leader's term proves that the log is the leader's, because the folder may be an older copy.
  if (raft.log.lastTerm === heartbeat.term) advanceTo(raft, Math.min(heartbeat.commit, raft.log.lastIndex));
  if (heartbeat.round !== NO_ROUND) sendWhenDurable(raft, heartbeat.from, { kind: "heartbeat_response", round: heartbeat.round }, "term");
  repeatForwarded(raft);
}

function advanceTo(raft: RaftState, commit: number): void {
  raft.commit = Math.max(raft.commit, commit);
}
