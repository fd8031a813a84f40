import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { ClusterStatus } from "../../generated/concordance/types.ts";
import { NodeProcess } from "./node-process.ts";

export interface ClusterOptions {
  readonly folder: string;
  readonly nodes: number;
  /** Use long election timeouts, so that a busy machine causes no elections. For tests of anything else. */
  readonly patient?: boolean;
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

const KEY = "dev";
const PATIENT = ["--election-ms", "1500", "--heartbeat-ms", "100"];
const TIMEOUT_MS = 100_000;

/** A cluster of node processes. The caller must `end` it. */
export class Cluster {
  readonly nodes: NodeProcess[] = [];
  readonly #options: ClusterOptions;

  private constructor(options: ClusterOptions) {
    this.#options = options;
  }

  /** Resolves when every node has a vote and knows the leader. */
  static async start(options: ClusterOptions): Promise<Cluster> {
    const cluster = new Cluster(options);
    try {
      for (let count = 0; count < options.nodes; count += 1) await cluster.add();
      return cluster;
    } catch (error) {
      await cluster.end();
      throw error;
    }
  }

  get addresses(): string[] {
    return this.nodes.map(({ address }) => address);
  }

  /** Starts another node. The first one creates the cluster, others join it. */
  async add(name = `n${this.nodes.length + 1}`): Promise<NodeProcess> {
    const { folder, patient = false, args = [], env = {} } = this.#options;
    const first = this.nodes.find(({ isUp }) => isUp);
    const begin = first === undefined ? ["--bootstrap"] : ["--join", first.address];
    const timings = patient ? PATIENT : [];
    const all = ["--node-id", name, "--log-level", "warn", ...timings, ...args, ...begin];
    const node = new NodeProcess({ dataDir: join(folder, name), args: all, env });
    this.nodes.push(node);
    await node.start();
    await until(`${name} has a vote`, async () => {
      const status = await statusOf(node);
      return status?.leader !== null && status?.members.find(({ nodeId }) => nodeId === name)?.voter === true;
    });
    return node;
  }

  /** Returns the leader as soon as there is one. With several claims, the highest term counts. */
  async leader(): Promise<NodeProcess> {
    let found: NodeProcess | undefined;
    await until("there is a leader", async () => {
      const statuses = await Promise.all(
        this.nodes.filter(({ isUp }) => isUp).map(async (node) => ({ node, status: await statusOf(node) })),
      );
      found = statuses
        .filter(({ status }) => status?.role === "leader")
        .sort((a, b) => (b.status?.term ?? 0) - (a.status?.term ?? 0))
        .at(0)?.node;
      return found !== undefined;
    });
    return found as NodeProcess;
  }

  async end(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.kill()));
  }
}

/** Returns the status reported by a node, or null if it does not respond. */
export async function statusOf(node: NodeProcess, signal: AbortSignal | null = null): Promise<ClusterStatus | null> {
  return await fetch(`${node.url}/api/v1/cluster/status`, { headers: { authorization: `Bearer ${KEY}` }, signal })
    .then(async (response) => (response.ok ? ((await response.json()) as ClusterStatus) : null))
    .catch(() => null);
}

/** Polls until a condition holds. @throws Error after a timeout */
export async function until(what: string, holds: () => Promise<boolean>): Promise<void> {
  const deadline = performance.now() + TIMEOUT_MS;
  while (!(await holds())) {
    if (performance.now() > deadline) throw new Error(`Timed out waiting until ${what}.`);
    await delay(50);
  }
}
