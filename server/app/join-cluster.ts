import type { Cluster } from "../cluster/cluster.ts";
import type { CoreOptions } from "./core.ts";
import { createObserver } from "./observer.ts";

/** Joins the cluster of `DATABASE_URL`. Returns null without it, and loads none of its code. */
export async function joinCluster(
  options: Pick<CoreOptions, "config" | "version" | "log" | "metrics" | "tracing">,
): Promise<Cluster | null> {
  const { config, version, log } = options;
  if (config.cluster === null) return null;
  const { openCluster } = await import("../cluster/open-cluster.ts");
  return openCluster({ config: config.cluster, dataDir: config.dataDir, version, log, onFault: createObserver(options).fault });
}
