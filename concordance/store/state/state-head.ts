import type { Membership, SnapshotMeta } from "../../raft/entry.ts";
import type { MachineMeta } from "../kv-machine.ts";

/** Metadata of a state file. */
export interface StateHead {
  /** Log position of the state. */
  readonly at: SnapshotMeta;
  readonly machine: MachineMeta;
  /** Number of records. */
  readonly count: number;
  /** Sum of the records' checksums (see `checksums.ts`). */
  readonly sum: number;
}

export function isSamePosition(one: SnapshotMeta, other: SnapshotMeta): boolean {
  return (
    one.index === other.index && one.term === other.term && canonicalMembership(one.membership) === canonicalMembership(other.membership)
  );
}

/** Equal for equal memberships, independent of additional properties and their order. */
export function canonicalMembership(membership: Membership): string {
  return JSON.stringify(membership.map(({ id, address, role }) => ({ id, address, role })));
}
