import { FLAWS, type Flaw } from "../raft/flaws.ts";
import { voterIds } from "../raft/membership.ts";
import { checkBusyMachine } from "./busy-machine.ts";
import { Client } from "./client.ts";
import { Cluster } from "./cluster.ts";
import { Faults } from "./faults.ts";
import { History } from "./history.ts";
import type { Host } from "./host.ts";
import { Invariants, Violation } from "./invariants.ts";
import { checkHistory } from "./linearizability/check.ts";
import { Network } from "./network.ts";
import { Poller } from "./poller.ts";
import { Random } from "./random.ts";
import { checkRestores } from "./restores.ts";
import { canCatchUp, type FaultKind, hasUsualTimeouts, type Scenario, scenarioOf } from "./scenario.ts";
import { extendDigest } from "./store.ts";
import { STORE_FLAWS, type StoreFlaw } from "./store-flaws.ts";
import { Timeline } from "./timeline.ts";

/** A deliberate bug. */
export type SimulatedFlaw = Flaw | StoreFlaw;
export const SIMULATED_FLAWS: readonly SimulatedFlaw[] = [...FLAWS, ...STORE_FLAWS];

export interface Outcome {
  readonly seed: number;
  /** The violated property, or null. */
  readonly broken: string | null;
  /** True if the linearizability checker ran out of time. */
  readonly undecided: boolean;
  readonly scenario: Scenario;
  readonly steps: number;
  /** Hash of all events. Equal for equal seeds. */
  readonly digest: number;
  readonly operations: number;
  readonly committed: number;
  readonly faults: ReadonlyMap<string, number>;
}

/** Time for the cluster to settle after the last fault. */
const REST_MS = 6000;
/** Share of runs with usual timeouts that end on a busy machine. */
const BUSY_SHARE = 0.5;
const EXPIRY_EVERY_MS = 100;
const RETRY_MS = 20;
/** Longer than the lifetime of any expiring entry. */
const MAX_LIFETIME_MS = 600;

/** Length of the values that fill a log, and the largest log that is filled. */
const FILLING = 3000;
const LARGEST_FILLED = 100_000;

export interface RunOptions {
  readonly flaw?: SimulatedFlaw;
  /** Faults to use, instead of a choice by seed. */
  readonly faults?: readonly FaultKind[];
  /** Called with a description of every event. */
  readonly log?: (line: string) => void;
}

/** Runs clients under faults, lets the cluster settle, and checks the results. */
export function simulate(seed: number, { flaw, faults: only, log }: RunOptions = {}): Outcome {
  const random = new Random(seed);
  const chosen = scenarioOf(random);
  const scenario: Scenario = only === undefined ? chosen : { ...chosen, faults: only };
  const timeline = new Timeline();
  const history = new History();
  let faults: Faults | undefined;
  let steps = 0;
  let digest = 0;
  const trace = (node: string, what: string, detail: unknown) => {
    steps += 1;
    digest = extendDigest(digest, `${timeline.now} ${node} ${what}`);
    log?.(`${timeline.now.toFixed(2).padStart(9)} ${node.padEnd(3)} ${what} ${JSON.stringify(detail)}`);
  };
  const network = new Network(timeline, random, scenario.network, (message) => cluster.find(message.to)?.receive(message));
  const cluster: Cluster = new Cluster(scenario, {
    timeline,
    network,
    random,
    invariants: new Invariants((id) => cluster.find(id)?.disk),
    options: scenario.options,
    flaws: flaw === undefined || isStoreFlaw(flaw) ? {} : { [flaw]: true },
    storeFlaw: flaw !== undefined && isStoreFlaw(flaw) ? flaw : undefined,
    chunkSize: scenario.chunkSize,
    crashesHere: (host) => faults?.crashesHere(host) ?? false,
    trace,
    history,
    hostAt: (address) => cluster.at(address),
  });
  let broken: string | null = null;
  let undecided = false;
  try {
    for (const host of cluster.hosts) cluster.start(host);
    const clients = Array.from({ length: scenario.clients }, () => new Client(timeline, random, history, scenario, () => cluster.hosts));
    // With its own random numbers, so that it does not change the choices of all others.
    new Poller(timeline, new Random(seed), () => cluster.hosts, flaw !== "cursorNotWaitedFor");
    expireRegularly(cluster);
    faults = new Faults(cluster, scenario);
    timeline.runUntil(scenario.durationMs);
    const calmFrom = faults.stop();
    if (canCatchUp(scenario)) history.lifetimes.calm(calmFrom);
    checkSettled(cluster, clients, history, canCatchUp(scenario));
    checkRestores(cluster);
    // With its own random numbers, like the poller.
    if (hasUsualTimeouts(scenario) && new Random(seed).chance(BUSY_SHARE)) checkBusyMachine(cluster, new Random(seed));
    ({ broken, undecided } = checkLinearizability(history));
  } catch (error) {
    broken = error instanceof Error ? (error instanceof Violation ? error.message : `the core failed: ${error.stack}`) : String(error);
  }
  const { committedIndex } = cluster.around.invariants;
  const operations = history.operations.length;
  return { seed, broken, undecided, scenario, steps, digest, operations, committed: committedIndex, faults: faults?.done ?? new Map() };
}

function isStoreFlaw(flaw: SimulatedFlaw): flaw is StoreFlaw {
  return STORE_FLAWS.some((one) => one === flaw);
}

/** Lets leaders regularly propose empty commands, so that entries expire. */
function expireRegularly(cluster: Cluster): void {
  cluster.around.timeline.after(EXPIRY_EVERY_MS, () => {
    for (const host of cluster.hosts) {
      const due = host.store.machine.nextExpiry() ?? Number.POSITIVE_INFINITY;
      if (host.leads && due <= host.storeTime) host.propose([], () => {});
    }
    expireRegularly(cluster);
  });
}

/**
 * Checks that without faults a leader is elected, writes succeed, and all nodes reach the same state: those that were behind while
 * writes continue, and the last writes although the leader's disk does not respond.
 */
function checkSettled(cluster: Cluster, clients: readonly Client[], { lifetimes }: History, isBusy: boolean): void {
  const { timeline } = cluster.around;
  const end = timeline.now + REST_MS / 2;
  if (isBusy) writeUntil(end, cluster);
  timeline.runUntil(end);
  for (const client of clients) client.stop();
  let leader = cluster.leader();
  if (leader === undefined) throw new Violation("a leader is elected", "there was none without faults");
  if (isBusy) {
    catchUp(cluster, leader);
    checkCaughtUp(cluster, leader);
  }
  // Let the remaining entries expire, so that no snapshot becomes due while the disk does not respond.
  timeline.runUntil(timeline.now + MAX_LIFETIME_MS);
  storeBacklog(cluster, leader);
  // The backlog may have removed the leader.
  leader = cluster.leader() ?? leader;
  if (isMajorityWithout(leader, cluster)) {
    leader.disk.stalledUntil = timeline.now + REST_MS;
    checkWrite(() => leader, cluster);
    fillLog(leader, cluster);
  }
  // The leader may be handing over at this moment.
  checkWrite(() => cluster.leader(), cluster);
  timeline.runUntil(Math.max(timeline.now, leader.disk.stalledUntil + REST_MS / 4));
  lifetimes.ended(leader.store.machine);
  const state = leader.store.save();
  for (const host of cluster.members()) {
    if (host.hasLostData || host.store.save() === state) continue;
    throw new Violation("all nodes reach the same state", `${host.id} applied ${host.raft?.applied}, ${leader.id} ${leader.raft?.applied}`);
  }
}

/** Checks that a write is committed. Like a client, repeats it when it is rejected. @param leader returns the node to write to */
function checkWrite(leader: () => Host | undefined, { around: { timeline } }: Cluster): void {
  const end = timeline.now + REST_MS / 4;
  let written = false;
  const writeAgain = () => timeline.after(RETRY_MS, write);
  const write = () => {
    if (timeline.now >= end) return;
    const host = leader();
    if (host === undefined) writeAgain();
    else {
      host.propose([], ({ kind }) => {
        written = kind === "done";
        if (kind === "refused") writeAgain();
      });
    }
  };
  write();
  timeline.runUntil(end);
  if (!written) throw new Violation("writes succeed", `${leader()?.id ?? "no leader"} did not commit one without faults`);
}

/** Writes more than the log of the leader can take while its disk does not respond, and lets another node take over. */
function fillLog(leader: Host, { around: { timeline, options } }: Cluster): void {
  const size = options.maxLogBytes ?? 0;
  if (size > LARGEST_FILLED) return;
  for (let written = 0; written < 1.5 * size; written += FILLING) leader.write(FILLING);
  timeline.runUntil(timeline.now + REST_MS / 4);
}

/** Lets nodes that receive entries one by one store what a flood has left, as long as they make progress. */
function storeBacklog(cluster: Cluster, { raft }: Host): void {
  const { timeline } = cluster.around;
  const missing = () => {
    const behind = cluster.members().filter(({ hasLostData }) => !hasLostData);
    // Writes of the flood may still wait for room in the log.
    const lastIndex = (raft?.log.lastIndex ?? 0) + (raft?.waiting.proposals.length ?? 0);
    // Entries of earlier terms are stored first, and then committed together with one of this term.
    return behind.reduce((sum, { raft }) => sum + 2 * lastIndex - (raft?.log.lastIndex ?? 0) - (raft?.applied ?? 0), 0);
  };
  whileSmaller(missing, 0, () => timeline.runUntil(timeline.now + REST_MS / 2));
}

/** Waits as long as a number becomes smaller and is above a limit. It may grow for a while, because leaders also add entries. */
function whileSmaller(count: () => number, limit: number, wait: () => void): void {
  let least = Number.POSITIVE_INFINITY;
  for (let idle = 0; idle < 3 && count() > limit;) {
    const now = count();
    idle = now < least ? 0 : idle + 1;
    least = Math.min(least, now);
    wait();
  }
}

/** Whether a majority of the voters can commit without this one. A node that has lost its data does not count. */
function isMajorityWithout(leader: Host, cluster: Cluster): boolean {
  const voters = voterIds(leader.membership);
  const others = cluster.hosts.filter((host) => host !== leader && voters.includes(host.id) && !host.hasLostData);
  return 2 * others.length > voters.length;
}

/** Writes without a pause, faster than snapshots are sent. */
function writeUntil(end: number, cluster: Cluster): void {
  const { timeline, random } = cluster.around;
  timeline.after(random.between(5, 15), () => {
    if (timeline.now >= end) return;
    cluster.leader()?.write(10);
    writeUntil(end, cluster);
  });
}

/** Entries by which a node that has caught up may lag while others write. */
const LAG = 60;

/** Keeps writing while nodes lag behind, as long as the lag becomes smaller. */
function catchUp(cluster: Cluster, { raft }: Host): void {
  const { timeline } = cluster.around;
  const lag = () => {
    const members = cluster.members().filter(({ hasLostData }) => !hasLostData);
    const isJoining = raft?.memberships.current.some(({ role }) => role === "joining") === true;
    return Math.max(isJoining ? LAG + 1 : 0, ...members.map((member) => (raft?.commit ?? 0) - (member.raft?.applied ?? 0)));
  };
  whileSmaller(lag, LAG, () => {
    const end = timeline.now + REST_MS / 2;
    writeUntil(end, cluster);
    timeline.runUntil(end);
  });
}

function checkCaughtUp(cluster: Cluster, { raft, membership }: Host): void {
  const commit = raft?.commit ?? 0;
  const joining = membership.find(({ role }) => role === "joining");
  if (joining !== undefined) throw new Violation("nodes catch up while others write", `${joining.id} still has no vote`);
  for (const { id, raft, hasLostData } of cluster.members()) {
    if (hasLostData || (raft?.applied ?? 0) >= commit - LAG) continue;
    throw new Violation("nodes catch up while others write", `${id} applied ${raft?.applied}, and ${commit} is committed`);
  }
}

function checkLinearizability({ operations }: History): Pick<Outcome, "broken" | "undecided"> {
  const { verdict, detail } = checkHistory(operations, { timeoutMs: 10_000 });
  return { broken: verdict === "not linearizable" ? `linearizability: ${detail ?? ""}` : null, undecided: verdict === "undecided" };
}
