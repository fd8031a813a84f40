import type { JournalData } from "../../../../generated/gateway/types.ts";
import { isConditionFailure } from "../../../../packages/event-log/storage-error.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import { hasLeft } from "../../../sessions/runtime/turn-access.ts";

/*
 * A holding is something that acts in a member's name. No holding escapes a removal: one that would be stored after it is rejected, and one
 * that is stored while the removal reads the holdings makes it read them again.
 */

/** Entries of the journal that come with a new holding, or with a change of rows that a removal rewrites. */
const NEW_HOLDING_ENTRIES: readonly (keyof JournalData)[] = [
  "api_key.created",
  "automation.created",
  "automation_run.created",
  "integration.changed",
  "integration.connected",
  "invitation.created",
  "mcp_connection.created",
  "mcp_server.changed",
  "personal_credential.changed",
  "personal_sign_in.created",
  "session.access_changed",
  "session.opened",
  "webhook.created",
];
const NEW_HOLDINGS = "SELECT 1 FROM journal WHERE sequence > ? AND actor <> ? AND type IN (SELECT value FROM json_each(?))";

/**
 * Runs a transaction that gives a member a holding, unless they have been removed.
 *
 * @param userId null if nobody gets a holding
 * @throws GatewayError FORBIDDEN
 */
export async function transactAsMember(
  storage: Pick<Storage, "query" | "transact">,
  tenantId: string,
  userId: string | null,
  statements: readonly Statement[],
): Promise<void> {
  const isNotRemoved = { sql: "UPDATE members SET removed = 1 WHERE user_id = ? AND removed = 1", params: [userId], expectChanges: 0 };
  try {
    await storage.transact({ kind: "registry", tenantId }, [isNotRemoved, ...statements]);
  } catch (error) {
    if (!isConditionFailure(error) || userId === null || !(await hasLeft(storage, tenantId, userId))) throw error;
    throw new GatewayError("FORBIDDEN", "The user is not a member of the tenant any more.");
  }
}

/**
 * Runs the transaction that removes a member. Builds its statements again if a request has stored a holding in the meantime.
 *
 * @param build reads the holdings, and returns the statements
 */
export async function transactRemoval(
  storage: Pick<Storage, "query" | "transact">,
  tenantId: string,
  userId: string,
  build: () => Promise<readonly Statement[]>,
): Promise<void> {
  const registry = { kind: "registry", tenantId } as const;
  const [journal] = await storage.query<{ newest: number | null }>(registry, "SELECT max(sequence) AS newest FROM journal", []);
  const since = [journal?.newest ?? 0, BY_GATEWAY.actor, JSON.stringify(NEW_HOLDING_ENTRIES)];
  const sql = `UPDATE members SET removed = 1 WHERE user_id = ? AND EXISTS (${NEW_HOLDINGS})`;
  try {
    await storage.transact(registry, [{ sql, params: [userId, ...since], expectChanges: 0 }, ...(await build())]);
  } catch (error) {
    if (!isConditionFailure(error) || (await storage.query(registry, NEW_HOLDINGS, since)).length === 0) throw error;
    await transactRemoval(storage, tenantId, userId, build);
  }
}
