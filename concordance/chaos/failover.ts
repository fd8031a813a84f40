import { setTimeout as delay } from "node:timers/promises";
import { ChaosCluster } from "./cluster/chaos-cluster.ts";
import type { ChaosNode } from "./cluster/chaos-node.ts";
import { Connection, type Reply } from "./load/connection.ts";

export interface FailoverOptions {
  readonly folder: string;
  readonly nodes: number;
  readonly times: number;
  readonly print: (line: string) => void;
}

/** Pause after a failed write, in ms. Short, to measure the gap precisely. */
const RETRY_MS = 2;
const RESPONSE_MS = 5_000;
/** Minimum and maximum time between two kills, in ms. */
const [CALM_MIN, CALM_MAX] = [300, 600];

/** Repeatedly kills the leader while a client writes. @returns the time without a successful write for each kill, in ms */
export async function measureFailover({ folder, nodes, times, print }: FailoverOptions): Promise<number[]> {
  const cluster = await ChaosCluster.start({ folder, nodes });
  const over = new AbortController();
  const writer = new Writer(cluster);
  const writing = writer.run(over.signal);
  try {
    const gaps: number[] = [];
    for (let time = 1; time <= times; time += 1) {
      await delay(CALM_MIN + Math.random() * (CALM_MAX - CALM_MIN));
      const leader = await cluster.leader();
      if (leader === undefined) throw new Error("The healthy cluster has no leader.");
      const killed = leader.end("SIGKILL");
      const gap = await writer.gap();
      await killed;
      gaps.push(gap);
      print(`${String(time).padStart(3)}: ${gap.toFixed(0)} ms`);
      await leader.start();
      await cluster.untilHealthy();
    }
    return gaps;
  } finally {
    over.abort();
    await writing;
    await cluster.end();
  }
}

/** Writes sequentially, switches nodes after a failure, and records when writes succeeded. */
class Writer {
  readonly #cluster: ChaosCluster;
  readonly #connections = new Map<ChaosNode, Connection>();
  #succeeded = performance.now();
  #waiting: { readonly resolve: (gap: number) => void; readonly since: number } | null = null;
  #writes = 0;

  constructor(cluster: ChaosCluster) {
    this.#cluster = cluster;
  }

  /** Resolves with the time between two successive successful writes, the second of which started after this call. */
  gap(): Promise<number> {
    return new Promise((resolve) => {
      this.#waiting = { resolve, since: performance.now() };
    });
  }

  async run(stopped: AbortSignal): Promise<void> {
    let [node] = this.#cluster.nodes as [ChaosNode];
    while (!stopped.aborted) {
      const began = performance.now();
      const reply = await this.#write(node);
      if (reply.kind === "result") {
        this.#success(began);
        continue;
      }
      const leader = reply.kind === "error" && reply.code === "NOT_LEADER" ? this.#cluster.nodeAt(reply.data.leader ?? "") : undefined;
      if (leader === undefined || leader === node || !leader.isUp) await delay(RETRY_MS);
      node = leader?.isUp === true && leader !== node ? leader : this.#after(node);
    }
    for (const connection of this.#connections.values()) connection.end();
  }

  async #write(node: ChaosNode): Promise<Reply> {
    let connection = this.#connections.get(node);
    if (!connection?.isOpen) {
      const opened = await Connection.open(node.address);
      if (opened === null) return { kind: "unsent" };
      connection = opened;
      this.#connections.set(node, opened);
    }
    this.#writes += 1;
    return await connection.call("kv/set", { namespace: "chaos/failover", key: "k", value: this.#writes, forward: false }, RESPONSE_MS);
  }

  #success(began: number): void {
    const now = performance.now();
    const gap = now - this.#succeeded;
    this.#succeeded = now;
    if (this.#waiting === null || began < this.#waiting.since) return;
    this.#waiting.resolve(gap);
    this.#waiting = null;
  }

  #after(node: ChaosNode): ChaosNode {
    const { nodes } = this.#cluster;
    return nodes[(nodes.indexOf(node) + 1) % nodes.length] as ChaosNode;
  }
}
