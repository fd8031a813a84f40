import { randomUUID } from "node:crypto";
import { mkdtemp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { ClusterConfig } from "../../core/config/cluster.ts";
import { createLogger } from "../../core/observability/logger.ts";
import { BY_HOST, platformEvent } from "../../core/platform/platform-entry.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { ownVersion } from "../../core/util/own-version.ts";
import { holdRestored, OPEN_LANDINGS, type OpenLanding } from "../../repositories/landings/restored-landings.ts";
import { setEpochs } from "../../sessions/session-store.ts";
import type { Cluster } from "../cluster.ts";
import type { Query } from "../database/database.ts";
import { DECLARE_GONE } from "../membership/membership.ts";
import { openCluster } from "../open-cluster.ts";
import { withDatabase } from "./with-database.ts";

/** Time in which a running gateway sends several heartbeats, in ms. */
const WATCH_MS = 2000;

/** Invalidate the cursors of rooms and of configuration. Revisions skip those that clients may have seen after the backup. */
const RENEWALS: readonly string[] = [
  "UPDATE room_logs SET epoch = gen_random_uuid()",
  "UPDATE config_state SET id = gen_random_uuid(), revision = revision + 1000000, compacted_to = revision + 1000000",
];

/**
 * Prepares a database that was restored from a backup: its logs are shorter than clients know them, so all get a new epoch. Its open
 * landings are held. It can be repeated. Returns the number of sessions.
 *
 * @throws StorageError if a gateway is running, or the database or the shared folder cannot be used
 */
export async function prepareRestored(config: ClusterConfig): Promise<number> {
  await withDatabase(config, endGateways);
  const dataDir = await mkdtemp(join(tmpdir(), "diminuendo-restored-"));
  try {
    const logger = createLogger("silent");
    const cluster = await openCluster({ config, dataDir, version: ownVersion(), logger, onFault: () => undefined });
    try {
      return await renew(cluster);
    } finally {
      await cluster.leave();
      await cluster.storage.close();
      await withDatabase(config, (query) => query("DELETE FROM gateways WHERE id = $1 AND gone", [cluster.id]));
    }
  } finally {
    await removeTree(dataDir);
  }
}

/** Declares the gateways gone that were running at the time of the backup. */
async function endGateways(query: Query): Promise<void> {
  const heartbeats = () => query<{ gateway: string; count: number }>("SELECT gateway, count FROM beats ORDER BY gateway");
  const before = await heartbeats();
  if (before.length === 0) return;
  await delay(WATCH_MS);
  if (JSON.stringify(await heartbeats()) !== JSON.stringify(before)) {
    throw new StorageError("failed", "A gateway is running on this database. Stop all gateways first.");
  }
  for (const { gateway } of before) await query(DECLARE_GONE, [gateway, null, null]);
}

async function renew({ storage, database }: Cluster): Promise<number> {
  const renewal = setEpochs(randomUUID());
  let sessions = 0;
  for (const tenantId of await storage.registries()) {
    const registry = { kind: "registry", tenantId } as const;
    const open = await storage.query<OpenLanding>(registry, OPEN_LANDINGS, []);
    const [count = 0] = await storage.transact(registry, [renewal, ...holdRestored(open, Date.now())]);
    sessions += count;
  }
  for (const sql of RENEWALS) await database.query(sql);
  const entry = platformEvent(BY_HOST, { type: "cluster.restored", subject: "cluster", data: {} }, Date.now());
  await storage.transact({ kind: "platform" }, [entry]);
  return sessions;
}
