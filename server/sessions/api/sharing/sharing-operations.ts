import type * as rest from "../../../../generated/gateway/operations.ts";
import type { PrivateSession } from "../../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { encodeCursor, keyInCursor, listed, paginate } from "../../../core/request/paging.ts";
import { found, versioned } from "../../../core/request/resource.ts";
import { maySee } from "../../../core/request/session-access.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import type { SessionDirectory, SessionRecords } from "../../directory/session-directory.ts";
import type { SessionCall } from "../../session-call.ts";
import { withMember } from "../../session-members.ts";
import { type SessionRecord, toSession } from "../../session-record.ts";
import { privateSessions } from "../../session-store.ts";
import { nullIfDeleted } from "../background/background-sessions.ts";
import type { SessionsService, VersionedSession } from "../sessions-service.ts";
import { requireSharing } from "./access-changes.ts";

/** Finds members. See `MemberDirectory`. */
export interface MemberNames {
  require(tenantId: string, userId: string): Promise<unknown>;
}

export interface SharingOptions extends Pick<ModuleContext, "storage"> {
  readonly directory: Pick<SessionDirectory, "find">;
  readonly records: Pick<SessionRecords, "find">;
  readonly sessions: Pick<SessionsService, "changeMembers">;
  readonly members: MemberNames;
}

/** `/api/v1/sessions/{sessionId}/members` */
export class SessionInvitationsOperations implements rest.SessionInvitationsOperations<SessionCall> {
  readonly #options: SharingOptions;

  constructor(options: SharingOptions) {
    this.#options = options;
  }

  async invite({ userId }: rest.SessionInvitationsInviteInput, call: SessionCall) {
    const { sessions, members } = this.#options;
    await members.require(call.membership.tenantId, userId);
    requireSharing(call);
    const { session, version } = await sessions.changeMembers(call, (record) => withMember(record, userId));
    return versioned(version, session);
  }

  async uninvite({ userId }: rest.SessionInvitationsUninviteInput, call: SessionCall) {
    await this.#options.sessions.changeMembers(call, (record) => {
      if (!record.members.includes(userId)) throw new GatewayError("MEMBER_NOT_FOUND", "The user is not invited to the session.");
      if (userId !== call.membership.userId) requireSharing(call);
      return record.members.filter((member) => member !== userId);
    });
    return { status: 204 } as const;
  }
}

/** `/api/v1/private-sessions` */
export class PrivateSessionsOperations implements rest.PrivateSessionsOperations<SessionCall> {
  readonly #options: SharingOptions;

  constructor(options: SharingOptions) {
    this.#options = options;
  }

  async list({ limit, cursor }: rest.PrivateSessionsListInput, { membership: { tenantId } }: SessionCall) {
    const { storage } = this.#options;
    await storage.applyWal({ tenantId });
    const records = await privateSessions(storage, tenantId, keyInCursor(cursor), limit + 1);
    return listed(
      paginate(records, limit, ({ id }) => encodeCursor([id])),
      toPrivateSession,
    );
  }

  /** The only request that reaches a session which its caller cannot see. */
  async open({ privateSessionId }: rest.PrivateSessionsOpenInput, call: SessionCall) {
    const { session, version } = found(await this.#open(privateSessionId, call), "session");
    return versioned(version, session);
  }

  /** Returns null if the session does not exist. */
  async #open(sessionId: string, call: SessionCall): Promise<VersionedSession | null> {
    const { directory, records, sessions } = this.#options;
    const { tenantId, userId } = call.membership;
    const recordOf = async (id: string) => (await records.find(tenantId, id).catch(nullIfDeleted))?.record;
    const attemptOf = (await recordOf(sessionId))?.attemptOf;
    const origin = attemptOf ? await recordOf(attemptOf) : undefined;
    // An attempt has no readers that its session lacks. If another gateway owns the attempt, it finds this step done.
    if (origin !== undefined && !maySee(userId, origin)) await this.#open(origin.id, call);
    const opened = await directory.find(tenantId, sessionId).catch(nullIfDeleted);
    if (opened === null || opened.state.isPrepared) return null;
    const admit = (record: SessionRecord) => (maySee(userId, record) ? record.members : withMember(record, userId));
    opened.runningRequests++;
    return sessions.changeMembers(call.forSession(opened), admit, true).finally(() => opened.runningRequests--);
  }
}

function toPrivateSession(record: SessionRecord): PrivateSession {
  const { id, agentType, createdBy, members, excludesCreator, archived, createdAt, updatedAt, usage } = toSession(record);
  return { id, agentType, createdBy, archived, createdAt, updatedAt, usage, ...omitUndefined({ members, excludesCreator }) };
}
