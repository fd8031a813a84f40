import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { ConcordanceClient } from "@diminuendo/concordance";
import { Etcd3 } from "etcd3";
import { NodeProcess } from "../../../concordance/testing/node-process.ts";
import { onPath } from "../../test/find-programs.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, percentile, report } from "../result.ts";
import { EtcdCluster } from "../stores/etcd-cluster.ts";
import { VALUE } from "../stores/measure.ts";

/*
 * Start and memory of a single node, beside etcd with the same entries.
 */

const KEYS = 100_000;
const LOG_ENTRIES = 10_000;
const STARTS = 5;
const CLIENTS = 64;
/** Maximum number of operations in a transaction of etcd. */
const ETCD_BATCH = 128;

interface Life {
  readonly residentMiB: number;
  readonly startMs: number;
}

const own = await inTemporaryFolder(ofConcordance);
const binary = onPath("etcd");
const etcd = binary === null ? null : await inTemporaryFolder((folder) => ofEtcd(binary, folder));
const count = (number: number) => number.toLocaleString("en-US");
report({
  row: "Concordance, start and memory",
  figures: [
    figure(`start with a log of ${count(LOG_ENTRIES)} entries on ${count(KEYS)} keys, to ready`, "ms", 1000, "startMs"),
    figure(`resident memory with ${count(KEYS)} entries of 100 bytes`, "MiB", 150, "residentMiB"),
  ],
});
process.exit(0);

function figure(name: string, unit: string, max: number, of: keyof Life): Figure {
  const note = etcd === null ? "etcd is not installed" : `etcd ${Math.round(etcd[of])} ${unit}`;
  return { name, value: own[of], unit, target: { at: "most", value: max }, note };
}

async function ofConcordance(folder: string): Promise<Life> {
  const node = await NodeProcess.start({ dataDir: join(folder, "n1"), args: ["--bootstrap", "--log-level", "warn"] });
  const client = new ConcordanceClient({ addresses: [node.address], apiKey: "dev" });
  const fill = (keys: number) => inParallel(keys, (key) => client.set("tenant:bench/settings", `key-${key}`, VALUE));
  await fill(KEYS);
  const residentMiB = await residentMemory(node.pid);
  // The last checkpoint was at a multiple of 10,000 entries, so these remain in the log.
  await fill(LOG_ENTRIES - 500);
  await client.close();
  await node.end("SIGTERM");
  const startMs = await medianStart(async () => {
    await node.start();
    while (!(await fetch(`${node.url}/api/v1/ready`)).ok);
    return () => node.end("SIGTERM");
  });
  return { residentMiB, startMs };
}

async function ofEtcd(binary: string, folder: string): Promise<Life> {
  const cluster = await EtcdCluster.start(binary, 1, folder);
  const client = new Etcd3({ hosts: [...cluster.addresses] });
  await inParallel(Math.ceil(KEYS / ETCD_BATCH), async (batch) => {
    const puts = Array.from({ length: ETCD_BATCH }, (_, at) => client.put(`bench/key-${batch * ETCD_BATCH + at}`).value(VALUE));
    await client
      .if("bench", "Version", "==", 0)
      .then(...puts)
      .commit();
  });
  const residentMiB = await residentMemory(cluster.pids[0] as number);
  await inParallel(LOG_ENTRIES, (key) => client.put(`bench/key-${key}`).value(VALUE).exec());
  client.close();
  await cluster.end();
  const startMs = await medianStart(async () => {
    const started = await EtcdCluster.start(binary, 1, folder);
    return () => started.end();
  });
  return { residentMiB, startMs };
}

/** @param start resolves when the node is ready, with a function that ends it */
async function medianStart(start: () => Promise<() => Promise<unknown>>): Promise<number> {
  const times: number[] = [];
  for (let count = 0; count < STARTS; count += 1) {
    const began = performance.now();
    const end = await start();
    times.push(performance.now() - began);
    await end();
  }
  return percentile(times, 0.5);
}

async function inParallel(count: number, run: (number: number) => Promise<unknown>): Promise<void> {
  const client = async (_: unknown, first: number) => {
    for (let at = first; at < count; at += CLIENTS) await run(at);
  };
  await Promise.all(Array.from({ length: CLIENTS }, client));
}

async function residentMemory(pid: number): Promise<number> {
  const status = await readFile(`/proc/${pid}/status`, "utf8");
  return Number(/^VmRSS:\s+(\d+) kB$/m.exec(status)?.[1]) / 1024;
}
