import { setTimeout as delay } from "node:timers/promises";
import type { Random } from "../../simulation/random.ts";
import type { ChaosCluster } from "../cluster/chaos-cluster.ts";
import type { ChaosNode } from "../cluster/chaos-node.ts";

/** Minimum and maximum duration of a fault, in ms. */
const [MIN_DURATION_MS, MAX_DURATION_MS] = [200, 4_000];

/** Shared state of all faults. */
export class FaultContext {
  readonly cluster: ChaosCluster;
  readonly random: Random;
  /** Aborted when all faults must end. */
  readonly stopped: AbortSignal;
  readonly problems: string[] = [];
  /** Nodes whose process is used by a fault. Other faults skip them. */
  readonly #held = new Set<ChaosNode>();

  constructor(cluster: ChaosCluster, random: Random, stopped: AbortSignal) {
    this.cluster = cluster;
    this.random = random;
    this.stopped = stopped;
  }

  /** Waits for the random duration of a fault. Short durations are more likely. */
  async waitDuration(longest = MAX_DURATION_MS): Promise<void> {
    await this.pause(this.random.between(MIN_DURATION_MS, this.random.between(MIN_DURATION_MS, longest)));
  }

  /** Waits, but returns early when all faults must end. */
  async pause(ms: number): Promise<void> {
    await delay(ms, undefined, { signal: this.stopped }).catch(() => undefined);
  }

  /** Returns the leader, or a random node if no leader responds. */
  async leader(): Promise<ChaosNode> {
    return (await this.cluster.leader()) ?? this.random.pick(this.cluster.nodes);
  }

  /**
   * Runs an action with exclusive use of the nodes' processes.
   *
   * @returns false if one of them is used by another fault or is down; the action is not run then
   */
  async useExclusively(nodes: readonly ChaosNode[], action: () => Promise<void>): Promise<boolean> {
    if (this.stopped.aborted || nodes.some((node) => this.#held.has(node) || !node.isUp)) return false;
    for (const node of nodes) this.#held.add(node);
    try {
      await action();
    } finally {
      for (const node of nodes) this.#held.delete(node);
    }
    return true;
  }

  /** Restarts a node. A failure to start is recorded as a problem. */
  async restart(node: ChaosNode, ...args: readonly string[]): Promise<void> {
    try {
      await node.start(...args);
    } catch (error) {
      this.problems.push(`${node.name} does not restart: ${(error as Error).message.slice(-2_000)}`);
    }
  }
}
