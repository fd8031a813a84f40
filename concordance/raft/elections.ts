import { hasLeaderContact, lengthenTimeouts, suspectLeader } from "./election-timeouts.ts";
import type { NodeId } from "./entry.ts";
import { startLeading } from "./leader.ts";
import { isVoter, majority, voterIds } from "./membership.ts";
import type { TimeoutNow, VoteRequest, VoteResponse } from "./messages.ts";
import { becomeFollower, enterTerm, resetElectionDeadline, setLeader } from "./roles.ts";
import { hasKeptEntries, isLogUpToDate } from "./rules.ts";
import { send, sendWhenDurable } from "./send.ts";
import type { RaftState } from "./state.ts";

/** Called when no leader has sent a message within the election timeout. */
export function onElectionTimeout(raft: RaftState): void {
  if (raft.leader !== null) suspectLeader(raft, raft.leader);
  // Votes may have been late, for example because disks are slow.
  if (raft.role === "candidate" && raft.writes.isHardStateDurable) lengthenTimeouts(raft);
  resetElectionDeadline(raft);
  setLeader(raft, null);
  // The last election still waits for this disk. Another one would only add a write.
  if (!raft.writes.isHardStateDurable) return;
  if (mayCampaign(raft)) campaign(raft, true);
  else raft.role = "follower";
}

/** Called when the leader asks this node to take over. */
export function onTimeoutNow(raft: RaftState, { from }: TimeoutNow): void {
  if (raft.role === "leader" || !mayCampaign(raft) || (raft.leader !== null && raft.leader !== from)) return;
  resetElectionDeadline(raft);
  raft.electedByTransfer = true;
  campaign(raft, false);
}

/**
 * Whether this node may stand for election. A voter may, and so may a node whose removal is not committed: possibly no other node
 * can commit it (dissertation, section 4.2.2).
 */
function mayCampaign(raft: RaftState): boolean {
  const { memberships, id } = raft;
  if (isRemoved(raft)) return false;
  return isVoter(memberships.current, id) || (memberships.index > raft.commit && isVoter(memberships.previous, id));
}

/** Called when the cluster has removed this node and could not inform it. Its log still shows it as a member. */
export function onNotMember(raft: RaftState): void {
  raft.outdatedMembership = raft.memberships.current;
  if (raft.role !== "leader") becomeFollower(raft, raft.term, raft.leader);
  raft.outputs.push({ kind: "removed" });
}

/** Whether this node was removed without being informed, and has not been added again. */
function isRemoved({ outdatedMembership, memberships }: RaftState): boolean {
  return outdatedMembership === memberships.current;
}

function campaign(raft: RaftState, pre: boolean): void {
  raft.votes.clear();
  raft.role = pre ? "pre_candidate" : "candidate";
  setLeader(raft, null);
  if (!pre) {
    enterTerm(raft, raft.term + 1);
    raft.vote = raft.id;
    resetElectionDeadline(raft);
  }
  const request = {
    kind: "vote_request",
    pre,
    lastIndex: raft.log.lastIndex,
    lastTerm: raft.log.lastTerm,
    transfer: raft.electedByTransfer,
  } as const;
  for (const id of voterIds(raft.memberships.current)) {
    if (id === raft.id) continue;
    if (pre) send(raft, id, request, raft.term + 1);
    // Persist the new term before asking for votes in it. After a crash the candidate would otherwise start the same term again
    // with another log.
    else sendWhenDurable(raft, id, request, "term");
  }
  if (pre) recordVote(raft, raft.id, true);
  else sendWhenDurable(raft, raft.id, { kind: "vote_response", pre: false, granted: true }, "term");
}

/** Answers a vote request. Its term is not below this node's. A higher term has been entered already, unless this is a pre-vote. */
export function onVoteRequest(raft: RaftState, request: VoteRequest): void {
  if (request.pre) {
    const granted = request.term > raft.term && !hasLeaderContact(raft) && mayVoteFor(raft, request);
    send(raft, request.from, { kind: "vote_response", pre: true, granted }, granted ? request.term : raft.term);
    return;
  }
  const free = raft.vote === request.from || (raft.vote === null && raft.leader === null);
  const granted = free && mayVoteFor(raft, request);
  if (granted) {
    if (raft.vote === null) {
      raft.vote = request.from;
      raft.writes.stageHardState();
    }
    resetElectionDeadline(raft);
  }
  sendWhenDurable(raft, request.from, { kind: "vote_response", pre: false, granted }, "term");
}

function mayVoteFor(raft: RaftState, request: VoteRequest): boolean {
  return !isRemoved(raft) && isLogUpToDate(raft, request) && hasKeptEntries(raft, request);
}

export function onVoteResponse(raft: RaftState, response: VoteResponse): void {
  if (raft.role !== (response.pre ? "pre_candidate" : "candidate")) return;
  // Ignore an outdated pre-vote: it was given for another term than the next one.
  if (response.pre && response.granted && response.term !== raft.term + 1) return;
  // This node's own vote is durable, so that it asks for others now.
  if (response.from === raft.id) resetElectionDeadline(raft);
  recordVote(raft, response.from, response.granted);
}

function recordVote(raft: RaftState, from: NodeId, granted: boolean): void {
  if (raft.votes.get(from) !== true) raft.votes.set(from, granted);
  const voters = voterIds(raft.memberships.current);
  const needed = majority(voters.length);
  const count = (vote: boolean) => voters.filter((id) => raft.votes.get(id) === vote).length;
  if (count(true) >= needed) {
    if (raft.role === "pre_candidate") campaign(raft, false);
    else startLeading(raft);
  } else if (count(false) > voters.length - needed) {
    becomeFollower(raft, raft.term, null);
  }
}
