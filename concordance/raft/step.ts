import { admitProposals, onPropose } from "./admission.ts";
import { learnAcknowledgements, onMemberElsewhere } from "./data-loss.ts";
import { allowForSlowDisks, hasLeaderContact, recordLeaderContact } from "./election-timeouts.ts";
import { onElectionTimeout, onNotMember, onTimeoutNow, onVoteRequest, onVoteResponse } from "./elections.ts";
import { onAppendRequest, onHeartbeat } from "./follower.ts";
import type { Context, Input } from "./input.ts";
import { advanceCommit, checkQuorum, heartbeat, onAppendResponse, onHeartbeatResponse, onUnreachable } from "./leader.ts";
import { memberOf } from "./membership.ts";
import { finishMembershipChanges, onChangeMembership } from "./membership-changes.ts";
import type { Message } from "./messages.ts";
import type { Output } from "./output.ts";
import { confirmsAlone, onRead, onReadRequest, onReadResponse, releaseReads, wantsRound } from "./reads.ts";
import { replicate } from "./replication.ts";
import { becomeFollower, resetElectionDeadline } from "./roles.ts";
import { appliesBeforeDurable, durableVote } from "./rules.ts";
import { send, sendWhenDurable } from "./send.ts";
import { askForSnapshot, awaitsSnapshot, compactLog, onSnapshotTaken } from "./snapshots/compaction.ts";
import { onChunkWritten, onSnapshotChunk, restoreInstalled } from "./snapshots/snapshot-receiving.ts";
import { onSnapshotResponse, onSnapshotUnavailable, retryChunks } from "./snapshots/snapshot-sending.ts";
import type { RaftState } from "./state.ts";
import { abandonLateTransfer, advanceTransfer, leaveStalledDisk, onTransfer } from "./transfer.ts";

/*
 * Raft as described in the paper (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", extended version)
 * and the dissertation (chapters 3 to 6), without disk, network, clock or randomness. Equal inputs and contexts produce equal
 * outputs.
 */

/** Processes one input. Changes the node in place and returns the actions that its shell must perform, in order. */
export function step(raft: RaftState, input: Input, context: Context): Output[] {
  const outputs: Output[] = [];
  raft.outputs = outputs;
  raft.random = context.random;
  if (raft.dataLoss === null) {
    adoptTime(raft, context.now);
    handle(raft, input);
  }
  // After a loss of data nothing may leave this node, not even what this step has produced before it was noticed.
  if (raft.dataLoss !== null) return [{ kind: "data_lost", loss: raft.dataLoss }];
  finishStep(raft);
  return outputs;
}

/** Updates the core's time. If the clock was set back, the core's time stands still and then continues. */
function adoptTime(raft: RaftState, clock: number): void {
  const now = clock + raft.skew;
  if (now < raft.now) {
    raft.skew += raft.now - now;
    raft.armedTimer = null;
  } else {
    raft.now = now;
  }
  if (raft.electionDeadline !== null) return;
  resetElectionDeadline(raft);
  // No other node can lead, so start the election at once.
  if (confirmsAlone(raft)) raft.electionDeadline = raft.now;
}

function handle(raft: RaftState, input: Input): void {
  switch (input.kind) {
    case "tick":
      tick(raft);
      break;
    case "message":
      receive(raft, input.message);
      break;
    case "propose":
      onPropose(raft, input.proposals);
      break;
    case "change_membership":
      onChangeMembership(raft, input.id, input.change);
      break;
    case "read":
      onRead(raft, input.ids);
      break;
    case "transfer":
      onTransfer(raft, input.to);
      break;
    case "persisted":
      persisted(raft, input.id);
      break;
    case "snapshot_taken":
      onSnapshotTaken(raft, input.index);
      break;
    case "snapshot_chunk_written":
      onChunkWritten(raft, input.index, input.nextOffset, input.valid);
      break;
    case "snapshot_unavailable":
      onSnapshotUnavailable(raft, input.to, input.index);
      break;
    case "unreachable":
      onUnreachable(raft, input.peer);
      break;
    case "not_a_member":
      onNotMember(raft);
      break;
    case "member_elsewhere":
      onMemberElsewhere(raft, input.term);
      break;
  }
}

function tick(raft: RaftState): void {
  raft.armedTimer = null;
  if (raft.role !== "leader") {
    if (raft.now >= (raft.electionDeadline ?? 0)) onElectionTimeout(raft);
    return;
  }
  if (raft.now < raft.heartbeatDue) return;
  checkQuorum(raft);
  if (raft.role !== "leader") return;
  abandonLateTransfer(raft);
  leaveStalledDisk(raft);
  heartbeat(raft);
  retryChunks(raft);
  // Followers may no longer need what was kept for them.
  compactLog(raft);
}

/** Sends the messages that waited for a write. One to this node itself is its own vote. */
function persisted(raft: RaftState, id: number): void {
  for (const message of raft.writes.done(id)) {
    if (message.to === raft.id) receive(raft, message);
    else raft.outputs.push({ kind: "send", message });
  }
}

function receive(raft: RaftState, message: Message): void {
  if (message.cluster !== raft.cluster || message.to !== raft.id) {
    raft.outputs.push({ kind: "refused", message, reason: message.cluster === raft.cluster ? "other_node" : "other_cluster" });
    return;
  }
  learnAcknowledgements(raft, message);
  if (raft.dataLoss !== null) return;
  if (comesFromLeader(message)) recordLeaderContact(raft, message.from, message.term);
  // Ignore vote requests for a later term while a leader is active, except for leadership transfers (dissertation, section
  // 4.2.3).
  if (message.kind === "vote_request" && !message.transfer && message.term > raft.term && hasLeaderContact(raft) && !message.pre) return;
  if (message.term < raft.term) answerOldTerm(raft, message);
  else if (message.term > raft.term && startsNewTerm(message)) becomeFollower(raft, message.term, null);
  if (message.term >= raft.term || isValidInAnyTerm(message)) dispatch(raft, message);
}

/** Whether a message shows that its sender leads, if it is the leader of its term: it then rejects pre-votes. */
function comesFromLeader(message: Message): boolean {
  if (message.kind === "vote_response") return message.pre && !message.granted;
  return message.kind === "heartbeat" || message.kind === "append_request" || message.kind === "snapshot_chunk";
}

/** Whether a message starts a new term. A pre-vote carries the next term without starting it. */
function startsNewTerm(message: Message): boolean {
  if (message.kind === "vote_request") return !message.pre;
  return message.kind !== "vote_response" || !message.pre || !message.granted;
}

/** Whether a message is valid independent of its term. */
function isValidInAnyTerm({ kind }: Message): boolean {
  return kind === "read_request" || kind === "read_response";
}

/** Answers a message of an earlier term, so that its sender learns the current one. */
function answerOldTerm(raft: RaftState, { kind, from }: Message): void {
  if (kind === "vote_request") send(raft, from, { kind: "vote_response", pre: true, granted: false });
  if (kind !== "append_request" && kind !== "heartbeat" && kind !== "snapshot_chunk") return;
  sendWhenDurable(raft, from, { kind: "append_response", match: null, rejected: 0, hintIndex: 0, hintTerm: 0 }, "term");
}

function dispatch(raft: RaftState, message: Message): void {
  switch (message.kind) {
    case "vote_request":
      onVoteRequest(raft, message);
      break;
    case "vote_response":
      onVoteResponse(raft, message);
      break;
    case "append_request":
      onAppendRequest(raft, message);
      break;
    case "append_response":
      onAppendResponse(raft, message);
      break;
    case "heartbeat":
      onHeartbeat(raft, message);
      break;
    case "heartbeat_response":
      onHeartbeatResponse(raft, message);
      break;
    case "snapshot_chunk":
      onSnapshotChunk(raft, message);
      break;
    case "snapshot_response":
      onSnapshotResponse(raft, message);
      break;
    case "timeout_now":
      onTimeoutNow(raft, message);
      break;
    case "read_request":
      onReadRequest(raft, message);
      break;
    case "read_response":
      onReadResponse(raft, message);
      break;
  }
}

/** Finishes a step: derives all remaining actions from the current state, independent of the input. */
function finishStep(raft: RaftState): void {
  if (raft.role === "leader") {
    advanceCommit(raft);
    finishMembershipChanges(raft);
  }
  if (raft.role === "leader") {
    admitProposals(raft);
    advanceTransfer(raft);
    if (wantsRound(raft)) heartbeat(raft);
    replicate(raft);
  }
  const write = raft.writes.take(raft.term, durableVote(raft), raft.log.lastIndex);
  if (write !== null) raft.outputs.push(write);
  allowForSlowDisks(raft);
  restoreInstalled(raft);
  applyCommitted(raft);
  if (raft.outcomes.length > 0) {
    raft.outputs.push({ kind: "proposals", outcomes: raft.outcomes });
    raft.outcomes = [];
  }
  releaseReads(raft);
  askForSnapshot(raft);
  reportStatus(raft);
  requestTimer(raft);
}

/**
 * Applies committed entries. They are durable on a majority, so that clients need not wait for the disk of this node. The state in
 * memory may therefore be ahead of the log on the disk, but snapshots are not.
 */
function applyCommitted(raft: RaftState): void {
  if (raft.restoring !== null) return;
  const isAhead = appliesBeforeDurable(raft) && !awaitsSnapshot(raft);
  const upTo = isAhead ? raft.commit : Math.min(raft.commit, raft.writes.durableIndex);
  if (upTo <= raft.applied) return;
  raft.outputs.push({ kind: "apply", entries: raft.log.slice(raft.applied + 1, upTo) });
  raft.applied = upTo;
  reportOutcomes(raft);
}

function reportOutcomes(raft: RaftState): void {
  const { applied, proposals, orphanedProposals, outcomes, log } = raft;
  let done = 0;
  for (const { id, index } of proposals) {
    if (index > applied) break;
    outcomes.push({ id, result: "committed", index });
    done += 1;
  }
  if (done > 0) raft.proposals = proposals.slice(done);
  if (orphanedProposals.length === 0) return;
  for (const { id, index, term } of orphanedProposals) {
    if (index <= applied) outcomes.push(log.termAt(index) === term ? { id, result: "committed", index } : { id, result: "superseded" });
  }
  raft.orphanedProposals = orphanedProposals.filter(({ index }) => index > applied);
}

/** Reports changes of role, term, leader and membership. */
function reportStatus(raft: RaftState): void {
  const { role, term, leader, memberships, reported, outputs } = raft;
  if (reported.role !== role || reported.term !== term || reported.leader !== leader) outputs.push({ kind: "status", role, term, leader });
  if (reported.membership !== memberships.current) {
    outputs.push({ kind: "membership", index: memberships.index, membership: memberships.current });
  }
  raft.reported = { role, term, leader, membership: memberships.current };
  if (memberOf(memberships.current, raft.id) !== undefined) {
    raft.wasMember = true;
  } else if (raft.wasMember && memberships.index <= raft.commit) {
    raft.wasMember = false;
    outputs.push({ kind: "removed" });
  }
}

/** Requests a timer for the next deadline, unless an earlier one is set. */
function requestTimer(raft: RaftState): void {
  const deadline = raft.role === "leader" ? raft.heartbeatDue : (raft.electionDeadline ?? raft.now);
  if (raft.armedTimer !== null && raft.armedTimer <= deadline) return;
  raft.armedTimer = deadline;
  raft.outputs.push({ kind: "timer", at: deadline - raft.skew });
}
