# Generated from spec/common/errors.tsp by `npm run generate`. Do not edit.

"""Error codes and their properties.

- `INVALID_JSON`: The message is not valid JSON. It has a syntax error, invalid UTF-8, an unpaired surrogate, more than `jsonDepth`
  levels, or more than `jsonValues` values.
- `INVALID_MESSAGE`: The message does not match its schema. `details` lists the invalid fields.
- `INVALID_REQUEST`: The JSON-RPC request is malformed, or not allowed at this point. Example: `session/new` before `initialize`. Only on
  `/acp`.
- `METHOD_NOT_FOUND`: The JSON-RPC method does not exist. `data.method` contains its name. Only on `/acp`.
- `METHOD_NOT_ALLOWED`: The path does not support this HTTP method. The header `Allow` lists those that it supports. Only over HTTP.
- `REQUEST_CANCELLED`: The client cancelled the request with `$/cancel_request`. Only on `/acp`.
- `MESSAGE_TOO_LARGE`: The message exceeds the maximum size. The limit is `frameBytes`, on `/acp` `acpFrameBytes`, and before authentication
  `unauthenticatedFrameBytes`. WebSockets are then closed with code 1009. Oversized HTTP headers are answered with status
  431. Preferences and settings larger than `listBytes` fail with this code, too.
- `UNAUTHENTICATED`: Authentication is required.
- `AUTH_FAILED`: The token is invalid. Its signature, issuer, audience, validity period or tenant was rejected.
- `AUTH_TIMEOUT`: The client did not authenticate within `authenticateTimeout`. The connection is closed with code 4401.
- `AUTH_RATE_LIMITED`: The token is not valid, and too many attempts from this address have failed. Retry after `retryAfterMs`, or with a valid token.
- `FORBIDDEN`: The caller is not permitted to do this. The caller's role lacks the permission, the user is not a member of the tenant, or
  the origin of the web page is not allowed.
- `STEP_UP_REQUIRED`: The sign-in is too old for this action, or skipped the two-factor authentication of the user. Sign in again, and repeat the
  request with the new token. The limit is `stepUpTime`.
- `RATE_LIMITED`: Too many messages on this connection, or too many requests of the caller. Retry after `retryAfterMs`. The limit for messages per
  `messageWindow` is `messagesPerWindow`, on `/acp` `acpSessionCallsPerWindow`. The operator can limit REST requests; the header
  `RateLimit-Policy` then has the limit and `RateLimit` what is left of it.
- `PROTOCOL_VERSION_MISMATCH`: The server supports none of the protocol versions offered by the client.
- `SESSION_NOT_FOUND`: The session does not exist in the caller's tenant.
- `SESSION_ARCHIVED`: The session is archived. Unarchive it first.
- `INVALID_STATE`: The current state of the session, request or connection does not allow this.
- `TURN_IN_PROGRESS`: Another turn is running or queued. Wait until it ends, stop it, or set `whenBusy`. With `retryAfterMs`, a change of the session runs
  instead, such as a commit, and there is no turn to stop.
- `NO_ACTIVE_TURN`: No turn is running in the session.
- `QUESTION_NOT_FOUND`: The question or permission request is not open. It may have been answered already.
- `FILE_NOT_FOUND`: The file does not exist in the session or, if it was uploaded, in the caller's tenant.
- `ITERATION_NOT_FOUND`: The file has no version with this iteration number.
- `PATH_OUTSIDE_WORKSPACE`: The path is outside the session's workspace.
- `FILE_TOO_LARGE`: The file exceeds the maximum size. The limit is `fileBytes`, for uploads `uploadBytes`, and for skills `skillBytes`.
- `RANGE_NOT_SATISFIABLE`: The requested range begins after the end of the file. `Content-Range` contains its size. Only over REST.
- `QUOTA_EXCEEDED`: The tenant would exceed its storage quota. Delete files permanently, delete imported sessions or rooms, or raise the setting `files.quotaBytes`.
- `UNSUPPORTED_MEDIA_TYPE`: The bytes of a resumable upload have another content type than the tus protocol requires. Only over REST.
- `OBJECTS_UNAVAILABLE`: The store with the content of uploaded files is unavailable.
- `QUEUE_FULL`: The turn queue of the session is full. It holds at most `queuedTurns` turns.
- `TURN_NOT_QUEUED`: The turn is not queued. It may have started, ended or been withdrawn already.
- `TURN_STOPPED`: The turn was stopped or withdrawn before it had a result. Only over REST.
- `TURN_TIMED_OUT`: The turn was stopped because it exceeded its `timeLimitMs`. Only over REST.
- `OUTPUT_INVALID`: The agent's answer does not match `outputSchema`, even after its corrections. A call of a turn or a run also fails with it if the prompt led to nothing. In a run of an automation or for an agent in a room: the agent refused the task, or reached a limit before it finished. A run also fails with it if a push of its agent has failed.
- `AGENT_NOT_FOUND`: The agent catalogue does not contain this agent type.
- `AGENT_UNAVAILABLE`: The agent could not be started.
- `AGENT_FAILED`: The agent crashed, violated its protocol or produced too much output.
- `UPSTREAM_TIMEOUT`: The agent or the token issuer did not respond in time.
- `GATEWAY_RESTARTED`: The gateway restarted while the turn was running.
- `INSUFFICIENT_CREDITS`: The tenant's balance does not cover the turn. A running turn ends with it when it cannot reserve the credits that it needs.
- `BUDGET_EXCEEDED`: The turn would exceed the budget of the tenant or of the member. `retryAfterMs` is the time until the budget's next day or month. It is
  absent if the budget rejects the agent for having no price.
- `ROOM_NOT_FOUND`: The room does not exist in the caller's tenant, or is private and the caller is not invited.
- `ROOM_EXISTS`: The tenant has a room with this ID already.
- `ROOM_FULL`: The room holds `maxSize` other people.
- `JOIN_DENIED`: The caller may not join or read the room. Only its owner reads an inbox.
- `EVENT_NOT_ALLOWED`: The room does not define an event with this name.
- `VALIDATION_FAILED`: The data of the event does not match the schema that the room defines for it.
- `MEMBER_NOT_FOUND`: The user is not a member of the tenant.
- `LAST_OWNER`: The tenant must keep at least one owner.
- `TENANT_SUSPENDED`: An operator has suspended the tenant. Its data is kept, and nothing runs in it until it is resumed.
- `TENANT_ARCHIVED`: An operator has archived or purged the tenant.
- `NOT_FOUND`: The resource does not exist.
- `CONFLICT`: The request conflicts with the stored state. Example: an `Idempotency-Key` that was already used for a different request.
- `VERSION_CONFLICT`: The resource has changed since the version named in the request. Read it again before retrying. The version comes from
  `If-Match`, or from `cas` in `config/*`.
- `PRECONDITION_FAILED`: The resource matches `If-None-Match`. Nothing was changed.
- `INTEGRATION_NOT_CONNECTED`: The service that the request needs, for example GitHub, is not connected. `PUT /api/v1/integrations/{integration}` connects it.
- `INTEGRATION_REFUSED`: The connected service rejects the token or the GitHub App of the tenant, or that lacks a permission.
- `INTEGRATION_UNAVAILABLE`: The connected service failed, limits requests or cannot be reached. Retry after `retryAfterMs`, if given.
- `CONFIG_UNAVAILABLE`: The configuration store is unavailable.
- `COMPACTED`: The requested revision has been compacted. Read the entries again and subscribe from the revision returned with them.
- `SLOW_CONSUMER`: The client read too slowly. Rejoin the session with `afterSeq` to receive the missed events.
- `SHUTTING_DOWN`: The gateway is shutting down, or is still starting and cannot verify tokens yet. The request was not processed.
- `OWNER_UNAVAILABLE`: The gateway that owns the session or room did not answer, and no other one took over in time. The request was not processed.
- `OUTCOME_UNKNOWN`: The gateway that owns the session or room failed while it handled the request, which may have taken effect. Read the resource
  before sending the request again. A request with an `Idempotency-Key` is repeated instead. A message fails with it if the
  first one with its `idempotencyKey` has no reply.
- `INTERNAL`: Internal error. The gateway's log contains the cause. Nothing was changed, unless `message` says that the request is kept:
  if the disk is full, accepted input such as an answer or guidance is processed as soon as there is space, and SHOULD NOT be
  sent again.
"""

from collections.abc import Mapping
from dataclasses import dataclass


@dataclass(frozen=True)
class ErrorCodeFacts:
    """Properties of an error code."""

    status: int
    """HTTP status of the response."""
    rpc_code: int | None
    """JSON-RPC error number. Several codes can share one."""
    retryable: bool
    """True if the same request may succeed later."""
    outcome_unknown: bool
    """True if a write that failed with this code may have taken effect, or may still do so."""


ERROR_CODES: Mapping[str, ErrorCodeFacts] = {
    "INVALID_JSON": ErrorCodeFacts(400, -32700, False, False),
    "INVALID_MESSAGE": ErrorCodeFacts(400, -32602, False, False),
    "INVALID_REQUEST": ErrorCodeFacts(400, -32600, False, False),
    "METHOD_NOT_FOUND": ErrorCodeFacts(404, -32601, False, False),
    "METHOD_NOT_ALLOWED": ErrorCodeFacts(405, -32017, False, False),
    "REQUEST_CANCELLED": ErrorCodeFacts(409, -32800, False, False),
    "MESSAGE_TOO_LARGE": ErrorCodeFacts(413, -32012, False, False),
    "UNAUTHENTICATED": ErrorCodeFacts(401, -32000, False, False),
    "AUTH_FAILED": ErrorCodeFacts(401, -32000, False, False),
    "AUTH_TIMEOUT": ErrorCodeFacts(401, -32000, False, False),
    "AUTH_RATE_LIMITED": ErrorCodeFacts(429, -32010, True, False),
    "FORBIDDEN": ErrorCodeFacts(403, -32003, False, False),
    "STEP_UP_REQUIRED": ErrorCodeFacts(403, -32003, False, False),
    "RATE_LIMITED": ErrorCodeFacts(429, -32010, True, False),
    "PROTOCOL_VERSION_MISMATCH": ErrorCodeFacts(400, -32022, False, False),
    "SESSION_NOT_FOUND": ErrorCodeFacts(404, -32002, False, False),
    "SESSION_ARCHIVED": ErrorCodeFacts(409, -32020, False, False),
    "INVALID_STATE": ErrorCodeFacts(409, -32021, False, False),
    "TURN_IN_PROGRESS": ErrorCodeFacts(409, -32023, True, False),
    "NO_ACTIVE_TURN": ErrorCodeFacts(409, -32024, False, False),
    "QUESTION_NOT_FOUND": ErrorCodeFacts(404, -32002, False, False),
    "FILE_NOT_FOUND": ErrorCodeFacts(404, -32002, False, False),
    "ITERATION_NOT_FOUND": ErrorCodeFacts(404, -32002, False, False),
    "PATH_OUTSIDE_WORKSPACE": ErrorCodeFacts(400, -32602, False, False),
    "FILE_TOO_LARGE": ErrorCodeFacts(413, -32012, False, False),
    "RANGE_NOT_SATISFIABLE": ErrorCodeFacts(416, -32013, False, False),
    "QUOTA_EXCEEDED": ErrorCodeFacts(413, -32014, False, False),
    "UNSUPPORTED_MEDIA_TYPE": ErrorCodeFacts(415, -32015, False, False),
    "OBJECTS_UNAVAILABLE": ErrorCodeFacts(503, -32016, True, False),
    "QUEUE_FULL": ErrorCodeFacts(409, -32025, True, False),
    "TURN_NOT_QUEUED": ErrorCodeFacts(409, -32026, False, False),
    "TURN_STOPPED": ErrorCodeFacts(409, -32027, False, False),
    "TURN_TIMED_OUT": ErrorCodeFacts(504, -32028, True, False),
    "OUTPUT_INVALID": ErrorCodeFacts(422, -32029, False, False),
    "AGENT_NOT_FOUND": ErrorCodeFacts(404, -32002, False, False),
    "AGENT_UNAVAILABLE": ErrorCodeFacts(503, -32030, True, False),
    "AGENT_FAILED": ErrorCodeFacts(502, -32031, True, False),
    "UPSTREAM_TIMEOUT": ErrorCodeFacts(504, -32032, True, False),
    "GATEWAY_RESTARTED": ErrorCodeFacts(503, -32033, True, False),
    "INSUFFICIENT_CREDITS": ErrorCodeFacts(402, -32040, False, False),
    "BUDGET_EXCEEDED": ErrorCodeFacts(402, -32048, False, False),
    "ROOM_NOT_FOUND": ErrorCodeFacts(404, -32002, False, False),
    "ROOM_EXISTS": ErrorCodeFacts(409, -32042, False, False),
    "ROOM_FULL": ErrorCodeFacts(409, -32025, True, False),
    "JOIN_DENIED": ErrorCodeFacts(403, -32003, False, False),
    "EVENT_NOT_ALLOWED": ErrorCodeFacts(400, -32602, False, False),
    "VALIDATION_FAILED": ErrorCodeFacts(400, -32602, False, False),
    "MEMBER_NOT_FOUND": ErrorCodeFacts(404, -32002, False, False),
    "LAST_OWNER": ErrorCodeFacts(409, -32041, False, False),
    "TENANT_SUSPENDED": ErrorCodeFacts(503, -32060, True, False),
    "TENANT_ARCHIVED": ErrorCodeFacts(410, -32061, False, False),
    "NOT_FOUND": ErrorCodeFacts(404, -32004, False, False),
    "CONFLICT": ErrorCodeFacts(409, -32042, False, False),
    "VERSION_CONFLICT": ErrorCodeFacts(409, -32002, False, False),
    "PRECONDITION_FAILED": ErrorCodeFacts(412, -32045, False, False),
    "INTEGRATION_NOT_CONNECTED": ErrorCodeFacts(409, -32046, False, False),
    "INTEGRATION_REFUSED": ErrorCodeFacts(409, -32047, False, False),
    "INTEGRATION_UNAVAILABLE": ErrorCodeFacts(503, -32048, True, False),
    "CONFIG_UNAVAILABLE": ErrorCodeFacts(503, -32007, True, False),
    "COMPACTED": ErrorCodeFacts(410, -32006, False, False),
    "SLOW_CONSUMER": ErrorCodeFacts(503, -32043, True, False),
    "SHUTTING_DOWN": ErrorCodeFacts(503, -32044, True, False),
    "OWNER_UNAVAILABLE": ErrorCodeFacts(503, -32049, True, False),
    "OUTCOME_UNKNOWN": ErrorCodeFacts(502, -32062, False, False),
    "INTERNAL": ErrorCodeFacts(500, -32603, True, False),
}

BY_RPC_CODE: Mapping[int, str] = {
    -32700: "INVALID_JSON",
    -32602: "INVALID_MESSAGE",
    -32600: "INVALID_REQUEST",
    -32601: "METHOD_NOT_FOUND",
    -32017: "METHOD_NOT_ALLOWED",
    -32800: "REQUEST_CANCELLED",
    -32012: "MESSAGE_TOO_LARGE",
    -32000: "UNAUTHENTICATED",
    -32010: "AUTH_RATE_LIMITED",
    -32003: "FORBIDDEN",
    -32022: "PROTOCOL_VERSION_MISMATCH",
    -32002: "SESSION_NOT_FOUND",
    -32020: "SESSION_ARCHIVED",
    -32021: "INVALID_STATE",
    -32023: "TURN_IN_PROGRESS",
    -32024: "NO_ACTIVE_TURN",
    -32013: "RANGE_NOT_SATISFIABLE",
    -32014: "QUOTA_EXCEEDED",
    -32015: "UNSUPPORTED_MEDIA_TYPE",
    -32016: "OBJECTS_UNAVAILABLE",
    -32025: "QUEUE_FULL",
    -32026: "TURN_NOT_QUEUED",
    -32027: "TURN_STOPPED",
    -32028: "TURN_TIMED_OUT",
    -32029: "OUTPUT_INVALID",
    -32030: "AGENT_UNAVAILABLE",
    -32031: "AGENT_FAILED",
    -32032: "UPSTREAM_TIMEOUT",
    -32033: "GATEWAY_RESTARTED",
    -32040: "INSUFFICIENT_CREDITS",
    -32048: "BUDGET_EXCEEDED",
    -32042: "ROOM_EXISTS",
    -32041: "LAST_OWNER",
    -32060: "TENANT_SUSPENDED",
    -32061: "TENANT_ARCHIVED",
    -32004: "NOT_FOUND",
    -32045: "PRECONDITION_FAILED",
    -32046: "INTEGRATION_NOT_CONNECTED",
    -32047: "INTEGRATION_REFUSED",
    -32007: "CONFIG_UNAVAILABLE",
    -32006: "COMPACTED",
    -32043: "SLOW_CONSUMER",
    -32044: "SHUTTING_DOWN",
    -32049: "OWNER_UNAVAILABLE",
    -32062: "OUTCOME_UNKNOWN",
    -32603: "INTERNAL",
}
"""Code for a JSON-RPC error number, used if the error has no `data.code`."""
