import type { ErrorCode, ErrorDetail, TurnResult } from "../../../generated/gateway/types.ts";

/** Additional fields of a `GatewayError`. */
export interface GatewayErrorData {
  sessionId?: string;
  /** On `/ws`: the room that the message refers to. */
  roomId?: string;
  retryAfterMs?: number;
  details?: ErrorDetail[];
  /** With `RANGE_NOT_SATISFIABLE`: size of the file in bytes. */
  size?: number;
  /** Over REST: the result so far of a turn that has failed. */
  turn?: TurnResult;
  /** On `/acp`: the unknown method. */
  method?: string;
  /** With `VERSION_CONFLICT` on `/acp`: the current version; 0 if the entry does not exist. */
  currentVersion?: number;
  /** With `VERSION_CONFLICT` of a `config/batch`: the index of the failed operation. */
  operation?: number;
  /** With `CONFIG_UNAVAILABLE` on `/acp`: the write may have taken effect, or may still do so. */
  outcomeUnknown?: boolean;
}

/** An error with a code of the spec. Its message is sent to clients, so it must not contain server paths or secrets. */
export class GatewayError extends Error {
  override readonly name = "GatewayError";
  readonly code: ErrorCode;
  readonly data: GatewayErrorData;

  constructor(code: ErrorCode, message: string, data: GatewayErrorData = {}) {
    super(message);
    this.code = code;
    this.data = data;
  }
}

/**
 * Returns the error for a field that violates a rule which the schema does not express.
 *
 * @param path JSON Pointer to the field
 * @param message the rule, for example "must be …"
 * @param summary message of the error, if there is a more precise one
 */
export function invalidField(path: string, message: string, summary = "The message does not match its schema."): GatewayError {
  return new GatewayError("INVALID_MESSAGE", summary, { details: [{ path, message }] });
}

/** Returns the error for work that a shutdown prevents or interrupts. */
export function shuttingDown(): GatewayError {
  return new GatewayError("SHUTTING_DOWN", "The gateway is shutting down.");
}

/** Returns the error for a request whose owner failed after it had received the request. */
export function outcomeUnknown(): GatewayError {
  const message = "The gateway that handled the request has failed. Check whether the request took effect before sending it again.";
  return new GatewayError("OUTCOME_UNKNOWN", message);
}
