import type { ActivityStreamEvent, Error as ErrorEvent, ServerShutdown, SessionStreamEvent } from "../generated/types.ts";
import { ConnectionLostError, GatewayError, RequestTimeoutError } from "../shared/errors.ts";
import { backoff, Outage } from "../shared/reconnect.ts";
import { type Cursor, compareSeq } from "../shared/session-cursor.ts";
import { pause } from "../shared/time-limit.ts";
import type { RequestOptions, Route } from "./rest-caller.ts";
import { NoTokenError, type RestTransport } from "./rest-transport.ts";
import { askedDelay, mayRetry } from "./retries.ts";
import { readStream } from "./stream-connection.ts";

/** The events of a stream without those that the client handles itself. */
type Yielded<Event> = Exclude<Event, ErrorEvent | ServerShutdown>;

/** An item of a session's event stream. After a `state_snapshot` with `resume: "reset"`, all events of the new log follow. */
export type StreamItem = Yielded<SessionStreamEvent>;

/** An item of the stream of all sessions' activity. After a reconnect, the current state is sent again, up to `activity_synced`. */
export type ActivityItem = Yielded<ActivityStreamEvent>;

const SILENT = "The event stream has gone silent.";
const NOTHING_RECEIVED = "Nothing was received. A proxy or a `fetch` may buffer the response, or all connections are in use.";

/**
 * Follows a session over server-sent events. Yields each event exactly once and in order, including across reconnects. Ends when
 * the session is deleted or the loop is left.
 *
 * @param route endpoint of the stream
 * @throws RestError, for example SESSION_NOT_FOUND; GatewayError if the log cannot be read
 */
export async function* followEvents(
  transport: RestTransport,
  route: Route,
  sessionId: string,
  cursor: Partial<Cursor>,
  { signal }: RequestOptions,
): AsyncGenerator<StreamItem, void, void> {
  const position: Position = { ...cursor };
  const stream = followStream<StreamItem>(transport, route, {
    input: () => ({ ...inputOf(position), sessionId }),
    compare: (message) => compareToPosition(message, position),
    signal,
  });
  for await (const message of stream) {
    advance(message, position);
    yield message;
    if (message.type === "session_deleted") return;
  }
}

/**
 * Follows the activity of all sessions over server-sent events, including across reconnects.
 *
 * @param route endpoint of the stream
 * @throws RestError, for example FORBIDDEN
 */
export function followActivity(
  transport: RestTransport,
  route: Route,
  input: { readonly recent?: number },
  { signal }: RequestOptions,
): AsyncGenerator<ActivityItem, void, void> {
  return followStream(transport, route, { input: () => ({ ...input }), compare: () => "next", signal });
}

interface StreamSource<Item> {
  /** Returns the parameters of the next connection. */
  readonly input: () => { readonly sessionId?: string; readonly [name: string]: unknown };
  /** Whether an item is new. After a gap, the stream reconnects. */
  readonly compare: (item: Item) => "next" | "known" | "gap";
  /** Called with the ID from which the stream can resume, after the items up to there were yielded. */
  readonly onReached?: (id: string) => void;
  readonly signal: AbortSignal | undefined;
}

/**
 * Yields the new items of a stream, and reconnects whenever it is lost. Only its start has a time limit.
 *
 * @throws RequestTimeoutError with the last failure as its cause, if it does not start in time
 */
export async function* followStream<Item extends { readonly type: string }>(
  transport: RestTransport,
  route: Route,
  { input, compare, onReached, signal }: StreamSource<Item>,
): AsyncGenerator<Item, void, void> {
  const endpoint = `${route.method} ${route.path}`;
  const outage = new Outage(transport.timeoutMs);
  let failures = 0;
  let hasStarted = false;
  let failure: Error | null = null;
  const works = () => {
    failures = 0;
    outage.end();
  };
  const reached = (id: string) => {
    // The stream works, even if it has nothing to send.
    works();
    onReached?.(id);
  };
  for (; ; failures++) {
    const ended = new AbortController();
    const either = signal === undefined ? ended.signal : AbortSignal.any([signal, ended.signal]);
    const late = hasStarted ? undefined : setTimeout(() => ended.abort(), outage.leftMs);
    const onData = () => {
      hasStarted = true;
      clearTimeout(late);
    };
    let waitMs = 0;
    try {
      let reason: Error = new ConnectionLostError("The event stream was closed.");
      for await (const message of readStream(transport, route, input(), { ended, signal: either, onData, onReached: reached })) {
        if (isOfType<ErrorEvent>(message, "error")) {
          reason = new GatewayError(message);
          // It ends with the takeover of the gateway that does not respond.
          if (message.code === "OWNER_UNAVAILABLE") break;
          throw reason;
        }
        if (isOfType<ServerShutdown>(message, "server_shutdown")) {
          waitMs = message.reconnectAfterMs;
          continue;
        }
        const where = compare(message as Item);
        // An event is missing: reconnect and resume after the last one received.
        if (where === "gap") break;
        if (where === "known") continue;
        works();
        yield message as Item;
      }
      failure = reason;
    } catch (error) {
      signal?.throwIfAborted();
      if (!ended.signal.aborted) {
        if (!mayRetry(error, "read", false)) throw error;
        failure = error as Error;
      } else if (error instanceof NoTokenError) failure = error;
      // An attempt that the time limit has cut short shows less than the one before.
      else if (hasStarted || failure === null) failure = new ConnectionLostError(hasStarted ? SILENT : NOTHING_RECEIVED);
      waitMs = askedDelay(error);
    } finally {
      clearTimeout(late);
      ended.abort();
    }
    const retryInMs = Math.max(waitMs, backoff(failures, transport.delays, Math.random()));
    if (!hasStarted && retryInMs >= outage.leftMs) {
      throw RequestTimeoutError.after(`${endpoint} could not be started within ${transport.timeoutMs} ms.`, failure);
    }
    transport.firstContact.warn(failure.message);
    if (transport.onRetry === undefined) outage.warn(failure);
    else transport.onRetry({ endpoint, error: failure, retryInMs });
    await pause(retryInMs, signal);
  }
}

function isOfType<Message extends { readonly type: string }>(
  message: { readonly type: string },
  type: Message["type"],
): message is Message {
  return message.type === type;
}

/** The position of a stream. */
interface Position {
  afterSeq?: number;
  epoch?: string;
}

function inputOf({ afterSeq, epoch }: Position): object {
  return { ...(afterSeq === undefined ? {} : { lastEventId: afterSeq }), ...(epoch === undefined ? {} : { epoch }) };
}

function compareToPosition(message: StreamItem, { afterSeq }: Position): "next" | "known" | "gap" {
  const isOfLog = "seq" in message && message.type !== "session_synced";
  return isOfLog && afterSeq !== undefined ? compareSeq(message.seq, afterSeq) : "next";
}

function advance(message: StreamItem, position: Position): void {
  if (message.type === "state_snapshot") {
    position.epoch = message.epoch;
    position.afterSeq = message.replayFrom - 1;
  } else if ("seq" in message && message.type !== "session_synced") {
    position.afterSeq = message.seq;
  }
}
