import { ERROR_CODES } from "../generated/error-codes.ts";
import type { ErrorCode, ErrorDetail, Error as ErrorEvent } from "../generated/types.ts";

/** Base class of the errors with which a request fails. */
export class RequestError extends Error {
  /** Session of the request, if it is known. `turns.run` knows a new one once the gateway has accepted the turn. */
  declare readonly sessionId?: string | undefined;
  /** Set by `turns.run`. Call it with this key and the same body to wait for the same turn. */
  declare readonly idempotencyKey?: string;
}

/** The gateway rejected a message, which had no effect, or reported the error for which it closed the connection. */
export class GatewayError extends RequestError {
  override readonly name: string = "GatewayError";
  readonly code: ErrorCode;
  /** `type` of the rejected message. */
  readonly messageType: string | undefined;
  override readonly sessionId: string | undefined;
  /** Delay before the message may be sent again, in ms. */
  readonly retryAfterMs: number | undefined;
  /** The invalid fields. */
  readonly details: readonly ErrorDetail[];

  constructor({ code, message, messageType, sessionId, retryAfterMs, details }: Omit<ErrorEvent, "type" | "ref">) {
    super(message);
    this.code = code;
    this.messageType = messageType;
    this.sessionId = sessionId;
    this.retryAfterMs = retryAfterMs;
    this.details = details ?? [];
  }

  /** Whether the same message may succeed later. False for codes that are newer than this client. */
  get retryable(): boolean {
    return ERROR_CODES[this.code]?.retryable ?? false;
  }
}

/**
 * The connection was lost after a message was sent and before it was answered. Whether the message took effect is unknown. Also if no
 * connection was made; the message then names the cause.
 */
export class ConnectionLostError extends RequestError {
  override readonly name = "ConnectionLostError";
}

/** The response is not from the gateway, for example from a proxy, or is not in the expected format. */
export class UnexpectedAnswerError extends RequestError {
  override readonly name = "UnexpectedAnswerError";
  readonly status: number;
  /** Delay requested by `Retry-After`, in ms. */
  readonly retryAfterMs: number | undefined;

  constructor(status: number, message: string, retryAfterMs?: number) {
    super(message);
    this.status = status;
    this.retryAfterMs = retryAfterMs;
  }
}

/** The call was not sent because there is no connection and the queue of waiting calls is full. See `maxQueuedCalls`. */
export class QueueFullError extends Error {
  override readonly name = "QueueFullError";

  constructor(maxQueuedCalls: number) {
    super(`There is no connection, and the limit of ${maxQueuedCalls} waiting calls is reached.`);
  }
}

/**
 * The client is closed: by `close()`, or because the gateway rejected it permanently. `cause` is the error, or null after
 * `close()`.
 */
export class ClosedError extends Error {
  override readonly name = "ClosedError";
}

/** The call was not answered in time. If it was sent, whether it took effect is unknown. */
export class RequestTimeoutError extends RequestError {
  override readonly name = "RequestTimeoutError";

  /** @param cause what prevented the call, if that is known. Its message is appended. */
  static after(message: string, cause: Error | null): RequestTimeoutError {
    return cause === null ? new RequestTimeoutError(message) : new RequestTimeoutError(`${message} ${cause.message}`, { cause });
  }
}

/** The gateway does not support this client's protocol version. */
export class VersionMismatchError extends Error {
  override readonly name = "VersionMismatchError";
  readonly supportedVersions: readonly number[];

  constructor(message: string, supportedVersions: readonly number[]) {
    super(message);
    this.supportedVersions = supportedVersions;
  }
}

/** The session was left or deleted during an operation on it. */
export class SessionEndedError extends Error {
  override readonly name = "SessionEndedError";
}

/** The session's log was replaced, for example from a backup. Discard everything received from the previous log. */
export class SessionResetError extends Error {
  override readonly name = "SessionResetError";
}

/** The room was left or deleted before an operation on it. */
export class RoomEndedError extends Error {
  override readonly name = "RoomEndedError";
}
