import type { Membership, NodeId } from "../raft/entry.ts";
import type { Flaws } from "../raft/flaws.ts";
import { memberOf } from "../raft/membership.ts";

export interface NodeAddress {
  readonly id: NodeId;
  /** `host:port` */
  readonly address: string;
}

/** Maximum number of learned addresses per member. */
const MAX_LEARNED = 4;

/**
 * Addresses at which the members may be reached. The log has one address of each member. If many nodes have moved, these are
 * wrong, and without a leader the log cannot be corrected. Nodes therefore exchange their addresses. Only the log decides who
 * is a member and who votes.
 */
export class AddressBook {
  readonly #own: NodeAddress;
  #membership: Membership = [];
  /** Addresses that differ from the log, the most probable one first. */
  readonly #learned = new Map<NodeId, readonly string[]>();

  readonly #flaws: Flaws;

  constructor(own: NodeAddress, flaws: Flaws = {}) {
    this.#own = own;
    this.#flaws = flaws;
  }

  /** Adopts the addresses in the log. A changed one replaces what was learned about the member. */
  setMembership(membership: Membership): void {
    for (const { id, address } of membership) {
      if (memberOf(this.#membership, id)?.address !== address) this.#learned.delete(id);
    }
    this.#membership = membership;
  }

  /**
   * Records an address. Returns false if it was known.
   *
   * @param isCertain whether the member itself named the address, or was found there
   */
  learn({ id, address }: NodeAddress, isCertain: boolean): boolean {
    const member = memberOf(this.#membership, id);
    if (this.#flaws.addressesNotLearned === true) return false;
    if (member === undefined || id === this.#own.id || address === this.#own.address || address === member.address) return false;
    const before = this.#learned.get(id) ?? [];
    const after = [...new Set(isCertain ? [address, ...before] : [...before, address])].slice(0, MAX_LEARNED);
    this.#learned.set(id, after);
    return after.includes(address) && !before.includes(address);
  }

  /**
   * Returns the addresses to try for a member, in this order. If this node has moved, others may have taken each other's addresses,
   * so those of all members are included.
   */
  addressesOf(id: NodeId): string[] {
    const inLog = memberOf(this.#membership, id)?.address;
    const own = memberOf(this.#membership, this.#own.id);
    const hasMoved = own !== undefined && own.address !== this.#own.address;
    const all = [...(this.#learned.get(id) ?? []), ...(inLog === undefined ? [] : [inLog])];
    if (hasMoved) all.push(...this.#membership.map(({ address }) => address));
    return [...new Set(all)].filter((address) => address !== this.#own.address);
  }

  /** Returns the addresses to send to other nodes: this node's own, and the most probable ones of members that have moved. */
  get known(): NodeAddress[] {
    return [this.#own, ...[...this.#learned].map(([id, [address]]) => ({ id, address: address ?? "" }))];
  }
}
