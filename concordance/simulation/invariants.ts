import type { DataLoss, Entry, Membership, NodeId } from "../raft/entry.ts";
import { majority, voterIds } from "../raft/membership.ts";
import type { Output, Role } from "../raft/output.ts";
import type { RaftState } from "../raft/state.ts";
import type { Disk } from "./disk.ts";

/** A violated safety property of Raft. */
export class Violation extends Error {
  readonly claim: string;

  constructor(claim: string, detail: string) {
    super(`${claim}: ${detail}`);
    this.claim = claim;
  }
}

/** Most bytes of the entries that a leader also appends to a full log: those without a command. */
const OTHER_ENTRIES_BYTES = 1_000;

interface Committed {
  readonly entry: Entry;
  /** Term of the leader that committed it. */
  readonly inTerm: number;
}

export interface PreviousState {
  readonly role: Role;
  readonly term: number;
  readonly commit: number;
  readonly membership: Membership;
}

/** Checks the safety properties of Raft (figure 3 of the paper) on all nodes after every step. */
export class Invariants {
  /** Committed entries by index. */
  readonly #committed: Committed[] = [];
  readonly #leaders = new Map<number, NodeId>();
  /** All entries that any log has had, by index and term. */
  readonly #entries = new Map<string, { readonly payload: unknown; readonly prevTerm: number }>();
  readonly #digests = new Map<number, number>();
  /** Size of the largest entry. */
  #largest = 0;
  readonly #diskOf: (id: NodeId) => Disk | undefined;

  constructor(diskOf: (id: NodeId) => Disk | undefined) {
    this.#diskOf = diskOf;
  }

  /** Index of the last entry committed on any node. */
  get committedIndex(): number {
    return Math.max(0, this.#committed.length - 1);
  }

  afterStep(raft: RaftState, before: PreviousState, outputs: readonly Output[]): void {
    if (raft.role === "leader") this.#checkLeader(raft, before);
    if (raft.role === "leader" && before.role === "leader") this.#checkNewMembers(raft, before);
    if (raft.commit > before.commit) this.#checkCommit(raft, before);
    this.#checkWrites(raft, before, outputs);
    this.#checkSize(raft, before, outputs);
    if (raft.commit < before.commit)
      throw new Violation("committed entries stay", `${raft.id} reduced its commit index from ${before.commit} to ${raft.commit}`);
  }

  /** State machine safety: the states of all nodes are equal at equal indexes. */
  applied(id: NodeId, index: number, digest: number, entry: Entry | null): void {
    if (entry !== null && this.#committed[index]?.entry.term !== entry.term) {
      throw new Violation(
        "state machine safety",
        `${id} applied entry ${index} of term ${entry.term}, which is not the one that was committed`,
      );
    }
    const known = this.#digests.get(index);
    if (known === undefined) this.#digests.set(index, digest);
    else if (known !== digest) throw new Violation("state machine safety", `${id} has a different state at ${index} than another node`);
  }

  /** A read must see everything committed before it started. */
  read(id: NodeId, committedBefore: number, applied: number): void {
    if (applied < committedBefore)
      throw new Violation("reads are fresh", `${id} served a read at ${applied} when ${committedBefore} was committed before`);
  }

  /** A node only stops because of lost data if its folder was replaced. */
  dataLost(id: NodeId, loss: DataLoss): void {
    if (this.#diskOf(id)?.isOutdated !== true)
      throw new Violation("acknowledged data is durable", `${id} found a loss: ${JSON.stringify(loss)}`);
  }

  /**
   * A leader appends proposals until its log is full. A follower may have as much again: what it has applied and not yet saved in a
   * snapshot.
   */
  #checkSize({ id, log, options, role }: RaftState, before: PreviousState, outputs: readonly Output[]): void {
    const full = options.maxLogBytes + this.#largest + OTHER_ENTRIES_BYTES;
    const isAppended = outputs.some((output) => output.kind === "persist" && output.entries.some(({ kind }) => kind === "command"));
    const limit = isAppended && role === "leader" && before.role === "leader" ? full : 2 * full;
    if (log.bytes > limit)
      throw new Violation("the log stays within its limit", `that of ${id} has ${log.bytes} bytes instead of ${limit}`);
  }

  #checkWrites(raft: RaftState, before: PreviousState, outputs: readonly Output[]): void {
    for (const output of outputs) {
      if (output.kind !== "persist") continue;
      const led = before.role === "leader" && raft.role === "leader" && before.term === raft.term;
      if (led && (output.truncateFrom !== null || output.snapshot !== null)) {
        throw new Violation("leaders only append", `${raft.id} changed its log while it led term ${raft.term}`);
      }
      if (output.snapshot !== null && output.snapshot.index < before.commit) {
        throw new Violation("committed entries stay", `${raft.id} installed a snapshot at ${output.snapshot.index} over ${before.commit}`);
      }
      for (const entry of output.entries) {
        this.#largest = Math.max(this.#largest, raft.log.bytesBetween(entry.index - 1, entry.index));
        this.#checkEntry(raft, entry);
      }
      const changes = output.entries.some(({ kind }) => kind === "membership");
      if (changes) this.#checkChanges(raft);
      if (changes || output.truncateFrom !== null) this.#checkMembership(raft);
    }
  }

  /** Log matching, by induction: entries with equal index and term are equal, and so are the entries before them. */
  #checkEntry(raft: RaftState, entry: Entry): void {
    const prevTerm = raft.log.termAt(entry.index - 1);
    if (prevTerm === undefined) return;
    const key = `${entry.index}/${entry.term}`;
    const known = this.#entries.get(key);
    if (known === undefined) this.#entries.set(key, { payload: entry.payload, prevTerm });
    else if (known.payload !== entry.payload || known.prevTerm !== prevTerm) {
      throw new Violation(
        "log matching",
        `${raft.id} has a different entry ${entry.index} of term ${entry.term} than another node, or a different one before it`,
      );
    }
  }

  #checkChanges(raft: RaftState): void {
    const first = Math.max(this.committedIndex, raft.log.baseIndex) + 1;
    const open = raft.log.slice(first, raft.log.lastIndex).filter(({ kind }) => kind === "membership");
    if (open.length > 1) throw new Violation("one membership change at a time", `${raft.id} has ${open.length} uncommitted changes`);
  }

  #checkMembership({ id, log, memberships, snapshot }: RaftState): void {
    const newest = log.slice(log.baseIndex + 1, log.lastIndex).findLast(({ kind }) => kind === "membership")?.index ?? snapshot.index;
    if (memberships.index === newest || (newest <= snapshot.index && memberships.index <= snapshot.index)) return;
    throw new Violation(
      "the newest membership of the log is in force",
      `${id} uses the membership of entry ${memberships.index} instead of ${newest}`,
    );
  }

  #checkLeader(raft: RaftState, before: PreviousState): void {
    const known = this.#leaders.get(raft.term);
    if (known !== undefined && known !== raft.id) throw new Violation("election safety", `${known} and ${raft.id} lead term ${raft.term}`);
    this.#leaders.set(raft.term, raft.id);
    if (before.role === "leader" && before.term === raft.term) return;
    for (let index = raft.log.baseIndex + 1; index <= this.committedIndex; index += 1) {
      const committed = this.#committed[index];
      if (committed === undefined || committed.inTerm >= raft.term || raft.log.termAt(index) === committed.entry.term) continue;
      throw new Violation(
        "leader completeness",
        `${raft.id} leads term ${raft.term} without entry ${index}, committed in term ${committed.inTerm}`,
      );
    }
  }

  /** Members may swap their addresses, but a new one has its own address. */
  #checkNewMembers({ id: leader, memberships: { current } }: RaftState, { membership }: PreviousState): void {
    if (current === membership) return;
    for (const { id, address } of current) {
      const isNew = membership.every((member) => member.id !== id);
      const other = current.find((member) => member.id !== id && member.address === address);
      if (isNew && other !== undefined)
        throw new Violation("a new member has an address of its own", `${leader} adds ${id} at the address of ${other.id}`);
    }
  }

  #checkCommit(raft: RaftState, before: PreviousState): void {
    for (let index = Math.max(before.commit, raft.log.baseIndex) + 1; index <= raft.commit; index += 1) {
      const entry = raft.log.entry(index);
      if (entry === undefined) throw new Violation("committed entries stay", `${raft.id} committed ${index}, which it does not have`);
      const known = this.#committed[index];
      if (known === undefined) this.#commit(raft, before, entry);
      else if (known.entry.term !== entry.term || known.entry.payload !== entry.payload) {
        throw new Violation(
          "state machine safety",
          `${raft.id} committed at ${index} an entry of term ${entry.term}, and another node one of ${known.entry.term}`,
        );
      }
    }
    if (raft.commit === raft.log.baseIndex && raft.commit > this.committedIndex) {
      throw new Violation("committed entries stay", `${raft.id} has a snapshot at ${raft.commit}, which nobody committed`);
    }
  }

  /** The first node to commit an entry must lead, and a majority of its voters must have the entry on disk. */
  #commit(raft: RaftState, before: PreviousState, entry: Entry): void {
    if (before.role !== "leader" && raft.role !== "leader")
      throw new Violation("leaders commit", `${raft.id} is not the leader but the first to commit ${entry.index}`);
    // The next membership change may begin in the same step.
    const held = this.#isHeldByMajority(raft.memberships.current, entry) || this.#isHeldByMajority(before.membership, entry);
    if (!held)
      throw new Violation(
        "committed entries are durable",
        `${raft.id} committed ${entry.index} before a majority of voters had it on disk`,
      );
    this.#committed[entry.index] = { entry, inTerm: raft.term };
  }
  #isHeldByMajority(membership: Membership, { index, term }: Entry): boolean {
    const voters = voterIds(membership);
    return voters.filter((id) => this.#diskOf(id)?.holds(index, term)).length >= majority(voters.length);
  }
}
