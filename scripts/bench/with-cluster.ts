import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { EventLog } from "../../packages/event-log/event-log.ts";
import type { Cluster } from "../../server/cluster/cluster.ts";
import { openCluster } from "../../server/cluster/open-cluster.ts";
import { type ClusterConfig, readCluster } from "../../server/core/config/cluster.ts";
import { createLogger } from "../../server/core/observability/logger.ts";
import { SessionLog } from "../../server/sessions/log/session-log.ts";
import { newRecord } from "../../server/sessions/session-record.ts";
import { insertSession } from "../../server/sessions/session-store.ts";
import { Postgres } from "../cluster/postgres.ts";
import { inTemporaryFolder } from "./processes.ts";

/** A database and a shared folder. */
export interface Stage {
  readonly folder: string;
  /** Variables for a gateway. */
  readonly env: Record<string, string>;
}

/** Runs a measurement with a new PostgreSQL on this machine, whose commits wait for the disk. */
export function withPostgres<T>(measure: (stage: Stage) => Promise<T>): Promise<T> {
  return inTemporaryFolder(async (folder) => {
    const postgres = await Postgres.start();
    try {
      return await measure({ folder, env: { DATABASE_URL: postgres.url(), FILES_DIR: join(folder, "files") } });
    } finally {
      await postgres.stop();
    }
  });
}

/** Joins the cluster with the storage of a gateway, but without its services. */
export async function withStorage<T>({ folder, env }: Stage, measure: (cluster: Cluster) => Promise<T>): Promise<T> {
  const config = readCluster(env, { devMode: true, host: "127.0.0.1" }, []) as ClusterConfig;
  const onFault = ({ error }: { error: { message: string } }) => fail(error.message);
  const cluster = await openCluster({
    config,
    dataDir: join(folder, randomUUID()),
    version: "bench",
    logger: createLogger("error"),
    onFault,
  });
  cluster.onFenced(fail);
  const result = await measure(cluster);
  await cluster.leave();
  await cluster.storage.close();
  return result;
}

/** Creates sessions that are running a turn, and returns their logs. */
export function runningSessions({ storage, sessions }: Cluster, count: number): Promise<SessionLog[]> {
  const events = new EventLog({ target: storage, publish: () => undefined, onStall: (_stalled, reason) => fail(reason), now: Date.now });
  const session = { agentType: "echo", name: "Bench", projectId: null, metadata: {}, createdBy: "bench", cwd: null };
  const create = async () => {
    const record = newRecord(randomUUID(), session, 0);
    await sessions.create("bench", record.id, () => storage.transact({ kind: "registry", tenantId: "bench" }, [insertSession(record)]));
    const log = new SessionLog(events, "bench", record.id, 0);
    await log.whenCommitted(log.append({ type: "session_state", status: "running", previous: "ready" }).seq);
    return log;
  };
  return Promise.all(Array.from({ length: count }, create));
}

/** Commits one event of about 300 bytes to each log. */
export async function appendTick(logs: readonly SessionLog[]): Promise<void> {
  const turnId = randomUUID();
  for (const log of logs) {
    // Random, because PostgreSQL compresses sections.
    const data = `${randomUUID()} ${randomUUID()} ${randomUUID()}`;
    log.append({ type: "terminal.stream", turnId, terminalId: "t", stream: "stdout", data });
  }
  await Promise.all(logs.map((log) => log.whenCommitted(log.lastSeq)));
}

function fail(reason: string): never {
  throw new Error(reason);
}
