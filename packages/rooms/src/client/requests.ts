import type { Socket } from "socket.io-client";
import { DATA_BYTES, MESSAGE_BYTES, META_BYTES, TRIGGER_RATE } from "../core/limits.ts";
import { DropGate } from "../generated/drop-gate.ts";
import { eventJson } from "../generated/event-json.ts";
import { parseLossless } from "../generated/large-integers.ts";
import { MAX_TIMER_MS } from "../generated/time-limit.ts";
import type { Acknowledgement } from "../protocol.ts";
import { DialogueError } from "./dialogue-error.ts";
import { isTemporary, retryDelay } from "./retries.ts";

/** Time limit of a request, in ms. */
const REQUEST_MS = 5000;
/** Part of a message that is reserved for the name and the number of its request, in bytes. */
const ENVELOPE_BYTES = 100;

/** Options of a request. */
export interface RequestOptions<Reply> {
  /** Includes retries and the time without a connection; may be `Infinity`. Default: 5 s. */
  readonly limitMs?: number | undefined;
  /** Whether it is sent again after a temporary failure, or if the connection breaks before the reply. Default: true. */
  readonly isRepeatable?: boolean;
  /** Whether it enters a room again. All other requests for the room wait for it, and it ends with the connection. */
  readonly isRejoin?: boolean;
  /** Whether it may overtake other requests of its room. */
  readonly isDroppable?: boolean;
  /** Time before a rejoin is sent, in ms. */
  readonly delayMs?: number;
  /** Called with the reply before any later message is handled. */
  readonly onReply?: (reply: Reply) => void;
}

interface Request extends RequestOptions<never> {
  readonly name: string;
  readonly payload: { readonly roomId?: string };
  /** On the clock of `performance.now()`. */
  readonly deadline: number;
  readonly timeout: ReturnType<typeof setTimeout> | undefined;
  readonly resolve: (reply: never) => void;
  readonly reject: (error: DialogueError) => void;
  isSent: boolean;
  retries: number;
  retry?: ReturnType<typeof setTimeout>;
  /** Temporary failure of its last attempt. */
  failure: DialogueError | null;
}

/** Requests that wait for their acknowledgement. They outlast connections and temporary failures, and those of a room keep their order. */
export class Requests {
  readonly #socket: Socket;
  readonly #firstDelayMs: number;
  readonly #pending = new Set<Request>();
  /** The request that all others of a room wait for, by the ID of the room. */
  readonly #blockers = new Map<string | undefined, Request>();
  readonly #dropGate = new DropGate(TRIGGER_RATE.count, TRIGGER_RATE.windowMs);
  #isOpen = false;

  /** @param firstDelayMs time before the first retry */
  constructor(socket: Socket, firstDelayMs: number) {
    this.#socket = socket;
    this.#firstDelayMs = firstDelayMs;
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** Sends a request. @param name without `dialogue:` @throws DialogueError */
  send<Reply>(name: string, fields: object, options: RequestOptions<Reply> = {}): Promise<Reply> {
    const { limitMs = REQUEST_MS, isRejoin = false } = options;
    return new Promise<Reply>((resolve, reject) => {
      const timeOut = () =>
        this.#fail(request, new DialogueError({ code: "TIMEOUT", message: `No reply to ${name} within ${limitMs} ms.` }));
      const payload = checkedCopy(fields);
      const timeout = limitMs > MAX_TIMER_MS ? undefined : setTimeout(timeOut, limitMs);
      const deadline = performance.now() + limitMs;
      const request: Request = { ...options, name, payload, deadline, timeout, resolve, reject, isSent: false, retries: 0, failure: null };
      this.#pending.add(request);
      if (isRejoin) this.#blockers.set(payload.roomId, request);
      if (options.delayMs) request.retry = setTimeout(() => this.#emit(request), options.delayMs);
      else if (isRejoin || this.#isDue(request)) this.#emit(request);
    });
  }

  /** Sends a droppable event now or never. Resolves with null if it is dropped, or may be lost. @throws DialogueError */
  async sendDroppable<Reply>(fields: object): Promise<Reply | null> {
    const payload = checkedCopy(fields);
    if (!this.#isOpen || this.#blockers.has(payload.roomId)) return null;
    // Without a time limit, so that it counts until it is answered or the connection ends.
    const send = () => this.send<Reply>("trigger", payload, { isRepeatable: false, isDroppable: true, limitMs: Number.POSITIVE_INFINITY });
    return this.#dropGate.pass(JSON.stringify(payload).length, send).catch((error: DialogueError) => {
      if (error.code === "DISCONNECTED" || isTemporary(error, "trigger")) return null;
      throw error;
    });
  }

  /** Sends the requests that wait. Call it after sending the rejoins of a new connection. */
  open(): void {
    this.#isOpen = true;
    this.#sendWaiting();
  }

  /** Called when the connection has ended. */
  close(): void {
    this.#isOpen = false;
    this.#blockers.clear();
    // Socket.IO would send what it has buffered before the rooms are joined again.
    this.#socket.sendBuffer = [];
    for (const request of this.#pending) {
      if (request.isRejoin || (request.isSent && request.isRepeatable === false)) this.#fail(request, disconnected());
      clearTimeout(request.retry);
      request.isSent = false;
    }
  }

  /** Stops entering a room again. */
  cancelRejoin(roomId: string): void {
    const request = this.#blockers.get(roomId);
    if (request?.isRejoin) this.#fail(request, disconnected());
  }

  failAll(error: DialogueError): void {
    for (const request of this.#pending) this.#fail(request, error);
  }

  #isDue({ isSent, payload }: Request): boolean {
    return this.#isOpen && !isSent && !this.#blockers.has(payload.roomId);
  }

  #sendWaiting(): void {
    for (const request of this.#pending) if (this.#isDue(request)) this.#emit(request);
  }

  #emit(request: Request): void {
    request.isSent = true;
    request.failure = null;
    this.#socket.emit(`dialogue:${request.name}`, request.payload, (reply: Acknowledgement) => {
      if (!this.#pending.has(request)) return;
      if (!reply.ok) return this.#retryOrFail(request, new DialogueError(reply));
      if (!request.isDroppable) this.#failOvertaken(request);
      this.#end(request);
      request.onReply?.(reply as never);
      request.resolve(reply as never);
    });
  }

  #retryOrFail(request: Request, error: DialogueError): void {
    const { name, payload, deadline, isRepeatable = true } = request;
    const delay = retryDelay(error, request.retries++, this.#firstDelayMs);
    if (!isRepeatable || !isTemporary(error, name) || performance.now() + delay >= deadline) {
      this.#fail(request, error);
      return;
    }
    request.isSent = false;
    request.failure = error;
    if ((this.#blockers.get(payload.roomId) ?? request) !== request) return;
    this.#blockers.set(payload.roomId, request);
    request.retry = setTimeout(() => this.#emit(request), delay);
  }

  /** Fails the rejected requests of a room that precede an accepted one, because a retry would change their order. */
  #failOvertaken(accepted: Request): void {
    const { roomId } = accepted.payload;
    if (roomId === undefined || (this.#blockers.get(roomId) ?? accepted) === accepted) return;
    const earlier: Request[] = [];
    for (const request of this.#pending) {
      if (request === accepted) break;
      // Events are ordered among themselves, and so are the other requests. Joins need no order.
      const isOrdered = request.name !== "join" && (request.name === "trigger") === (accepted.name === "trigger");
      if (isOrdered && request.payload.roomId === roomId) earlier.push(request);
    }
    // The blocker comes last, because its end sends the others.
    for (const request of earlier.reverse()) if (request.failure !== null) this.#fail(request, request.failure);
  }

  #fail(request: Request, error: DialogueError): void {
    this.#end(request);
    request.reject(error);
  }

  #end(request: Request): void {
    clearTimeout(request.timeout);
    clearTimeout(request.retry);
    this.#pending.delete(request);
    if (this.#blockers.get(request.payload.roomId) !== request) return;
    this.#blockers.delete(request.payload.roomId);
    this.#sendWaiting();
  }
}

/** Copies the fields of a request, which may be sent later. @throws DialogueError INVALID_REQUEST if they would not arrive intact */
function checkedCopy({ data, meta, ...others }: { readonly data?: unknown; readonly meta?: unknown }): Request["payload"] {
  const invalid = (message: string) => new DialogueError({ code: "INVALID_REQUEST", message });
  const copy = (value: unknown, field: string, maxBytes: number) => {
    const json = eventJson(value, field, maxBytes, invalid);
    return json && parseLossless(json);
  };
  const event = { data: copy(data, "data", DATA_BYTES), meta: copy(meta, "meta", META_BYTES) };
  return { ...(copy(others, "The request", MESSAGE_BYTES - DATA_BYTES - META_BYTES - ENVELOPE_BYTES) as Request["payload"]), ...event };
}

export function disconnected(): DialogueError {
  return new DialogueError({ code: "DISCONNECTED", message: "The connection has ended before the reply." });
}
