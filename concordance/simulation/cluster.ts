import type { Membership, NodeId } from "../raft/entry.ts";
import { memberOf } from "../raft/membership.ts";
import { hasBeenMember } from "../raft/status.ts";
import { Disk } from "./disk.ts";
import { type Environment, Host } from "./host.ts";
import { Violation } from "./invariants.ts";
import type { Random } from "./random.ts";
import type { Scenario } from "./scenario.ts";

const REGISTER_EVERY_MS = 250;

/** All nodes of a run, including removed ones. */
export class Cluster {
  readonly hosts: Host[] = [];
  readonly around: Environment;
  readonly #scenario: Scenario;
  readonly #random: Random;

  constructor(scenario: Scenario, around: Environment) {
    this.#scenario = scenario;
    this.#random = around.random;
    this.around = around;
    const ids = Array.from({ length: scenario.nodes }, (_, index) => `n${index + 1}`);
    const membership: Membership = ids.map((id) => ({ id, address: `${id}:4100`, role: "voter" }));
    for (const id of ids) this.#create(id, membership);
  }

  /** Creates and starts a node with an empty disk. */
  create(): Host {
    const host = this.#create(`n${this.hosts.length + 1}`, []);
    this.start(host);
    return host;
  }

  /** Returns the node that listens on an address. */
  at(address: string): Host | undefined {
    return this.hosts.find((host) => host.address === address);
  }

  /** Starts a node, which then registers its address with the cluster, like `announce` does. */
  start(host: Host): void {
    host.start();
    this.#register(host, host.raft !== null && hasBeenMember(host.raft), host.wasVoter);
  }

  /**
   * @param wasMember whether the node knows at its start that it has been a member
   * @param wasVoter whether its log has had it as a voter at its start
   * @param wasRegistered whether it was registered since. It registers again when it knows no leader
   */
  #register(host: Host, wasMember: boolean, wasVoter: boolean, wasRegistered = false): void {
    const { raft } = host;
    this.around.timeline.after(REGISTER_EVERY_MS, () => {
      if (raft === null || host.raft !== raft || host.hasLostData) return;
      const seed = this.at(host.join ?? "");
      if (seed?.isUp) host.foundAt(seed.id, seed.address);
      const isDone = (wasRegistered && raft.leader !== null) || this.#isRegistered(host, wasMember || hasBeenMember(raft), wasVoter);
      this.#register(host, wasMember || isDone, wasVoter, isDone);
    });
  }

  /** Returns true if there is nothing left to do. */
  #isRegistered(host: Host, wasMember: boolean, wasVoter: boolean): boolean {
    const leader = this.leader();
    if (!leader?.raft || leader.raft.memberships.index > leader.raft.commit) return false;
    const { id, address } = host;
    const member = memberOf(leader.raft.memberships.current, id);
    if (member?.address === address) return true;
    // The operator may add it again, and correct a wrong address.
    if (member === undefined && host.wasRemoved) return false;
    if (member === undefined && wasMember) {
      host.input({ kind: "not_a_member" });
      return true;
    }
    if (member === undefined && wasVoter) throw new Violation("a removed node stays out", `${id} adds itself again`);
    leader.change({ kind: "add", id, address, as: "voter" });
    return false;
  }

  #create(id: NodeId, membership: Membership): Host {
    const { timeline } = this.around;
    const disk = new Disk(timeline, this.#random, this.#scenario.disk, { meta: { index: 0, term: 0, membership }, data: "" });
    const { drift } = this.#scenario;
    const host = new Host(id, disk, 1 + this.#random.between(-drift, drift), this.around);
    // Start late enough that clock jumps never lead to negative times.
    host.clockOffset = 1_000_000 + this.#random.between(0, 1000);
    this.hosts.push(host);
    return host;
  }

  find(id: NodeId): Host | undefined {
    return this.hosts.find((host) => host.id === id);
  }

  up(): Host[] {
    return this.hosts.filter(({ isUp }) => isUp);
  }

  /** Returns the leader of the highest term. */
  leader(): Host | undefined {
    return this.hosts.filter(({ leads }) => leads).sort((a, b) => (b.raft?.term ?? 0) - (a.raft?.term ?? 0))[0];
  }

  /** Returns the members of the cluster, as known by the leader or else the most advanced node. */
  members(): Host[] {
    const membership = this.membership();
    return this.hosts.filter(({ id }) => memberOf(membership, id) !== undefined);
  }

  membership(): Membership {
    const knowing = this.leader() ?? [...this.hosts].sort((a, b) => (b.raft?.commit ?? 0) - (a.raft?.commit ?? 0))[0];
    return knowing?.membership ?? [];
  }

  /** @param losesSent whether messages in transit are lost as well, as when the complete machine fails */
  crash(host: Host, downMs: number, losesSent = this.#random.chance(0.5)): void {
    if (!host.isUp) return;
    host.crash();
    for (const other of this.hosts) other.disconnected(host.id);
    if (losesSent) this.around.network.lose(host.id);
    this.around.timeline.after(downMs, () => {
      if (!host.isUp) this.start(host);
    });
  }
}
