import type { Fields, MessageType, ReplyTo } from "../generated/calls.ts";
import type { ServerEvent } from "../generated/events.ts";
import type { GatewayMethods } from "../generated/gateway-methods.ts";
import type { Ack, StateSnapshot, TurnQueued } from "../generated/types.ts";
import { ClosedError, ConnectionLostError, GatewayError, SessionEndedError, SessionResetError } from "../shared/errors.ts";
import type { Listener } from "../shared/listeners.ts";
import { randomId } from "../shared/random-id.ts";
import { type Cursor, compareSeq, isDurable } from "../shared/session-cursor.ts";
import { KnownQueue } from "./known-queue.ts";
import { LogPages } from "./log-pages.ts";
import type { CallOptions } from "./pending-calls.ts";
import type { SessionItem } from "./session-log.ts";
import { type SessionEventMap, SessionStream } from "./session-stream.ts";
import { FollowedTurn, type Turn } from "./turn.ts";

/** Options of a turn; see `run_turn`. */
export type TurnOptions = Omit<Fields<"run_turn">, "sessionId" | "text">;

/** An answer to a question or a permission request; see `answer_question`. */
export type Answer = Omit<Fields<"answer_question">, "sessionId" | "requestId">;

/**
 * A joined session. It is rejoined after every reconnect at its last position: listeners and loops receive every event exactly once
 * and in order, including events that arrived before they were added.
 */
export interface JoinedSession {
  readonly id: string;
  /** State of the session when it was last joined. */
  readonly snapshot: StateSnapshot;
  /**
   * The position after the last event delivered, to the slowest loop if there are several. `client.join(id, cursor)` resumes
   * there, also in another process.
   */
  readonly cursor: Cursor;
  /** Adds a listener for events of a type. Returns a function that removes it. */
  on<Type extends keyof SessionEventMap>(type: Type, listener: Listener<SessionEventMap[Type]>): () => void;
  /**
   * Returns a loop over all events since the join. After a loop was left, the next one resumes after the last event that it
   * yielded. A loop that is started while another one runs starts at that loop's position. It also yields `queue`, for changes of the
   * turn queue that are not in the log.
   *
   * The loop ends when the session is left or deleted. It throws if the session cannot be rejoined, or if the gateway closes the
   * client. A slow loop loses nothing: events that exceed the memory limit are read again from the gateway.
   */
  events(): AsyncIterableIterator<SessionItem>;
  /**
   * Runs a turn. Resolves when the gateway accepts it. The request is resent if the connection is lost before.
   *
   * @throws GatewayError, for example TURN_IN_PROGRESS
   */
  runTurn(text: string, options?: TurnOptions): Promise<Turn>;
  /** Stops the running turn. */
  stop(): Promise<Ack>;
  /** Sends guidance to the running turn. */
  steer(content: string): Promise<Ack>;
  /**
   * Answers a question or a permission request. The answer is resent if the connection is lost, and counts once.
   *
   * @throws GatewayError QUESTION_NOT_FOUND if another answer came first
   */
  answer(requestId: string, answer: Answer): Promise<Ack>;
  /** Leaves the session. Its loops end, and its listeners receive no further events. */
  leave(): Promise<void>;
}

/** The client as used by a joined session. */
export interface SessionClient extends Pick<GatewayMethods, "getHistory" | "getEvents"> {
  call<Type extends MessageType>(type: Type, fields: Fields<Type>, options?: CallOptions<ReplyTo<Type>>): Promise<ReplyTo<Type>>;
  /** Sends the calls that are no longer held. */
  sendWaiting(): void;
  /** Returns the delay before the next attempt to rejoin, in ms. */
  retryDelay(attempt: number): number;
  /** Removes an ended session. Returns whether no other handle of the session remains. */
  forget(session: SessionHandle): boolean;
}

/** Keeps a session joined across reconnects. */
export class SessionHandle implements JoinedSession {
  readonly id: string;
  readonly #client: SessionClient;
  readonly #stream: SessionStream;
  readonly #queue: KnownQueue;
  readonly #turns = new Set<FollowedTurn>();
  #snapshot: StateSnapshot;
  /** `seq` of the last event received; the cursor may be behind it. */
  #received: number;
  /** False while a join request is pending. Events received meanwhile are ignored, as the replay repeats them. */
  #joined = true;
  #ended = false;
  /** Number of the current join request. Responses to older ones are ignored. */
  #attempt = 0;
  #failures = 0;
  #retry: ReturnType<typeof setTimeout> | undefined;

  constructor(client: SessionClient, snapshot: StateSnapshot) {
    this.id = snapshot.session.id;
    this.#client = client;
    this.#snapshot = snapshot;
    this.#received = snapshot.replayFrom - 1;
    this.#queue = new KnownQueue(snapshot);
    const pages = new LogPages(client, this.id, () => this.#ended);
    this.#stream = new SessionStream({ afterSeq: this.#received, epoch: snapshot.epoch }, (afterSeq, limit) => pages.read(afterSeq, limit));
    if (snapshot.resume === "reset") this.#stream.push({ type: "reset", snapshot }, 0);
  }

  get snapshot(): StateSnapshot {
    return this.#snapshot;
  }

  get cursor(): Cursor {
    return this.#stream.cursor;
  }

  on<Type extends keyof SessionEventMap>(type: Type, listener: Listener<SessionEventMap[Type]>): () => void {
    return this.#stream.on(type, listener);
  }

  events(): AsyncIterableIterator<SessionItem> {
    return this.#stream.loop();
  }

  async runTurn(text: string, options: TurnOptions = {}): Promise<Turn> {
    if (this.#ended) throw this.#endedError();
    const clientTurnId = options.clientTurnId ?? randomId();
    const turn = new FollowedTurn(clientTurnId, this.#stream);
    this.#stream.followTurns();
    this.#turns.add(turn);
    try {
      const fields = { ...options, sessionId: this.id, text, clientTurnId };
      await this.#client.call("run_turn", fields, { repeatable: true, onReply: (ack) => this.#onAccepted(turn, ack, options) });
    } catch (error) {
      this.#turns.delete(turn);
      throw error;
    }
    return turn;
  }

  stop(): Promise<Ack> {
    return this.#client.call("stop_turn", { sessionId: this.id });
  }

  steer(content: string): Promise<Ack> {
    return this.#client.call("steer", { sessionId: this.id, content });
  }

  answer(requestId: string, answer: Answer): Promise<Ack> {
    return this.#client.call("answer_question", { ...answer, sessionId: this.id, requestId });
  }

  async leave(): Promise<void> {
    if (this.#ended) return;
    this.end(null);
    if (!this.#client.forget(this)) return;
    // A failure is ignored: a lost connection has left all sessions.
    await this.#client.call("leave_session", { sessionId: this.id }, { repeatable: false }).catch(() => undefined);
  }

  /** For the client: `seq` of the last event received. */
  get received(): number {
    return this.#received;
  }

  /** For the client: whether a replay from this `seq` would omit events. */
  misses(replayFrom: number): boolean {
    return this.#joined && this.#received + 1 < replayFrom;
  }

  /** For the client: joins the session again, at its last position. */
  rejoin(): void {
    this.#failures = 0;
    this.#join();
  }

  /** For the client: the connection was lost. Events are ignored until the session is joined again. */
  disconnected(): void {
    this.#attempt++;
    this.#joined = false;
    clearTimeout(this.#retry);
  }

  /**
   * For the client: handles an event of this session.
   *
   * @param size length of its JSON, in characters
   * @returns false if it was received already, or will be received again
   */
  receive(event: ServerEvent, size: number): boolean {
    if (event.type === "session_deleted") {
      this.#stream.notify(event);
      this.end(null);
      this.#client.forget(this);
    }
    if (!this.#joined) return false;
    if (isDurable(event)) return this.#receiveDurable(event, size);
    if (event.type === "session_synced") {
      this.#failures = 0;
      this.#stream.notify(event);
    }
    if (event.type === "turn_queued") {
      this.#stream.notify(event);
      this.queued(event);
    }
    if (isBrokenReplay(event)) {
      this.disconnected();
      this.#onJoinFailed(new GatewayError(event));
    }
    return true;
  }

  /** For the client: a turn was queued. */
  queued(event: Pick<TurnQueued, "turn" | "position">): void {
    this.#queue.queued(event);
    this.#reportQueue();
  }

  /** For the client: ends the session. @param error the reason; null if it was left or deleted, or the caller closed the client */
  end(error: Error | null): void {
    if (this.#ended) return;
    this.#ended = true;
    this.disconnected();
    for (const turn of this.#turns) turn.fail(error ?? this.#endedError());
    this.#turns.clear();
    this.#stream.notify({ type: "ended", error });
  }

  #receiveDurable(event: Extract<ServerEvent, { seq: number; ts: number; sessionId: string }>, size: number): boolean {
    const order = compareSeq(event.seq, this.#received);
    // The gateway sends no gaps, but another join of the same session on this connection may have moved the replay.
    if (order === "gap") this.#join();
    if (order !== "next") return false;
    this.#received = event.seq;
    if ("turnId" in event) {
      for (const turn of this.#turns) {
        turn.take(event);
        if (turn.isOver) this.#turns.delete(turn);
      }
    }
    this.#stream.push(event, size);
    this.#queue.receive(event);
    this.#reportQueue();
    return true;
  }

  #reportQueue(): void {
    const change = this.#joined && !this.#ended ? this.#queue.takeChange(this.#received) : null;
    if (change !== null) this.#stream.pushQueue(change);
  }

  #onAccepted(turn: FollowedTurn, ack: Ack, options: TurnOptions): void {
    turn.accepted(ack);
    const known = ack.duplicate === true && options.clientTurnId !== undefined && !turn.hasStarted;
    if (!known) return;
    // The turn may have started before the join.
    const { log } = this.#stream;
    const { end } = log;
    turn.beganAt(findTurnStart(this.#client, this.id, turn.id).then((seq) => (seq === null ? end : log.before(seq))));
  }

  #join(): void {
    const attempt = ++this.#attempt;
    this.#joined = false;
    clearTimeout(this.#retry);
    const onReply = (snapshot: StateSnapshot) => {
      if (attempt === this.#attempt) this.#onJoined(snapshot);
    };
    const fields = { sessionId: this.id, afterSeq: this.#received, epoch: this.#snapshot.epoch };
    this.#client.call("join_session", fields, { repeatable: false, urgent: true, onReply }).catch((error: Error) => {
      if (attempt === this.#attempt) this.#onJoinFailed(error);
    });
  }

  #onJoined(snapshot: StateSnapshot): void {
    this.#joined = true;
    this.#snapshot = snapshot;
    this.#received = snapshot.replayFrom - 1;
    if (snapshot.resume === "reset") this.#onReset(snapshot);
    this.#queue.rejoined(snapshot);
    this.#reportQueue();
  }

  #onReset(snapshot: StateSnapshot): void {
    // Only accepted turns belong to the old log. Others are sent again after the join request, and run in the new log.
    for (const turn of this.#turns) {
      if (!turn.isAccepted) continue;
      turn.fail(new SessionResetError("The session's log was replaced while the turn ran."));
      this.#turns.delete(turn);
    }
    this.#stream.push({ type: "reset", snapshot }, 0);
  }

  #onJoinFailed(error: Error): void {
    // The session is rejoined on the next connection. Closing the client ends its sessions.
    if (error instanceof ConnectionLostError || error instanceof ClosedError) return;
    if (error instanceof GatewayError && !error.retryable) {
      this.end(error);
      this.#client.forget(this);
      return;
    }
    const retryAfterMs = error instanceof GatewayError ? (error.retryAfterMs ?? 0) : 0;
    this.#retry = setTimeout(() => this.#join(), Math.max(retryAfterMs, this.#client.retryDelay(this.#failures++)));
  }

  #endedError(): SessionEndedError {
    return new SessionEndedError("The session was left or deleted.");
  }
}

/** Whether the gateway aborted a replay. It has then left the session. */
function isBrokenReplay(event: ServerEvent): event is Extract<ServerEvent, { type: "error" }> {
  const join: MessageType = "join_session";
  return event.type === "error" && event.messageType === join && event.ref === undefined;
}

/** The part of a client that reads messages. */
type HistorySource = Pick<GatewayMethods, "getHistory">;

/**
 * Returns `seq` of a turn's first event; null if the turn has not started. Reads the messages, as the event log may be much longer.
 *
 * @throws GatewayError, ConnectionLostError, RequestTimeoutError
 */
async function findTurnStart(log: HistorySource, sessionId: string, turnId: string): Promise<number | null> {
  for (let beforeSeq: number | null | undefined; beforeSeq !== null;) {
    const { messages, nextBeforeSeq } = await log.getHistory({ sessionId, ...(beforeSeq === undefined ? {} : { beforeSeq }) });
    const start = messages.find((message) => message.turnId === turnId && message.role === "user");
    if (start !== undefined) return start.seq;
    beforeSeq = nextBeforeSeq;
  }
  return null;
}
