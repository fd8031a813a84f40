import { randomUUID } from "node:crypto";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { LIMITS } from "../../generated/gateway/limits.ts";
import { StorageError } from "../../log/storage-error.ts";
import type { ClusterConfig } from "../config/cluster.ts";
import type { Logger } from "../observability/logger.ts";
import { OWN_SCHEMA } from "../storage/database-pool.ts";
import { lockFolder } from "../storage/folder-lock.ts";
import { Layout } from "../storage/layout.ts";
import { removeTree } from "../storage/remove-tree.ts";
import { startStorage } from "../storage/start-storage.ts";
import type { FaultListener } from "../storage/thread-client.ts";
import { migrateCopies } from "./changes/migrate-copies.ts";
import { loadSnapshot } from "./changes/snapshots.ts";
import { Cluster } from "./cluster.ts";
import { Database } from "./database/database.ts";
import { migrate } from "./database/schema.ts";
import { Fence } from "./fence.ts";
import { checkFilesFolder } from "./files-folder.ts";
import { connectionName, Membership } from "./membership/membership.ts";
import { PeerServer } from "./peers/peer-server.ts";
import { SharedStorage } from "./shared-storage.ts";
import { succeedFormer } from "./succession.ts";

export interface OpenClusterOptions {
  readonly config: ClusterConfig;
  readonly dataDir: string;
  readonly version: string;
  readonly log: Logger;
  readonly onFault: FaultListener;
}

/** Maximum number of connections to PostgreSQL, beside those for beats and notifications. */
const CONNECTIONS = 8;
/** Time for which a gateway that starts waits for PostgreSQL, in ms. */
const START_MS = 30_000;
/** Messages of the driver about a missing password and about TLS. They are not worth waiting for. */
const MISTAKE = /^SASL: |does not support SSL|certificate/;

/**
 * Joins the cluster, and builds the local copies of its databases.
 *
 * @throws StorageError if a folder cannot be used, or PostgreSQL does not answer; an error of PostgreSQL if it rejects the gateway
 */
export async function openCluster({ config, dataDir, version, log, onFault }: OpenClusterOptions): Promise<Cluster> {
  const id = randomUUID();
  const { databaseUrl, takeoverMs, filesDir } = config;
  const onAway = (error: unknown) => (error === null ? log.info("PostgreSQL answers again") : log.error({ error }, "PostgreSQL is away"));
  /** Undoes the steps so far, last first. */
  const undo: (() => unknown)[] = [];
  try {
    const unlock = lockFolder(dataDir);
    undo.push(unlock);
    const database = new Database({ url: databaseUrl, name: connectionName(id), connections: CONNECTIONS, onAway });
    undo.push(() => database.close());
    await database.persist(() => migrate(database).catch(withMistake), START_MS);
    await checkFilesFolder(database.query, filesDir);
    const peerServer = await PeerServer.open(config);
    undo.push(() => peerServer.close());
    const fence = new Fence();
    const membership = new Membership({ self: { id, address: peerServer.address }, version, databaseUrl, takeoverMs, fence, log });
    undo.push(() => membership.leave());
    // From now on, no change that this gateway needs is removed.
    await membership.join();
    const inheritance = await succeedFormer({ id, config, dataDir, query: database.query, membership });
    fence.onClose(() => void inheritance.hosts.end());
    undo.push(() => inheritance.hosts.end());

    const layout = new Layout({ root: join(dataDir, "copies"), shared: { root: filesDir, gatewayId: id } });
    await removeTree(layout.root);
    await mkdir(layout.root, { recursive: true });
    const snapshot = await database.transaction((query) => loadSnapshot(query, layout), { mode: "ISOLATION LEVEL REPEATABLE READ" });
    const { parts } = await startStorage({ root: layout.folders, openDatabases: LIMITS.openDatabases, onFault });
    const storage = new SharedStorage(parts, { id, database, fence, log });
    undo.push(() => storage.close());
    undo.push(() => storage.changes.close());
    await storage.copies.restore(snapshot.state ?? storage.copies.state);
    await storage.changes.follow(snapshot.number);
    await migrateCopies(storage, OWN_SCHEMA);
    return new Cluster({ id, config, database, fence, membership, peerServer, storage, inheritance, unlock, log });
  } catch (error) {
    for (const step of undo.reverse()) await step();
    throw error;
  }
}

function withMistake(error: Error): never {
  throw MISTAKE.test(error.message)
    ? new StorageError("failed", `PostgreSQL cannot be used: ${error.message}. Check DATABASE_URL.`)
    : error;
}
