using Protocol;

namespace Diminuendo;

/**
 * Error codes of the gateway: on `/ws`, over REST, on `/acp`, and for turns that fail. On `/acp`, `error.code` is the number
 * and `error.data.code` the name. Several names may share a number.
 */
@errorCodes
enum ErrorCode {
  /**
   * The message is not valid JSON. It has a syntax error, invalid UTF-8, an unpaired surrogate, more than `jsonDepth`
   * levels, or more than `jsonValues` values.
   */
  @httpStatus(400) @rpcCode(-32700) INVALID_JSON,

  /** The message does not match its schema. `details` lists the invalid fields. */
  @httpStatus(400) @rpcCode(-32602) INVALID_MESSAGE,

  /**
   * The JSON-RPC request is malformed, or not allowed at this point. Example: `session/new` before `initialize`. Only on
   * `/acp`.
   */
  @httpStatus(400) @rpcCode(-32600) INVALID_REQUEST,

  /** The JSON-RPC method does not exist. `data.method` contains its name. Only on `/acp`. */
  @httpStatus(404) @rpcCode(-32601) METHOD_NOT_FOUND,

  /** The path does not support this HTTP method. The header `Allow` lists those that it supports. Only over HTTP. */
  @httpStatus(405) @rpcCode(-32017) METHOD_NOT_ALLOWED,

  /** The client cancelled the request with `$/cancel_request`. Only on `/acp`. */
  @httpStatus(409) @rpcCode(-32800) REQUEST_CANCELLED,

  /**
   * The message exceeds the maximum size. The limit is `frameBytes`, on `/acp` `acpFrameBytes`, and before authentication
   * `unauthenticatedFrameBytes`. WebSockets are then closed with code 1009. Oversized HTTP headers are answered with status
   * 431. Preferences and settings larger than `listBytes` fail with this code, too.
   */
  @httpStatus(413) @rpcCode(-32012) MESSAGE_TOO_LARGE,

  /** Authentication is required. */
  @httpStatus(401) @rpcCode(-32000) UNAUTHENTICATED,

  /** The token is invalid. Its signature, issuer, audience, validity period or tenant was rejected. */
  @httpStatus(401) @rpcCode(-32000) AUTH_FAILED,

  /** The client did not authenticate within `authenticateTimeout`. The connection is closed with code 4401. */
  @httpStatus(401) @rpcCode(-32000) AUTH_TIMEOUT,

  /** The token is not valid, and too many attempts from this address have failed. Retry after `retryAfterMs`, or with a valid token. */
  @httpStatus(429) @rpcCode(-32010) @retryable AUTH_RATE_LIMITED,

  /**
   * The caller is not permitted to do this. The caller's role lacks the permission, the user is not a member of the tenant, or
   * the origin of the web page is not allowed.
   */
  @httpStatus(403) @rpcCode(-32003) FORBIDDEN,

  /**
   * The sign-in is too old for this action, or skipped the two-factor authentication of the user. Sign in again, and repeat the
   * request with the new token. The limit is `stepUpTime`.
   */
  @httpStatus(403) @rpcCode(-32003) STEP_UP_REQUIRED,

  /**
   * Too many messages on this connection, or too many requests of the caller. Retry after `retryAfterMs`. The limit for messages per
   * `messageWindow` is `messagesPerWindow`, on `/acp` `acpSessionCallsPerWindow`. The operator can limit REST requests; the header
   * `RateLimit-Policy` then has the limit and `RateLimit` what is left of it.
   */
  @httpStatus(429) @rpcCode(-32010) @retryable RATE_LIMITED,

  /** The server supports none of the protocol versions offered by the client. */
  @httpStatus(400) @rpcCode(-32022) PROTOCOL_VERSION_MISMATCH,

  /** The session does not exist in the caller's tenant. */
  @httpStatus(404) @rpcCode(-32002) SESSION_NOT_FOUND,

  /** The session is archived. Unarchive it first. */
  @httpStatus(409) @rpcCode(-32020) SESSION_ARCHIVED,

  /** The current state of the session, request or connection does not allow this. */
  @httpStatus(409) @rpcCode(-32021) INVALID_STATE,

  /**
   * Another turn is running or queued. Wait until it ends, stop it, or set `whenBusy`. With `retryAfterMs`, a change of the session runs
   * instead, such as a commit, and there is no turn to stop.
   */
  @httpStatus(409) @rpcCode(-32023) @retryable TURN_IN_PROGRESS,

  /** No turn is running in the session. */
  @httpStatus(409) @rpcCode(-32024) NO_ACTIVE_TURN,

  /** The question or permission request is not open. It may have been answered already. */
  @httpStatus(404) @rpcCode(-32002) QUESTION_NOT_FOUND,

  /** The file does not exist in the session or, if it was uploaded, in the caller's tenant. */
  @httpStatus(404) @rpcCode(-32002) FILE_NOT_FOUND,

  /** The file has no version with this iteration number. */
  @httpStatus(404) @rpcCode(-32002) ITERATION_NOT_FOUND,

  /** The path is outside the session's workspace. */
  @httpStatus(400) @rpcCode(-32602) PATH_OUTSIDE_WORKSPACE,

  /** The file exceeds the maximum size. The limit is `fileBytes`, for uploads `uploadBytes`, and for skills `skillBytes`. */
  @httpStatus(413) @rpcCode(-32012) FILE_TOO_LARGE,

  /** The requested range begins after the end of the file. `Content-Range` contains its size. Only over REST. */
  @httpStatus(416) @rpcCode(-32013) RANGE_NOT_SATISFIABLE,

  /** The tenant would exceed its storage quota. Delete files permanently, delete imported sessions or rooms, or raise the setting `files.quotaBytes`. */
  @httpStatus(413) @rpcCode(-32014) QUOTA_EXCEEDED,

  /** The bytes of a resumable upload have another content type than the tus protocol requires. Only over REST. */
  @httpStatus(415) @rpcCode(-32015) UNSUPPORTED_MEDIA_TYPE,

  /** The store with the content of uploaded files is unavailable. */
  @httpStatus(503) @rpcCode(-32016) @retryable OBJECTS_UNAVAILABLE,

  /** The turn queue of the session is full. It holds at most `queuedTurns` turns. */
  @httpStatus(409) @rpcCode(-32025) @retryable QUEUE_FULL,

  /** The turn is not queued. It may have started, ended or been withdrawn already. */
  @httpStatus(409) @rpcCode(-32026) TURN_NOT_QUEUED,

  /** The turn was stopped or withdrawn before it had a result. Only over REST. */
  @httpStatus(409) @rpcCode(-32027) TURN_STOPPED,

  /** The turn was stopped because it exceeded its `timeLimitMs`. Only over REST. */
  @httpStatus(504) @rpcCode(-32028) @retryable TURN_TIMED_OUT,

  /** The agent's answer does not match `outputSchema`, even after its corrections. A call of a turn or a run also fails with it if the prompt led to nothing. In a run of an automation or for an agent in a room: the agent refused the task, or reached a limit before it finished. A run also fails with it if a push of its agent has failed. */
  @httpStatus(422) @rpcCode(-32029) OUTPUT_INVALID,

  /** The agent catalogue does not contain this agent type. */
  @httpStatus(404) @rpcCode(-32002) AGENT_NOT_FOUND,

  /** The agent could not be started. */
  @httpStatus(503) @rpcCode(-32030) @retryable AGENT_UNAVAILABLE,

  /** The agent crashed, violated its protocol or produced too much output. */
  @httpStatus(502) @rpcCode(-32031) @retryable AGENT_FAILED,

  /** The agent or the token issuer did not respond in time. */
  @httpStatus(504) @rpcCode(-32032) @retryable UPSTREAM_TIMEOUT,

  /** The gateway restarted while the turn was running. */
  @httpStatus(503) @rpcCode(-32033) @retryable GATEWAY_RESTARTED,

  /** The tenant's balance does not cover the turn. A running turn ends with it when it cannot reserve the credits that it needs. */
  @httpStatus(402) @rpcCode(-32040) INSUFFICIENT_CREDITS,

  /**
   * The turn would exceed the budget of the tenant or of the member. `retryAfterMs` is the time until the budget's next day or month. It is
   * absent if the budget rejects the agent for having no price.
   */
  @httpStatus(402) @rpcCode(-32048) BUDGET_EXCEEDED,

  /** The room does not exist in the caller's tenant, or is private and the caller is not invited. */
  @httpStatus(404) @rpcCode(-32002) ROOM_NOT_FOUND,

  /** The tenant has a room with this ID already. */
  @httpStatus(409) @rpcCode(-32042) ROOM_EXISTS,

  /** The room holds `maxSize` other people. */
  @httpStatus(409) @rpcCode(-32025) @retryable ROOM_FULL,

  /** The caller may not join or read the room. Only its owner reads an inbox. */
  @httpStatus(403) @rpcCode(-32003) JOIN_DENIED,

  /** The room does not define an event with this name. */
  @httpStatus(400) @rpcCode(-32602) EVENT_NOT_ALLOWED,

  /** The data of the event does not match the schema that the room defines for it. */
  @httpStatus(400) @rpcCode(-32602) VALIDATION_FAILED,

  /** The user is not a member of the tenant. */
  @httpStatus(404) @rpcCode(-32002) MEMBER_NOT_FOUND,

  /** The tenant must keep at least one owner. */
  @httpStatus(409) @rpcCode(-32041) LAST_OWNER,

  /** An operator has suspended the tenant. Its data is kept, and nothing runs in it until it is resumed. */
  @httpStatus(503) @rpcCode(-32060) @retryable TENANT_SUSPENDED,

  /** An operator has archived or purged the tenant. */
  @httpStatus(410) @rpcCode(-32061) TENANT_ARCHIVED,

  /** The resource does not exist. */
  @httpStatus(404) @rpcCode(-32004) NOT_FOUND,

  /**
   * The request conflicts with the stored state. Example: an `Idempotency-Key` that was already used for a different request.
   */
  @httpStatus(409) @rpcCode(-32042) CONFLICT,

  /**
   * The resource has changed since the version named in the request. Read it again before retrying. The version comes from
   * `If-Match`, or from `cas` in `config/*`.
   */
  @httpStatus(409) @rpcCode(-32002) VERSION_CONFLICT,

  /** The resource matches `If-None-Match`. Nothing was changed. */
  @httpStatus(412) @rpcCode(-32045) PRECONDITION_FAILED,

  /** The service that the request needs, for example GitHub, is not connected. `PUT /api/v1/integrations/{integration}` connects it. */
  @httpStatus(409) @rpcCode(-32046) INTEGRATION_NOT_CONNECTED,

  /** The connected service rejects the token or the GitHub App of the tenant, or that lacks a permission. */
  @httpStatus(409) @rpcCode(-32047) INTEGRATION_REFUSED,

  /** The connected service failed, limits requests or cannot be reached. Retry after `retryAfterMs`, if given. */
  @httpStatus(503) @rpcCode(-32048) @retryable INTEGRATION_UNAVAILABLE,

  /** The configuration store is unavailable. */
  @httpStatus(503) @rpcCode(-32007) @retryable CONFIG_UNAVAILABLE,

  /** The requested revision has been compacted. Read the entries again and subscribe from the revision returned with them. */
  @httpStatus(410) @rpcCode(-32006) COMPACTED,

  /** The client read too slowly. Rejoin the session with `afterSeq` to receive the missed events. */
  @httpStatus(503) @rpcCode(-32043) @retryable SLOW_CONSUMER,

  /** The gateway is shutting down, or is still starting and cannot verify tokens yet. The request was not processed. */
  @httpStatus(503) @rpcCode(-32044) @retryable SHUTTING_DOWN,

  /** The gateway that owns the session or room did not answer, and no other one took over in time. The request was not processed. */
  @httpStatus(503) @rpcCode(-32049) @retryable OWNER_UNAVAILABLE,

  /**
   * The gateway that owns the session or room failed while it handled the request, which may have taken effect. Read the resource
   * before sending the request again. A request with an `Idempotency-Key` is repeated instead. A message fails with it if the
   * first one with its `idempotencyKey` has no reply.
   */
  @httpStatus(502) @rpcCode(-32062) OUTCOME_UNKNOWN,

  /**
   * Internal error. The gateway's log contains the cause. Nothing was changed, unless `message` says that the request is kept:
   * if the disk is full, accepted input such as an answer or guidance is processed as soon as there is space, and SHOULD NOT be
   * sent again.
   */
  @httpStatus(500) @rpcCode(-32603) @retryable INTERNAL,
}

/** WebSocket close codes of the gateway, and whether the client should reconnect. */
@closeCodes
enum CloseCode {
  /** The gateway is shutting down. */
  @reconnect(Reconnect.atOnce) SHUTDOWN: 1001,

  /** A message exceeded the maximum size. See `MESSAGE_TOO_LARGE`. */
  @reconnect(Reconnect.notAtAll) TOO_LARGE: 1009,

  /** The client violated the WebSocket protocol. */
  @reconnect(Reconnect.notAtAll) PROTOCOL_ERROR: 4400,

  /**
   * The client did not authenticate in time, or its token has expired or was revoked. If the reason in the close frame is
   * `The token has expired.`, a visitor can connect with a fresh one.
   */
  @reconnect(Reconnect.notAtAll) NOT_AUTHENTICATED: 4401,

  /** The user is no longer a member of the tenant. */
  @reconnect(Reconnect.notAtAll) FORBIDDEN: 4403,

  /** The user has gained or lost a permission that the connection depends on. */
  @reconnect(Reconnect.atOnce) PERMISSIONS_CHANGED: 4405,

  /** The client read so slowly that more than `sendBufferBytes` were queued, or sent nothing for `silenceTimeout`. */
  @reconnect(Reconnect.atOnce) SLOW_CONSUMER: 4408,

  /** An operator has archived or purged the tenant. See `TENANT_ARCHIVED`. */
  @reconnect(Reconnect.notAtAll) TENANT_ARCHIVED: 4410,

  /** An operator has suspended the tenant. See `TENANT_SUSPENDED`. */
  @reconnect(Reconnect.later) TENANT_SUSPENDED: 4503,

  /** The client exceeded its rate limit in `limitedWindowsBeforeClose` consecutive windows. */
  @reconnect(Reconnect.later) FLOODING: 4429,
}

/** An invalid field of a message or request. */
model ErrorDetail {
  /** JSON Pointer (RFC 6901) to the field. Empty for the message as a whole. */
  path: string;

  /** The rule that the field violates. */
  message: string;
}

/** Human-readable error message. Never contains a stack trace, a server path or a secret. */
@maxLength(500)
scalar ErrorMessage extends string;
