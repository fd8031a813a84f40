import { join } from "node:path";
import { Cluster } from "../../../concordance/testing/cluster.ts";
import { onPath } from "../../test/find-programs.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, percentile } from "../result.ts";
import { EtcdCluster } from "./etcd-cluster.ts";

/** A running cluster. */
export interface Competitor {
  readonly store: "concordance" | "etcd";
  /** `host:port` of each node. */
  readonly addresses: readonly string[];
  readonly pids: readonly number[];
}

/** Runs a function with a cluster of Concordance, and with one of etcd if it is installed. */
export function sideBySide<Result>(nodes: number, run: (competitors: readonly Competitor[]) => Promise<Result>): Promise<Result> {
  return inTemporaryFolder(async (folder) => {
    const binary = onPath("etcd");
    const own = await Cluster.start({ folder: join(folder, "concordance"), nodes });
    const etcd = binary === null ? null : await EtcdCluster.start(binary, nodes, join(folder, "etcd"));
    const competitors: Competitor[] = [{ store: "concordance", addresses: own.addresses, pids: own.nodes.map(({ pid }) => pid) }];
    if (etcd !== null) {
      competitors.push({ store: "etcd", addresses: etcd.addresses.map((url) => new URL(url).host), pids: etcd.pids });
    }
    try {
      return await run(competitors);
    } finally {
      await Promise.all([own.end(), etcd?.end()]);
    }
  });
}

/** Figures of each competitor, by name. */
export type Samples = ReadonlyMap<Competitor, ReadonlyMap<string, readonly number[]>>;

/**
 * Measures the competitors in turn, several times, because the speed of the machine changes within seconds.
 *
 * @param measure returns figures by name
 */
export async function inTurn(
  competitors: readonly Competitor[],
  rounds: number,
  measure: (competitor: Competitor) => Promise<Readonly<Record<string, number>>>,
): Promise<Samples> {
  const samples = new Map(competitors.map((competitor) => [competitor, new Map<string, number[]>()]));
  for (let round = 0; round < rounds; round += 1) {
    for (const competitor of competitors) {
      const known = samples.get(competitor);
      for (const [name, value] of Object.entries(await measure(competitor))) known?.set(name, [...(known.get(name) ?? []), value]);
    }
  }
  return samples;
}

/** Describes how a figure is compared with that of etcd. */
export interface Comparison {
  readonly name: string;
  readonly unit: string;
  /** Name of the samples. */
  readonly of: string;
  /** Target as a factor of etcd's figure. */
  readonly target?: { readonly at: "least" | "most"; readonly times: number };
}

/** Compares the medians of the rounds. */
export function compared(samples: Samples, { name, unit, of, target }: Comparison): Figure {
  const medianOf = (store: Competitor["store"]) => {
    const [, own] = [...samples].find(([competitor]) => competitor.store === store) ?? [];
    return own === undefined ? null : percentile([...(own.get(of) ?? [])], 0.5);
  };
  const [own, etcd] = [medianOf("concordance"), medianOf("etcd")];
  if (own === null || etcd === null) return { name, value: own, unit, note: "etcd is not installed" };
  const note = `etcd ${written(etcd)} ${unit}; ${(own / etcd).toFixed(2)} ×`;
  return { name, value: own, unit, note, ...(target === undefined ? {} : { target: { at: target.at, value: etcd * target.times } }) };
}

function written(value: number): string {
  return value >= 100 ? Math.round(value).toLocaleString("en-US") : value.toFixed(2);
}
