import { setTimeout as delay } from "node:timers/promises";
import type { ChaosNode } from "../cluster/chaos-node.ts";
import { Connection } from "./connection.ts";
import { ROOT } from "./plan.ts";

/** Namespace for these writes. They are not part of the history, but watchers receive them. */
export const FLOOD = `${ROOT}/flood`;
const AT_ONCE = 200;
const KEYS = 100;
const TIMEOUT_MS = 25_000;
const CALL_MS = 2_000;
const PAUSE_MS = 50;

/**
 * Writes as fast as possible until a number of writes is acknowledged, or a timeout passes.
 *
 * @param nodes nodes that include the current or next leader
 */
export async function flood(nodes: readonly ChaosNode[], writes: number, stopped: AbortSignal, value: unknown = 0): Promise<void> {
  const deadline = performance.now() + TIMEOUT_MS;
  let done = 0;
  while (done < writes && performance.now() < deadline && !stopped.aborted) {
    const statuses = await Promise.all(nodes.map(async (node) => ({ node, status: await node.status() })));
    const leader = statuses.find(({ status }) => status?.role === "leader")?.node;
    const connection = leader === undefined ? null : await Connection.open(leader.address);
    if (connection === null) {
      await delay(PAUSE_MS);
      continue;
    }
    await Promise.all(Array.from({ length: AT_ONCE }, () => write(connection)));
    connection.end();
  }

  async function write(connection: Connection): Promise<void> {
    while (done < writes && performance.now() < deadline && !stopped.aborted) {
      const params = { namespace: FLOOD, key: `${done % KEYS}`, value, actor: "flood", forward: false };
      const reply = await connection.call("kv/set", params, CALL_MS);
      if (reply.kind !== "result") return;
      done += 1;
    }
  }
}
