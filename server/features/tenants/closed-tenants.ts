import { existsSync } from "node:fs";
import type { TenantState } from "../../../generated/gateway/types.ts";
import { GatewayDatabase } from "../../core/platform/gateway-database.ts";
import type { TenantGate } from "../../core/platform/tenant-gate.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { READ_STATES } from "./tenant-store.ts";

/** Reports to the gate and the storage which tenants cannot be used. Call it before anything opens a tenant. */
export async function loadClosedTenants(storage: Storage, gate: TenantGate): Promise<void> {
  if (!storage.layout.hasCopies && !existsSync(storage.layout.platform)) return;
  for (const { id, state } of await new GatewayDatabase(storage).query<{ id: string; state: TenantState }>(READ_STATES, [])) {
    if (state === "active") continue;
    gate.set(id, state);
    if (state === "purged" || (state === "purging" && !storage.hasRegistry(id))) storage.seal(id);
  }
}
