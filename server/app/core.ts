import { LIMITS } from "../../generated/gateway/limits.ts";
import type { RoomsFile } from "../../generated/gateway/types.ts";
import { makePrivateFolder } from "../../packages/event-log/folder-access.ts";
import type { AgentCatalogue } from "../agents/catalogue.ts";
import type { Podium } from "../agents/podium/podium.ts";
import type { SandboxSupport } from "../agents/sandbox/policy/sandbox-support.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { ModuleContext } from "../core/modules/module.ts";
import type { Logger } from "../core/observability/logger.ts";
import { GatewayDatabase } from "../core/platform/platform-database.ts";
import { TenantGate } from "../core/platform/tenant-gate.ts";
import { onlyWorker } from "../core/request/on-worker.ts";
import { EncryptionKeys } from "../core/security/encryption-keys.ts";
import { SealedSecrets } from "../core/security/sealed-secrets.ts";
import { Storage } from "../core/storage/storage.ts";
import type { FaultListener, StartThread } from "../core/storage/thread-client.ts";
import { ALONE } from "../core/util/gateways.ts";
import { MIGRATIONS } from "../features/migrations.ts";
import { loadClosedTenants } from "../features/tenants/closed-tenants.ts";
import type { BuiltinIdentity } from "../identity/builtin/builtin-identity.ts";
import type { TokenVerifier } from "../identity/people/auth/authenticator.ts";
import { slotsOf } from "../sessions/agent/limit/agent-limit.ts";

/** Settings and tools that are supplied by the process, or by a test. */
export interface CoreOptions extends Pick<ModuleContext, "config" | "version" | "tracing" | "metrics" | "logger" | "now"> {
  catalogue: AgentCatalogue;
  /** Content of `ROOMS_FILE`; none by default. */
  predefinedRooms?: RoomsFile;
  /** Null if no agents run on Podium. */
  podium?: Podium | null;
  /** Result of the test of sandboxes, if that has begun. */
  sandboxSupport?: Promise<SandboxSupport>;
  /** Null for a gateway that is alone. */
  cluster?: Cluster | null;
  verifier: TokenVerifier;
  /** The gateway's own identity provider; null if people sign in elsewhere. */
  identity?: BuiltinIdentity | null;
  /** Starts the storage threads. Default: as new worker threads. */
  startThread?: StartThread | undefined;
}

/** Dependencies that every part of the gateway is built from. */
export interface Core extends CoreOptions, Omit<ModuleContext, "modules"> {
  cluster: Cluster | null;
}

/**
 * Opens the data folder.
 *
 * @throws StorageError when the data folder cannot be used
 */
export async function openCore(options: CoreOptions): Promise<Core> {
  const { cluster = null, config, logger } = options;
  const storage = cluster?.storage ?? (await openStorage(options));
  if (cluster !== null && options.podium) {
    const hasSession = (await import("../cluster/sessions/session-exists.ts")).sessionExists(cluster);
    options.podium.records.share(storage.files.keys, { folder: storage.layout.podiumInstances, hasSession });
  }
  const gate = new TenantGate();
  await loadClosedTenants(storage, gate, logger).catch(async (error: unknown) => {
    if (cluster === null) await storage.close();
    throw error;
  });
  const encryptionKeys = new EncryptionKeys(config.encryptionKeys, storage.layout.encryptionKeys, storage.files.keys);
  return {
    ...options,
    storage,
    platform: new GatewayDatabase(storage),
    gate,
    cluster,
    gateways: cluster ?? { ...ALONE, workerFor: onlyWorker(config.workerLabels) },
    encryptionKeys,
    secrets: new SealedSecrets(encryptionKeys),
    onFault: faultLogger(logger),
    unlessFenced: (committing) => (cluster ? Promise.race([committing, cluster.fence.closed]) : committing),
  };
}

async function openStorage({ config, logger, startThread }: CoreOptions): Promise<Storage> {
  if (!makePrivateFolder(config.dataDir)) logger.warn({ folder: config.dataDir }, "other users can read the data folder");
  const { storage, unreadableBytes } = await Storage.open({
    root: config.dataDir,
    migrations: MIGRATIONS,
    openDatabases: LIMITS.openDatabases,
    sync: config.dataSync,
    onFault: faultLogger(logger),
    startThread,
  });
  // Either a commit that was never acknowledged, or damage.
  if (unreadableBytes > 0) logger.warn({ unreadableBytes }, "skipped unreadable bytes at the end of the write-ahead log");
  return storage;
}

/** Joins the cluster of `DATABASE_URL`. Returns null without it, and loads none of its code. */
export async function joinCluster({
  config,
  version,
  logger,
  startThread,
}: Pick<CoreOptions, "config" | "version" | "logger" | "startThread">): Promise<Cluster | null> {
  if (config.cluster === null) return null;
  const { openCluster } = await import("../cluster/open-cluster.ts");
  return openCluster({
    config: config.cluster,
    keys: config,
    slots: config.role === "front" ? 0 : slotsOf(config),
    hasAccounts: config.builtinIdentity !== null,
    dataDir: config.dataDir,
    version,
    logger,
    onFault: faultLogger(logger),
    startThread,
  });
}

function faultLogger(logger: Logger): FaultListener {
  return ({ sessionId, tenantId, error }) => {
    if (error.failure === "lost") logger.warn({ sessionId, tenantId, reason: error.message }, "a database is missing or outdated");
    else logger.error({ sessionId, tenantId, failure: error.failure, reason: error.message }, "storage operation failed");
  };
}
