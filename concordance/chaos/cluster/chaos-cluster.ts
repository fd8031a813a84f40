import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { ClusterStatus } from "../../../generated/concordance/types.ts";
import { freePort } from "../../../scripts/test/free-port.ts";
import { rest } from "../../testing/rest.ts";
import { ChaosNode } from "./chaos-node.ts";
import { Links } from "./links.ts";

/** Number of checks whether the cluster is healthy. Counted instead of timed, because the machine may be suspended for a while. */
const ATTEMPTS = 600;
const PAUSE_MS = 50;

/** A cluster whose connections between nodes can be obstructed. The caller must `end` it. */
export class ChaosCluster {
  readonly links: Links;
  readonly nodes: readonly ChaosNode[];

  private constructor(links: Links, nodes: readonly ChaosNode[]) {
    this.links = links;
    this.nodes = nodes;
  }

  /** Resolves when every node has a vote and knows the leader. */
  static async start(options: {
    readonly folder: string;
    readonly nodes: number;
    readonly args?: readonly string[];
  }): Promise<ChaosCluster> {
    const { folder, args = [] } = options;
    const links = new Links();
    const nodes: ChaosNode[] = [];
    for (let count = 1; count <= options.nodes; count += 1) {
      const name = `n${count}`;
      nodes.push(await ChaosNode.create({ name, dataDir: join(folder, name), port: await freePort(), links, args }));
    }
    const cluster = new ChaosCluster(links, nodes);
    try {
      for (const [at, node] of nodes.entries()) {
        await node.start(...(at === 0 ? ["--bootstrap"] : ["--join", nodes[0]?.proxy.address ?? ""]));
        await cluster.untilHealthy(nodes.slice(0, at + 1));
      }
      return cluster;
    } catch (error) {
      await cluster.end();
      throw error;
    }
  }

  /** Returns the node with this advertised address. */
  nodeAt(address: string): ChaosNode | undefined {
    return this.nodes.find(({ proxy }) => proxy.address === address);
  }

  async statuses(): Promise<{ readonly node: ChaosNode; readonly status: ClusterStatus | null }[]> {
    return await Promise.all(this.nodes.map(async (node) => ({ node, status: await node.status() })));
  }

  /** Returns the leader. With several claims, the highest term counts. */
  async leader(): Promise<ChaosNode | undefined> {
    const leaders = (await this.statuses()).filter(({ status }) => status?.role === "leader");
    return leaders.sort((a, b) => (b.status?.term ?? 0) - (a.status?.term ?? 0)).at(0)?.node;
  }

  /**
   * Resolves when exactly the given nodes are voters, agree on the leader, and have applied the same entries. Adds nodes that
   * were removed and have not rejoined themselves.
   *
   * @throws Error with the reported status if that does not happen
   */
  async untilHealthy(nodes: readonly ChaosNode[] = this.nodes): Promise<ClusterStatus> {
    for (let attempt = 1; ; attempt += 1) {
      const statuses = await Promise.all(nodes.map((node) => node.status()));
      const leader = statuses.find((status) => status?.role === "leader");
      if (leader && statuses.every((status) => status !== null && isSettled(status, leader, nodes))) return leader;
      if (attempt === ATTEMPTS) throw new Error(`The cluster does not become healthy: ${JSON.stringify(statuses)}`);
      if (leader) await this.readmit(nodes, leader);
      await delay(PAUSE_MS);
    }
  }

  /** Asks the leader to add those of the nodes that are not members. Requests may fail; the caller repeats them. */
  async readmit(nodes: readonly ChaosNode[], { nodeId: leader, members }: ClusterStatus): Promise<void> {
    const address = this.nodes.find(({ name }) => name === leader)?.address ?? "";
    for (const node of nodes) {
      if (!node.isUp || members.some(({ nodeId }) => nodeId === node.name)) continue;
      const body = { nodeId: node.name, address: node.proxy.address };
      await rest(address, "POST", "/api/v1/cluster/join", { body }).catch(() => undefined);
    }
  }

  async end(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.end("SIGKILL")));
    for (const { proxy } of this.nodes) proxy.close();
  }
}

function isSettled(status: ClusterStatus, leader: ClusterStatus, nodes: readonly ChaosNode[]): boolean {
  const voters = status.members.filter(({ voter }) => voter);
  return (
    status.leader === leader.nodeId &&
    status.term === leader.term &&
    status.appliedIndex === leader.appliedIndex &&
    voters.length === nodes.length &&
    nodes.every(({ name }) => voters.some(({ nodeId }) => nodeId === name))
  );
}
