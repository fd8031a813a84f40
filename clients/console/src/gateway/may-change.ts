import type { Session } from "#sdk";
import { identity, may } from "./client.ts";

/** Whether the person may change a session and deliver its work. */
export function mayChange(session: Session): boolean {
  return may("session:write") && !session.archived && !isForeign(session);
}

/** Whether a session is the personal one of somebody else. */
export function isForeign(session: Session | undefined): boolean {
  return session?.isPersonal === true && session.createdBy !== identity.value?.userId;
}
