import { toStorageError } from "../../../packages/event-log/storage-error.ts";
import type { Storage } from "../../core/storage/storage.ts";

/** A question of the thread of an import about IDs of sessions. */
export interface IdQuestion {
  readonly tenantId: string;
  /** Whether it concerns the tenant itself, or all others. */
  readonly of: "own" | "others";
  readonly ids: readonly string[];
}

/** The ID of a present or deleted session. */
export interface UsedId {
  readonly id: string;
  /** 1 if the session exists. */
  readonly present: number;
}

/**
 * IDs among the given ones that a tenant has or had. The ID of a deleted session is not free: the write-ahead log may still contain its
 * deletion, which would be applied again after a crash. That of a private one would also give access to its files, which outlast its
 * entries in the journal.
 */
// @reads sessions, deleted_private_sessions: checks many IDs in one query.
export const USED = `
  SELECT value AS id, (SELECT count(*) FROM sessions WHERE id = value) AS present FROM json_each(?)
  WHERE coalesce(
    (SELECT 1 FROM sessions WHERE id = value),
    (SELECT 1 FROM journal WHERE subject = 'sessions/' || value LIMIT 1),
    (SELECT 1 FROM deleted_private_sessions WHERE id = value)) = 1`;

/** Like `USED`, with the IDs that an import of the tenant has begun to store. */
const RESERVED = `${USED} OR value IN (SELECT key FROM imported_items WHERE kind = 'sessions')`;

/** Number of IDs in a query, so that those of requests do not wait long. */
const IDS_AT_ONCE = 200;

/** Returns the IDs that are not free. Another tenant whose registry is damaged may have any of them. */
export async function usedSessionIds(
  storage: Pick<Storage, "query" | "tenantsWhere">,
  { tenantId, of, ids }: IdQuestion,
): Promise<UsedId[]> {
  const pages: string[] = [];
  for (let at = 0; at < ids.length; at += IDS_AT_ONCE) pages.push(JSON.stringify(ids.slice(at, at + IDS_AT_ONCE)));
  const others = new Set<string>();
  if (of === "others") for (const page of pages) for (const other of await storage.tenantsWhere(RESERVED, [page])) others.add(other);
  others.delete(tenantId);
  const used: UsedId[] = [];
  try {
    // Tenant by tenant, because only a limited number of registry files stay open.
    for (const each of of === "own" ? [tenantId] : others) {
      for (const page of pages)
        used.push(...(await storage.query<UsedId>({ kind: "registry", tenantId: each }, of === "own" ? USED : RESERVED, [page])));
    }
  } catch (error) {
    if (of === "own" || toStorageError(error).failure === "away") throw error;
    return ids.map((id) => ({ id, present: 0 }));
  }
  return used;
}
