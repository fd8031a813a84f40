import { AsyncLocalStorage } from "node:async_hooks";
import { randomUUID } from "node:crypto";
import type { OperationResult } from "../../../generated/runtime/operation-types.ts";
import { parseExact } from "../../../packages/json/exact-json.ts";
import type { Logger } from "../observability/logger.ts";
import type { Actor } from "../storage/journal-entry.ts";
import type { Statement } from "../storage/requests.ts";
import { responseStatement, type StoredResponse } from "../storage/stored-response.ts";
import type { Membership } from "./membership.ts";

/** The part of a session that the layers below `sessions/` use. */
export interface SessionRef {
  readonly record: { readonly id: string; readonly inPlaceFolder?: string | null; readonly isProjectDenied?: boolean };
  /** `committedSeq` is the sequence number of the last committed event; 0 if there is none. */
  readonly log: { readonly committedSeq: number };
  /** See `SessionRuntime.deletion`. */
  readonly deletion?: Promise<void> | null;
  /** See `SessionWorkspace`. */
  readonly workspace?: { restore(): Promise<void> };
}

/** Context of an HTTP request. */
export interface HttpContext {
  /** The `Accept` header. */
  accept: string;
  /** Prefix of the gateway's paths as the client sees them: a URL or a path; empty for the root. */
  baseUrl: string;
  /** URL of the gateway for links that are passed on; a path if the request has no `Host`. */
  gatewayUrl: string;
  /** Aborted when the client disconnects, or with a `GatewayError` when it loses access. */
  closed: AbortSignal;
  /**
   * Ends a response that is still being written. Destroys the connection if the client does not read the rest. Resolves when it is
   * closed.
   */
  end: () => Promise<void>;
  /** Creates the logger of this request. */
  logger: () => Logger;
  /** Whether the client is connected to another gateway. */
  isRelayed?: boolean;
  /** After `closed` of a stream: whether the client has closed it, rather than a gateway or its failure. Absent without a client. */
  hasClientLeft?: (() => Promise<boolean>) | undefined;
}

/** A request with an `Idempotency-Key`. */
export interface IdempotentCall {
  /** Returns the response as it is stored with the change that the request makes. @param sent see `storeResponse` */
  responseFor: (answer: OperationResult, sent?: OperationResult) => StoredResponse;
  /** Returns the ID of the resource that the request creates, which a repeated request gets again. */
  resourceId: () => Promise<string>;
  /** Runs a function unless an earlier request with the key has, and returns the body of its result as JSON. */
  once: (start: () => Promise<OperationResult>) => Promise<string>;
}

/** Results of the pipeline steps before the handler. */
export interface CallContext<Session, Connection> {
  /** Null for a message that precedes authentication. */
  membership: Membership | null;
  /** The connection of the client; null for a REST request. */
  connection: Connection | null;
  /** The session that the request refers to; null if none. */
  session: Session | null;
  /** Null for a WebSocket message. */
  http: HttpContext | null;
  /** Absent for a call without an `Idempotency-Key`. */
  idempotent?: IdempotentCall;
  /** True if the gateway acts for the member, as in an automation. */
  isAutomatic?: true;
  /** IP address of the client; null if another service has sent the request for somebody. */
  address: string | null;
  /** ID by which the log identifies the request, or the connection of a message. */
  correlationId: string;
  /** Creates the logger of this call. Called on demand, because most calls log nothing. */
  logger: () => Logger;
}

/**
 * Context passed to a request handler. Each layer uses its own types for the session and the connection, so that a handler of a lower
 * layer accepts the calls of a higher one.
 */
export class Call<Session = SessionRef, Connection = unknown> {
  readonly connection: Connection | null;
  readonly #context: CallContext<Session, Connection>;
  readonly #afterReply: (() => void)[] = [];

  /** Creates a call that the gateway makes for a member, for example because another service has sent a message. */
  static forMember<Session, Connection>(
    context: Pick<CallContext<Session, Connection>, "membership" | "session" | "correlationId" | "logger">,
  ): Call<Session, Connection> {
    return new Call<Session, Connection>({ ...context, connection: null, http: null, address: null, isAutomatic: true });
  }

  constructor(context: CallContext<Session, Connection>) {
    this.connection = context.connection;
    this.#context = context;
  }

  get logger(): Logger {
    return this.#context.logger();
  }

  get membership(): Membership {
    if (this.#context.membership === null) throw new Error("The call is not authenticated.");
    return this.#context.membership;
  }

  /** Whether the gateway acts for the member, as in an automation. */
  get isAutomatic(): boolean {
    return this.#context.isAutomatic === true;
  }

  /** Whether a job makes the call, instead of a client. */
  get isOfJob(): boolean {
    return this.connection === null && this.#context.http === null;
  }

  get session(): Session {
    if (this.#context.session === null) throw new Error("The call does not refer to a session.");
    return this.#context.session;
  }

  /** Caller of the request, for its entries in the journal. */
  get actor(): Actor {
    const { address, correlationId } = this.#context;
    return { actor: this.membership.actor, address, correlationId };
  }

  /**
   * Returns the statements that store the response of a request with an `Idempotency-Key`; none for other calls. Execute them in the
   * transaction of the change, so that a gateway that is killed before it responds does not make the change again.
   *
   * @param sent the response that the client gets, if it has secrets that must not be stored
   */
  storeResponse(answer: OperationResult, sent?: OperationResult): Statement[] {
    const stored = this.responseToStore(answer, sent);
    return stored === null ? [] : [responseStatement(stored)];
  }

  /** Like `storeResponse`, for a change that is committed to the log of a session. Returns null if the request has no key. */
  responseToStore(answer: OperationResult, sent?: OperationResult): StoredResponse | null {
    return this.#context.idempotent?.responseFor(answer, sent) ?? null;
  }

  /**
   * Returns an ID for a new resource that is stored elsewhere than in the registry. A repeated request gets the same one, if the gateway was
   * killed before it stored the response: the resource may exist already.
   */
  resourceId(): Promise<string> {
    return this.#context.idempotent?.resourceId() ?? Promise.resolve(randomUUID());
  }

  /**
   * Starts the work of an endpoint that takes `Prefer: wait`, and returns the body that describes it. A request that is repeated with its
   * `Idempotency-Key` starts nothing, and gets the same body.
   */
  async startOnce<Body>(start: () => Promise<OperationResult & { body: Body }>): Promise<Body> {
    const { idempotent } = this.#context;
    return idempotent === undefined ? (await start()).body : (parseExact(await idempotent.once(start)) as Body);
  }

  /** Returns a call of the same request that refers to a session. Its `afterReply` callbacks wait for its own `replied`. */
  forSession(session: Session): Call<Session, Connection> {
    return new Call({ ...this.#context, session });
  }

  /** Whether the `Accept` header asks for a media type rather than for JSON. */
  accepts(mediaType: string): boolean {
    return prefersToJson(this.#context.http?.accept ?? "", mediaType);
  }

  /** @throws Error if the call is not an HTTP request */
  get http(): HttpContext {
    if (this.#context.http === null) throw new Error("The call is not an HTTP request.");
    return this.#context.http;
  }

  /** Registers a callback that runs after the reply was sent or has failed. */
  afterReply(run: () => void): void {
    this.#afterReply.push(run);
  }

  /** Called by the pipeline after the reply. Runs the callbacks of `afterReply`. */
  replied(): void {
    for (const run of this.#afterReply.splice(0)) run();
  }
}

/**
 * Caller of the request that is being handled. For changes in the configuration store, whose entries in the journal are written later and
 * from what the store reports. All other changes pass `Call.actor` on.
 */
export const currentActor = new AsyncLocalStorage<Actor>();

/** Whether an `Accept` header names a media type, and prefers it to JSON: by a higher `q`, or by its place if both have the same. */
export function prefersToJson(accept: string, mediaType: string): boolean {
  const ranges = accept.toLowerCase().split(",");
  const [wanted, json] = [mediaType, "application/json"].map((type) => {
    const index = ranges.findIndex((range) => range.split(";")[0]?.trim() === type);
    return { index, quality: index < 0 ? 0 : Number(/;\s*q=([\d.]+)/.exec(ranges[index] ?? "")?.[1] ?? 1) };
  }) as [MediaRange, MediaRange];
  return wanted.quality > json.quality || (wanted.quality > 0 && wanted.quality === json.quality && wanted.index < json.index);
}

interface MediaRange {
  index: number;
  quality: number;
}
