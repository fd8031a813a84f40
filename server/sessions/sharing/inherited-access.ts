import { LIMITS } from "../../../generated/gateway/limits.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { isReader, maySee, readersOf } from "../../core/request/session-access.ts";
import type { AccessState, SessionRecord } from "../session-record.ts";

type Attempt = Pick<SessionRecord, "createdBy" | "visibility" | "members" | "hasOwnAccess">;

/** Returns the access of an attempt: that of its session, or its own as far as the session permits. Pure. */
export function inheritedAccess({ createdBy, visibility, members, hasOwnAccess }: Attempt, session: SessionRecord): AccessState {
  const readers = readersOf(session);
  const common = { attemptOf: session.id, hasOwnAccess, excludesCreator: !isReader(readers, createdBy) };
  if (hasOwnAccess) return { ...common, visibility: "private", members: members.filter((userId) => isReader(readers, userId)) };
  if (readers === null) return { ...common, visibility: "tenant", members: visibility === "tenant" ? members : [] };
  // The creator of the session takes a place, so a full session has one reader too many.
  const others = [...new Set(readers)].filter((userId) => userId !== createdBy).slice(0, LIMITS.sessionMembers);
  return { ...common, visibility: "private", members: others };
}

/** Checks that an attempt has no readers that its session lacks. @throws GatewayError INVALID_STATE */
export function checkAttemptAccess(attempt: SessionRecord, session: SessionRecord): void {
  const isWithin = readersOf(attempt)?.every((userId) => maySee(userId, session)) ?? readersOf(session) === null;
  if (isWithin) return;
  throw new GatewayError(
    "INVALID_STATE",
    `This is an attempt of the private session ${session.id}, and cannot have more readers. Share that session, or a fork of the attempt.`,
  );
}
