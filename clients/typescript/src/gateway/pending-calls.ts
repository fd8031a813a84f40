import { type Fields, KEYED_MESSAGES, type MessageType, READS, type ReplyTo } from "../generated/calls.ts";
import { DropGate } from "../generated/drop-gate.ts";
import { eventJson } from "../generated/event-json.ts";
import type { ServerEvent } from "../generated/events.ts";
import { LIMITS } from "../generated/limits.ts";
import { ConnectionLostError, GatewayError, QueueFullError, RequestTimeoutError } from "../shared/errors.ts";
import { randomId } from "../shared/random-id.ts";
import { Pacer } from "./pacer.ts";

/** Options of a call. */
export interface CallOptions<Reply> {
  /**
   * Whether to resend the message if the connection is lost before the response. By default, messages without side effects are
   * resent, and those with an `idempotencyKey`.
   */
  readonly repeatable?: boolean;
  /** Whether to send the message before all waiting ones. It is exempt from the limit of waiting calls. */
  readonly urgent?: boolean;
  /** Whether the message must wait although there is a connection. Call `sendWaiting` when that ends. */
  readonly isHeld?: () => boolean;
  /** Marks a droppable event, which is sent at once or never. This is its result if it is dropped, or may be lost. */
  readonly ifDropped?: Reply;
  /** Called with the reply before any later event is processed. */
  readonly onReply?: (reply: Reply) => void;
}

interface PendingCall {
  readonly ref: string;
  readonly type: MessageType;
  readonly json: string;
  /** The message with its `idempotencyKey`, if it takes one. */
  readonly keyedJson?: string | undefined;
  readonly repeatable: boolean;
  readonly isDroppable: boolean;
  /** Whether the caller sends it again itself on the next connection. */
  readonly isOfConnection: boolean;
  readonly isHeld: (() => boolean) | undefined;
  readonly onReply: ((reply: never) => void) | undefined;
  readonly resolve: (reply: never) => void;
  readonly reject: (error: Error) => void;
  readonly timer: ReturnType<typeof setTimeout>;
  sent: boolean;
  /** Whether it was sent on a connection that was lost. */
  mayHaveArrived?: boolean;
}

/**
 * Calls without a response yet. They wait for a connection, are sent within the gateway's rate limit, and are matched to their
 * responses by `ref`.
 */
export class PendingCalls {
  /** The error that ended the last attempt to connect; null while there is a connection. */
  obstacle: Error | null = null;
  readonly #timeoutMs: number;
  readonly #maxQueued: number;
  /** In the order of the calls. */
  readonly #calls = new Map<string, PendingCall>();
  #waiting: PendingCall[] = [];
  #send: ((json: string) => void) | null = null;
  #pacer = new Pacer();
  /** Events for rooms and the input of terminals have their own rate limits. */
  #ownPacers: Partial<Record<MessageType, Pacer>> = {};
  #pacing: ReturnType<typeof setTimeout> | undefined;
  readonly #dropGate = new DropGate(LIMITS.triggersPerWindow, LIMITS.messageWindow);
  #lastRef = 0;
  /** Whether the gateway has announced that it closes the connection. */
  #isEnding = false;
  /** Whether the gateway of the last connection supports `idempotencyKey`. */
  #takesKeys = false;

  /**
   * @param timeoutMs time limit for a response, including the wait for a connection
   * @param maxQueued maximum number of calls that wait for a connection
   */
  constructor(timeoutMs: number, maxQueued: number) {
    this.#timeoutMs = timeoutMs;
    this.#maxQueued = maxQueued;
  }

  /** Whether a sent message is waiting for its response. */
  get isAwaited(): boolean {
    return this.#calls.size > this.#waiting.length;
  }

  /**
   * Sends a message as soon as possible.
   *
   * @throws GatewayError if the gateway rejects it; ConnectionLostError, QueueFullError, RequestTimeoutError
   */
  add<Type extends MessageType>(type: Type, fields: Fields<Type>, options: CallOptions<ReplyTo<Type>> = {}): Promise<ReplyTo<Type>> {
    const invalid = type === "trigger" ? invalidEvent(fields as Fields<"trigger">) : null;
    if (invalid !== null) return Promise.reject(invalid);
    const ref = String(++this.#lastRef);
    const json = JSON.stringify({ ...fields, type, ref });
    const repeatable = options.repeatable ?? isRead(type, fields);
    const keyedJson = !repeatable && KEYED_MESSAGES.includes(type) ? withKey(type, { ...fields, type, ref }) : undefined;
    const excess = tooLarge(type, json);
    if (excess !== null) return Promise.reject(excess);
    const { ifDropped, isHeld } = options;
    if (ifDropped === undefined) return this.#enqueue({ ref, type, json, keyedJson, repeatable }, options);
    if (this.#send === null || isHeld?.()) return Promise.resolve(ifDropped);
    const send = () => this.#enqueue({ ref, type, json, repeatable: false }, { ...options, repeatable: false, urgent: true });
    return this.#dropGate.pass(json.length, send).then(
      (reply) => reply ?? ifDropped,
      (error: unknown) => (error instanceof GatewayError && !error.retryable ? Promise.reject(error) : ifDropped),
    );
  }

  #enqueue<Reply>(
    message: Pick<PendingCall, "ref" | "type" | "json" | "keyedJson" | "repeatable">,
    options: CallOptions<Reply>,
  ): Promise<Reply> {
    const isOffline = this.#send === null && options.urgent !== true;
    if (isOffline && this.#waiting.length >= this.#maxQueued) return Promise.reject(new QueueFullError(this.#maxQueued));
    return new Promise((resolve, reject) => {
      const call: PendingCall = {
        ...message,
        isDroppable: options.ifDropped !== undefined,
        isOfConnection: options.repeatable === false,
        isHeld: options.isHeld,
        onReply: options.onReply,
        resolve,
        reject,
        timer: setTimeout(() => this.#expire(call), this.#timeoutMs),
        sent: false,
      };
      this.#calls.set(call.ref, call);
      if (options.urgent) this.#waiting.unshift(call);
      else this.#waiting.push(call);
      this.sendWaiting();
    });
  }

  /** A connection is open: sends the waiting calls. @param pacer rate limit of the connection */
  connected(send: (json: string) => void, pacer: Pacer): void {
    this.obstacle = null;
    this.#send = send;
    this.#pacer = pacer;
    const inputs = new Pacer(LIMITS.processInputsPerWindow);
    this.#ownPacers = { trigger: new Pacer(LIMITS.triggersPerWindow), write_process: inputs, resize_process: inputs };
    this.sendWaiting();
  }

  /**
   * The connection was lost: repeatable calls wait for the next one in their original order, and sent ones that are not repeatable
   * fail.
   */
  disconnected(): void {
    this.#send = null;
    this.#isEnding = false;
    clearTimeout(this.#pacing);
    for (const call of this.#calls.values()) {
      call.mayHaveArrived ||= call.sent;
      call.sent = false;
    }
    this.#failUnrepeatable();
  }

  #failUnrepeatable(): void {
    for (const call of this.#calls.values()) {
      if (!call.mayHaveArrived || call.repeatable || (this.#takesKeys && call.keyedJson !== undefined)) continue;
      const message = `The connection was lost before ${call.type} was answered. Whether it took effect is unknown.`;
      this.#settle(call, () => call.reject(new ConnectionLostError(message)));
    }
    this.#waiting = [...this.#calls.values()];
  }

  /** Fails all calls. */
  fail(error: Error): void {
    for (const call of this.#calls.values()) this.#settle(call, () => call.reject(error));
    this.disconnected();
  }

  /** Settles the call that an event answers, if any. */
  receive(event: ServerEvent): void {
    if (event.type === "welcome" && this.#send === null) {
      this.#takesKeys = event.idempotencyKeys === true;
      this.#failUnrepeatable();
    }
    if (event.type === "server_shutdown") this.#isEnding = true;
    const call = "ref" in event && event.ref !== undefined ? this.#calls.get(event.ref) : undefined;
    if (call === undefined) return;
    if (this.#isEnding && event.type === "error" && event.code === "SHUTTING_DOWN" && !call.isOfConnection) {
      // It had no effect, so it waits for the next connection like one that was never sent.
      call.sent = false;
      return;
    }
    this.#settle(call, () => {
      if (event.type === "error") {
        call.reject(new GatewayError(event));
      } else {
        try {
          call.onReply?.(event as never);
          call.resolve(event as never);
        } catch (error) {
          // An invalid reply must not leave the call pending.
          call.reject(error as Error);
        }
      }
    });
  }

  /** Sends the waiting calls that are not held. */
  sendWaiting(): void {
    clearTimeout(this.#pacing);
    while (this.#send !== null) {
      const index = this.#waiting.findIndex(({ isHeld }) => !isHeld?.());
      const call = this.#waiting[index];
      if (call === undefined) return;
      const wait = call.isDroppable ? 0 : (this.#ownPacers[call.type] ?? this.#pacer).admit(performance.now());
      if (wait > 0) {
        this.#pacing = setTimeout(() => this.sendWaiting(), wait);
        return;
      }
      this.#waiting.splice(index, 1);
      call.sent = true;
      this.#send((this.#takesKeys && call.keyedJson) || call.json);
    }
  }

  #expire(call: PendingCall): void {
    const message =
      call.sent || call.mayHaveArrived
        ? `${call.type} was not answered within ${this.#timeoutMs} ms. Whether it took effect is unknown.`
        : `${call.type} could not be sent within ${this.#timeoutMs} ms.`;
    this.#waiting = this.#waiting.filter((waiting) => waiting !== call);
    this.#settle(call, () => call.reject(RequestTimeoutError.after(message, this.obstacle)));
  }

  #settle(call: PendingCall, settle: () => void): void {
    clearTimeout(call.timer);
    this.#calls.delete(call.ref);
    settle();
  }
}

/** Returns a message with an `idempotencyKey`; undefined if its frame has no room for one. */
function withKey(type: MessageType, message: { readonly [field: string]: unknown }): string | undefined {
  const json = JSON.stringify({ ...message, idempotencyKey: message["idempotencyKey"] ?? randomId() });
  return tooLarge(type, json) === null ? json : undefined;
}

function isRead(type: MessageType, fields: object): boolean {
  const read = READS[type];
  if (read === undefined || read === true) return read === true;
  return read.values.includes((fields as Record<string, unknown>)[read.property]);
}

/** Returns an error if an event for a room is too large, or would not arrive intact. */
function invalidEvent({ data, meta }: Fields<"trigger">): GatewayError | null {
  const invalid = (message: string) => new GatewayError({ code: "INVALID_MESSAGE", message, messageType: "trigger" });
  try {
    eventJson(data, "data", LIMITS.roomDataBytes, invalid);
    eventJson(meta, "meta", LIMITS.roomMetaBytes, invalid);
    return null;
  } catch (error) {
    return error as GatewayError;
  }
}

/** Returns an error if a message is too large. Sending it would make the gateway close the connection. */
function tooLarge(messageType: MessageType, json: string): GatewayError | null {
  const { frameBytes } = LIMITS;
  // A UTF-16 code unit takes at most three bytes in UTF-8.
  if (json.length * 3 <= frameBytes || new TextEncoder().encode(json).length <= frameBytes) return null;
  return new GatewayError({ code: "MESSAGE_TOO_LARGE", message: `Message exceeds the maximum size of ${frameBytes} bytes.`, messageType });
}
