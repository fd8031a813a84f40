import { LIMITS } from "../../../generated/gateway/limits.ts";
import { serializeError, serializeServerShutdown, serializeStateSnapshot } from "../../../generated/gateway/serializers.ts";
import { type EventSource, planReplay, Replay } from "../../../packages/event-log/replay.ts";
import type { HttpContext } from "../../core/request/call.ts";
import type { Person } from "../../core/request/membership.ts";
import { toGatewayError } from "../../core/request/report-error.ts";
import { maySee } from "../../core/request/session-access.ts";
import type { ActivityFeed } from "../directory/activity-feed.ts";
import type { Broadcaster } from "../log/broadcaster.ts";
import { replayFailure } from "../log/replay-failure.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { RemoteLog } from "./background/remote-log.ts";
import { EventStream, sse } from "./event-stream.ts";

export const SSE_TYPE = "text/event-stream";

/** The response that a stream is written to. */
type StreamResponse = Pick<HttpContext, "closed" | "end" | "logger" | "isRelayed">;

/** The request for the stream of a session. */
interface StreamCall {
  readonly session: SessionRuntime;
  readonly membership: Pick<Person, "userId">;
  readonly http: StreamResponse;
  /** For clients that cannot resume: returns the log with which the stream continues if the session moves. */
  readonly afterMove?: () => RemoteLog;
}

type Selection = (response: StreamResponse) => boolean;

const ALL: Selection = () => true;

/** Selects the streams of clients that are connected to this gateway. */
export const NOT_RELAYED: Selection = ({ isRelayed }) => !isRelayed;

/** Source of the events of a stream. */
export interface Subscription {
  join: () => void;
  /** Starts the delivery. Returns the first event, if it has to precede everything else. */
  start: () => Promise<string | undefined>;
  leave: () => void;
}

/** Streams events as server-sent events: those of a session, with the same replay as on `/ws`, or the activity of all sessions. */
export class EventStreams {
  readonly #broadcaster: Broadcaster;
  readonly #source: EventSource;
  readonly #open = new Map<EventStream, StreamResponse>();
  /** Ends or continues each stream of a session that has moved. */
  readonly #onMove = new WeakMap<EventStream, () => void>();
  /** Selects the responses that take no more streams. */
  #isClosed: Selection = () => false;

  constructor(broadcaster: Broadcaster, source: EventSource) {
    this.#broadcaster = broadcaster;
    this.#source = source;
  }

  /**
   * Opens a stream that starts at a cursor. The stream ends when the client disconnects, reads too slowly or loses access, when the session is deleted or its log cannot be read, and when the gateway shuts down.
   */
  async *open(call: StreamCall, cursor: { afterSeq?: number; epoch?: string }): AsyncGenerator<string> {
    const { session, membership, http: response } = call;
    await session.lastSettings.load();
    // The client may have disconnected, or lost access, before the first read.
    if (response.closed.aborted || this.#isClosed(response) || !maySee(membership.userId, session.record)) return;
    const sessionId = session.record.id;
    const snapshot = session.snapshot();
    const plan = planReplay(cursor, snapshot);
    const stream = new EventStream(response.end, (committed) => replay.deliver(committed));
    const replay: Replay = new Replay(this.#source, stream, session.log, plan.afterSeq);
    stream.sessionId = sessionId;
    stream.userId = membership.userId;
    let remote: RemoteLog | undefined;
    this.#onMove.set(stream, () => {
      if (remote !== undefined) return;
      remote = call.afterMove?.();
      if (remote === undefined) return void stream.end();
      this.#broadcaster.leaveLog(sessionId, stream);
      remote.joinLog(sessionId, stream);
    });
    yield* this.#serve(stream, response, {
      join: () => this.#broadcaster.joinLog(sessionId, stream),
      start: async () => {
        await session.log.whenCommitted(snapshot.lastSeq);
        const participants = this.#broadcaster.participants(sessionId).size;
        replay.run(snapshot.lastSeq).catch(async (error: unknown) => {
          const failure = await replayFailure(error, session, response.logger());
          stream.push(sse("error", serializeError({ ...failure, sessionId })));
          void stream.end();
        });
        return sse(
          "state_snapshot",
          serializeStateSnapshot({ ...snapshot, resume: plan.resume, replayFrom: plan.afterSeq + 1, participants }),
        );
      },
      leave: () => {
        this.#broadcaster.leaveLog(sessionId, stream);
        remote?.leaveLog();
        replay.cancel();
      },
    });
  }

  /** Opens a stream of the activity of a tenant's sessions. It ends like that of a session. */
  async *openActivity(feed: ActivityFeed, recent: number, { tenantId, userId }: Person, response: StreamResponse): AsyncGenerator<string> {
    if (response.closed.aborted || this.#isClosed(response)) return;
    const stream = new EventStream(response.end);
    stream.userId = userId;
    yield* this.#serve(stream, response, {
      join: () => this.#broadcaster.joinTenant(tenantId, stream),
      start: async () => {
        feed.watch(tenantId, stream, recent).catch((error: unknown) => {
          const { code, message } = toGatewayError(error, response.logger);
          stream.push(sse("error", serializeError({ code, message })));
          void stream.end();
        });
        return undefined;
      },
      leave: () => {
        feed.unwatch(tenantId, stream);
        this.#broadcaster.leaveTenant(tenantId, stream);
      },
    });
  }

  /** Opens a stream of another source. It ends like that of a session. */
  async *openFrom(response: StreamResponse, subscribe: (stream: EventStream) => Subscription): AsyncGenerator<string> {
    if (response.closed.aborted || this.#isClosed(response)) return;
    const stream = new EventStream(response.end);
    yield* this.#serve(stream, response, subscribe(stream));
  }

  async *#serve(stream: EventStream, response: StreamResponse, { join, start, leave }: Subscription): AsyncGenerator<string> {
    const stop = () => void stream.end();
    response.closed.addEventListener("abort", stop, { once: true });
    const heartbeat = setInterval(() => stream.push(": heartbeat\n\n"), LIMITS.heartbeatInterval);
    join();
    this.#open.set(stream, response);
    try {
      const first = await start();
      if (first !== undefined) yield first;
      yield* stream;
    } finally {
      clearInterval(heartbeat);
      response.closed.removeEventListener("abort", stop);
      this.#open.delete(stream);
      leave();
    }
  }

  /** Sends `server_shutdown` to every stream. */
  announceShutdown(reason: string, which = ALL): void {
    const event = sse("server_shutdown", serializeServerShutdown({ reason, reconnectAfterMs: LIMITS.reconnectAfterShutdown }));
    for (const [stream, response] of this.#open) if (which(response)) stream.push(event);
  }

  /** Ends all streams. Resolves when their responses have ended. */
  async closeAll(which = ALL): Promise<void> {
    if (this.#isClosed !== ALL) this.#isClosed = which;
    await Promise.all([...this.#open].filter(([, response]) => which(response)).map(([stream]) => stream.end()));
  }

  /** Ends the streams of a session, except those with `afterMove`. Their clients reconnect with `Last-Event-ID`. */
  closeSession(sessionId: string): void {
    for (const stream of this.#open.keys()) if (stream.sessionId === sessionId) this.#onMove.get(stream)?.();
  }
}
