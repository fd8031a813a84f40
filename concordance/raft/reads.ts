import type { Entry } from "./entry.ts";
import type { RequestId } from "./input.ts";
import { isVoter, memberOf, reachedByMajority, voterIds } from "./membership.ts";
import type { ReadRequest, ReadResponse } from "./messages.ts";
import { confirmsReads } from "./rules.ts";
import { send } from "./send.ts";
import type { PendingRead, RaftState } from "./state.ts";

/*
 * ReadIndex (dissertation, section 6.4): a read is served from a state that includes everything committed when the read arrived.
 * The leader knows this commit index once it has committed an entry of its own term. It knows that it still leads once a majority
 * has answered a heartbeat sent after the read arrived. Reads that arrive in the meantime share the next heartbeat round.
 */

/** Handles reads requested on this node. */
export function onRead(raft: RaftState, ids: readonly RequestId[]): void {
  if (raft.role === "leader") {
    for (const id of ids) raft.reads.waiting.push({ id });
  } else if (raft.leader === null) {
    raft.outputs.push({ kind: "reads_failed", ids });
  } else {
    raft.reads.unsent.push(...ids);
    forward(raft);
  }
}

/** Handles reads forwarded by a follower. */
export function onReadRequest(raft: RaftState, { from, context }: ReadRequest): void {
  if (raft.role === "leader") raft.reads.waiting.push({ from, context });
  else send(raft, from, { kind: "read_response", context, index: null });
}

export function onReadResponse(raft: RaftState, { context, index }: ReadResponse): void {
  const { forwarded } = raft.reads;
  if (forwarded?.context !== context) return;
  raft.reads.forwarded = null;
  if (index === null) raft.outputs.push({ kind: "reads_failed", ids: forwarded.ids });
  else raft.reads.confirmed.push({ ids: forwarded.ids, index });
  forward(raft);
}

/** Repeats a read request that was probably lost. A later confirmation is equally valid. */
export function repeatForwarded(raft: RaftState): void {
  const { forwarded } = raft.reads;
  if (forwarded === null || raft.leader === null || raft.now - forwarded.sentAt < raft.options.heartbeatIntervalMs) return;
  forwarded.sentAt = raft.now;
  send(raft, raft.leader, { kind: "read_request", context: forwarded.context });
}

function forward(raft: RaftState): void {
  const { reads, leader } = raft;
  if (reads.forwarded !== null || reads.unsent.length === 0 || leader === null) return;
  reads.nonce ??= Math.floor(raft.random() * 2 ** 48).toString(36);
  reads.sequence += 1;
  reads.forwarded = { context: `${raft.id}/${reads.nonce}/${reads.sequence}`, ids: reads.unsent, sentAt: raft.now };
  reads.unsent = [];
  send(raft, leader, { kind: "read_request", context: reads.forwarded.context });
}

/** Fails the forwarded reads because the leader has changed. */
export function failForwarded({ reads, outputs }: RaftState): void {
  const ids = [...(reads.forwarded?.ids ?? []), ...reads.unsent];
  reads.forwarded = null;
  reads.unsent = [];
  if (ids.length > 0) outputs.push({ kind: "reads_failed", ids });
}

/** Fails the reads that waited for confirmation because this node no longer leads. Followers notice the change themselves. */
export function failWaiting({ reads, outputs }: RaftState): void {
  const all = [...reads.waiting, ...reads.rounds.flatMap((round) => round.reads)];
  reads.waiting = [];
  reads.rounds = [];
  const ids = all.filter((read) => "id" in read).map(({ id }) => id);
  if (ids.length > 0) outputs.push({ kind: "reads_failed", ids });
}

/** Whether to start a heartbeat round at once to confirm waiting reads. */
export function wantsRound({ reads, commit, termStart }: RaftState): boolean {
  return reads.waiting.length > 0 && reads.rounds.length === 0 && commit >= termStart;
}

/** Attaches all waiting reads to the heartbeat round that is starting. */
export function joinRound(raft: RaftState): void {
  const { reads } = raft;
  if (reads.waiting.length === 0 || raft.commit < raft.termStart) return;
  reads.rounds.push({ round: raft.round, index: raft.commit, reads: reads.waiting });
  reads.waiting = [];
}

/** Confirms the reads of the rounds that a majority of voters has answered. */
export function confirmRounds(raft: RaftState): void {
  const { rounds } = raft.reads;
  if (rounds.length === 0) return;
  const confirmed = confirmsReads(raft) ? confirmedRound(raft) : raft.round;
  while (rounds[0] !== undefined && rounds[0].round <= confirmed) {
    const { index, reads } = rounds[0];
    rounds.shift();
    confirmReads(raft, reads, index);
  }
}

function confirmedRound(raft: RaftState): number {
  const voters = voterIds(raft.memberships.current);
  return reachedByMajority(voters.map((id) => (id === raft.id ? raft.round : (raft.progress.get(id)?.round ?? 0))));
}

function confirmReads(raft: RaftState, reads: readonly PendingRead[], index: number): void {
  const ids: RequestId[] = [];
  for (const read of reads) {
    if ("id" in read) ids.push(read.id);
    else send(raft, read.from, { kind: "read_response", context: read.context, index });
  }
  if (ids.length > 0) raft.reads.confirmed.push({ ids, index });
}

/** Releases confirmed reads whose index has been applied. */
export function releaseReads(raft: RaftState): void {
  const { confirmed } = raft.reads;
  if (confirmed.length === 0) return;
  for (const { ids, index } of confirmed) if (index <= raft.applied) raft.outputs.push({ kind: "reads_ready", ids, index });
  raft.reads.confirmed = confirmed.filter(({ index }) => index > raft.applied);
}

/** Whether this node is the only voter and needs no confirmation from others. */
export function confirmsAlone({ id, memberships }: RaftState): boolean {
  return isVoter(memberships.current, id) && voterIds(memberships.current).length === 1;
}

/**
 * Whether the state may be read without confirmation. The commit index is not stored, so a node starts at its last snapshot, however old
 * that is. It must first apply the log that it started with, or an entry of a later term, which replaces the uncommitted rest. A new
 * node must first apply the entry that adds it.
 *
 * @param logEnd last entry of the log when the node started
 */
export function isReadable({ id, applied, log, memberships }: RaftState, logEnd: Pick<Entry, "index" | "term">): boolean {
  const hasAppliedLog = applied >= logEnd.index || (log.termAt(applied) ?? 0) > logEnd.term;
  return hasAppliedLog && memberOf(memberships.at(applied), id) !== undefined;
}
