import { ConnectionLostError, RequestError, RequestTimeoutError } from "../shared/errors.ts";
import { unsentOf } from "../shared/unsent.ts";
import { RestError } from "./rest-errors.ts";
import { askedDelay, isBeingHandled, isUnprocessed, mayRetry } from "./retries.ts";

/** The state of a call of `turns.run`, which decides whether it waits for a gateway that is unreachable. */
export class WaitingCall {
  readonly #idempotencyKey: string;
  readonly #patienceMs: number;
  #sessionId: string | undefined;
  /** Whether the address is known to be that of a gateway. Until then it may be wrong, and must fail quickly. */
  #hasContact: boolean;
  #wasSent = false;
  /** Time of the first failure since the last response, by `performance.now`. */
  #failingSince: number | undefined;

  constructor(idempotencyKey: string, sessionId: string | undefined, patienceMs: number, hasContact: boolean) {
    this.#hasContact = hasContact;
    this.#idempotencyKey = idempotencyKey;
    this.#sessionId = sessionId;
    this.#patienceMs = patienceMs;
  }

  /** Records a response with status 202. */
  accepted(sessionId: string): void {
    this.#sessionId = sessionId;
    this.#hasContact = true;
    this.#failingSince = undefined;
  }

  /** Records a failed attempt. */
  failed(error: unknown): void {
    const isUnsent = unsentOf(error) !== null;
    this.#failingSince ??= performance.now();
    // A server that has taken the request and then stopped listening was killed.
    this.#hasContact ||= isUnprocessed(error) || (this.#wasSent && isUnsent);
    this.#wasSent ||= error instanceof ConnectionLostError && !isUnsent;
  }

  /** Whether to repeat the request after an error. */
  outlasts(error: unknown): boolean {
    // A gateway of a cluster holds its keys until it is known to be gone.
    const isKeyHeld = error instanceof RestError && isBeingHandled(error) && error.retryAfterMs !== undefined;
    const isTemporary = error instanceof RequestTimeoutError || mayRetry(error, "keyed", isKeyHeld);
    return this.#hasContact && isTemporary && performance.now() + askedDelay(error) < (this.#failingSince ?? 0) + this.#patienceMs;
  }

  /** Adds the session and the key to an error of this SDK. Others, such as the reason of a signal, may be shared by several calls. */
  named(error: unknown): unknown {
    if (!(error instanceof RequestError) || error.idempotencyKey !== undefined) return error;
    const sessionId = (error instanceof RestError ? error.turn?.sessionId : undefined) ?? this.#sessionId;
    const message = `${error.message} (${sessionId === undefined ? "" : `session ${sessionId}, `}idempotency key ${this.#idempotencyKey})`;
    const stack = error.stack?.replace(error.message, () => message);
    return Object.assign(error, { message, stack, sessionId, idempotencyKey: this.#idempotencyKey });
  }
}
