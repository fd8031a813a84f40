// Generated from spec/common/errors.tsp by `npm run generate`. Do not edit.

import type { ErrorCode } from "./types.ts";

/** Properties of an error code. */
export interface ErrorCodeFacts {
  /** HTTP status of the response. */
  readonly status: number;
  /** JSON-RPC error number. Several codes can share one. */
  readonly rpcCode: number;
  /** True if the same request may succeed later. */
  readonly retryable: boolean;
}

export const ERROR_CODES: Readonly<Record<ErrorCode, ErrorCodeFacts>> = {
  /**
   * The message is not valid JSON. It has a syntax error, invalid UTF-8, an unpaired surrogate, more than `jsonDepth`
   * levels, or more than `jsonValues` values.
   */
  INVALID_JSON: { status: 400, rpcCode: -32700, retryable: false },
  /** The message does not match its schema. `details` lists the invalid fields. */
  INVALID_MESSAGE: { status: 400, rpcCode: -32602, retryable: false },
  /**
   * The JSON-RPC request is malformed, or not allowed at this point. Example: `session/new` before `initialize`. Only on
   * `/acp`.
   */
  INVALID_REQUEST: { status: 400, rpcCode: -32600, retryable: false },
  /** The JSON-RPC method does not exist. `data.method` contains its name. Only on `/acp`. */
  METHOD_NOT_FOUND: { status: 404, rpcCode: -32601, retryable: false },
  /** The path does not support this HTTP method. The header `Allow` lists those that it supports. Only over HTTP. */
  METHOD_NOT_ALLOWED: { status: 405, rpcCode: -32017, retryable: false },
  /** The client cancelled the request with `$/cancel_request`. Only on `/acp`. */
  REQUEST_CANCELLED: { status: 409, rpcCode: -32800, retryable: false },
  /**
   * The message exceeds the maximum size. The limit is `frameBytes`, on `/acp` `acpFrameBytes`, and before authentication
   * `unauthenticatedFrameBytes`. WebSockets are then closed with code 1009. Oversized HTTP headers are answered with status
   * 431. Preferences and settings larger than `listBytes` fail with this code, too.
   */
  MESSAGE_TOO_LARGE: { status: 413, rpcCode: -32012, retryable: false },
  /** Authentication is required. */
  UNAUTHENTICATED: { status: 401, rpcCode: -32000, retryable: false },
  /** The token is invalid. Its signature, issuer, audience, validity period or tenant was rejected. */
  AUTH_FAILED: { status: 401, rpcCode: -32000, retryable: false },
  /** The client did not authenticate within `authenticateTimeout`. The connection is closed with code 4401. */
  AUTH_TIMEOUT: { status: 401, rpcCode: -32000, retryable: false },
  /** The token is not valid, and too many attempts from this address have failed. Retry after `retryAfterMs`, or with a valid token. */
  AUTH_RATE_LIMITED: { status: 429, rpcCode: -32010, retryable: true },
  /**
   * The caller is not permitted to do this. The caller's role lacks the permission, the user is not a member of the tenant, or
   * the origin of the web page is not allowed.
   */
  FORBIDDEN: { status: 403, rpcCode: -32003, retryable: false },
  /**
   * The sign-in is too old for this action, or skipped the two-factor authentication of the user. Sign in again, and repeat the
   * request with the new token. The limit is `stepUpTime`.
   */
  STEP_UP_REQUIRED: { status: 403, rpcCode: -32003, retryable: false },
  /**
   * Too many messages on this connection, or too many requests of the caller. Retry after `retryAfterMs`. The limit for messages per
   * `messageWindow` is `messagesPerWindow`, on `/acp` `acpSessionCallsPerWindow`. The operator can limit REST requests; the header
   * `RateLimit-Policy` then has the limit and `RateLimit` what is left of it.
   */
  RATE_LIMITED: { status: 429, rpcCode: -32010, retryable: true },
  /** The server supports none of the protocol versions offered by the client. */
  PROTOCOL_VERSION_MISMATCH: { status: 400, rpcCode: -32022, retryable: false },
  /** The session does not exist in the caller's tenant. */
  SESSION_NOT_FOUND: { status: 404, rpcCode: -32002, retryable: false },
  /** The session is archived. Unarchive it first. */
  SESSION_ARCHIVED: { status: 409, rpcCode: -32020, retryable: false },
  /** The current state of the session, request or connection does not allow this. */
  INVALID_STATE: { status: 409, rpcCode: -32021, retryable: false },
  /**
   * Another turn is running or queued. Wait until it ends, stop it, or set `whenBusy`. With `retryAfterMs`, a change of the session runs
   * instead, such as a commit, and there is no turn to stop.
   */
  TURN_IN_PROGRESS: { status: 409, rpcCode: -32023, retryable: true },
  /** No turn is running in the session. */
  NO_ACTIVE_TURN: { status: 409, rpcCode: -32024, retryable: false },
  /** The question or permission request is not open. It may have been answered already. */
  QUESTION_NOT_FOUND: { status: 404, rpcCode: -32002, retryable: false },
  /** The file does not exist in the session or, if it was uploaded, in the caller's tenant. */
  FILE_NOT_FOUND: { status: 404, rpcCode: -32002, retryable: false },
  /** The file has no version with this iteration number. */
  ITERATION_NOT_FOUND: { status: 404, rpcCode: -32002, retryable: false },
  /** The path is outside the session's workspace. */
  PATH_OUTSIDE_WORKSPACE: { status: 400, rpcCode: -32602, retryable: false },
  /** The file exceeds the maximum size. The limit is `fileBytes`, for uploads `uploadBytes`, and for skills `skillBytes`. */
  FILE_TOO_LARGE: { status: 413, rpcCode: -32012, retryable: false },
  /** The requested range begins after the end of the file. `Content-Range` contains its size. Only over REST. */
  RANGE_NOT_SATISFIABLE: { status: 416, rpcCode: -32013, retryable: false },
  /** The tenant would exceed its storage quota. Delete files permanently, delete imported sessions or rooms, or raise the setting `files.quotaBytes`. */
  QUOTA_EXCEEDED: { status: 413, rpcCode: -32014, retryable: false },
  /** The bytes of a resumable upload have another content type than the tus protocol requires. Only over REST. */
  UNSUPPORTED_MEDIA_TYPE: { status: 415, rpcCode: -32015, retryable: false },
  /** The store with the content of uploaded files is unavailable. */
  OBJECTS_UNAVAILABLE: { status: 503, rpcCode: -32016, retryable: true },
  /** The turn queue of the session is full. It holds at most `queuedTurns` turns. */
  QUEUE_FULL: { status: 409, rpcCode: -32025, retryable: true },
  /** The turn is not queued. It may have started, ended or been withdrawn already. */
  TURN_NOT_QUEUED: { status: 409, rpcCode: -32026, retryable: false },
  /** The turn was stopped or withdrawn before it had a result. Only over REST. */
  TURN_STOPPED: { status: 409, rpcCode: -32027, retryable: false },
  /** The turn was stopped because it exceeded its `timeLimitMs`. Only over REST. */
  TURN_TIMED_OUT: { status: 504, rpcCode: -32028, retryable: true },
  /** The agent's answer does not match `outputSchema`, even after its corrections. A call of a turn or a run also fails with it if the prompt led to nothing. In a run of an automation or for an agent in a room: the agent refused the task, or reached a limit before it finished. A run also fails with it if a push of its agent has failed. */
  OUTPUT_INVALID: { status: 422, rpcCode: -32029, retryable: false },
  /** The agent catalogue does not contain this agent type. */
  AGENT_NOT_FOUND: { status: 404, rpcCode: -32002, retryable: false },
  /** The agent could not be started. */
  AGENT_UNAVAILABLE: { status: 503, rpcCode: -32030, retryable: true },
  /** The agent crashed, violated its protocol or produced too much output. */
  AGENT_FAILED: { status: 502, rpcCode: -32031, retryable: true },
  /** The agent or the token issuer did not respond in time. */
  UPSTREAM_TIMEOUT: { status: 504, rpcCode: -32032, retryable: true },
  /** The gateway restarted while the turn was running. */
  GATEWAY_RESTARTED: { status: 503, rpcCode: -32033, retryable: true },
  /** The tenant's balance does not cover the turn. A running turn ends with it when it cannot reserve the credits that it needs. */
  INSUFFICIENT_CREDITS: { status: 402, rpcCode: -32040, retryable: false },
  /**
   * The turn would exceed the budget of the tenant or of the member. `retryAfterMs` is the time until the budget's next day or month. It is
   * absent if the budget rejects the agent for having no price.
   */
  BUDGET_EXCEEDED: { status: 402, rpcCode: -32048, retryable: false },
  /** The room does not exist in the caller's tenant, or is private and the caller is not invited. */
  ROOM_NOT_FOUND: { status: 404, rpcCode: -32002, retryable: false },
  /** The tenant has a room with this ID already. */
  ROOM_EXISTS: { status: 409, rpcCode: -32042, retryable: false },
  /** The room holds `maxSize` other people. */
  ROOM_FULL: { status: 409, rpcCode: -32025, retryable: true },
  /** The caller may not join or read the room. Only its owner reads an inbox. */
  JOIN_DENIED: { status: 403, rpcCode: -32003, retryable: false },
  /** The room does not define an event with this name. */
  EVENT_NOT_ALLOWED: { status: 400, rpcCode: -32602, retryable: false },
  /** The data of the event does not match the schema that the room defines for it. */
  VALIDATION_FAILED: { status: 400, rpcCode: -32602, retryable: false },
  /** The user is not a member of the tenant. */
  MEMBER_NOT_FOUND: { status: 404, rpcCode: -32002, retryable: false },
  /** The tenant must keep at least one owner. */
  LAST_OWNER: { status: 409, rpcCode: -32041, retryable: false },
  /** An operator has suspended the tenant. Its data is kept, and nothing runs in it until it is resumed. */
  TENANT_SUSPENDED: { status: 503, rpcCode: -32060, retryable: true },
  /** An operator has archived or purged the tenant. */
  TENANT_ARCHIVED: { status: 410, rpcCode: -32061, retryable: false },
  /** The resource does not exist. */
  NOT_FOUND: { status: 404, rpcCode: -32004, retryable: false },
  /** The request conflicts with the stored state. Example: an `Idempotency-Key` that was already used for a different request. */
  CONFLICT: { status: 409, rpcCode: -32042, retryable: false },
  /**
   * The resource has changed since the version named in the request. Read it again before retrying. The version comes from
   * `If-Match`, or from `cas` in `config/*`.
   */
  VERSION_CONFLICT: { status: 409, rpcCode: -32002, retryable: false },
  /** The resource matches `If-None-Match`. Nothing was changed. */
  PRECONDITION_FAILED: { status: 412, rpcCode: -32045, retryable: false },
  /** The service that the request needs, for example GitHub, is not connected. `PUT /api/v1/integrations/{integration}` connects it. */
  INTEGRATION_NOT_CONNECTED: { status: 409, rpcCode: -32046, retryable: false },
  /** The connected service rejects the token or the GitHub App of the tenant, or that lacks a permission. */
  INTEGRATION_REFUSED: { status: 409, rpcCode: -32047, retryable: false },
  /** The connected service failed, limits requests or cannot be reached. Retry after `retryAfterMs`, if given. */
  INTEGRATION_UNAVAILABLE: { status: 503, rpcCode: -32048, retryable: true },
  /** The configuration store is unavailable. */
  CONFIG_UNAVAILABLE: { status: 503, rpcCode: -32007, retryable: true },
  /** The requested revision has been compacted. Read the entries again and subscribe from the revision returned with them. */
  COMPACTED: { status: 410, rpcCode: -32006, retryable: false },
  /** The client read too slowly. Rejoin the session with `afterSeq` to receive the missed events. */
  SLOW_CONSUMER: { status: 503, rpcCode: -32043, retryable: true },
  /** The gateway is shutting down, or is still starting and cannot verify tokens yet. The request was not processed. */
  SHUTTING_DOWN: { status: 503, rpcCode: -32044, retryable: true },
  /** The gateway that owns the session or room did not answer, and no other one took over in time. The request was not processed. */
  OWNER_UNAVAILABLE: { status: 503, rpcCode: -32049, retryable: true },
  /**
   * The gateway that owns the session or room failed while it handled the request, which may have taken effect. Read the resource
   * before sending the request again. A request with an `Idempotency-Key` is repeated instead. A message fails with it if the
   * first one with its `idempotencyKey` has no reply.
   */
  OUTCOME_UNKNOWN: { status: 502, rpcCode: -32062, retryable: false },
  /**
   * Internal error. The gateway's log contains the cause. Nothing was changed, unless `message` says that the request is kept:
   * if the disk is full, accepted input such as an answer or guidance is processed as soon as there is space, and SHOULD NOT be
   * sent again.
   */
  INTERNAL: { status: 500, rpcCode: -32603, retryable: true },
};
