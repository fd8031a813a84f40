import { requirePermission } from "../../core/request/authorize.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { found } from "../../core/request/resource.ts";
import type { StoredAutomation, StoredRun } from "./automation.ts";
import type { AutomationStore } from "./automation-store.ts";
import type { RunStore } from "./run-store.ts";

/** @throws GatewayError NOT_FOUND */
export async function findAutomation(automations: Pick<AutomationStore, "read">, tenantId: string, id: string): Promise<StoredAutomation> {
  return found(await automations.read(tenantId, id), "automation");
}

/** @throws GatewayError NOT_FOUND */
export async function findRun(runs: Pick<RunStore, "read">, tenantId: string, id: string): Promise<StoredRun> {
  return found(await runs.read(tenantId, id), "run");
}

/** Checks that a caller may do what automations do, because theirs act for them. @throws GatewayError FORBIDDEN */
export function requireActing(membership: Membership): void {
  const reason = "An automation acts for its creator. ";
  requirePermission(membership, "session:create", reason);
  requirePermission(membership, "session:write", reason);
}

/** Checks that a caller may decide what an automation does: nobody but its creator. @throws GatewayError FORBIDDEN */
export function requireOwn({ createdBy }: StoredAutomation, { userId }: Membership): void {
  if (createdBy === userId) return;
  throw new GatewayError("FORBIDDEN", "The automation belongs to another user, and acts for them. You can only pause or delete it.");
}

/** Checks that a caller may stop an automation. @throws GatewayError FORBIDDEN */
export function requireControl({ createdBy }: StoredAutomation, membership: Membership): void {
  if (createdBy !== membership.userId) requirePermission(membership, "automation:manage", "The automation belongs to another user. ");
}
