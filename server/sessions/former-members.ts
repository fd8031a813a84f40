import type { Storage } from "../core/storage/storage.ts";

type Reader = Pick<Storage, "query">;

// @reads members: a tenant opens before the higher layer of members has started.
const FORMER = "SELECT user_id FROM members WHERE removed = 1";

/** Lists the IDs of the users who were removed from a tenant, and have not joined again. */
export async function formerMembers(storage: Reader, tenantId: string): Promise<string[]> {
  return (await storage.query<{ user_id: string }>({ kind: "registry", tenantId }, FORMER, [])).map((row) => row.user_id);
}

/** Lists the tenants that may have former members. */
export function tenantsWithFormerMembers(storage: Pick<Storage, "tenantsWhere">): Promise<string[]> {
  return storage.tenantsWhere(FORMER);
}

/** Returns the member behind the actor of a journal entry, also behind a deleted API key; undefined if there is none. */
export async function memberBehind(storage: Reader, tenantId: string, actor: string): Promise<string | undefined> {
  const [, kind, id] = /^(user|key):(.*)$/s.exec(actor) ?? [];
  if (kind !== "key") return id;
  // @reads api_keys: one query finds the creator there, or for a deleted key in the journal.
  const sql = `SELECT 'user:' || created_by AS actor FROM api_keys WHERE id = ?
    UNION ALL SELECT actor FROM journal WHERE subject = ? AND type = 'api_key.created'`;
  const [creator] = await storage.query<{ actor: string }>({ kind: "registry", tenantId }, sql, [id ?? "", `api-keys/${id}`]);
  return creator && memberBehind(storage, tenantId, creator.actor);
}
