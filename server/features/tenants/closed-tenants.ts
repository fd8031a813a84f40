import { existsSync } from "node:fs";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayDatabase, type PlatformDatabase } from "../../core/platform/platform-database.ts";
import type { TenantGate } from "../../core/platform/tenant-gate.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { replaceFile } from "../../core/util/durable-files.ts";
import { readIfExists } from "../../core/util/files.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { newTenant, type StoredTenant, writeTenant } from "./tenant-store.ts";

/*
 * A single gateway keeps a copy of the closed tenants beside `platform.db`. So a damaged, missing or older database neither admits them, nor
 * locks out the other tenants.
 */

type ClosedTenant = Pick<StoredTenant, "id" | "state" | "stateChangedAt">;

const READ_CLOSED = `SELECT id, state, state_changed_at AS "stateChangedAt" FROM tenants WHERE state <> 'active' ORDER BY id`;
const writes = new SerialQueue();

/**
 * Reports to the gate and the storage which tenants cannot be used. Call it before anything opens a tenant.
 *
 * @throws StorageError if that is unknown
 */
export async function loadClosedTenants(storage: Storage, gate: TenantGate, logger: Logger): Promise<void> {
  const { layout } = storage;
  const copied = layout.hasCopies ? null : await readCopy(storage);
  const platform = new GatewayDatabase(storage);
  let closed: readonly ClosedTenant[] = [];
  try {
    for (const tenant of copied ?? []) await restoreState(platform, tenant, logger);
    if (layout.hasCopies || existsSync(layout.platform)) closed = await platform.query<ClosedTenant>(READ_CLOSED, []);
    await writeCopy(layout, async () => closed, logger);
  } catch (error) {
    if (layout.hasCopies || !(error instanceof StorageError)) throw error;
    if (copied === null) {
      const advice = "Restore it from a backup, or delete it and suspend these tenants again.";
      throw new StorageError(
        error.failure,
        `platform.db cannot be read, so it is unknown which tenants are suspended. ${advice} (${error.message})`,
      );
    }
    logger.error({ error }, "reading the states of tenants failed, their copy is used");
    closed = copied;
  }
  for (const { id, state } of closed) {
    gate.set(id, state);
    if (state === "purged" || (state === "purging" && !storage.hasRegistry(id))) storage.seal(id);
  }
}

/** Updates the copy after the state of a tenant has changed. Logs a failure. */
export function copyClosedTenants(layout: Layout, platform: PlatformDatabase, logger: Logger): Promise<void> {
  return writeCopy(layout, () => platform.query<ClosedTenant>(READ_CLOSED, []), logger);
}

async function writeCopy(layout: Layout, read: () => Promise<readonly ClosedTenant[]>, logger: Logger): Promise<void> {
  if (layout.hasCopies) return;
  const path = layout.closedTenants;
  const write = async () => {
    const text = JSON.stringify(await read());
    if (text !== (await readIfExists(path))) await replaceFile(path, text);
  };
  // A gateway also starts, and suspends a tenant, on a full disk.
  await writes.run(path, write).catch((error: unknown) => logger.warn({ error }, "copying the states of tenants failed"));
}

/** Returns null if the copy is missing or damaged. The copy never starts a purge, so a tenant that still has data counts as archived. */
async function readCopy(storage: Storage): Promise<ClosedTenant[] | null> {
  try {
    return (JSON.parse((await readIfExists(storage.layout.closedTenants)) ?? "") as ClosedTenant[]).map((tenant) =>
      tenant.state === "purging" || tenant.state === "purged"
        ? { ...tenant, state: storage.hasRegistry(tenant.id) ? "archived" : "purged" }
        : tenant,
    );
  } catch {
    return null;
  }
}

/** Stores a state that is newer than the one in the database. */
async function restoreState(platform: PlatformDatabase, { id, state, stateChangedAt }: ClosedTenant, logger: Logger): Promise<void> {
  const [row] = await platform.query<{ time: number }>("SELECT state_changed_at AS time FROM tenants WHERE id = ?", [id]);
  if (row !== undefined && row.time >= stateChangedAt) return;
  const sql = "UPDATE tenants SET state = ?, state_changed_at = ?, version = version + 1 WHERE id = ?";
  await platform.transact([row ? { sql, params: [state, stateChangedAt, id] } : writeTenant({ ...newTenant(id, stateChangedAt), state })]);
  logger.warn({ tenantId: id, reason: "platform.db lacks the state of the tenant." }, "a database is missing or outdated");
}
