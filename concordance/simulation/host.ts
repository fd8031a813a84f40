import { StoreClock } from "../clock/store-clock.ts";
import { AddressBook, type NodeAddress } from "../peers/address-book.ts";
import { createRaft, type Restored } from "../raft/create-raft.ts";
import type { Entry, Membership, NodeId, SnapshotMeta } from "../raft/entry.ts";
import type { Flaws } from "../raft/flaws.ts";
import type { Input, MembershipChange, RequestId } from "../raft/input.ts";
import { isVoter, memberOf } from "../raft/membership.ts";
import { isElection, type Message, type SnapshotChunk } from "../raft/messages.ts";
import type { RaftOptions } from "../raft/options.ts";
import type { Output, ProposalOutcome } from "../raft/output.ts";
import { maySaveState } from "../raft/rules.ts";
import type { RaftState } from "../raft/state.ts";
import { snapshotsInUse } from "../raft/status.ts";
import { step } from "../raft/step.ts";
import { EncodedCommand, type Operation } from "../store/command.ts";
import type { Applied } from "../store/kv-machine.ts";
import { isMemberAddress } from "../wire/address.ts";
import type { Disk, Write } from "./disk.ts";
import type { History } from "./history.ts";
import type { Invariants } from "./invariants.ts";
import type { Network } from "./network.ts";
import type { Random } from "./random.ts";
import { Store } from "./store.ts";
import type { StoreFlaw } from "./store-flaws.ts";
import type { Timeline } from "./timeline.ts";

/** A message with the addresses that its sender has learned. */
export type SimulatedMessage = Message & { readonly addresses?: readonly NodeAddress[] };

/** Environment of a simulated node. */
export interface Environment {
  readonly timeline: Timeline;
  readonly network: Network;
  readonly random: Random;
  readonly invariants: Invariants;
  readonly options: Partial<RaftOptions>;
  readonly flaws: Flaws;
  readonly chunkSize: number;
  readonly storeFlaw: StoreFlaw | undefined;
  /** Whether the process crashes within a step: after the core has decided but before any output is performed. */
  readonly crashesHere: (host: Host) => boolean;
  readonly trace: (node: NodeId, what: string, detail: unknown) => void;
  readonly history: Pick<History, "proposed" | "applied" | "lifetimes">;
  /** Returns the node that listens on an address. */
  readonly hostAt: (address: string) => Host | undefined;
}

export type WriteResponse =
  | { readonly kind: "done"; readonly applied: Applied }
  | { readonly kind: "refused"; readonly leader: NodeId | null }
  | { readonly kind: "unknown" };

export type ReadResponse = { readonly kind: "ready"; readonly store: Store } | { readonly kind: "failed"; readonly leader: NodeId | null };

/** Unix time at the start of a run, by a clock that is right. */
const START = 1_000_000_000;

/** Time by which entries expire late, for the deliberate bug. */
const DELAY_MS = 2000;

/** A simulated node process. Performs the outputs of the core in virtual time, like the real shell does with disk and network. */
export class Host {
  readonly id: NodeId;
  readonly disk: Disk;
  /** Null while the process is down. */
  raft: RaftState | null = null;
  store = new Store();
  /** Offset and rate of the clock. */
  clockOffset = 0;
  readonly clockRate: number;
  /** Error of the machine's clock, which can be set and does not affect the core. */
  wallOffset = 0;
  /** Time until which the process is suspended. It then handles all waiting events. */
  pausedUntil = 0;
  wasRemoved = false;
  membership: Membership = [];
  /** Address on which this node listens. Other nodes may not know it. */
  address: string;
  /** Address given with `--join`. */
  join: string | null = null;
  /** Whether the durable log of this node has ever had it as a voter. */
  wasVoter = false;
  #addresses: AddressBook;
  /** Number of failed attempts to connect to each node. */
  readonly #attempts = new Map<NodeId, number>();
  /** Nodes that have connected to this one. */
  readonly #callers = new Set<NodeId>();
  /** Knowledge about the members that is stored from time to time. */
  #members: Pick<Restored, "acknowledgements" | "dataLoss"> = {};

  readonly #around: Environment;
  /** Null from a start of the machine until that of the process. */
  #storeClock: StoreClock | null = null;
  /** Increases with every crash, which cancels pending events. */
  #life = 0;
  #timer = 0;
  #nextId = 0;
  /** State in a database file, which may be ahead of the snapshot. */
  #saved: { readonly index: number; readonly data: string } | null = null;
  readonly #writes = new Map<RequestId, (answer: WriteResponse) => void>();
  readonly #reads = new Map<
    RequestId,
    { readonly committed: number; readonly began: number; readonly answer: (answer: ReadResponse) => void }
  >();
  /** Results of the entries applied in the current step. */
  #results = new Map<number, Applied>();

  constructor(id: NodeId, disk: Disk, clockRate: number, around: Environment) {
    this.id = id;
    this.disk = disk;
    this.clockRate = clockRate;
    this.#around = around;
    this.address = `${id}:4100`;
    this.#addresses = this.#newAddresses();
  }

  /** Time of the store, which decides when entries expire. */
  get storeTime(): number {
    const { storeFlaw } = this.#around;
    if (this.#storeClock === null || storeFlaw === "expiryBySettableClock") return Math.floor(this.#clocks.wall());
    return this.#storeClock.now() - (storeFlaw === "expiryDelayed" ? DELAY_MS : 0);
  }

  get #clocks() {
    const { timeline } = this.#around;
    return { elapsed: () => timeline.now, wall: () => START + timeline.now + this.wallOffset };
  }

  get clock(): number {
    return this.#around.timeline.now * this.clockRate + this.clockOffset;
  }

  get isUp(): boolean {
    return this.raft !== null;
  }

  get leads(): boolean {
    return this.raft?.role === "leader" && !this.hasLostData;
  }

  /** Whether this node has noticed that it has lost data. */
  get hasLostData(): boolean {
    return (this.#members.dataLoss ?? null) !== null;
  }

  start(): void {
    const { options, flaws } = this.#around;
    const { snapshot } = this.disk;
    const saved = this.#saved !== null && this.#saved.index > snapshot.meta.index ? this.#saved : null;
    this.store = Store.load(saved?.data ?? snapshot.data);
    const restored = { ...this.disk.restored(), ...this.#members, ...(saved === null ? {} : { applied: saved.index }) };
    this.#addresses = this.#newAddresses();
    this.raft = createRaft({ id: this.id, cluster: "simulated", options, flaws }, restored);
    const guess = this.#around.storeFlaw === "restartedClockTrusted" ? { offset: START + this.wallOffset } : null;
    this.#storeClock = new StoreClock(this.#clocks, this.raft, this.#storeClock?.offsets ?? guess);
    this.#storeClock.reached(this.store.machine.clock);
    this.#trace("start", { term: this.raft.term, last: this.raft.log.lastIndex, applied: this.raft.applied });
    this.input({ kind: "tick" });
  }

  /** Kills the process. Clients get no responses. */
  crash(): void {
    if (this.raft === null) return;
    this.#trace("crash", {});
    this.#life += 1;
    this.#members = { acknowledgements: this.raft.acknowledgements.all, dataLoss: this.raft.dataLoss };
    this.#attempts.clear();
    this.#callers.clear();
    this.raft = null;
    this.disk.crash();
    this.#writes.clear();
    this.#reads.clear();
  }

  /** Whether this node only knows the clock of its machine. */
  get isTimeGuessed(): boolean {
    return (this.#storeClock?.offsets ?? null) === null;
  }

  /** Lets the machine restart with another clock when the process, which must be down, is started again. */
  restartMachine(wallOffset: number): void {
    this.wallOffset = wallOffset;
    this.#storeClock = null;
  }

  receive(message: SimulatedMessage): void {
    this.learn(message);
    this.#callers.add(message.from);
    this.input({ kind: "message", message });
  }

  /** Called when the connection that another node has opened is lost. */
  disconnected(caller: NodeId): void {
    this.#callers.delete(caller);
  }

  /** Learns addresses from a message, even if it is for another node. */
  learn({ from, addresses = [] }: SimulatedMessage): void {
    for (const node of addresses) this.#learn(node, node.id === from);
  }

  /** Records where a member was found. */
  foundAt(id: NodeId, address: string): void {
    this.#learn({ id, address }, true);
  }

  /** Tries a new address first, like `PeerNetwork`. */
  #learn(node: NodeAddress, isCertain: boolean): void {
    if (this.#addresses.learn(node, isCertain)) this.#attempts.delete(node.id);
  }

  /** Returns a copy of the data folder. */
  copyFolder(): () => void {
    const [disk, saved, members] = [this.disk.copy(), this.#saved, this.#members];
    return () => {
      this.disk.replaceBy(disk);
      this.#saved = saved;
      this.#members = members;
    };
  }

  propose(operations: readonly Operation[], answer: (answer: WriteResponse) => void): void {
    const { timeline, history } = this.#around;
    // Only a leader gives a command its time. A suspended node may become one before it handles the write.
    if (this.raft?.role !== "leader" && timeline.now < this.pausedUntil) {
      this.#later(this.pausedUntil - timeline.now, () => answer({ kind: "refused", leader: null }));
      return;
    }
    const id = this.#newId();
    const at = this.storeTime;
    const lag = START + timeline.now - at;
    this.#writes.set(id, (result) => {
      if (result.kind === "done") history.lifetimes.served(`a write on ${this.id}`, lag);
      answer(result);
    });
    history.proposed(at);
    const checked = this.#around.storeFlaw === "conditionsCheckedBefore" ? this.#withoutMetConditions(operations) : operations;
    this.input({ kind: "propose", proposals: [{ id, payload: EncodedCommand.of({ at, actor: this.id, operations: checked }) }] });
  }

  /** Writes a value of this length that no client reads. */
  write(length: number): void {
    const value = JSON.stringify("v".repeat(length));
    this.propose([{ op: "set", namespace: "flood", key: `${length}`, value }], () => {});
  }

  read(answer: (answer: ReadResponse) => void): void {
    const id = this.#newId();
    this.#reads.set(id, { committed: this.#around.invariants.committedIndex, began: START + this.#around.timeline.now, answer });
    this.input({ kind: "read", ids: [id] });
  }

  change(change: MembershipChange): void {
    this.input({ kind: "change_membership", id: this.#newId(), change });
  }

  transfer(to: NodeId | null): void {
    this.input({ kind: "transfer", to });
  }

  /** Passes an input to the core if the process runs. */
  input(input: Input): void {
    const { timeline, invariants, random } = this.#around;
    if (this.raft === null) return;
    if (timeline.now < this.pausedUntil) {
      this.#later(this.pausedUntil - timeline.now, () => this.input(input));
      return;
    }
    const { raft } = this;
    if (input.kind === "message" && (input.message.kind !== "vote_response" || this.#around.storeFlaw !== "voterTimeIgnored")) {
      this.#storeClock?.receive(input.message);
    }
    const before = { role: raft.role, term: raft.term, commit: raft.commit, membership: raft.memberships.current };
    const outputs = step(raft, input, { now: this.clock, random: random.next });
    this.#trace(input.kind, input);
    invariants.afterStep(raft, before, outputs);
    if (this.#around.crashesHere(this)) return;
    this.#results = new Map();
    for (const output of outputs) this.#perform(output);
  }

  #perform(output: Output): void {
    const { invariants } = this.#around;
    this.#trace(`> ${output.kind}`, output);
    switch (output.kind) {
      case "send":
        this.#send(this.#storeClock?.stamp(output.message) ?? output.message);
        break;
      case "persist":
      case "compact":
        this.#write(output);
        break;
      case "apply":
        for (const entry of output.entries) this.#apply(entry);
        this.#maybeSave(output.entries.at(-1)?.index ?? 0);
        this.wasVoter ||= this.raft !== null && isVoter(durableMembership(this.raft), this.id);
        break;
      case "restore":
        this.store = Store.load(this.disk.snapshot.data);
        this.#storeClock?.reached(this.store.machine.clock);
        invariants.applied(this.id, output.snapshot.index, this.store.digest, null);
        break;
      case "proposals":
        for (const outcome of output.outcomes) this.#settle(outcome);
        break;
      case "reads_ready":
        for (const id of output.ids) {
          const read = this.#reads.get(id);
          this.#reads.delete(id);
          if (read === undefined) continue;
          invariants.read(this.id, read.committed, this.raft?.applied ?? 0);
          this.#around.history.lifetimes.served(`a read on ${this.id}`, read.began - this.storeTime);
          read.answer({ kind: "ready", store: this.store });
        }
        break;
      case "reads_failed":
        for (const id of output.ids) {
          this.#reads.get(id)?.answer({ kind: "failed", leader: this.raft?.leader ?? null });
          this.#reads.delete(id);
        }
        break;
      case "snapshot_needed":
        this.#write({ kind: "snapshot", snapshot: { meta: output.snapshot, data: this.store.save() } });
        break;
      case "send_snapshot_chunk":
        this.#sendChunk(output.message);
        break;
      case "write_snapshot_chunk":
        this.#write({ kind: "chunk", meta: output.snapshot, offset: output.offset, data: String(output.data), done: output.done });
        break;
      case "membership":
        this.membership = output.membership;
        if (memberOf(output.membership, this.id) !== undefined) this.wasRemoved = false;
        this.#addresses.setMembership(output.membership);
        break;
      case "removed":
        this.wasRemoved = true;
        break;
      case "data_lost":
        invariants.dataLost(this.id, output.loss);
        this.#members = { ...this.#members, dataLoss: output.loss };
        break;
      case "timer": {
        this.#timer += 1;
        const timer = this.#timer;
        // At least a small delay, so that rounding cannot stop time.
        const delay = Math.max(0.01, (output.at - this.clock) / this.clockRate);
        this.#later(delay, () => {
          if (timer === this.#timer) this.input({ kind: "tick" });
        });
        break;
      }
      case "status":
      case "transfer":
      case "refused":
        break;
    }
  }

  /** Sends a message to the address where the receiver is believed to be, or over the receiver's own connection. */
  #send(message: Message): void {
    const { network, hostAt, storeFlaw } = this.#around;
    const sent: SimulatedMessage = isElection(message) ? { ...message, addresses: this.#addresses.known } : message;
    const addresses = this.#addresses.addressesOf(message.to);
    const attempts = this.#attempts.get(message.to) ?? 0;
    const address = addresses[attempts % addresses.length] ?? "";
    if (storeFlaw === "invalidAddressStops" && address !== "" && !isMemberAddress(address)) this.#later(0, () => this.crash());
    const found = hostAt(address);
    if (found?.id === message.to || this.#callers.has(message.to)) {
      network.send(sent);
    } else {
      this.#attempts.set(message.to, attempts + 1);
      if (found?.isUp) found.learn(sent);
    }
  }

  #newAddresses(): AddressBook {
    return new AddressBook({ id: this.id, address: this.address }, this.#around.flaws);
  }

  #write(write: Write): void {
    this.disk.write(write, (writes) => this.#written(writes));
  }

  /** Removes the conditions that this node's state meets now. Earlier writes may still be on their way. */
  #withoutMetConditions(operations: readonly Operation[]): Operation[] {
    return operations.map((operation) => {
      if (operation.op === "check") return operation;
      const { cas, ...unconditional } = operation;
      const current = this.store.machine.get(operation.namespace, operation.key, 0)?.version ?? 0;
      return cas === current ? unconditional : operation;
    });
  }

  /** Reports completed writes. For `persist`, the last ID covers the earlier ones. */
  #written(writes: readonly Write[]): void {
    const persisted = writes.findLast(({ kind }) => kind === "persist");
    for (const write of writes) {
      if (write === persisted && write.kind === "persist") this.input({ kind: "persisted", id: write.id });
      if (write.kind === "snapshot") {
        this.input({ kind: "snapshot_taken", index: write.snapshot.meta.index });
        if (this.raft !== null) this.disk.keep(snapshotsInUse(this.raft));
      }
      if (write.kind === "chunk") this.#chunkWritten(write.meta, write.offset + write.data.length, write.done);
    }
  }

  #chunkWritten({ index }: SnapshotMeta, nextOffset: number, done: boolean): void {
    // Occasionally simulate a wrong checksum.
    const valid = !done || (this.disk.incoming?.data.length === nextOffset && !this.#around.random.chance(0.1));
    this.input({ kind: "snapshot_chunk_written", index, nextOffset, valid });
  }

  #sendChunk(message: Omit<SnapshotChunk, "data" | "done">): void {
    const { chunkSize } = this.#around;
    const { index } = message.snapshot;
    const stored = [this.disk.snapshot, ...this.disk.older].find(({ meta }) => meta.index === index);
    if (stored === undefined) {
      this.#later(0, () => this.input({ kind: "snapshot_unavailable", to: message.to, index }));
      return;
    }
    const end = message.offset + chunkSize;
    this.#send({ ...message, data: stored.data.slice(message.offset, end), done: end >= stored.data.length });
  }

  #apply(entry: Entry): void {
    const { invariants, storeFlaw, history, timeline } = this.#around;
    if (entry.kind === "command") {
      const applied = this.store.apply(entry.payload as EncodedCommand, storeFlaw === "expiryByLocalClock" ? Math.floor(this.clock) : null);
      this.#storeClock?.reached(this.store.machine.clock);
      this.#results.set(entry.index, applied);
      invariants.applied(this.id, entry.index, this.store.digest, entry);
      history.applied(applied.changes);
      history.lifetimes.applied(applied.changes, timeline.now);
    } else {
      invariants.applied(this.id, entry.index, this.store.digest, entry);
    }
  }

  /** Occasionally writes the state file, without waiting for the disk. Like a snapshot, it must not be ahead of the log. */
  #maybeSave(index: number): void {
    if (this.raft !== null && maySaveState(this.raft) && this.#around.random.chance(0.05)) this.#saved = { index, data: this.store.save() };
  }

  #settle(outcome: ProposalOutcome): void {
    const answer = this.#writes.get(outcome.id);
    this.#writes.delete(outcome.id);
    if (outcome.result === "committed") {
      const applied = this.#results.get(outcome.index);
      if (applied !== undefined) answer?.({ kind: "done", applied });
    } else if (outcome.result === "unknown") answer?.({ kind: "unknown" });
    else answer?.({ kind: "refused", leader: outcome.result === "refused" ? outcome.leader : null });
  }

  #newId(): number {
    this.#nextId += 1;
    return this.#nextId;
  }

  #later(delay: number, happen: () => void): void {
    const life = this.#life;
    this.#around.timeline.after(delay, () => {
      if (life === this.#life) happen();
    });
  }

  #trace(what: string, detail: unknown): void {
    this.#around.trace(this.id, what, detail);
  }
}

/** The membership at the last entry that is applied and durable. */
function durableMembership({ memberships, applied, writes }: RaftState): Membership {
  return memberships.at(Math.min(applied, writes.durableIndex));
}
