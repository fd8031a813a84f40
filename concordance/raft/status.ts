import type { Member, NodeId } from "./entry.ts";
import { memberOf } from "./membership.ts";
import type { Role } from "./output.ts";
import { staysRemoved } from "./rules.ts";
import type { RaftState } from "./state.ts";

export interface MemberStatus extends Member {
  /** Its log matches the leader's up to this index. Null if not known. */
  readonly matchIndex: number | null;
  /** Time since its last message. Null if not known. */
  readonly lastContactMs: number | null;
}

export interface RaftStatus {
  readonly nodeId: NodeId;
  readonly role: Role;
  readonly term: number;
  readonly leader: NodeId | null;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly members: readonly MemberStatus[];
}

/** Status of the cluster as known by this node after its last step. Only the leader knows the progress of the others. */
export function statusOf(raft: RaftState): RaftStatus {
  const { id, role, term, leader, commit, applied } = raft;
  const members = raft.memberships.current.map((member) => ({ ...member, ...contactOf(raft, member.id) }));
  return { nodeId: id, role, term, leader, commitIndex: commit, appliedIndex: applied, members };
}

function contactOf(raft: RaftState, id: NodeId): Pick<MemberStatus, "matchIndex" | "lastContactMs"> {
  if (id === raft.id) return { matchIndex: raft.writes.durableIndex, lastContactMs: 0 };
  const progress = raft.progress.get(id);
  if (progress !== undefined) return { matchIndex: progress.match, lastContactMs: raft.now - progress.lastContactAt };
  return { matchIndex: null, lastContactMs: id === raft.leader ? raft.now - raft.leaderContactAt : null };
}

/** Indexes of the snapshots that are being sent. Keep their files, besides the newest one. */
export function snapshotsInUse({ progress }: RaftState): Set<number> {
  const indexes = new Set<number>();
  for (const { transfer } of progress.values()) if (transfer !== null) indexes.add(transfer.snapshot.index);
  return indexes;
}

/**
 * Whether the cluster has had this node as a member. If it is none any more, it was removed, and must not add itself again. The
 * leader sends entries to a new node before its admission is committed, so these alone prove nothing.
 */
export function hasBeenMember(raft: RaftState): boolean {
  const { id, log, memberships, commit } = raft;
  if (!staysRemoved(raft)) return false;
  const member = memberOf(memberships.current, id);
  if (member === undefined) return log.lastIndex > 0;
  return member.role === "voter" || memberships.index <= commit || memberOf(memberships.previous, id) !== undefined;
}
