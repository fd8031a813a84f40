import { appendNoop } from "./append.ts";
import { recordProgress } from "./data-loss.ts";
import { electionTimeouts, recordLeaderContact, suspectLeader } from "./election-timeouts.ts";
import type { Member, NodeId } from "./entry.ts";
import { reachedByMajority, voterIds } from "./membership.ts";
import type { AppendResponse, HeartbeatResponse, Message } from "./messages.ts";
import { acknowledge, measureCatchUp, newProgress, probe } from "./progress.ts";
import { confirmRounds, joinRound } from "./reads.ts";
import { becomeFollower } from "./roles.ts";
import { countsForCommit, mayCommit, ownMatch } from "./rules.ts";
import { send } from "./send.ts";
import type { Progress, RaftState } from "./state.ts";

/** Time for which the log is kept for a recovering follower whose connection was lost, in ms. */
const RETURN_MS = 10_000;

/** Makes this node the leader. Its no-op entry commits the entries of earlier terms. */
export function startLeading(raft: RaftState): void {
  raft.role = "leader";
  raft.leader = raft.id;
  raft.electedByTransfer = false;
  raft.votes.clear();
  raft.progress.clear();
  raft.round = 0;
  raft.transferring = null;
  raft.stall = { progress: 0, since: raft.now };
  for (const { id } of raft.memberships.current) {
    if (id !== raft.id) raft.progress.set(id, newProgress(raft));
  }
  raft.termStart = raft.log.lastIndex + 1;
  appendNoop(raft);
  raft.heartbeatDue = raft.now + raft.options.heartbeatIntervalMs;
}

/**
 * Returns the leader's progress record of the sender and marks the sender as alive. Undefined if this node does not lead or the
 * sender is not known.
 */
export function progressOfSender(raft: RaftState, { from, term }: Message): Progress | undefined {
  if (raft.role !== "leader") {
    recordLeaderContact(raft, raft.id, term);
    return undefined;
  }
  const progress = raft.progress.get(from);
  if (progress !== undefined) progress.lastContactAt = raft.now;
  return progress;
}

export function onAppendResponse(raft: RaftState, response: AppendResponse): void {
  const progress = progressOfSender(raft, response);
  if (progress === undefined) return;
  const { match } = response;
  if (match === null) {
    onAppendRejected(raft, progress, response);
    return;
  }
  acknowledge(progress, match, raft);
  const enough = Math.min(raft.log.baseIndex, progress.transfer?.snapshot.index ?? 0);
  const installed = progress.mode === "snapshot" && match >= enough;
  // An earlier acknowledgement does not answer the probe: the follower may have more than is durable yet.
  const isAnswered = progress.mode === "probe" && match >= progress.next - 1;
  if (isAnswered || installed) {
    probe(progress);
    progress.mode = "replicate";
    measureCatchUp(progress, raft.now);
  }
}

/** Handles a rejected append: the logs differ before `rejected`. Skips back by whole terms with the help of the follower's hint. */
function onAppendRejected(raft: RaftState, progress: Progress, { rejected, hintIndex, hintTerm }: AppendResponse): void {
  if (progress.mode === "snapshot") return;
  // One append that is lost or late causes a rejection of each that follows it. Only the first one counts: the others arrive when the
  // follower has received the missing entry again, and all entries after it have been sent again, too.
  const stale = rejected <= progress.match || (progress.mode === "probe" ? rejected !== progress.next - 1 : hintIndex < progress.match);
  if (stale) return;
  probe(progress);
  const together = raft.log.lastNotAbove(hintIndex, hintTerm);
  // If the entry before `next` has been compacted, replication switches to a snapshot.
  progress.next = Math.max(progress.match + 1, Math.min(rejected, Math.min(together, hintIndex) + 1));
}

export function onHeartbeatResponse(raft: RaftState, response: HeartbeatResponse): void {
  const progress = progressOfSender(raft, response);
  if (progress === undefined) return;
  progress.round = Math.max(progress.round, response.round);
  confirmRounds(raft);
  // The follower is alive, but appends may have been lost.
  if (progress.mode === "probe") progress.probing = false;
  if (progress.match < raft.log.lastIndex && progress.match === progress.matchAtHeartbeat) progress.nudge = true;
}

export function onUnreachable(raft: RaftState, peer: NodeId): void {
  const progress = raft.progress.get(peer);
  if (progress === undefined) return;
  if (progress.mode === "replicate") probe(progress);
  // A busy node may lose its connection while it installs a snapshot. If it returns soon, it continues with the log.
  const { recovery } = progress;
  if (recovery !== null) recovery.advancedAt = Math.min(recovery.advancedAt, raft.now + RETURN_MS - raft.options.recoveryTimeoutMs);
}

/** Starts a heartbeat round: sends the leadership and the commit index to all other nodes. */
export function heartbeat(raft: RaftState): void {
  raft.round += 1;
  joinRound(raft);
  const spreads = raft.now >= raft.acknowledgementsDue;
  if (spreads) recordProgress(raft);
  for (const [id, progress] of raft.progress) sendHeartbeat(raft, id, progress);
  raft.heartbeatDue = raft.now + raft.options.heartbeatIntervalMs;
  if (spreads) raft.acknowledgementsDue = raft.heartbeatDue;
  confirmRounds(raft);
}

export function sendHeartbeat(raft: RaftState, to: NodeId, progress: Progress): void {
  progress.matchAtHeartbeat = progress.match;
  send(raft, to, { kind: "heartbeat", commit: Math.min(progress.match, raft.commit), round: raft.round });
}

/**
 * Steps down if a majority of voters has been silent for too long. Clients would otherwise wait for nothing (dissertation,
 * section 6.2).
 */
export function checkQuorum(raft: RaftState): void {
  const voters = voterIds(raft.memberships.current);
  const lastContactAt = reachedByMajority(voters.map((id) => (id === raft.id ? raft.now : (raft.progress.get(id)?.lastContactAt ?? 0))));
  if (raft.now - lastContactAt <= electionTimeouts(raft).max) return;
  suspectLeader(raft, raft.id);
  becomeFollower(raft, raft.term, null);
}

/** Commits the entries that are durable on a majority of voters. */
export function advanceCommit(raft: RaftState): void {
  const matchOf = ({ id }: Member) => (id === raft.id ? ownMatch(raft) : (raft.progress.get(id)?.match ?? 0));
  const counted = raft.memberships.current.filter((member) => countsForCommit(raft, member));
  const index = reachedByMajority(counted.map(matchOf));
  if (index > raft.commit && mayCommit(raft, index)) raft.commit = index;
}
