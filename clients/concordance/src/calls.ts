import type { Connection, Waiter } from "./cluster/connection.ts";
import { ConcordanceError, ConnectionError, OutcomeUnknownError } from "./cluster/errors.ts";
import { decideAfterError, decideAfterLoss, type RetryPolicy, retryDelay, retryPolicyOf } from "./cluster/retry-policy.ts";
import type { Routed, Router } from "./cluster/router.ts";
import { METHOD_SAFETY, type StreamMethod } from "./generated/calls.ts";
import { ERROR_CODES } from "./generated/error-codes.ts";
import { LIMITS } from "./generated/limits.ts";
import type { Operation } from "./generated/types.ts";

/** Number of immediate redirects between nodes. Further ones are delayed. */
const MAX_IMMEDIATE_REDIRECTS = 3;

/** The parameters that decide how a call is routed and retried. */
interface RoutingParams {
  readonly consistency?: string | undefined;
  readonly cas?: number | undefined;
  readonly operations?: readonly Operation[] | undefined;
}

/** Maximum size of the frame around the parameters, in bytes. */
const ENVELOPE_BYTES = 128;
/** Levels of nesting added by the frame around the parameters. */
const ENVELOPE_LEVELS = 1;

/**
 * Makes a call. See `ConcordanceClient` for its errors.
 *
 * @param isForced whether the call may be repeated although it may then take effect twice
 */
export function makeCall(router: Router, method: StreamMethod, params: RoutingParams, isForced: boolean): Promise<object> {
  return new Promise((resolve, reject) => {
    // Check the limits here: the node would close the connection, or could not say which call it rejects.
    const text = encodeParams(params);
    const goesToLeader = METHOD_SAFETY[method] !== "read" || params.consistency === "linearizable";
    router.route(new Call(router, method, text, { goesToLeader, retryPolicy: retryPolicyOf(method, params, isForced) }, resolve, reject));
  });
}

/** Returns the parameters of a call as JSON. @throws ConcordanceError TOO_LARGE, INVALID_JSON if they do not fit into a frame */
export function encodeParams(params: object): string {
  const text = JSON.stringify(params);
  rejectTooLarge(text);
  rejectTooDeep(text);
  return text;
}

function rejectTooLarge(text: string): void {
  const max = LIMITS.frameBytes - ENVELOPE_BYTES;
  // A UTF-16 code unit takes at most three bytes in UTF-8.
  if (text.length * 3 <= max || Buffer.byteLength(text) <= max) return;
  throw new ConcordanceError("TOO_LARGE", `Message exceeds the maximum size of ${LIMITS.frameBytes} bytes.`);
}

function rejectTooDeep(text: string): void {
  const max = LIMITS.jsonNesting - ENVELOPE_LEVELS;
  if (text.length <= max * 2 || !isDeeper(text, max)) return;
  throw new ConcordanceError("INVALID_JSON", `Arrays and objects are nested deeper than ${LIMITS.jsonNesting} levels.`);
}

/** Whether arrays and objects in JSON text are nested deeper than a number of levels. */
export function isDeeper(text: string, levels: number): boolean {
  if (!hasMoreBrackets(text, levels)) return false;
  let depth = 0;
  let inString = false;
  for (let index = 0; index < text.length; index += 1) {
    const character = text[index];
    if (inString) {
      if (character === "\\") index += 1;
      else if (character === '"') inString = false;
    } else if (character === '"') {
      inString = true;
    } else if (character === "{" || character === "[") {
      depth += 1;
      if (depth > levels) return true;
    } else if (character === "}" || character === "]") {
      depth -= 1;
    }
  }
  return false;
}

/** A fast check that rules out nearly all texts. */
function hasMoreBrackets(text: string, max: number): boolean {
  let count = 0;
  for (const bracket of ["{", "["]) {
    for (let at = text.indexOf(bracket); at !== -1; at = text.indexOf(bracket, at + 1)) {
      count += 1;
      if (count > max) return true;
    }
  }
  return false;
}

/** A call with all its attempts. */
class Call implements Routed, Waiter {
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

  rejected(error: ConcordanceError): void {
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
