import { maySee, type SessionAccess } from "../../core/request/session-access.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { SYSTEM_USER, userOfTurn, type WorkOrigin } from "../state/session-state.ts";

/** Whether a user was removed from a tenant, and has not joined again. */
export async function hasLeft(storage: Pick<Storage, "query">, tenantId: string, userId: string): Promise<boolean> {
  // @reads members: sessions resume their turns before the higher layer of members has started.
  const sql = "SELECT 1 FROM members WHERE user_id = ? AND removed = 1";
  return (await storage.query({ kind: "registry", tenantId }, sql, [userId])).length > 0;
}

/** Whether a turn runs in the name of somebody who cannot see its session any longer. */
export function hasLostAccess(turn: WorkOrigin, session: SessionAccess): boolean {
  const userId = userOfTurn(turn);
  return userId !== SYSTEM_USER && !maySee(userId, session);
}
