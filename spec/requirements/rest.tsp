using Protocol;

namespace Diminuendo;

/** Conventions of all endpoints, sessions, and the basic resources. */
@requirements("rest")
enum RestRules {
  /**
   * Errors are `application/problem+json` with a documented `code`, the status of that code, and no stack, path or secret.
   */
  `REST-ERROR-1`,

  /** Every answer has a status that the spec names for its endpoint, and the documented shape. */
  `REST-SHAPE-1`,

  /** An unknown path is 404 `NOT_FOUND` as a problem. */
  `REST-ERROR-2`,

  /** A method that a path does not support fails with 405 `METHOD_NOT_ALLOWED`, and `Allow` lists the supported ones. */
  `REST-ERROR-3`,

  /** Without a token an endpoint is 401 `UNAUTHENTICATED`, with a bad one 401 `AUTH_FAILED`; both with `WWW-Authenticate`. */
  `REST-AUTH-1`,

  /**
   * Every endpoint needs the permission that the spec names: a role without it gets 403 `FORBIDDEN`, and nothing has
   * changed.
   */
  `REST-ROLE-1`,

  /** A resource of another tenant is 404, in the same words as one that does not exist. */
  `REST-TENANT-1`,

  /** Every parameter and every field of a body is held to its documented type, range, length and pattern. */
  `REST-FIELD-1`,

  /**
   * An unknown query parameter, or an unknown field at any depth of a body, fails with `INVALID_MESSAGE` and changes nothing. `details` names
   * it. Probes and signed links ignore unknown parameters, and bodies of other protocols follow the rules of those.
   */
  `REST-FIELD-2`,

  /** A resource that was read can be sent back with its read-only fields. */
  `REST-FIELD-3`,

  /** A request accepts every time of RFC 3339, and fails with `INVALID_MESSAGE` if a time does not exist. Responses have UTC with milliseconds. */
  `REST-TIME-1`,

  /** A body of more than `frameBytes` is 413 `MESSAGE_TOO_LARGE`; one that is no JSON is 400 `INVALID_JSON`. */
  `REST-BODY-1`,

  /** Lists are paged by `limit` and `cursor`, without gap and overlap; a foreign or broken cursor is `INVALID_MESSAGE`. */
  `REST-PAGE-1`,

  /**
   * A request that repeats an `Idempotency-Key` with the same body is answered with the stored answer and
   * `Idempotency-Replayed: true`, and takes effect once.
   */
  `REST-IDEMPOTENCY-1`,

  /** The same key with another body is 409 `CONFLICT`. */
  `REST-IDEMPOTENCY-2`,

  /**
   * Versioned resources have an `ETag`; a write whose `If-Match` names another version is 409 `VERSION_CONFLICT` and
   * changes nothing.
   */
  `REST-ETAG-1`,

  /** `X-Request-Id` is echoed. */
  `REST-REQUEST-ID-1`,

  /** 429 and 503 say `Retry-After`. */
  `REST-RETRY-1`,

  /**
   * Sessions are created, listed, read, changed, archived, unarchived and deleted, with the same effects and events as
   * over `/ws`.
   */
  `REST-SESSION-1`,

  /** POST `/turns` runs a turn as `run_turn` does; POST `/stop`, `/steer` and `/answers` do as their messages. */
  `REST-TURN-1`,

  /** GET `/messages` is the history of the conversation. */
  `REST-MESSAGES-1`,

  /** GET `/events` is a page of the log. */
  `REST-EVENTS-1`,

  /**
   * GET `/events` with `Accept: text/event-stream` streams the log from `Last-Event-ID` on: ids are `seq`, each once, in
   * order, then live.
   */
  `REST-SSE-1`,

  /** GET `/export` returns the log as JSON Lines, or the conversation as Markdown. */
  `REST-EXPORT-1`,

  /** POST `/fork` makes a new session with the log up to `seq` and an epoch of its own. */
  `REST-FORK-1`,

  /** The files of a session are listed and read with their iterations as over `/ws`, with the same errors. */
  `REST-FILES-1`,

  /** GET `/agents` lists the agents that a session may name. */
  `REST-AGENTS-1`,

  /** GET `/me` tells the identity of the caller. */
  `REST-ME-1`,

  /** Preferences are read and changed by the caller alone, key by key; null removes a key. */
  `REST-ME-2`,

  /** Devices of the caller are listed, put, read and deleted. */
  `REST-DEVICE-1`,

  /** Settings of the tenant are read by its members, and changed by those who may manage the configuration. */
  `REST-SETTINGS-1`,

  /** Projects are created, listed, read, changed and deleted. */
  `REST-PROJECT-1`,

  /**
   * GET `/health` answers while the process lives, GET `/ready` tells each dependency with its state, both without a
   * token.
   */
  `REST-HEALTH-1`,

  /** GET `/metrics` is Prometheus text. */
  `REST-METRICS-1`,

  /** GET `/api/v1/openapi.json` is the OpenAPI document of this very interface. */
  `REST-OPENAPI-1`,

  /**
   * A `PATCH` with a new value for a field that is chosen at creation or by another endpoint, such as `agentType` or `archived` of a session,
   * fails with `INVALID_MESSAGE` and changes nothing. The current value is accepted.
   */
  `REST-PATCH-1`,

  /** The main flow of each resource succeeds: later requests accept the IDs of earlier responses, and reads return what was written. */
  `REST-FLOW-1`,
}
