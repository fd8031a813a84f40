import type {
  ActivitySynced,
  DurableEvent,
  Error as ErrorEvent,
  ServerShutdown,
  SessionActivity,
  SessionArchived,
  SessionCreated,
  SessionDeleted,
  SessionSynced,
  SessionUnarchived,
  SessionUpdated,
  StateSnapshot,
} from "../generated/types.ts";
import { ConnectionLostError, GatewayError } from "../shared/errors.ts";
import { backoff } from "../shared/reconnect.ts";
import { type Cursor, compareSeq } from "../shared/session-cursor.ts";
import type { RequestOptions, Route } from "./rest-caller.ts";
import { type Expectation, pause, type RestTransport } from "./rest-transport.ts";
import { askedDelay, mayRetry } from "./retries.ts";
import { SseParser } from "./sse-parser.ts";
import { StreamWatch } from "./stream-watch.ts";

/** An item of a session's event stream. After a `state_snapshot` with `resume: "reset"`, all events of the new log follow. */
export type StreamItem = StateSnapshot | DurableEvent | SessionSynced | SessionDeleted;

/** An item of the stream of all sessions' activity. After a reconnect, the current state is sent again, up to `activity_synced`. */
export type ActivityItem =
  | SessionActivity
  | ActivitySynced
  | SessionCreated
  | SessionUpdated
  | SessionArchived
  | SessionUnarchived
  | SessionDeleted;

const SSE_TYPE = "text/event-stream";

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

/** Yields the new items of a stream, and reconnects whenever it is lost. */
export async function* followStream<Item extends { readonly type: string }>(
  transport: RestTransport,
  route: Route,
  { input, compare, onReached, signal }: StreamSource<Item>,
): AsyncGenerator<Item, void, void> {
  let failures = 0;
  const reached = (id: string) => {
    // The stream works, even if it has nothing to send.
    failures = 0;
    onReached?.(id);
  };
  for (; ; failures++) {
    const ended = new AbortController();
    const either = signal === undefined ? ended.signal : AbortSignal.any([signal, ended.signal]);
    let waitMs = 0;
    try {
      for await (const message of readStream(transport, route, input(), ended, either, reached)) {
        if (isOfType<ErrorEvent>(message, "error")) {
          // It ends with the takeover of the gateway that does not answer.
          if (message.code === "OWNER_UNAVAILABLE") break;
          throw new GatewayError(message);
        }
        if (isOfType<ServerShutdown>(message, "server_shutdown")) {
          waitMs = message.reconnectAfterMs;
          continue;
        }
        const where = compare(message as Item);
        // An event is missing: reconnect and resume after the last one received.
        if (where === "gap") break;
        if (where === "known") continue;
        failures = 0;
        yield message as Item;
      }
    } catch (error) {
      signal?.throwIfAborted();
      if (!mayRetry(error, "read", false) && !ended.signal.aborted) throw error;
      waitMs = askedDelay(error);
    } finally {
      ended.abort();
    }
    await pause(Math.max(waitMs, backoff(failures, transport.delays, Math.random())), signal);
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

/** Reads one connection of a stream until it ends, is lost or is considered dead. */
async function* readStream(
  transport: RestTransport,
  route: Route,
  input: { readonly sessionId?: string },
  ended: AbortController,
  signal: AbortSignal,
  onReached: (id: string) => void,
): AsyncGenerator<{ readonly type: string }, void, void> {
  const watch = new StreamWatch(() => ended.abort(), transport.probeAfterMs);
  const expect: Expectation = (sessionId, sentAt) => {
    if (sessionId === null || sessionId === input.sessionId) watch.expect(sentAt);
  };
  transport.streams.add(expect);
  try {
    const response = await transport.open(route, input, SSE_TYPE, signal);
    const parser = new SseParser();
    const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
    for (;;) {
      watch.reading();
      const piece = await read(reader, signal);
      watch.onReceived();
      if (piece === null) return;
      for (const { data } of parser.push(piece)) yield JSON.parse(data) as { type: string };
      if (parser.lastId !== "") onReached(parser.lastId);
    }
  } finally {
    watch.stop();
    transport.streams.delete(expect);
  }
}

async function read(reader: ReadableStreamDefaultReader<string> | undefined, signal: AbortSignal): Promise<string | null> {
  try {
    const { done = true, value = "" } = (await reader?.read()) ?? {};
    return done ? null : value;
  } catch (error) {
    if (signal.aborted) throw error;
    throw new ConnectionLostError("The connection of the event stream was lost.", { cause: error });
  }
}
