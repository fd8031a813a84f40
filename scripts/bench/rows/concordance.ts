import { Cluster } from "../../../concordance/testing/cluster.ts";
import { onPath } from "../../test/find-programs.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, report } from "../result.ts";
import { ConcordanceStore } from "../stores/concordance-store.ts";
import { EtcdCluster } from "../stores/etcd-cluster.ts";
import { EtcdStore } from "../stores/etcd-store.ts";
import { putToWatcher, rate, VALUE } from "../stores/measure.ts";
import { concordancePut, etcdPut, restPutRate } from "../stores/rest-puts.ts";
import type { Store } from "../stores/store.ts";

/*
 * Measures etcd and Concordance alternately with the same load program, each through the interface that its users use.
 */

const SECONDS = 4;
const WARM_SECONDS = 2;
const PUTS = 100;

/** Figures of a cluster. */
interface Measures {
  readonly put64: number;
  readonly put256: number;
  readonly get64: number;
  readonly local64: number;
  /** Measured only for one node, where no request is forwarded to a leader. */
  readonly rest64: number | undefined;
  readonly watch1000: { readonly p50: number; readonly p99: number } | null;
}

const etcd = onPath("etcd");
const figures: Figure[] = [];
for (const nodes of [3, 1]) {
  const peer = etcd === null ? null : await inTemporaryFolder((folder) => ofEtcd(etcd, nodes, folder));
  const own = await inTemporaryFolder((folder) => ofConcordance(nodes, folder));
  figures.push(...compared(nodes, own, peer));
}
report({ row: "concordance", figures });
process.exit(0);

async function ofEtcd(binary: string, nodes: number, folder: string): Promise<Measures> {
  const cluster = await EtcdCluster.start(binary, nodes, folder);
  try {
    const measures = await measure(new EtcdStore(cluster.addresses), nodes > 1);
    const rest64 = nodes === 1 ? await restPutRate(cluster.addresses[0] ?? "", etcdPut, 64, SECONDS) : undefined;
    return { ...measures, rest64 };
  } finally {
    await cluster.end();
  }
}

async function ofConcordance(nodes: number, folder: string): Promise<Measures> {
  const cluster = await Cluster.start({ folder, nodes });
  try {
    const measures = await measure(new ConcordanceStore(cluster.addresses), nodes > 1);
    const rest64 = nodes === 1 ? await restPutRate((await cluster.leader()).url, concordancePut, 64, SECONDS) : undefined;
    return { ...measures, rest64 };
  } finally {
    await cluster.end();
  }
}

async function measure(store: Store, watched: boolean): Promise<Omit<Measures, "rest64">> {
  const put = (key: string) => store.put(key, VALUE);
  await rate(256, WARM_SECONDS, put);
  const put64 = await rate(64, SECONDS, put);
  const put256 = await rate(256, SECONDS, put);
  const get64 = await rate(64, SECONDS, (key) => store.get(key));
  const local64 = await rate(64, SECONDS, (key) => store.getLocal(key));
  const watch1000 = watched ? await putToWatcher(store, 1000, PUTS) : null;
  await store.close();
  return { put64, put256, get64, local64, watch1000 };
}

function compared(nodes: number, own: Measures, peer: Measures | null): Figure[] {
  const size = nodes === 1 ? "one node" : `${nodes} nodes`;
  const lines = [
    faster(`puts, 64 clients, ${size}`, own.put64, peer?.put64, 3),
    faster(`puts, 256 clients, ${size}`, own.put256, peer?.put256, 3),
    faster(`linearizable gets, 64 clients, ${size}`, own.get64, peer?.get64, nodes === 1 ? undefined : 2),
    faster(`local gets, 64 clients, ${size}`, own.local64, peer?.local64, nodes === 1 ? undefined : 5),
  ];
  const { rest64, watch1000 } = own;
  if (rest64 !== undefined) lines.push(faster(`puts over REST, 64 clients, ${size}`, rest64, peer?.rest64, 1));
  if (watch1000 !== null) {
    lines.push(
      sooner("put to watcher, p50, 1,000 watchers", watch1000.p50, peer?.watch1000?.p50, 1),
      sooner("put to watcher, p99, 1,000 watchers", watch1000.p99, peer?.watch1000?.p99, 1),
    );
  }
  return lines;
}

/** @param times minimum factor compared with etcd */
function faster(name: string, own: number, peer: number | undefined, times?: number): Figure {
  const note =
    peer === undefined ? "etcd is not installed" : `etcd ${Math.round(peer).toLocaleString("en-US")}/s; ${(own / peer).toFixed(1)} ×`;
  const target = peer === undefined || times === undefined ? {} : { target: { at: "least" as const, value: peer * times } };
  return { name, value: own, unit: "/s", note, ...target };
}

/** @param part maximum fraction of etcd's time */
function sooner(name: string, own: number, peer: number | undefined, part?: number): Figure {
  const note = peer === undefined ? "etcd is not installed" : `etcd ${peer.toFixed(2)} ms; ${(own / peer).toFixed(2)} ×`;
  const target = peer === undefined || part === undefined ? {} : { target: { at: "most" as const, value: peer * part } };
  return { name, value: own, unit: "ms", note, ...target };
}
