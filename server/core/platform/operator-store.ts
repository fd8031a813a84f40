import type { Actor } from "../storage/journal-entry.ts";
import type { PlatformDatabase } from "./platform-database.ts";
import { platformEntry } from "./platform-entry.ts";

/** A person who runs the gateway. */
export interface Operator {
  readonly userId: string;
  readonly email: string;
  /** Unix milliseconds. */
  readonly createdAt: number;
}

/** An entry of the operators' journal. */
export interface PlatformJournalEntry {
  readonly sequence: number;
  readonly type: string;
  /** Path of the resource. */
  readonly subject: string;
  /** Unix milliseconds. */
  readonly time: number;
  readonly actor: string;
  readonly data: Readonly<Record<string, unknown>>;
}

/** Lists operators in the order in which they joined. */
export function listOperators(database: PlatformDatabase): Promise<Operator[]> {
  const sql = 'SELECT user_id AS "userId", email, created_at AS "createdAt" FROM operators ORDER BY created_at, user_id';
  return database.query<Operator>(sql, []);
}

/** Whether a user is an operator. */
export async function isOperator(database: PlatformDatabase, userId: string): Promise<boolean> {
  return (await database.query("SELECT 1 FROM operators WHERE user_id = ?", [userId])).length > 0;
}

/**
 * Returns the tenants on whose membership the authority of an operator depends: those of their invitations, or all of their tenants if
 * those were purged. None while an invitation has not made them owner yet.
 */
export async function tenantsOfOperator(database: PlatformDatabase, userId: string): Promise<string[]> {
  const invited = await invitationsOf(database, userId);
  if (invited.some((row) => row.accepted_email !== null)) return [];
  const all = () => database.query<{ tenant_id: string }>("SELECT tenant_id FROM memberships WHERE user_id = ?", [userId]);
  return (invited.length > 0 ? invited : await all()).map((row) => row.tenant_id);
}

/** Whether a user has become an owner of a tenant by the link for an operator, even if they are no longer an operator. */
export async function hasJoinedAsOperator(database: PlatformDatabase, userId: string, tenantId: string): Promise<boolean> {
  return (await invitationsOf(database, userId)).some((row) => row.tenant_id === tenantId);
}

function invitationsOf(database: PlatformDatabase, userId: string): Promise<{ tenant_id: string; accepted_email: string | null }[]> {
  return database.query("SELECT tenant_id, accepted_email FROM operator_invitations WHERE accepted_by = ?", [userId]);
}

/** Stores the new address of a user who may be an operator. */
export async function storeOperatorEmail(database: PlatformDatabase, userId: string, email: string): Promise<void> {
  await database.transact([{ sql: "UPDATE operators SET email = ? WHERE user_id = ?", params: [email, userId] }]);
}

/** Removes an operator, who stays a member of their tenants. Returns false if there is none with this user ID. */
export async function removeOperator(database: PlatformDatabase, userId: string, actor: Actor, now: number): Promise<boolean> {
  const statement = { sql: "DELETE FROM operators WHERE user_id = ?", params: [userId] };
  const change = { data: {}, before: {}, after: null };
  const entry = platformEntry(actor, { type: "operator.removed", subject: `operators/${userId}`, ...change }, now);
  const [changes] = await database.transact([statement, entry]);
  return changes === 1;
}

/** Returns the last entries of the operators' journal, the oldest first. */
export async function readJournal(database: PlatformDatabase, limit: number): Promise<PlatformJournalEntry[]> {
  const sql = "SELECT sequence, type, subject, time, actor, data FROM journal ORDER BY sequence DESC LIMIT ?";
  const rows = await database.query<Omit<PlatformJournalEntry, "data"> & { data: string }>(sql, [limit]);
  return rows.toReversed().map(({ data, ...entry }) => ({ ...entry, data: JSON.parse(data) as PlatformJournalEntry["data"] }));
}
