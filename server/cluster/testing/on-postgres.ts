import { hash } from "node:crypto";
import { inject, onTestFinished } from "vitest";
import { queryOnce } from "../../../scripts/cluster/postgres.ts";
import type { ClusterConfig } from "../../core/config/cluster.ts";
import { readConfig } from "../../core/config/environment.ts";
import { createLogger } from "../../core/observability/logger.ts";
import { EMPTY_TOTALS } from "../../core/storage/projections/session-totals.ts";
import type { Storage } from "../../core/storage/storage.ts";
import type { FaultListener } from "../../core/storage/thread-client.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import type { Cluster } from "../cluster.ts";
import { SessionTally } from "../logs/session-tally.ts";
import { openCluster } from "../open-cluster.ts";
import { SharedStorage } from "../shared-storage.ts";
import { createDatabase, ownerUrl } from "./create-database.ts";

/* Runs tests that were written for a single gateway on PostgreSQL. Each data folder stands for a cluster. */

/** Returns the settings of the cluster that stands for a data folder. @param isKept whether its database outlives the test */
export async function clusterOf(dataDir: string, isKept = false): Promise<ClusterConfig> {
  const serverUrl = inject("postgresUrl");
  const name = `folder_${hash("sha1", dataDir)}`;
  const drop = async () => void (await queryOnce(serverUrl, `DROP DATABASE ${name} (FORCE)`));
  if ((await createDatabase(serverUrl, name)) && !isKept) onTestFinished(drop);
  const env = {
    DATABASE_URL: ownerUrl(serverUrl, name),
    FILES_DIR: `${dataDir}-files`,
    PEER_KEY: "test-key-".repeat(4),
    TAKEOVER_TIME: "600000",
  };
  // Tests look for workspaces and uploads in the data folder.
  return { ...(readConfig({ ...env, DATA_DIR: dataDir }).cluster as ClusterConfig), filesDir: dataDir };
}

/** Joins the cluster that stands for a data folder, without the services of a gateway. */
export async function openClusterOf(dataDir: string, onFault: FaultListener): Promise<Cluster> {
  return openCluster({ config: await clusterOf(dataDir), dataDir, version: "0.0.0-test", logger: createLogger("silent"), onFault });
}

/** Lets storage accept the events of a new session, as its owner does. */
export async function openLog(storage: Storage, tenantId: string, { id: sessionId, agentType, epoch }: SessionRecord): Promise<void> {
  if (!(storage instanceof SharedStorage)) return;
  await storage.logs.open(sessionId, tenantId, { epoch, isNew: true });
  storage.logs.tally(sessionId, new SessionTally({ sessionId, agentType, copiedSeq: 0, queuedTurnIds: [], totals: EMPTY_TOTALS }));
}
