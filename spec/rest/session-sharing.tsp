using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/**
 * A private session as administrators see it: without its name and its content.
 *
 * The tenant's setting `sessions.defaultVisibility` applies to new sessions that name no `visibility`. Over `/acp`, a client sets
 * `visibility` in the `_meta` of `session/new`. While the configuration store is unavailable, the value that the gateway read last applies.
 * If it has read none, new sessions are private. These sessions ignore the setting:
 *
 * - Forks and imports of a private session, and imported logs and conversations of other products, are private.
 * - A direct message to the bot in Slack is private. Its thread shows nothing while its member lacks `session:read`.
 * - The session of a thread in Slack or Linear is visible to the tenant if the service confirms that the thread is public, and cannot
 *   become private while it does. Otherwise it is private, and each member who writes or clicks in the thread is added to its `members`.
 * - The session of an agent in a private room is private. If it becomes visible to the tenant, the next turn starts a new session.
 * - The session of an automation, or of an agent in a public room, is visible to the tenant. If it becomes private, a running turn
 *   publishes no answer or pull request, and the next one starts a new session.
 *
 * An API key sees what its member sees. Of a private session, webhooks get only `session.opened`, and the audit log omits the entries that
 * have names or texts. Runs of automations in it show others only their status and cost. After it is deleted, administrators see its
 * uploaded files under their IDs, so that they can delete them. The audit log has the type, size and hash of every upload.
 *
 * An attempt that was restricted separately gains no readers from its session until it is made visible to the tenant, but still loses them.
 * When the session is deleted, or exported and imported, its attempts become independent sessions with the readers that they had.
 */
model PrivateSession {
  ...PickProperties<Session, "id" | "agentType" | "createdBy" | "members" | "excludesCreator" | "archived" | "createdAt" | "updatedAt" | "usage">;
}

/** A page of private sessions, sorted by ID. */
model PrivateSessionPage is Page<PrivateSession>;

@route("/api/v1/sessions/{sessionId}/members")
@tag("Sessions")
interface SessionInvitations {
  /**
   * Invites a member of the tenant to a session. While it is private, they can do in it what their role permits. Has no effect if they are
   * invited already. Requires `session:manage` for a session of another user. Fails with `CONFLICT` if `members` is full. The member
   * also sees the attempts of the session's comparisons. For an attempt, fails with `INVALID_STATE` if they cannot see its `attemptOf`.
   */
  @summary("Invites a member to a session")
  @put
  @route("/{userId}")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.MEMBER_NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.INVALID_STATE)
  invite(
    @path sessionId: SessionId,

    /** ID or email address of the member. */
    @path userId: UserId,
    ...IdempotentRequest,
  ): Versioned<Session> | Problem;

  /**
   * Removes a user from the `members` of a session. In a private session, their connections receive `session_deleted`, and their streams,
   * terminals and previews end. Everybody can remove themselves; removing others requires the same permissions as inviting them.
   */
  @summary("Removes a member from a session")
  @delete
  @route("/{userId}")
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.MEMBER_NOT_FOUND, ErrorCode.CONFLICT)
  uninvite(
    @path sessionId: SessionId,

    /** ID or email address of the member. */
    @path userId: UserId,
    ...IdempotentRequest,
  ): Deleted | Problem;
}

@route("/api/v1/private-sessions")
@tag("Sessions")
interface PrivateSessions {
  /** Lists the private sessions of all members, with their usage. */
  @summary("Lists all private sessions")
  @get
  @permission(Permission.sessionManage)
  list(...PageRequest): PrivateSessionPage | Problem;

  /**
   * Opens a private session of another user. Adds the caller to its `members`, where its creator sees them, and records `session.opened` in
   * the audit log. Has no effect if the caller can see the session already. For an attempt of a comparison,
   * first opens its `attemptOf`.
   */
  @summary("Opens a private session of another user")
  @post
  @route("/{privateSessionId}/open")
  @permission(Permission.sessionManage, Permission.sessionRead)
  @stepUp
  @raises(ErrorCode.STEP_UP_REQUIRED, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  open(
    /** ID of the session. */
    @path privateSessionId: SessionId,
    ...IdempotentRequest,
  ): Versioned<Session> | Problem;
}

/** Private sessions. */
@requirements("rest")
enum PrivateSessionRules {
  /**
   * For everybody but its creator and its `members`, a private session is not in the list of sessions, and requests below its path fail as
   * if it did not exist. Administrators can list and open it at separate endpoints.
   */
  `REST-PRIVATE-1`,

  /** An attempt names its session in `attemptOf`. It gains and loses readers with that session, unless it was restricted separately. */
  `REST-PRIVATE-2`,

  /** Sharing an attempt with somebody who cannot see its `attemptOf` fails with `INVALID_STATE`. */
  `REST-PRIVATE-3`,
}
