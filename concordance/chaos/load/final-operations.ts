import type { ChaosCluster } from "../cluster/chaos-cluster.ts";
import { Connection } from "./connection.ts";
import type { History } from "./history.ts";
import { historyEntries } from "./history.ts";
import { type EntryAddress, entryName, type PlannedOperation, ROOT } from "./plan.ts";

const TIMEOUT_MS = 10_000;
/** Number of keys per call. */
const AT_ONCE = 500;

/** Writes a final entry to each watched namespace, so that every stream has a known end. @throws Error if that fails */
export async function writeMarkers(cluster: ChaosCluster, history: History): Promise<void> {
  for (const namespace of [ROOT, `${ROOT}/b`]) {
    const plan = { op: "set", namespace, key: "end", value: `end of ${namespace}` } as const;
    await recorded(cluster.nodes[0]?.address ?? "", history, plan, "kv/set", {
      namespace,
      key: plan.key,
      value: plan.value,
      actor: "chaos",
    });
  }
}

/** Reads every key of the history on every node. @throws Error if that fails */
export async function readEverything(cluster: ChaosCluster, history: History): Promise<void> {
  const places = new Map<string, EntryAddress>();
  for (const { op, namespace, key, args } of history.operations) {
    if (op === "list") continue;
    for (const place of op === "batch" ? args.operations : [{ namespace, key }])
      places.set(entryName(place), { namespace: place.namespace, key: place.key });
  }
  const all = [...places.values()];
  for (const { address } of cluster.nodes) {
    for (let at = 0; at < all.length; at += AT_ONCE) {
      const keys = all.slice(at, at + AT_ONCE);
      await recorded(address, history, { op: "mget", keys }, "kv/mget", { keys, consistency: "linearizable" });
    }
  }
}

async function recorded(address: string, history: History, plan: PlannedOperation, method: string, params: object): Promise<void> {
  const connection = await Connection.open(address);
  const start = history.now();
  const reply = (await connection?.call(method, params, TIMEOUT_MS)) ?? { kind: "unsent" };
  const end = history.now();
  connection?.end();
  if (reply.kind !== "result") throw new Error(`${method} at ${address} fails on a healthy cluster: ${JSON.stringify(reply)}`);
  for (const entry of historyEntries(plan, reply, { process: history.newProcess(), start, end })) history.record(entry);
}
