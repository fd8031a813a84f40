import { existsSync } from "node:fs";
import { GatewayDatabase } from "../../core/platform/gateway-database.ts";
import type { ClosedState, TenantGate } from "../../core/platform/tenant-gate.ts";
import type { Storage } from "../../core/storage/storage.ts";

/** Tells the gate and the storage which tenants cannot be used. Call it before anything opens a tenant. */
export async function loadClosedTenants(storage: Storage, gate: TenantGate): Promise<void> {
  if (!existsSync(storage.layout.platform)) return;
  const sql = "SELECT id, state FROM tenants WHERE state <> 'active'";
  for (const { id, state } of await new GatewayDatabase(storage).query<{ id: string; state: ClosedState }>(sql, [])) {
    gate.set(id, state);
    if (state === "purged" || (state === "purging" && !storage.hasRegistry(id))) storage.seal(id);
  }
}
