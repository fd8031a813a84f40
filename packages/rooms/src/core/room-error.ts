import type * as Spec from "../generated/types.ts";

/** Reason of a rejection; `INTERNAL` if the application has failed to decide. */
export type RoomErrorCode = Spec.RoomErrorCode | "INTERNAL";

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
