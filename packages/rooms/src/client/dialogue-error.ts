import type { Failure } from "../protocol.ts";

/** A request or connection has failed. Its message is `[CODE] text`. */
export class DialogueError extends Error {
  override readonly name = "DialogueError";
  /** Code of the server; or `TIMEOUT`, `DISCONNECTED` or `CONNECTION_FAILED`. After the first two, a request may have taken effect. */
  readonly code: Failure["code"];
  /** Time after which the request may succeed, in ms. */
  readonly retryAfterMs: number | undefined;

  constructor({ code, message, retryAfterMs }: Failure) {
    super(`[${code}] ${message}`);
    this.code = code;
    this.retryAfterMs = retryAfterMs;
  }
}
