import { LIMITS } from "../generated/limits.ts";
import { ConnectionLostError, UnexpectedAnswerError } from "../shared/errors.ts";
import { untilAborted } from "../shared/time-limit.ts";
import type { Route } from "./rest-caller.ts";
import type { Expectation, RestTransport } from "./rest-transport.ts";
import { SseParser } from "./sse-parser.ts";

const SSE_TYPE = "text/event-stream";

/** Time in which response headers must arrive, in ms. A reused connection may be dead. */
const OPENING_MS = 10_000;
/** Maximum delay of a heartbeat before a stream is considered dead, in ms. */
const HEARTBEAT_GRACE_MS = 5000;

/** The stream that a connection belongs to. */
export interface StreamOwner {
  /** Aborted when the connection is considered dead. */
  readonly ended: AbortController;
  /** Aborts the connection. It includes `ended`. */
  readonly signal: AbortSignal;
  /** Called whenever bytes arrive. */
  readonly onData: () => void;
  /** Called with the ID from which the stream can resume, after the items up to there were yielded. */
  readonly onReached: (id: string) => void;
}

/** Reads one connection of a stream until it ends, is lost or is considered dead. */
export async function* readStream(
  transport: RestTransport,
  route: Route,
  input: { readonly sessionId?: string },
  { ended, signal, onData, onReached }: StreamOwner,
): AsyncGenerator<{ readonly type: string }, void, void> {
  const watch = new StreamWatch(() => ended.abort(), transport.probeAfterMs);
  const expect: Expectation = (sessionId, sentAt) => {
    if (sessionId === null || sessionId === input.sessionId) watch.expect(sentAt);
  };
  transport.streams.add(expect);
  try {
    const response = await transport.open(route, input, SSE_TYPE, signal);
    const next = readerOf(response);
    const parser = new SseParser();
    const decoder = new TextDecoder();
    for (;;) {
      watch.reading();
      const { done, value } = await untilAborted(next(), signal).catch((cause: unknown) => {
        throw new ConnectionLostError("The connection of the event stream was lost.", { cause });
      });
      watch.onReceived();
      if (done) return;
      onData();
      for (const { data } of parser.push(decoder.decode(value, { stream: true }))) yield parse(data, response.status, transport.parseJson);
      if (parser.lastId !== "") onReached(parser.lastId);
    }
  } finally {
    watch.stop();
    transport.streams.delete(expect);
  }
}

/** Returns a function that reads the next piece of a body: a web stream, or a stream of Node. @throws TypeError if it is neither */
function readerOf(response: Response): () => Promise<{ readonly done?: boolean; readonly value?: Uint8Array | undefined }> {
  const body = response.body as Partial<Pick<ReadableStream<Uint8Array>, "getReader"> & AsyncIterable<Uint8Array>> | null | undefined;
  const reader = body?.getReader?.();
  if (reader !== undefined) return () => reader.read();
  const pieces = body?.[Symbol.asyncIterator]?.();
  if (pieces !== undefined) return () => pieces.next();
  throw new TypeError("This `fetch` has no streaming body. Set the `fetch` option to one that has, or use a DiminuendoClient.");
}

function parse(data: string, status: number, parseJson: (text: string) => unknown): { readonly type: string } {
  try {
    const event = parseJson(data);
    if (typeof event === "object" && event !== null) return event as { readonly type: string };
  } catch {
    // Reported below.
  }
  throw new UnexpectedAnswerError(status, "Unexpected response: an event that is not a JSON object.");
}

/**
 * Aborts a stream whose connection is dead: no response headers, heartbeats or expected events arrive in time. It also ends the
 * stream when a browser is online again, because the network may have changed.
 */
class StreamWatch {
  readonly #end: () => void;
  readonly #dueMs: number;
  #silence: ReturnType<typeof setTimeout> | undefined;
  #due: ReturnType<typeof setTimeout> | undefined;
  #lastReceivedAt = 0;

  /** @param dueMs time in which expected events must arrive, in ms; Infinity for no limit */
  constructor(end: () => void, dueMs: number) {
    this.#end = end;
    this.#dueMs = dueMs;
    this.#silence = setTimeout(end, OPENING_MS);
    globalThis.addEventListener?.("online", end);
  }

  /** The reader is waiting for data. */
  reading(): void {
    clearTimeout(this.#silence);
    this.#silence = setTimeout(this.#end, LIMITS.heartbeatInterval + HEARTBEAT_GRACE_MS);
  }

  /** Data was received. No limit applies while the reader processes it. */
  onReceived(): void {
    clearTimeout(this.#silence);
    clearTimeout(this.#due);
    this.#due = undefined;
    this.#lastReceivedAt = performance.now();
  }

  /** Events are expected because of a request sent at `sentAt`. */
  expect(sentAt: number): void {
    if (this.#lastReceivedAt >= sentAt || this.#due !== undefined || this.#dueMs === Number.POSITIVE_INFINITY) return;
    this.#due = setTimeout(this.#end, this.#dueMs);
  }

  stop(): void {
    clearTimeout(this.#silence);
    clearTimeout(this.#due);
    globalThis.removeEventListener?.("online", this.#end);
  }
}
