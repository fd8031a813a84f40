/** Reason for which a request was rejected. */
export type RoomErrorCode =
  /** The room does not exist, or the user may not see it. */
  | "ROOM_NOT_FOUND"
  /** The application or the room does not admit the user. */
  | "JOIN_DENIED"
  | "ROOM_FULL"
  /** The room does not define the event. */
  | "EVENT_NOT_ALLOWED"
  /** The data does not match the schema of the event, or the application has rejected it. */
  | "VALIDATION_FAILED"
  | "RATE_LIMITED"
  | "INVALID_REQUEST"
  | "ROOM_EXISTS"
  | "PERMISSION_DENIED";

/** A rejected request. It has changed nothing. */
export class RoomError extends Error {
  override readonly name = "RoomError";
  readonly code: RoomErrorCode;
  /** Time after which the request may succeed, in ms. */
  readonly retryAfterMs: number | undefined;

  constructor(code: RoomErrorCode, message: string, retryAfterMs?: number) {
    super(message);
    this.code = code;
    this.retryAfterMs = retryAfterMs;
  }
}

/** Reports errors that are not the fault of a client. @param where name of the hook or operation */
export type ErrorHandler = (error: unknown, where: string) => void;
