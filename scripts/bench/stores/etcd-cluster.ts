import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { freePort } from "../../test/free-port.ts";

/** An etcd cluster, run from the binary on the PATH with its durable defaults. */
export class EtcdCluster {
  readonly addresses: readonly string[];
  readonly #children: readonly ChildProcess[];

  private constructor(addresses: readonly string[], children: readonly ChildProcess[]) {
    this.addresses = addresses;
    this.#children = children;
  }

  /** @throws Error if it is not healthy within 30 seconds */
  static async start(binary: string, nodes: number, folder: string): Promise<EtcdCluster> {
    const ports = await Promise.all(Array.from({ length: nodes * 2 }, freePort));
    const members = Array.from({ length: nodes }, (_, at) => ({
      name: `e${at}`,
      client: `http://127.0.0.1:${ports[at]}`,
      peer: `http://127.0.0.1:${ports[nodes + at]}`,
    }));
    const initial = members.map(({ name, peer }) => `${name}=${peer}`).join(",");
    const children = members.map(({ name, client, peer }) =>
      spawn(
        binary,
        [
          ...["--name", name, "--data-dir", join(folder, name), "--log-level", "error"],
          ...["--listen-client-urls", client, "--advertise-client-urls", client],
          ...["--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer],
          ...["--initial-cluster", initial, "--initial-cluster-state", "new"],
        ],
        { stdio: "ignore" },
      ),
    );
    const cluster = new EtcdCluster(
      members.map(({ client }) => client),
      children,
    );
    const deadline = Date.now() + 30_000;
    for (const address of cluster.addresses) {
      while (!(await isHealthy(address))) {
        if (Date.now() > deadline) throw new Error(`etcd at ${address} did not become healthy in time.`);
        await delay(10);
      }
    }
    return cluster;
  }

  async end(): Promise<void> {
    for (const child of this.#children) {
      if (child.exitCode !== null || child.signalCode !== null) continue;
      const ended = once(child, "exit");
      child.kill("SIGKILL");
      await ended;
    }
  }
}

async function isHealthy(address: string): Promise<boolean> {
  const response = await fetch(`${address}/health`).catch(() => null);
  return response !== null && ((await response.json()) as { health: string }).health === "true";
}
