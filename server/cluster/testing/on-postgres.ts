import { hash } from "node:crypto";
import pg from "pg";
import { inject, onTestFinished } from "vitest";
import { queryOnce } from "../../../scripts/cluster/postgres.ts";
import type { ClusterConfig } from "../../core/config/cluster.ts";
import { readConfig } from "../../core/config/environment.ts";
import { createLogger } from "../../core/observability/logger.ts";
import { EMPTY_TOTALS } from "../../core/storage/session-totals.ts";
import type { Storage } from "../../core/storage/storage.ts";
import type { FaultListener } from "../../core/storage/thread-client.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import type { Cluster } from "../cluster.ts";
import { Database } from "../database/database.ts";
import { migrate } from "../database/schema.ts";
import { SessionTally } from "../logs/session-tally.ts";
import { openCluster } from "../open-cluster.ts";
import { SharedStorage } from "../shared-storage.ts";

/* Runs tests that were written for a single gateway on PostgreSQL. Each data folder stands for a cluster. */

/** The name of a database with empty tables, and of an ordinary role, to which row security applies. */
const TEMPLATE = "migrated";

function urlOf(database: string): string {
  return Object.assign(new URL(database, inject("postgresUrl")), { username: TEMPLATE }).href;
}

/** Creates a database with empty tables. Returns false if it exists. */
async function create(name: string): Promise<boolean> {
  const server = new pg.Client(inject("postgresUrl"));
  await server.connect();
  try {
    const exists = async (database: string) =>
      (await server.query("SELECT FROM pg_database WHERE datname = $1", [database])).rowCount === 1;
    await server.query("SELECT pg_advisory_lock(hashtext($1))", [TEMPLATE]);
    if (await exists(name)) return false;
    if (!(await exists(TEMPLATE))) {
      await server.query(`CREATE ROLE ${TEMPLATE} LOGIN`);
      await server.query(`CREATE DATABASE ${TEMPLATE} OWNER ${TEMPLATE}`);
      const database = new Database({ url: urlOf(TEMPLATE), name: TEMPLATE, connections: 1, onAway: () => undefined });
      await migrate(database).finally(() => database.close());
    }
    await server.query(`CREATE DATABASE ${name} TEMPLATE ${TEMPLATE} OWNER ${TEMPLATE} STRATEGY FILE_COPY`);
    return true;
  } finally {
    await server.end();
  }
}

/** Returns the settings of the cluster that stands for a data folder. @param isKept whether its database outlives the test */
export async function clusterOf(dataDir: string, isKept = false): Promise<ClusterConfig> {
  const name = `folder_${hash("sha1", dataDir)}`;
  const drop = async () => void (await queryOnce(inject("postgresUrl"), `DROP DATABASE ${name} (FORCE)`));
  if ((await create(name)) && !isKept) onTestFinished(drop);
  const env = { DATABASE_URL: urlOf(name), FILES_DIR: `${dataDir}-files`, PEER_KEY: "test-key-".repeat(4), TAKEOVER_TIME: "600000" };
  // Tests look for workspaces and uploads in the data folder.
  return { ...(readConfig({ ...env, DATA_DIR: dataDir }).cluster as ClusterConfig), filesDir: dataDir };
}

/** Joins the cluster that stands for a data folder, without the services of a gateway. */
export async function openClusterOf(dataDir: string, onFault: FaultListener): Promise<Cluster> {
  return openCluster({ config: await clusterOf(dataDir), dataDir, version: "0.0.0-test", log: createLogger("silent"), onFault });
}

/** Lets storage accept the events of a new session, as its owner does. */
export async function openLog(storage: Storage, tenantId: string, { id: sessionId, agentType, epoch }: SessionRecord): Promise<void> {
  if (!(storage instanceof SharedStorage)) return;
  await storage.logs.open(sessionId, tenantId, { epoch, isNew: true });
  storage.logs.tally(sessionId, new SessionTally({ sessionId, agentType, copiedSeq: 0, queuedTurnIds: [], totals: EMPTY_TOTALS }));
}
