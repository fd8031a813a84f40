import { randomUUID } from "node:crypto";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { LIMITS } from "../../generated/gateway/limits.ts";
import { makePrivateFolder } from "../../packages/event-log/folder-access.ts";
import { StorageError, toStorageError } from "../../packages/event-log/storage-error.ts";
import type { ClusterConfig } from "../core/config/cluster.ts";
import type { ModuleContext } from "../core/modules/module.ts";
import type { TenantGate } from "../core/platform/tenant-gate.ts";
import { lockFolder } from "../core/storage/data-folder/folder-lock.ts";
import { Layout } from "../core/storage/data-folder/layout.ts";
import { removeTree } from "../core/storage/data-folder/remove-tree.ts";
import { folderStore } from "../core/storage/file-store/file-store.ts";
import { isDamage } from "../core/storage/sqlite/copy-watch.ts";
import { startStorage } from "../core/storage/start-storage.ts";
import type { StartThread } from "../core/storage/thread-client.ts";
import { MIGRATIONS } from "../features/migrations.ts";
import type { SessionDirectory } from "../sessions/directory/session-directory.ts";
import { DatabaseKeyFiles } from "./bucket/key-files/database-key-files.ts";
import { KeyRows } from "./bucket/key-files/key-rows.ts";
import { removeLeftSignIns } from "./bucket/key-files/left-sign-ins.ts";
import { Cluster } from "./cluster.ts";
import { prepareDatabase } from "./database/checks/check-database.ts";
import { CONNECTIONS, Database } from "./database/database.ts";
import { explainFailure, isMistake } from "./database/explain-failure.ts";
import { migrate, pendingMigrations } from "./database/schema.ts";
import { watchDisk } from "./disk/watch-disk.ts";
import { Fence } from "./fence.ts";
import { checkFileStore, checkMarkAtFirstUse, isUsed } from "./files-folder.ts";
import { askOthersWhileSilent } from "./membership/ask-others.ts";
import { connectionName, Membership } from "./membership/membership.ts";
import { convertSnapshots } from "./move/convert-snapshots.ts";
import { checkKeys, type KeySettings } from "./operators/check-keys.ts";
import { PeerServer } from "./peers/peer-server.ts";
import { moveSessions } from "./sessions/session-moves.ts";
import { SharedStorage } from "./shared-storage.ts";
import { readFormerId, succeedFormer } from "./succession.ts";

export interface OpenClusterOptions extends Pick<ModuleContext, "logger" | "onFault"> {
  readonly config: ClusterConfig;
  /** Whether the database also has to hold accounts; false by default. */
  readonly hasAccounts?: boolean;
  /** Absent for a command that reads no secrets. */
  readonly keys?: KeySettings;
  /** Number of agents that it runs at a time; none by default. */
  readonly slots?: number;
  readonly dataDir: string;
  readonly version: string;
  /** Starts the storage threads. Default: as new worker threads. */
  readonly startThread?: StartThread | undefined;
}

type StoreOptions = Pick<OpenClusterOptions, "config" | "hasAccounts" | "keys" | "dataDir" | "logger">;

/** Time for which a gateway that starts waits for PostgreSQL, in ms. */
const START_MS = 30_000;

/**
 * Joins the cluster.
 *
 * @throws StorageError if a folder cannot be used, if a key is missing, or if PostgreSQL does not respond or rejects the gateway
 */
export async function openCluster(options: OpenClusterOptions): Promise<Cluster> {
  const { config, slots = 0, keys, dataDir, version, logger, onFault, startThread } = options;
  const id = randomUUID();
  const { databaseUrl, takeoverMs, filesDir } = config;
  /** Undoes the steps so far, last first. */
  const undo: (() => unknown)[] = [];
  const fence = new Fence();
  /** Work that fails because the fence has closed does not know why. */
  let fenced: StorageError | undefined;
  fence.onClose((reason, cause) => {
    fenced = Object.assign(new StorageError("failed", `The gateway cannot join its cluster: ${reason}`), { cause });
  });
  /** Membership and storage start before the cluster that they call. */
  let cluster: Cluster | undefined;
  const neededPosition = () => cluster?.changes.neededPosition ?? 0;
  const notifyPeers = () => cluster?.notifyPeers();
  try {
    if (!makePrivateFolder(dataDir)) options.logger.warn({ folder: dataDir }, "other users can read the data folder");
    const unlock = lockFolder(dataDir);
    undo.push(unlock);
    const { database, bucket, closeBucket } = await openStores(id, options, undo);
    const peerServer = await PeerServer.open(config);
    undo.push(() => peerServer.close());
    const membership = new Membership({
      self: { id, address: peerServer.address, role: config.role, labels: config.workerLabels, slots },
      load: () => cluster?.placement.load ?? null,
      version,
      databaseUrl,
      takeoverMs,
      fence,
      neededPosition,
      logger,
    });
    undo.push(() => membership.leave());
    // From now on, no change that this gateway needs is removed.
    await membership.join((await readFormerId(dataDir)) ?? id);
    const inheritance = await succeedFormer({ id, config, dataDir, query: database.query, membership });
    fence.onClose(() => void inheritance.hosts.end());
    undo.push(() => inheritance.hosts.end());

    const layout = new Layout({ root: join(dataDir, "copies"), shared: { root: filesDir, gatewayId: id, isCopy: bucket !== null } });
    await emptyFolder(layout.root);
    // Older versions kept their search indexes there.
    await removeTree(join(dataDir, "search"));
    const { parts } = await startStorage({
      root: layout.folders,
      migrations: MIGRATIONS,
      openDatabases: LIMITS.openDatabases,
      onFault,
      onThreadError(error) {
        // The next start builds all copies again.
        if (isDamage(error)) fence.close("a local copy is missing or damaged", new StorageError(error.failure, error.message));
      },
      startThread,
    });
    const rows = new KeyRows(database.query, keys ?? { encryptionKeys: [], lostEncryptionKeys: [] });
    const keyFiles = new DatabaseKeyFiles({ layout, rows, runsAgents: config.role !== "front", logger });
    const files =
      bucket === null
        ? folderStore(layout)
        : (await import("./bucket/bucket-store.ts")).bucketStore({ id, layout, database, bucket, keys: keyFiles, logger });
    const storage = new SharedStorage(parts, { id, database, fence, files, notifyPeers, logger });
    undo.push(() => storage.close());
    undo.push(() => storage.changes.close());
    await storage.changes.start();
    await storage.tables.load();
    if (fenced !== undefined) throw fenced;
    cluster = new Cluster({ id, config, database, fence, membership, peerServer, storage, closeBucket, inheritance, unlock, logger });
    if (bucket !== null && keys !== undefined) {
      await keyFiles.join(cluster);
      await removeLeftSignIns(layout, inheritance.claims, logger);
    }
    return cluster;
  } catch (error) {
    const cause = fenced ?? error;
    for (const step of undo.reverse()) {
      try {
        await step();
      } catch (error) {
        logger.warn({ error }, "undoing a step of the start failed");
      }
    }
    throw cause;
  }
}

/** Migrates the database as a starting gateway would, without joining the cluster. @throws StorageError */
export async function migrateCluster(options: StoreOptions): Promise<void> {
  const undo: (() => unknown)[] = [];
  await openStores(randomUUID(), options, undo).finally(() => Promise.all(undo.map((step) => step())));
}

/** Connects to the database and the bucket, checks them, and migrates. @param undo gets the functions that close them */
async function openStores(id: string, { config, hasAccounts = false, keys, dataDir, logger }: StoreOptions, undo: (() => unknown)[]) {
  const { databaseUrl, listenUrl, filesDir, filesBucket } = config;
  const onUnreachable = (error: unknown) =>
    error === null ? logger.info("PostgreSQL answers again") : logger.error({ error }, "PostgreSQL is away");
  const database = new Database({
    url: databaseUrl,
    listenUrl,
    name: connectionName(id),
    connections: CONNECTIONS.statements,
    onUnreachable,
  });
  undo.push(() => database.close());
  const prepare = () => prepareDatabase(database, { ...config, hasAccounts }).catch((error: Error) => withMistake(error, databaseUrl));
  for (const { message, remedy } of await database.persist(prepare, START_MS))
    logger.warn({ problem: message, remedy }, "database check warns");
  const openBucket = async () =>
    filesBucket && new (await import("../files/uploads/objects/s3-store.ts")).S3Store({ bucket: filesBucket, logger });
  const [bucket, probe] = [await openBucket(), await openBucket()];
  const closeBucket = () => {
    bucket?.close();
    probe?.close();
  };
  undo.push(closeBucket);
  const checkMark = probe === null ? undefined : checkMarkAtFirstUse(probe, logger);
  const checkSettings = async () => {
    await checkFileStore(database.query, filesDir, bucket, checkMark);
    if (keys !== undefined) await checkKeys(database, config, keys);
  };
  const pending = await pendingMigrations(database.query);
  // A gateway that cannot join must not migrate, because those of the previous version may not start afterwards.
  if (pending > 0 && (await isUsed(database.query))) await checkSettings();
  const migration = {
    conversion: convertSnapshots(join(dataDir, "copies"), logger),
    onWaiting: () => logger.info("waiting for another gateway to migrate the database"),
    logger,
  };
  await database.persist(() => migrate(database, migration).catch((error: Error) => withMistake(error, databaseUrl)), START_MS);
  if (pending > 1) logger.warn("migrated the database; gateways of the previous version cannot start again");
  await checkSettings();
  return { database, bucket, closeBucket };
}

async function emptyFolder(path: string): Promise<void> {
  try {
    await removeTree(path);
    await mkdir(path, { recursive: true });
  } catch (error) {
    throw toStorageError(error);
  }
}

/** Ends the wait for the first connection if the settings are wrong. Once a gateway has connected, it waits for these errors, too. */
function withMistake(error: Error, databaseUrl: string): never {
  throw isMistake(error) ? new StorageError("failed", explainFailure(error, databaseUrl)) : error;
}

/** Starts the work of a gateway in its cluster. Call it when the gateway serves. */
export function startCluster(cluster: Cluster, directory: SessionDirectory, gate: TenantGate): Promise<void> {
  moveSessions(cluster, directory, gate);
  askOthersWhileSilent(cluster);
  watchDisk(cluster);
  return cluster.start();
}
