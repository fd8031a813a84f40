import { hasLeaderContact } from "./election-timeouts.ts";
import type { DataLoss, NodeId } from "./entry.ts";
import { isVoter, memberOf } from "./membership.ts";
import { type AppendRequest, type Message, NO_ROUND } from "./messages.ts";
import { noticesDataLoss } from "./rules.ts";
import type { RaftState } from "./state.ts";

/*
 * Raft relies on members that never forget a vote or an acknowledged entry. A data folder that was replaced by an older copy has
 * forgotten both, and nothing in it shows that. The members therefore remember what each of them has acknowledged, and inform each
 * other before a node can vote or acknowledge anything. A node that has less than that stops permanently.
 */

/** Learns from a message what members have acknowledged, and compares this node's own part with its state. */
export function learnAcknowledgements(raft: RaftState, message: Message): void {
  if (message.acknowledged !== undefined) {
    for (const { id, term, index } of message.acknowledged) if (isReliable(raft, message, id)) record(raft, id, term, index);
    forgetRemoved(raft);
  }
  if (isSentDurably(message)) record(raft, message.from, message.term, 0);
  // A heartbeat only contains a commit index that this node has acknowledged to its sender.
  if (message.kind === "heartbeat" && message.commit > 0) record(raft, raft.id, message.term, message.commit);
  raft.dataLoss = findDataLoss(raft) ?? (message.kind === "append_request" ? findReplacedEntry(raft, message) : null);
}

/** An older copy can have as many entries as were acknowledged, if it ends with entries that were never committed. */
function findReplacedEntry(raft: RaftState, { term, prevIndex, prevTerm }: AppendRequest): DataLoss | null {
  const { id, log, acknowledgements } = raft;
  const acknowledged = { term: acknowledgements.termOf(id), index: acknowledgements.indexOf(id) };
  // Only the latest leader is certain to have all committed entries.
  const isReplaced = term >= raft.term && prevIndex <= acknowledged.index && (log.termAt(prevIndex) ?? prevTerm) !== prevTerm;
  return isReplaced && noticesDataLoss(raft) ? { acknowledged, found: { term: raft.term, index: log.lastIndex } } : null;
}

/** Stops a node that has lost its data folder and then created a new cluster, which would serve an empty store to clients. */
export function onMemberElsewhere(raft: RaftState, term: number): void {
  raft.dataLoss = { acknowledged: { term, index: 0 }, found: { term: raft.term, index: raft.log.lastIndex } };
}

function record(raft: RaftState, id: string, term: number, index: number): void {
  if (memberOf(raft.memberships.current, id) !== undefined || id === raft.id) raft.acknowledgements.record(id, term, index);
}

/**
 * Whether the sender of a message can know what a node has acknowledged. A removed node may be added again with an empty data
 * folder, and a member that was down at that time still remembers the old one. Only the leader knows the new one until that has a
 * vote. It then has more than the old one.
 */
function isReliable(raft: RaftState, message: Message, id: NodeId): boolean {
  if (id !== raft.id) return isVoter(raft.memberships.current, id);
  // This node rejects a pre-vote while it is in contact with a leader, so that it can wait for the leader's report.
  return message.kind !== "vote_request" || !message.pre || !hasLeaderContact(raft);
}

/** Forgets removed nodes once that is final, and at once those that were added again and have no vote yet. */
function forgetRemoved(raft: RaftState): void {
  const { acknowledgements, memberships, commit, role } = raft;
  for (const { id } of acknowledgements.all) {
    const member = memberOf(memberships.current, id);
    const isObsolete = member === undefined ? memberships.index <= commit : member.role !== "voter" && role !== "leader";
    if (id !== raft.id && isObsolete) acknowledgements.forget(id);
  }
}

/** Whether the sender had stored its term before it sent the message. */
function isSentDurably(message: Message): boolean {
  switch (message.kind) {
    case "append_response":
    case "heartbeat_response":
    case "snapshot_response":
      return true;
    case "vote_request":
    case "vote_response":
      return !message.pre;
    default:
      return false;
  }
}

export function findDataLoss(raft: Pick<RaftState, "id" | "term" | "log" | "acknowledgements" | "flaws">): DataLoss | null {
  const { id, term, log, acknowledgements } = raft;
  const acknowledged = { term: acknowledgements.termOf(id), index: acknowledgements.indexOf(id) };
  const isComplete = acknowledged.term <= term && acknowledged.index <= log.lastIndex;
  return isComplete || !noticesDataLoss(raft) ? null : { acknowledged, found: { term, index: log.lastIndex } };
}

/** Records the replication progress as acknowledgements, before the leader sends them to all members. */
export function recordProgress(raft: RaftState): void {
  const { acknowledgements, commit, term, writes } = raft;
  forgetRemoved(raft);
  acknowledgements.record(raft.id, term, Math.min(writes.durableIndex, commit));
  for (const [id, { match, leaving }] of raft.progress) if (leaving === null) acknowledgements.record(id, 0, Math.min(match, commit));
}

/**
 * Whether a message has to contain the acknowledgements: the receiver may vote because of it, or acknowledge entries for the first
 * time. Regular heartbeats spread them among all members.
 */
export function needsAcknowledgements(raft: RaftState, message: Message): boolean {
  switch (message.kind) {
    case "vote_request":
    case "vote_response":
    case "timeout_now":
      return true;
    case "append_request":
      return raft.progress.get(message.to)?.mode === "probe";
    case "heartbeat":
      return message.round !== NO_ROUND && raft.now >= raft.acknowledgementsDue;
    default:
      return false;
  }
}
