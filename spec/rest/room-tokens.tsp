using TypeSpec.Http;
using Protocol;

namespace Diminuendo;

/** ID of a visitor in your application. Others in their rooms see it, and the journal records it with a revocation. */
@minLength(1)
@maxLength(128)
@pattern("^[A-Za-z0-9._:@|+-]*$")
scalar VisitorId extends string;

/**
 * Rights of a visitor in a room, which may be private, and need not exist yet. If the room exists when the token is issued, they end with
 * its deletion: requests for a later room with the same ID fail with `ROOM_NOT_FOUND`. Otherwise they apply to any room with this ID.
 */
model RoomGrant {
  roomId: RoomId;

  /** Names of the events that the visitor may send; `*` for all. Others fail with `FORBIDDEN`. */
  @maxItems(50)
  send: RoomEventFilter[];

  /** Names of the events that the visitor may receive, live or stored; `*` for all. */
  @maxItems(50)
  receive: RoomEventFilter[];

  /** Whether the visitor learns who else is in the room; false by default. */
  presence?: boolean;
}

/** Request body for issuing a room token. */
model NewRoomToken {
  visitorId: VisitorId;

  /** Rooms of the visitor, each named once. They have to fit into `roomTokenBytes`. Requests for any other fail with `ROOM_NOT_FOUND`. */
  @minItems(1)
  @maxItems(50)
  rooms: RoomGrant[];

  /** Time for which the token is valid, in seconds. */
  @minValue(1)
  @maxValue(3600)
  expiresInSeconds?: safeint = 600;
}

/** A token that admits a visitor to certain rooms, and to nothing else. */
model RoomToken {
  /** The token, which begins with `dimrt.`. Clients send it like an access token. */
  @secret token: string;

  /** ID of the visitor in rooms: `visitor:` and the `visitorId`. */
  userId: UserId;

  /** Time at which the token expires; at the latest when the API key of its issuer does. */
  expiresAt: Instant;

  /** Time until the token expires, in milliseconds. */
  expiresInMs: Count;
}

/** Request body for revoking the room tokens of a visitor. */
model RoomTokenRevocation {
  visitorId: VisitorId;
}

/** The tokens were revoked. */
model VisitorRevoked {
  @statusCode _: 204;
}

/** Entries about the visitors of rooms. Their subject is `visitors/{visitorId}`. */
@journalEntries
model VisitorEntries {
  /** The room tokens of a visitor were revoked. */
  `visitor.revoked`: RoomTokenRevocation;
}

/** Room tokens admit the customers of an application to its rooms. They are visitors, and no members of the tenant. */
@route("/api/v1/room-tokens")
@tag("Rooms")
interface RoomTokens {
  /**
   * Issues a room token for a visitor. Requires `room:write` if the visitor may send events. The gateway stores nothing. The token is valid
   * only as long as the caller's API key or membership, and its permissions.
   *
   * The token opens nothing but its rooms, also in dev mode. Other rooms and all inboxes fail with `ROOM_NOT_FOUND`, and other requests
   * with `FORBIDDEN`. Visitors see neither the definition of a room nor the sessions of its agents. In `agent.failed`, they see only the
   * code `BUDGET_EXCEEDED` or `AGENT_FAILED`. Without `presence`, they see the number of people and the senders of events.
   *
   * To keep a connection open, send a new token of the same visitor before `expiresInMs` has passed: in `authenticate` on `/ws`, or in
   * `dialogue:authenticate` by Socket.IO. Otherwise the connection ends, and the client resumes with a new token.
   *
   * The token ends when its issuer's key is deleted or expires, when the issuer is removed or loses `room:manage`, and while the tenant is
   * suspended. It survives a rotation of the key. The journal does not record issued tokens. A backend that checks a room's `createdBy` has
   * to accept its earlier user too when it gets the key of another user.
   */
  @post
  @permission(Permission.roomManage, Permission.roomRead)
  @countsAsRead
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.CONFIG_UNAVAILABLE)
  create(@body body: NewRoomToken): RoomToken | Problem;

  /** Revokes the room tokens of a visitor. Closes their connections and streams. Tokens that are issued afterwards are valid. */
  @post
  @route("/revoke")
  @permission(Permission.roomManage)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE)
  revoke(...IdempotentRequest, @body body: RoomTokenRevocation): VisitorRevoked | Problem;
}
