import type { Storage } from "../../core/storage/storage.ts";

/** A session whose space is counted. */
export interface CountedSession {
  readonly id: string;
  /** Its creator; null if they have lost access. */
  readonly creator: string | null;
  readonly updatedAt: number;
  readonly inPlaceFolder: string | null;
}

const COUNTED = `SELECT id, CASE excludes_creator WHEN 0 THEN created_by END AS creator, updated_at AS "updatedAt",
  in_place_folder AS "inPlaceFolder" FROM sessions WHERE is_copying = 0 ORDER BY updated_at DESC`;

/** Lists the sessions of a tenant without loading them. Recent ones come first, because they take the most space. */
export async function countedSessions(storage: Storage, tenantId: string): Promise<readonly CountedSession[]> {
  await storage.applyWal({ tenantId });
  return storage.query<CountedSession>({ kind: "registry", tenantId }, COUNTED, []);
}

/** Returns the sessions of a user; for null, all. Pure. */
export function createdBy(userId: string | null, sessions: readonly CountedSession[]): readonly CountedSession[] {
  return userId === null ? sessions : sessions.filter(({ creator }) => creator === userId);
}
