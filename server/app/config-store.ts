import type { Cluster } from "../cluster/cluster.ts";
import { ConfigurationRecorder } from "../features/audit/configuration-recorder.ts";
import { ConfigStore } from "../features/settings/config-store.ts";
import type { Core } from "./core.ts";

/** Creates the access to the configuration store: Concordance at `CONCORDANCE_URL`, the database of the cluster, or the embedded one. */
export function createConfigStore({ config, cluster, gateways, storage, observer: { warn }, now, log }: Core): ConfigStore {
  const storeIn = async ({ database }: Cluster) => {
    const { databaseStore } = await import("../cluster/configuration/database-store.ts");
    return databaseStore({ database, gateways, log });
  };
  const clusterStore = cluster && (() => storeIn(cluster));
  return new ConfigStore({ config, gateways, clusterStore, now, log, recorder: new ConfigurationRecorder({ storage, warn }) });
}
