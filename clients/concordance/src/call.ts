import { retryDelay } from "./cluster/backoff.ts";
import type { Connection, Waiter } from "./cluster/connection.ts";
import { ConcordanceError, ConnectionError, OutcomeUnknownError } from "./cluster/errors.ts";
import { decideAfterError, decideAfterLoss, type RetryPolicy } from "./cluster/retry-policy.ts";
import type { Routed, Router } from "./cluster/router.ts";
import type { StreamMethod } from "./generated/calls.ts";
import { ERROR_CODES } from "./generated/error-codes.ts";

/** Number of immediate redirects between nodes. Further ones are delayed. */
const MAX_IMMEDIATE_REDIRECTS = 3;

/** A call with all its attempts. */
export class Call implements Routed, Waiter {
  readonly goesToLeader: boolean;
  readonly retryPolicy: RetryPolicy;
  readonly deadline: number;
  notBefore = 0;
  /** Whether an earlier attempt may have taken effect, or still may. */
  isUncertain = false;
  readonly #router: Router;
  readonly #method: StreamMethod;
  readonly #params: string;
  readonly #resolve: (result: object) => void;
  readonly #reject: (error: Error) => void;
  /** The connection on which the call waits for its response. */
  #connection: Connection | null = null;
  #isForwarded = false;
  #failures = 0;
  #hops = 0;
  /** The error of the last attempt. */
  #problem: ConcordanceError | ConnectionError | null = null;

  /** @param params as JSON text */
  constructor(
    router: Router,
    method: StreamMethod,
    params: string,
    way: { readonly goesToLeader: boolean; readonly retryPolicy: RetryPolicy },
    resolve: (result: object) => void,
    reject: (error: Error) => void,
  ) {
    this.#router = router;
    this.#method = method;
    this.#params = params;
    this.goesToLeader = way.goesToLeader;
    this.retryPolicy = way.retryPolicy;
    this.deadline = performance.now() + router.timeoutMs;
    this.#resolve = resolve;
    this.#reject = reject;
  }

  send(connection: Connection, forward: boolean): void {
    this.#connection = connection;
    this.#isForwarded = forward;
    connection.send(this.#method, this.goesToLeader ? withForward(this.#params, forward) : this.#params, this);
  }

  answered(result: object): void {
    this.#resolve(result);
  }

  refused(error: ConcordanceError): void {
    const connection = this.#connection;
    this.#connection = null;
    this.#problem = error;
    if (connection !== null) this.#router.handleError(error, this, connection, this.#isForwarded);
    switch (decideAfterError(error.code, this)) {
      case "fail":
        this.#reject(error);
        break;
      case "unknown":
        this.#reject(new OutcomeUnknownError(this.#method, error));
        break;
      case "retry":
        if (ERROR_CODES[error.code].outcomeUnknown) this.#markUncertain();
        if (error.code === "NOT_LEADER" && this.#hops < MAX_IMMEDIATE_REDIRECTS) {
          this.#hops += 1;
          this.#router.route(this);
        } else {
          this.#retryLater();
        }
        break;
    }
  }

  lost(reason: ConnectionError): void {
    this.#connection = null;
    this.#problem = reason;
    if (decideAfterLoss(this) === "unknown") {
      this.#reject(new OutcomeUnknownError(this.#method, reason));
      return;
    }
    this.#markUncertain();
    if (this.#failures > 0) this.#retryLater();
    else this.#router.route(this);
    this.#failures += 1;
  }

  expired(): void {
    const { timeoutMs, obstacle } = this.#router;
    const late = new ConnectionError(`No response within ${timeoutMs} ms.`);
    if (this.#connection !== null && this.retryPolicy !== "idempotent") this.#reject(new OutcomeUnknownError(this.#method, late));
    else if (this.isUncertain) this.#reject(new OutcomeUnknownError(this.#method, this.#problem ?? late));
    else if (this.#connection !== null) this.#reject(late);
    else this.#reject(this.#problem instanceof ConcordanceError ? this.#problem : obstacle);
  }

  failed(error: Error): void {
    this.#reject(this.isUncertain ? new OutcomeUnknownError(this.#method, this.#problem ?? error) : error);
  }

  /** Records that the last attempt may have taken effect. */
  #markUncertain(): void {
    if (this.retryPolicy !== "idempotent") this.isUncertain = true;
  }

  #retryLater(): void {
    this.notBefore = performance.now() + retryDelay(this.#failures, Math.random());
    this.#failures += 1;
    this.#router.wait(this);
  }
}

function withForward(params: string, forward: boolean): string {
  return params === "{}" ? `{"forward":${forward}}` : `{"forward":${forward},${params.slice(1)}`;
}
