import type { MembershipChange } from "../raft/input.ts";
import { memberOf, voterIds } from "../raft/membership.ts";
import type { Cluster } from "./cluster.ts";
import type { Host } from "./host.ts";
import type { Random } from "./random.ts";
import type { FaultKind, Scenario } from "./scenario.ts";

const MAX_NODES = 8;
const HOUR_MS = 3_600_000;
/** Number of uncommitted writes at which a flood ends. Followers that receive entries one by one would need minutes for more. */
const MAX_UNCOMMITTED = 300;

/** Starts random faults until stopped. */
export class Faults {
  /** Number of faults of each kind. */
  readonly done = new Map<FaultKind, number>();
  readonly #cluster: Cluster;
  readonly #scenario: Scenario;
  readonly #random: Random;
  /** Moments at which the next leaders crash, and the term of the last crashed one. */
  #early: ("begun" | "committed")[] = [];
  #earlyTerm = 0;
  #watched = 0;
  #commitAtStart = 0;
  /** Number of voters that still have to crash, each in its own term. */
  #voters = 0;
  #votedTerm = 0;
  /** The node whose data folder was replaced by an older copy. */
  #replaced: Host | null = null;
  /** The latest planned end of a pause. */
  #pausesEnd = 0;
  #stopped = false;

  constructor(cluster: Cluster, scenario: Scenario) {
    this.#cluster = cluster;
    this.#scenario = scenario;
    this.#random = cluster.around.random;
    if (scenario.faults.length > 0) this.#plan();
  }

  /**
   * Ends all faults: restores the network and restarts all nodes.
   *
   * @returns the time at which the last effect ends. What a pause has postponed, such as a timer, still arrives at its planned end.
   */
  stop(): number {
    this.#stopped = true;
    this.#early = [];
    this.#voters = 0;
    const { network, timeline } = this.#cluster.around;
    network.heal();
    network.habits = { ...this.#scenario.network, loss: 0, duplication: 0, late: 0 };
    for (const host of this.#cluster.hosts) {
      host.pausedUntil = Math.min(host.pausedUntil, timeline.now);
      host.disk.heal();
      if (!host.isUp) this.#cluster.start(host);
    }
    this.#correctJoin();
    return Math.max(timeline.now, this.#pausesEnd);
  }

  /** Gives moved nodes the address of another voter if the one of their `--join` was removed, as an operator has to. */
  #correctJoin(): void {
    const [seed] = this.#seeds();
    for (const host of this.#cluster.hosts) {
      const given = this.#cluster.at(host.join ?? "");
      if (seed !== undefined && given !== undefined && !this.#isMemberToAll(given)) host.join = seed.address;
    }
  }

  #pause(host: Host): void {
    host.pausedUntil = this.#cluster.around.timeline.now + this.#downTime();
    this.#pausesEnd = Math.max(this.#pausesEnd, host.pausedUntil);
  }

  /** Whether a node crashes at this moment. */
  crashesHere(host: Host): boolean {
    this.#failVoter(host);
    return this.#failLeader(host);
  }

  /**
   * Crashes leaders as soon as their no-op entry is on their own disk only, until one crashes right after committing an entry
   * (figure 8 of the paper).
   */
  #failLeader(host: Host): boolean {
    const { raft } = host;
    const [when] = this.#early;
    if (when === undefined || raft?.role !== "leader" || raft.term <= this.#earlyTerm) return false;
    if (this.#watched !== raft.term) {
      this.#watched = raft.term;
      this.#commitAtStart = raft.commit;
    }
    const isNow = when === "begun" ? raft.writes.durableIndex >= raft.termStart : raft.commit > this.#commitAtStart;
    if (!isNow) return false;
    this.#early.shift();
    this.#earlyTerm = raft.term;
    this.#cluster.crash(host, this.#random.between(100, 350), true);
    return true;
  }

  /** Crashes voters right after they have voted and restarts them before other candidates ask for votes. */
  #failVoter(host: Host): void {
    const { raft } = host;
    if (this.#voters === 0 || raft === null || raft.vote === null || raft.vote === raft.id || raft.term <= this.#votedTerm) return;
    this.#voters -= 1;
    this.#votedTerm = raft.term;
    this.#cluster.around.timeline.after(this.#random.between(0, 20), () => {
      if (this.#stopped) return;
      this.#cluster.crash(host, this.#random.between(0, 5), false);
      // Crash the elected leader as well, to cause another election.
      this.#cluster.around.timeline.after(this.#random.between(30, 150), () => this.#crashLeader());
    });
  }

  #crashLeader(): void {
    const leader = this.#cluster.leader();
    if (!this.#stopped && leader !== undefined) this.#cluster.crash(leader, this.#random.between(5, 300));
  }

  #plan(): void {
    const { timeline } = this.#cluster.around;
    timeline.after(this.#random.between(0, 2 * this.#scenario.faultEveryMs), () => {
      if (this.#stopped) return;
      const kind = this.#random.pick(this.#scenario.faults);
      this.done.set(kind, (this.done.get(kind) ?? 0) + 1);
      this.#cluster.around.trace("-", kind, {});
      this.#do(kind);
      this.#plan();
    });
  }

  #do(kind: FaultKind): void {
    const up = this.#cluster.up();
    if (up.length === 0) return;
    const any = this.#random.pick(up);
    const leader = this.#cluster.leader() ?? any;
    const { timeline, network } = this.#cluster.around;
    switch (kind) {
      case "split":
        this.#split(this.#random.some(this.#cluster.hosts));
        break;
      case "isolate_leader":
        // Long enough to elect another leader while this one still believes that it leads.
        this.#split([leader], this.#random.between(200, 1200));
        break;
      case "one_way": {
        const others = this.#random.some(this.#cluster.hosts);
        this.#cut(others.map((other) => (this.#random.chance(0.5) ? [any.id, other.id] : [other.id, any.id])));
        break;
      }
      case "crash":
        this.#cluster.crash(any, this.#downTime());
        break;
      case "crash_leader":
        this.#cluster.crash(leader, this.#downTime());
        break;
      case "crash_leaders_early":
        this.#early = [...(this.#random.chance(0.5) ? ["begun" as const] : []), "begun", "begun", "committed"];
        this.#cluster.crash(leader, this.#random.between(5, 300));
        break;
      case "crash_voters":
        this.#voters = 5;
        this.#crashLeader();
        break;
      case "crash_all":
        for (const host of up) this.#cluster.crash(host, this.#downTime());
        break;
      case "pause":
        this.#pause(any);
        break;
      case "pause_leader":
        this.#pause(leader);
        break;
      case "slow_disk":
        any.disk.slowUntil = timeline.now + this.#downTime();
        break;
      case "stall_leader_disk":
        leader.disk.stalledUntil = timeline.now + this.#downTime();
        break;
      case "flood":
        this.#flood(timeline.now + this.#downTime());
        break;
      case "clock_jump":
        any.clockOffset += this.#random.between(-2000, 2000);
        break;
      case "clock_set": {
        // Mostly the leader's, and often only for a moment.
        const host = this.#random.chance(0.7) ? leader : any;
        const change = this.#random.pick([-HOUR_MS, HOUR_MS]);
        // Clocks are the only source of time after a restart of all machines.
        if (host.isTimeGuessed) break;
        host.wallOffset = change;
        if (this.#random.chance(0.6)) {
          timeline.after(this.#downTime(), () => {
            host.wallOffset = 0;
          });
        }
        break;
      }
      case "restart_machine":
        this.#restartMachine(leader);
        break;
      case "full_disk": {
        const isIgnored = this.#cluster.around.storeFlaw === "fullDiskIgnored";
        any.disk.fill(isIgnored ? null : () => this.#cluster.crash(any, this.#downTime(), false));
        break;
      }
      case "transfer":
        leader.transfer(this.#random.chance(0.5) ? null : this.#random.pick(up).id);
        break;
      case "add":
        this.#add();
        break;
      case "remove":
        this.#remove(leader);
        break;
      case "remove_and_split":
        this.#removeAndSplit(leader);
        break;
      case "mistype_address":
        this.#add("n:99999");
        break;
      case "take_address":
        this.#add(this.#random.pick(this.#cluster.hosts).address);
        break;
      case "restart_removed":
        this.#restartRemoved();
        break;
      case "move_all":
        this.#moveAll();
        break;
      case "outdated_folder":
        this.#replaceFolder(any);
        break;
      case "lossy":
        network.habits = { ...network.habits, loss: this.#random.pick([0, 0.1, 0.4]) };
        timeline.after(this.#downTime(), () => {
          if (!this.#stopped) network.habits = this.#scenario.network;
        });
        break;
    }
  }

  /** Writes values of all sizes faster than any client, until the given time or until too many of them wait. */
  #flood(until: number): void {
    const { timeline } = this.#cluster.around;
    timeline.after(this.#random.between(0.1, 5), () => {
      const leader = this.#cluster.leader();
      if (this.#stopped || timeline.now > until || uncommitted(leader) > MAX_UNCOMMITTED) return;
      leader?.write(this.#random.pick([10, 100, 3000]));
      this.#flood(until);
    });
  }

  /**
   * Restarts a machine with a wrong clock, and lets it take part in the next election. Other machines still know the time, unless all of
   * them are restarted. The clocks of a majority then count, so only a minority may start ahead.
   */
  #restartMachine(leader: Host): void {
    if (this.#random.chance(0.3)) {
      const ahead = this.#random.pick(this.#cluster.hosts);
      for (const host of this.#cluster.hosts) {
        this.#cluster.crash(host, this.#downTime(), true);
        host.restartMachine(host === ahead && voterIds(host.membership).length >= 3 ? HOUR_MS : 0);
      }
      return;
    }
    const others = this.#cluster.up().filter((host) => host !== leader);
    const isKnown = this.#cluster.hosts.every((host) => !host.isTimeGuessed) && voterIds(this.#cluster.membership()).length >= 3;
    if (others.length === 0 || !isKnown) return;
    const host = this.#random.pick(others);
    const downTime = this.#random.between(5, 100);
    this.#cluster.crash(host, downTime, true);
    const isOtherAhead = this.#cluster.hosts.some((other) => other !== host && other.wallOffset > 0);
    host.restartMachine(this.#random.pick([-HOUR_MS, isOtherAhead ? 0 : HOUR_MS]));
    this.#cluster.crash(leader, this.#downTime() + downTime);
  }

  #downTime(): number {
    return this.#random.chance(0.5) ? this.#random.between(5, 100) : this.#random.between(100, 1200);
  }

  #split(side: readonly Host[], duration = this.#downTime()): void {
    const others = this.#cluster.hosts.filter((host) => !side.includes(host));
    this.#cut(
      side.flatMap((one) => others.flatMap((other) => [[one.id, other.id] as const, [other.id, one.id] as const])),
      duration,
    );
  }

  #cut(directions: readonly (readonly [string, string])[], duration = this.#downTime()): void {
    const { network, timeline } = this.#cluster.around;
    timeline.after(duration, network.cut(directions));
  }

  /** Adds a node. @param address the address given by the operator. By default the right one */
  #add(address?: string): void {
    const { hosts } = this.#cluster;
    const members = this.#cluster.members();
    const learner = members.filter(({ id }) => this.#cluster.membership().some((member) => member.id === id && member.role !== "voter"));
    if (learner.length > 0 && this.#random.chance(0.3)) {
      this.#change(this.#cluster.leader(), { kind: "promote", id: this.#random.pick(learner).id });
      return;
    }
    const idle = hosts.filter((host) => !host.wasRemoved && !members.includes(host));
    if (idle.length === 0 && hosts.length >= MAX_NODES) return;
    const host = idle.length > 0 ? this.#random.pick(idle) : this.#cluster.create();
    const as = this.#random.chance(0.7) ? "voter" : "learner";
    this.#change(this.#cluster.leader(), { kind: "add", id: host.id, address: address ?? host.address, as });
  }

  #change(leader: Host | undefined, change: MembershipChange): void {
    leader?.change(change);
  }

  #remove(leader: Host | undefined): void {
    // Without the node that has lost its data, the others may be just enough.
    if (this.#replaced !== null) return;
    const members = this.#cluster.members();
    if (members.length > 0) this.#change(leader, { kind: "remove", id: this.#random.pick(members).id });
  }

  /** Removes a node while it is down, and restarts it as before. */
  #restartRemoved(): void {
    const host = this.#random.pick(this.#cluster.hosts);
    this.#cluster.crash(host, this.#random.between(400, 1200));
    // Another node may have to be elected first.
    this.#cluster.around.timeline.after(this.#random.between(0, 400), () => {
      if (!this.#stopped && this.#replaced === null) this.#change(this.#cluster.leader(), { kind: "remove", id: host.id });
    });
  }

  /** Returns the voters whose address can be given with `--join`. */
  #seeds(): Host[] {
    const voters = voterIds(this.#cluster.membership());
    return this.#cluster.hosts.filter((host) => voters.includes(host.id) && host !== this.#replaced && this.#isMemberToAll(host));
  }

  /** Some nodes may not know a new member yet, or know that one was removed. */
  #isMemberToAll({ id }: Host): boolean {
    return this.#cluster.hosts.every(({ membership }) => membership.length === 0 || memberOf(membership, id) !== undefined);
  }

  /** Restarts all nodes at new addresses, or at each other's. The address of one voter is given to the others with `--join`. */
  #moveAll(): void {
    const { hosts } = this.#cluster;
    const seeds = this.#seeds();
    if (seeds.length === 0) return;
    const seed = this.#random.pick(seeds);
    const isSwap = this.#random.chance(0.5);
    const addresses = hosts.map(({ address }) => address);
    for (const host of hosts) this.#cluster.crash(host, this.#downTime());
    for (const [at, host] of hosts.entries()) {
      host.address = (isSwap ? addresses[(at + 1) % addresses.length] : `${host.id}:${this.#random.between(5000, 9000).toFixed(0)}`) ?? "";
    }
    for (const host of hosts) host.join = host === seed ? null : seed.address;
  }

  /**
   * Replaces the data folder of a node by an older copy, at a moment when all others know what the node had acknowledged. At any
   * other moment, the loss of a second node may leave nobody who knows.
   */
  #replaceFolder(host: Host): void {
    if (this.#replaced !== null) return;
    const { timeline, network } = this.#cluster.around;
    const replace = host.copyFolder();
    const attempt = () => {
      if (this.#stopped || this.#replaced !== null) return;
      const others = this.#cluster.hosts.filter((other) => other !== host);
      const heal = network.cut(others.flatMap((other) => [[host.id, other.id] as const, [other.id, host.id] as const]));
      timeline.after(200, () => {
        heal();
        if (this.#stopped || this.#replaced !== null) return;
        if (!this.#isKnownToAll(host)) {
          timeline.after(this.#random.between(50, 300), attempt);
          return;
        }
        this.#replaced = host;
        this.#cluster.crash(host, this.#downTime(), true);
        network.loseTo(host.id);
        replace();
      });
    };
    timeline.after(this.#random.between(100, 1500), attempt);
  }

  #isKnownToAll(host: Host): boolean {
    const { raft } = host;
    const members = this.#cluster.members();
    const leader = this.#cluster.leader()?.raft;
    if (raft === null || !leader || leader.memberships.index > leader.commit || voterIds(leader.memberships.current).length < 3)
      return false;
    return members.every((other) => {
      const known = other.raft?.acknowledgements;
      return other === host || (known?.termOf(host.id) === raft.term && known.indexOf(host.id) === raft.log.lastIndex);
    });
  }

  /**
   * Creates two leaders that both change the membership, each in its partition. The rules of one change at a time and of the
   * no-op entry protect against this.
   */
  #removeAndSplit(leader: Host): void {
    this.#remove(leader);
    this.#remove(leader);
    this.#split([leader, ...this.#random.some(this.#cluster.hosts)]);
    this.#cluster.around.timeline.after(this.#random.between(200, 500), () => {
      if (!this.#stopped) this.#remove(this.#cluster.leader());
    });
  }
}

/** Number of writes that are not committed, including those that wait for room in the log. */
function uncommitted(leader: Host | undefined): number {
  if (!leader?.raft) return 0;
  const { log, commit, waiting } = leader.raft;
  return log.lastIndex - commit + waiting.proposals.length;
}
