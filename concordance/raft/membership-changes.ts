import { rejectionReason } from "./admission.ts";
import { appendMembership } from "./append.ts";
import type { Membership, NodeId } from "./entry.ts";
import type { MembershipChange, RequestId } from "./input.ts";
import { sendHeartbeat } from "./leader.ts";
import { changedMembership, isVoter, memberOf } from "./membership.ts";
import type { RejectionReason } from "./output.ts";
import { newProgress } from "./progress.ts";
import { becomeFollower } from "./roles.ts";
import { allowsOneChangeOnly, correctsAddresses, keepsAddressesApart } from "./rules.ts";
import { send } from "./send.ts";
import type { RaftState } from "./state.ts";
import { mostAdvancedVoter } from "./transfer.ts";

/*
 * The cluster adds, promotes or removes one server at a time (dissertation, section 4.1). The majorities before and after a
 * change always share a node, so both memberships may be in effect at once. A change takes effect as soon as it is appended.
 */

export function onChangeMembership(raft: RaftState, id: RequestId, change: MembershipChange): void {
  const next = afterChange(raft, change);
  if (typeof next === "string") {
    raft.outcomes.push({ id, result: "refused", reason: next, leader: raft.leader });
    return;
  }
  appendChange(raft, next);
  raft.proposals.push({ id, index: raft.log.lastIndex, term: raft.term });
}

function afterChange(raft: RaftState, change: MembershipChange): Membership | RejectionReason {
  const reason = rejectionReason(raft) ?? reasonToWait(raft);
  if (reason !== null) return reason;
  const lags = change.kind === "promote" && raft.progress.has(change.id) && !isCaughtUp(raft, change.id);
  if (lags) return "not_caught_up";
  const { current } = raft.memberships;
  const next = changedMembership(current, correctsAddresses(raft) ? change : withOldAddress(raft, change));
  if (next !== "address_in_use" || change.kind !== "add" || keepsAddressesApart(raft)) return next;
  return [...current, { id: change.id, address: change.address, role: "joining" }];
}

/** Only used with the deliberate bug `addressNotCorrected`. */
function withOldAddress({ memberships }: RaftState, change: MembershipChange): MembershipChange {
  const address = memberOf(memberships.current, change.id)?.address;
  return change.kind === "add" && address !== undefined ? { ...change, address } : change;
}

/** The reason why no membership change can be made now, or null. */
function reasonToWait(raft: RaftState): RejectionReason | null {
  if (!allowsOneChangeOnly(raft)) return null;
  if (raft.commit < raft.termStart) return "term_not_committed";
  return raft.memberships.index > raft.commit ? "change_pending" : null;
}

function appendChange(raft: RaftState, membership: Membership): void {
  appendMembership(raft, membership);
  for (const { id } of membership) {
    // A removed node may be added again with another data folder.
    const isKnown = raft.progress.get(id)?.leaving === null;
    if (isKnown || id === raft.id) continue;
    raft.progress.set(id, newProgress(raft));
    raft.acknowledgements.forget(id);
  }
  const until = raft.now + raft.options.electionTimeoutMaxMs;
  for (const [id, progress] of raft.progress) {
    if (memberOf(membership, id) === undefined) progress.leaving ??= { at: raft.log.lastIndex, until };
  }
}

/** Completes membership changes at the end of a leader's step. */
export function finishMembershipChanges(raft: RaftState): void {
  notifyRemovedMembers(raft);
  promoteCaughtUp(raft);
  if (raft.memberships.index <= raft.commit && !isVoter(raft.memberships.current, raft.id)) handOver(raft);
}

/** Notifies removed members that their removal is committed, and stops replicating to them. */
function notifyRemovedMembers(raft: RaftState): void {
  for (const [id, progress] of raft.progress) {
    const { leaving, match } = progress;
    if (leaving === null || leaving.at > raft.commit || (match < leaving.at && raft.now < leaving.until)) continue;
    sendHeartbeat(raft, id, progress);
    raft.progress.delete(id);
  }
}

function promoteCaughtUp(raft: RaftState): void {
  const { current } = raft.memberships;
  const member = current.find(({ id, role }) => role === "joining" && isCaughtUp(raft, id));
  if (member === undefined || raft.transferring !== null || reasonToWait(raft) !== null) return;
  const next = changedMembership(current, { kind: "promote", id: member.id });
  if (typeof next !== "string") appendChange(raft, next);
}

/** Whether a node has caught up and is still alive. Promoting an unreachable node would make a majority harder to reach. */
function isCaughtUp(raft: RaftState, id: NodeId): boolean {
  const progress = raft.progress.get(id);
  return progress?.catchUp.done === true && raft.now - progress.lastContactAt <= raft.options.electionTimeoutMaxMs;
}

/** Steps down after this node's own removal was committed, and asks another voter to take over at once. */
function handOver(raft: RaftState): void {
  for (const [id, progress] of raft.progress) sendHeartbeat(raft, id, progress);
  const successor = mostAdvancedVoter(raft);
  if (successor !== null) send(raft, successor, { kind: "timeout_now" });
  becomeFollower(raft, raft.term, null);
}
