import type { Fields, MessageType, ReplyTo } from "../generated/calls.ts";
import type { EventMap, ServerEvent } from "../generated/events.ts";
import { GatewayMethods } from "../generated/gateway-methods.ts";
import { SOCKETS } from "../generated/sockets.ts";
import type { Ack, StateSnapshot, TurnQueued } from "../generated/types.ts";
import { type ConnectingOptions, resolveConnectionOptions } from "../shared/connection-options.ts";
import { ClosedError } from "../shared/errors.ts";
import { type ClientState, Link, type StateChange } from "../shared/link.ts";
import { type Listener, Listeners } from "../shared/listeners.ts";
import { randomId } from "../shared/random-id.ts";
import { backoff } from "../shared/reconnect.ts";
import { type Cursor, isDurable } from "../shared/session-cursor.ts";
import { TokenRenewal } from "../shared/token.ts";
import { Connection } from "./connection.ts";
import { type CallOptions, PendingCalls } from "./pending-calls.ts";
import { type JoinedSession, type SessionClient, SessionHandle } from "./session.ts";

/** Events emitted by a client: `state` is emitted by the client itself, all others are events of the gateway. */
export interface ClientEventMap extends EventMap {
  state: StateChange;
}

/** Options of a DiminuendoClient. */
export type ClientOptions = ConnectingOptions;

/**
 * A client of the gateway over WebSocket. It reconnects automatically and keeps sessions joined.
 *
 * It has a method for each message of the protocol. `on` receives events as they arrive; use `join` to follow a session without
 * gaps, including across reconnects.
 */
export class DiminuendoClient extends GatewayMethods {
  readonly #link: Link<ServerEvent, Connection>;
  readonly #calls: PendingCalls;
  readonly #sessions = new JoinedSessions();
  readonly #listeners = new Listeners<ClientEventMap>();
  readonly #renewal: TokenRenewal;
  #userId = "";
  /** For joined sessions and rooms. */
  readonly forHandles: SessionClient;

  /**
   * Creates a client without connecting it; call `connect`.
   *
   * @throws TypeError if `url` is invalid or no WebSocket implementation is available
   */
  constructor(options: ClientOptions) {
    super();
    const settings = resolveConnectionOptions(options, SOCKETS.ws);
    const { token: source, backoff: delays } = settings;
    this.#calls = new PendingCalls(settings.requestTimeoutMs, settings.maxQueuedCalls);
    this.#renewal = new TokenRenewal(source, (token) => this.authenticate({ token }));
    this.forHandles = {
      call: (type, fields, callOptions) => this.#call(type, fields, callOptions),
      sendWaiting: () => this.#calls.sendWaiting(),
      getHistory: (fields) => this.getHistory(fields),
      getEvents: (fields) => this.getEvents(fields),
      retryDelay: (attempt) => backoff(attempt, delays, Math.random()),
      forget: (session) => this.#sessions.remove(session),
    };
    this.#link = new Link(
      {
        ...settings,
        connect: (token, owner) =>
          new Connection({ ...settings, token, isRenewable: typeof source === "function", isAwaited: () => this.#calls.isAwaited }, owner),
      },
      {
        changed: (change) => {
          if (change.error !== null) this.#calls.obstacle = change.error;
          this.#listeners.emit("state", change);
        },
        isObserved: () => this.#listeners.has("state"),
        connected: (connection, token) => {
          // Sessions first, so that their join requests are sent before the waiting calls.
          this.#sessions.connected();
          this.#calls.connected((json) => connection.send(json), connection.pacer);
          this.#renewal.start(token);
        },
        disconnected: () => {
          this.#renewal.stop();
          this.#calls.disconnected();
          this.#sessions.disconnected();
        },
        received: (event, size) => this.#receive(event, size),
        closed: (reason) => {
          this.#renewal.stop();
          this.#calls.fail(reason);
          this.#sessions.end(reason.cause === null ? null : reason);
        },
      },
    );
  }

  get state(): ClientState {
    return this.#link.state;
  }

  /**
   * Connects, and reconnects whenever the connection is lost, until `close` is called or the gateway rejects the client
   * permanently. Resolves when the client is connected. It retries while the gateway is unreachable; `state` events report the
   * attempts.
   *
   * @throws ClosedError with the reason as its `cause`
   */
  connect(): Promise<void> {
    return this.#link.open();
  }

  /** Closes the client. Pending calls fail with ClosedError, and joined sessions end. `connect` reopens it. */
  close(): void {
    this.#link.close(null);
  }

  /** Adds a listener for events of a type. Returns a function that removes it. */
  on<Type extends keyof ClientEventMap>(type: Type, listener: Listener<ClientEventMap[Type]>): () => void {
    return this.#listeners.on(type, listener);
  }

  /**
   * Joins a session. Replays all events after the cursor; without a cursor, delivers only new events.
   *
   * @throws GatewayError SESSION_NOT_FOUND, FORBIDDEN
   */
  async join(sessionId: string, cursor: Partial<Cursor> = {}): Promise<JoinedSession> {
    const joined: SessionHandle[] = [];
    const { afterSeq, epoch } = cursor;
    const fields = { sessionId, ...(afterSeq === undefined ? {} : { afterSeq }), ...(epoch === undefined ? {} : { epoch }) };
    await this.#call("join_session", fields, {
      onReply: (snapshot) => {
        const session = new SessionHandle(this.forHandles, snapshot);
        this.#sessions.add(session);
        joined.push(session);
      },
    });
    return joined[0] as SessionHandle;
  }

  /** Sends a message and resolves with its reply. Adds a `clientTurnId` to `run_turn`, so that it can be retried safely. */
  override request<Type extends MessageType>(type: Type, fields: Fields<Type>): Promise<ReplyTo<Type>> {
    if (type !== "run_turn") return this.#call(type, fields);
    const { clientTurnId } = fields as Fields<"run_turn">;
    return this.#call(type, { ...fields, clientTurnId: clientTurnId ?? randomId() }, { repeatable: true });
  }

  #call<Type extends MessageType>(type: Type, fields: Fields<Type>, options?: CallOptions<ReplyTo<Type>>): Promise<ReplyTo<Type>> {
    if (this.state === "closed") return Promise.reject(new ClosedError("The client is closed. Call connect()."));
    if (type !== "run_turn") return this.#calls.add(type, fields, options);
    const onReply = (reply: ReplyTo<Type>) => {
      options?.onReply?.(reply);
      this.#onAccepted(fields as Fields<"run_turn">, reply as Ack);
    };
    return this.#calls.add(type, fields, { ...options, onReply });
  }

  #onAccepted({ sessionId, text, clientTurnId, writtenBy, attachments = [] }: Fields<"run_turn">, { turnId, position }: Ack): void {
    if (turnId === undefined || position === undefined) return;
    const turn = {
      turnId,
      text,
      userId: this.#userId,
      ...(clientTurnId === undefined ? {} : { clientTurnId }),
      ...(writtenBy && { writtenBy }),
    };
    // Only a snapshot shows how the gateway has stored the files.
    if (attachments.length > 0) this.#sessions.rejoin(sessionId);
    else this.#sessions.queued({ sessionId, turn, position });
  }

  #receive(event: ServerEvent, size: number): void {
    if (event.type === "authenticated") {
      this.#userId = event.identity?.userId ?? "";
      this.#renewal.authenticated(event.expiresInMs);
    }
    // Settle the call first, so that a session joined by this reply receives all later events.
    this.#calls.receive(event);
    if (this.#sessions.receive(event, size)) this.#listeners.emit(event.type, event);
    const left: MessageType = "leave_session";
    if (event.type === "ack" && event.messageType === left && event.sessionId !== undefined) this.#sessions.rejoin(event.sessionId);
  }
}

/** The sessions joined by a client. A session may be joined more than once. */
class JoinedSessions {
  readonly #byId = new Map<string, Set<SessionHandle>>();

  add(session: SessionHandle): void {
    this.#byId.set(session.id, (this.#byId.get(session.id) ?? new Set()).add(session));
  }

  /** Removes a handle. Returns whether it was the session's last one. */
  remove(session: SessionHandle): boolean {
    const handles = this.#byId.get(session.id);
    handles?.delete(session);
    if (handles === undefined || handles.size > 0) return false;
    return this.#byId.delete(session.id);
  }

  /**
   * Passes an event to the handles of its session.
   *
   * @param size length of its JSON, in characters
   * @returns false if all handles have received it already, or will receive it again
   */
  receive(event: ServerEvent, size: number): boolean {
    if (event.type === "state_snapshot") this.#joined(event);
    const handles = "sessionId" in event && event.sessionId !== undefined ? this.#byId.get(event.sessionId) : undefined;
    if (handles === undefined) return true;
    let isNew = !isDurable(event);
    for (const handle of [...handles]) isNew = handle.receive(event, size) || isNew;
    return isNew;
  }

  /** This client has queued a turn. The gateway notifies only the others. */
  queued(event: Omit<TurnQueued, "type">): void {
    for (const handle of this.#byId.get(event.sessionId) ?? []) handle.queued(event);
  }

  /** A new connection is open: rejoins all sessions. */
  connected(): void {
    for (const handle of this.#all()) handle.rejoin();
  }

  /** Joins a session again for each of its handles, for example after the connection has left it. */
  rejoin(sessionId: string): void {
    for (const handle of this.#byId.get(sessionId) ?? []) handle.rejoin();
  }

  disconnected(): void {
    for (const handle of this.#all()) handle.disconnected();
  }

  /** Ends all sessions. @param error the reason; null if the caller closed the client */
  end(error: Error | null): void {
    const all = this.#all();
    this.#byId.clear();
    for (const handle of all) handle.end(error);
  }

  /**
   * A `join_session` was answered. The gateway has one replay per session and connection, which now starts at `replayFrom`. If
   * that omits events of another reader, the reader that is furthest behind joins again for all.
   */
  #joined({ session: { id }, replayFrom }: StateSnapshot): void {
    const behind = [...(this.#byId.get(id) ?? [])].filter((handle) => handle.misses(replayFrom));
    behind.sort((one, other) => one.received - other.received)[0]?.rejoin();
  }

  #all(): SessionHandle[] {
    return [...this.#byId.values()].flatMap((handles) => [...handles]);
  }
}
