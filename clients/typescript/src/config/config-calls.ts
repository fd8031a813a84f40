import { LIMITS } from "../generated/limits.ts";
import { METHOD_SAFETY, type ParamsOf, type ResultOf, type StreamMethod } from "../generated/method-calls.ts";
import { ConnectionLostError, QueueFullError, RequestTimeoutError } from "../shared/errors.ts";
import { ConfigError, ConfigOutcomeUnknownError, toConfigError } from "./config-errors.ts";
import { encodeCall, type RpcMessage } from "./rpc-message.ts";

interface PendingCall {
  readonly id: number;
  readonly method: string;
  readonly json: string;
  readonly retryPolicy: RetryPolicy;
  /** Whether the call is valid only on its first connection. */
  readonly isBound: boolean;
  readonly resolve: (result: never) => void;
  readonly reject: (error: Error) => void;
  readonly timer: ReturnType<typeof setTimeout>;
  /** Time at which the call was sent on the current connection, by `performance.now()`; null while it waits. */
  sentAt: number | null;
  /** Whether an earlier attempt may have taken effect. */
  isUncertain: boolean;
}

/** The connection as used by calls. */
export interface CallSender {
  send(json: string): void;
  /** Reports that a call was not answered in time. @param sentAt when it was sent, by `performance.now()` */
  unanswered(sentAt: number): void;
}

/** Calls without a response yet. They wait for a connection, and are matched to their responses by `id`. */
export class ConfigCalls {
  /** The error that ended the last attempt to connect; null while there is a connection. */
  obstacle: Error | null = null;
  readonly #timeoutMs: number;
  readonly #maxQueued: number;
  /** In the order of the calls. */
  readonly #calls = new Map<unknown, PendingCall>();
  #sender: CallSender | null = null;
  #lastId = 0;

  /**
   * @param timeoutMs time limit for a response, including the wait for a connection
   * @param maxQueued maximum number of calls that wait for a connection
   */
  constructor(timeoutMs: number, maxQueued: number) {
    this.#timeoutMs = timeoutMs;
    this.#maxQueued = maxQueued;
  }

  /** Whether a sent call is waiting for its response. */
  get isAwaited(): boolean {
    return [...this.#calls.values()].some(({ sentAt }) => sentAt !== null);
  }

  /**
   * Sends a call as soon as possible.
   *
   * @param isBound whether the call fails when the connection is lost, instead of being sent on the next one
   * @throws ConfigError if the gateway rejects it; ConfigOutcomeUnknownError, ConnectionLostError, QueueFullError,
   * RequestTimeoutError
   */
  add<Method extends StreamMethod>(method: Method, params: ParamsOf<Method>, isBound = false): Promise<ResultOf<Method>> {
    const id = ++this.#lastId;
    const json = encodeCall(id, method, params);
    if (isTooLarge(json)) {
      const message = `Message exceeds the maximum size of ${LIMITS.acpFrameBytes} bytes.`;
      return Promise.reject(new ConfigError(message, { code: "MESSAGE_TOO_LARGE" }, method));
    }
    if (this.#sender === null && this.#calls.size >= this.#maxQueued) return Promise.reject(new QueueFullError(this.#maxQueued));
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => this.#expire(call), this.#timeoutMs);
      const retryPolicy = retryPolicyOf(method, params);
      const call: PendingCall = { id, method, json, retryPolicy, isBound, resolve, reject, timer, sentAt: null, isUncertain: false };
      this.#calls.set(id, call);
      if (this.#sender !== null) this.#send(this.#sender, call);
    });
  }

  /** A connection is open: sends the waiting calls. */
  connected(sender: CallSender): void {
    this.obstacle = null;
    this.#sender = sender;
    for (const call of this.#calls.values()) this.#send(sender, call);
  }

  /** The connection was lost: repeatable calls wait for the next one in their original order, the others fail. */
  disconnected(): void {
    this.#sender = null;
    for (const call of [...this.#calls.values()]) {
      const wasSent = call.sentAt !== null;
      call.sentAt = null;
      if (call.isBound) this.#fail(call, new ConnectionLostError("The connection was lost."));
      else if (wasSent && call.retryPolicy === "never")
        this.#fail(call, unknownOutcome(call, new ConnectionLostError("The connection was lost.")));
      else if (wasSent) call.isUncertain = call.retryPolicy === "conditional";
    }
  }

  /** Fails all calls. */
  fail(error: Error): void {
    this.#sender = null;
    for (const call of [...this.#calls.values()]) this.#fail(call, this.#mayHaveEffect(call) ? unknownOutcome(call, error) : error);
  }

  /** Settles the call that a response answers. Ignores responses to unknown calls. */
  receive({ id, error, result }: RpcMessage): void {
    const call = this.#calls.get(id);
    if (call === undefined) return;
    if (error === undefined) {
      this.#settle(call);
      call.resolve(result as never);
      return;
    }
    const rejection = toConfigError(error, call.method);
    const isUnknown = call.isUncertain || (error.data?.outcomeUnknown === true && call.retryPolicy !== "idempotent");
    this.#fail(call, isUnknown ? unknownOutcome(call, rejection) : rejection);
  }

  #send(sender: CallSender, call: PendingCall): void {
    call.sentAt = performance.now();
    sender.send(call.json);
  }

  #expire(call: PendingCall): void {
    const { method, sentAt } = call;
    const how = sentAt === null ? `could not be sent within ${this.#timeoutMs} ms` : `was not answered within ${this.#timeoutMs} ms`;
    const error = RequestTimeoutError.after(`${method} ${how}.`, this.obstacle);
    this.#fail(call, this.#mayHaveEffect(call) ? unknownOutcome(call, error) : error);
    if (sentAt !== null) this.#sender?.unanswered(sentAt);
  }

  #mayHaveEffect({ retryPolicy, sentAt, isUncertain }: PendingCall): boolean {
    return retryPolicy !== "idempotent" && (isUncertain || sentAt !== null);
  }

  #fail(call: PendingCall, error: Error): void {
    this.#settle(call);
    call.reject(error);
  }

  #settle(call: PendingCall): void {
    clearTimeout(call.timer);
    this.#calls.delete(call.id);
  }
}

function unknownOutcome({ method }: PendingCall, cause: Error): ConfigOutcomeUnknownError {
  return new ConfigOutcomeUnknownError(method, cause);
}

/**
 * Whether a call is too large. Sending it would make the gateway close the connection. A UTF-16 code unit takes at most three bytes
 * in UTF-8.
 */
function isTooLarge(json: string): boolean {
  const { acpFrameBytes } = LIMITS;
  return json.length * 3 > acpFrameBytes && new TextEncoder().encode(json).length > acpFrameBytes;
}

/** The parameters that decide whether a call may be repeated. */
interface Conditional {
  readonly cas?: number;
  readonly operations?: readonly Conditional[];
}

/**
 * Whether to repeat a call after its response was lost:
 *
 * - `idempotent`: yes, it has no side effects.
 * - `conditional`: yes, only one attempt can take effect. A failed repetition may be caused by the first attempt.
 * - `never`: no. Whether it took effect stays unknown.
 */
type RetryPolicy = "idempotent" | "conditional" | "never";

/** Returns the retry policy of a call. Pure. */
function retryPolicyOf(method: StreamMethod, params: object): RetryPolicy {
  const safety = METHOD_SAFETY[method];
  if (safety === "read") return "idempotent";
  const { operations = [params] }: Conditional = params;
  return safety === "cas" && operations.some(takesEffectOnce) ? "conditional" : "never";
}

/**
 * Whether a condition can hold for one attempt only. An entry never returns to an earlier version. But with `cas: 0`, "no entry
 * exists" holds again once the entry is deleted or expires, and a repetition would create it again.
 */
function takesEffectOnce({ cas = 0 }: Conditional): boolean {
  return cas > 0;
}
