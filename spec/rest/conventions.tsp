using TypeSpec.Http;
using Protocol;

namespace Diminuendo;

/** Problem details of an error (RFC 9457). */
model ProblemDetails {
  /** Always `about:blank`. Use `code` to distinguish errors. */
  type: string;

  /** Name of the HTTP status, for example `Not Found`. */
  title: string;

  /** HTTP status code. */
  status: int32;

  /** Identifies the kind of error. Clients should rely on it and not on `detail`. */
  code: ErrorCode;

  /** Human-readable error message. */
  detail: ErrorMessage;

  /** ID of the request, as in the header `X-Request-Id`. */
  instance: string;

  /** Invalid fields of the request. Each `path` begins with `/body`, `/query`, `/path` or `/headers`. */
  details?: ErrorDetail[];

  /** Time to wait before retrying, in milliseconds. */
  retryAfterMs?: Count;

  /** Result so far, if `POST /api/v1/turns` fails after its turn was accepted. */
  turn?: TurnResult;
}

/** Error response (RFC 9457). */
@error
model Problem {
  @header contentType: "application/problem+json";

  @body body: ProblemDetails;
}

/** Pagination parameters. */
model PageRequest {
  /** Maximum number of items to return. A page can contain fewer, even if more pages follow. */
  @query
  @minValue(1)
  @maxValue(200)
  limit?: safeint = 50;

  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  @query cursor?: Cursor;
}

/** A page of a list. */
model Page<T> {
  /** Items of this page. */
  items: T[];

  ...PageInfo;
}

/** Header that makes a change safe to retry. */
@raises(ErrorCode.CONFLICT)
model IdempotentRequest {
  /**
   * Unique key chosen by the client. Repeating a request with the same key and body within 24 hours returns the stored response
   * with the header `Idempotency-Replayed: true` and has no further effect. Fails with `CONFLICT` if the key was used for a
   * different request, or, with `Retry-After`, if the first request is still being processed.
   */
  @header("Idempotency-Key")
  @minLength(1)
  @maxLength(255)
  idempotencyKey?: string;
}

/** Headers of a request that can take longer than a proxy waits. */
model SlowRequest {
  ...IdempotentRequest;

  /**
   * Together with an `Idempotency-Key`, `wait=N` (RFC 7240) makes the gateway respond after at most N seconds, with its progress if the work
   * has not ended. The work continues without a client. Repeat the request to wait again; the SDKs do so. Other preferences have no effect.
   */
  @header("Prefer")
  @maxLength(200)
  prefer?: string;
}

/** State of a slow request whose work has not ended. */
model RequestProgress {
  /** Current step as a short text for people, such as `Running the hook pre-push`. */
  step: string;

  /** Last lines that the programs of this step have printed, without secrets. */
  @maxItems(10)
  output: string[];

  /** Time since the work began, in milliseconds. */
  elapsedMs: Count;
}

/** The work has not ended within the time of `Prefer: wait`. From now on, the `Idempotency-Key` gets the same outcome, also a failure. */
model InProgress {
  @statusCode _: 202;
  @header contentType: "application/vnd.diminuendo.progress+json";

  @body body: RequestProgress;
}

/** Preconditions for changing a versioned resource. */
model VersionedRequest {
  /** The `ETag` that the change is based on. Fails with `VERSION_CONFLICT` if the resource has changed since. */
  @header("If-Match")
  ifMatch?: string;

  /** `ETag`s that the resource must not have, or `*` if it must not exist yet. Otherwise fails with `PRECONDITION_FAILED`. */
  @header("If-None-Match")
  ifNoneMatch?: string;
}

/** The resource has not changed since the `ETag` given in `If-None-Match`. */
model NotModified {
  @statusCode _: 304;

  /** Current version of the resource. */
  @header etag: string;
}

/** A versioned resource. */
model Versioned<T> {
  @statusCode _: 200;

  /** Version of the resource. Pass it as `If-Match` to change exactly this version. */
  @header etag: string;

  @body body: T;
}

/** A newly created resource. */
model Created<T> {
  @statusCode _: 201;

  /** Path of the new resource. */
  @header location: string;

  /** Version of the new resource. */
  @header etag: string;

  @body body: T;
}

/** The resource was deleted. */
model Deleted {
  @statusCode _: 204;
}

/** The request was accepted and stored. Its outcome is reported by the session's events. */
model Accepted<T> {
  @statusCode _: 202;

  @body body: T;
}

/** A streamed response body. */
model Stream<MediaType extends string> {
  @header contentType: MediaType;

  @body body: bytes;
}

/**
 * A stream of server-sent events. The `data` of each is JSON. Newer gateways add types of events, which clients skip. Lines that begin with
 * a colon are heartbeats.
 */
model EventStream<Event> {
  @header contentType: "text/event-stream";

  @body body: Event;
}

/** A streamed response body with one JSON value in each line. */
model JsonLines<Item> {
  @header contentType: "application/x-ndjson";

  @body body: Item;
}

/** Rules for slow requests. */
@requirements("rest")
enum SlowRequestRules {
  /**
   * Repeating a slow request with its `Idempotency-Key` and `Prefer: wait` leads to its result. Without the key, the response is never its
   * progress.
   */
  `REST-SLOW-1`,
}

// The endpoints that most programs need, at most 20. The reference and the OpenAPI document show them first.
@@OpenAPI.extension(Sessions.list, "x-essential", true);
@@OpenAPI.extension(Sessions.create, "x-essential", true);
@@OpenAPI.extension(Sessions.read, "x-essential", true);
@@OpenAPI.extension(Sessions.delete, "x-essential", true);
@@OpenAPI.extension(Sessions.messages, "x-essential", true);
@@OpenAPI.extension(Sessions.runTurn, "x-essential", true);
@@OpenAPI.extension(Sessions.stop, "x-essential", true);
@@OpenAPI.extension(Sessions.answer, "x-essential", true);
@@OpenAPI.extension(Sessions.events, "x-essential", true);
@@OpenAPI.extension(Turns.run, "x-essential", true);
@@OpenAPI.extension(Repositories.list, "x-essential", true);
@@OpenAPI.extension(Repositories.create, "x-essential", true);
@@OpenAPI.extension(Repositories.read, "x-essential", true);
@@OpenAPI.extension(SessionChanges.list, "x-essential", true);
@@OpenAPI.extension(SessionChanges.diff, "x-essential", true);
@@OpenAPI.extension(SessionPullRequests.propose, "x-essential", true);
@@OpenAPI.extension(Landings.create, "x-essential", true);
@@OpenAPI.extension(Landings.read, "x-essential", true);
@@OpenAPI.extension(Landings.approve, "x-essential", true);
@@OpenAPI.extension(Agents.list, "x-essential", true);
