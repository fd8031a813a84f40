import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { request as secureRequest } from "node:https";
import type { JsonObject } from "../trace/format.ts";
import { headersOf, jsonOrText, readBody } from "./body.ts";
import { type HttpResponse, Inbox, type Incoming, type Peer } from "./peer.ts";

export interface HttpCall {
  url: string;
  method: string;
  headers: Record<string, string>;
  body?: string | Buffer;
  localAddress?: string;
  /** Whether the request may share a connection with others. Otherwise it has its own, which a balancer passes to its next server. */
  keepsAlive?: boolean;
}

/** Timeout for a complete response. */
const TIMEOUT_MS = 40_000;

/** Sends a request and reads the whole response. Does not follow redirects. @throws Error if the server does not respond */
export function call(what: HttpCall): Promise<HttpResponse> {
  return inTime(async (signal) => wholeAnswer(await begin(what, signal)));
}

/** Opens a stream of server-sent events. Resolves with the response if it is not one. @throws Error if the server does not respond */
export function openEventStream(what: HttpCall): Promise<EventStreamPeer | HttpResponse> {
  return inTime(async (signal) => {
    const response = await begin({ ...what, headers: { accept: "text/event-stream", ...what.headers } }, signal);
    const headers = headersOf(response);
    const isStream = response.statusCode === 200 && headers["content-type"]?.startsWith("text/event-stream");
    return isStream ? new EventStreamPeer(response, headers) : wholeAnswer(response);
  });
}

/** Aborts `work` if it takes longer than the timeout. A stream that `work` has returned by then stays open. */
async function inTime<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const giveUp = new AbortController();
  const timer = setTimeout(() => giveUp.abort(), TIMEOUT_MS);
  try {
    return await work(giveUp.signal);
  } catch (error) {
    throw giveUp.signal.aborted ? new Error(`No complete response within ${TIMEOUT_MS} ms.`, { cause: error }) : error;
  } finally {
    clearTimeout(timer);
  }
}

async function wholeAnswer(response: IncomingMessage): Promise<HttpResponse> {
  return { status: response.statusCode ?? 0, headers: headersOf(response), body: jsonOrText(await readBody(response)) };
}

async function begin(what: HttpCall, signal: AbortSignal): Promise<IncomingMessage> {
  const { url, method, headers, body, localAddress, keepsAlive = false } = what;
  const length = body === undefined ? {} : { "content-length": String(Buffer.byteLength(body)) };
  const outgoing = (url.startsWith("https:") ? secureRequest : request)(url, {
    method,
    headers: { ...length, ...headers },
    ...(keepsAlive ? {} : { agent: false }),
    signal,
    ...(localAddress === undefined ? {} : { localAddress }),
  });
  const answered = once(outgoing, "response");
  outgoing.end(body);
  try {
    const [response] = (await answered) as [IncomingMessage];
    return response;
  } catch (error) {
    // A server may close an idle connection at any time.
    if (!outgoing.reusedSocket || signal.aborted) throw error;
    return begin({ ...what, keepsAlive: false }, signal);
  }
}

/** A stream of server-sent events as a connection. Each frame is `{id, event, data}`. */
export class EventStreamPeer implements Peer {
  readonly subprotocol = "";
  readonly headers: Record<string, string>;
  readonly #response: IncomingMessage;
  readonly #inbox = new Inbox<Incoming>();
  readonly #blocks = new EventStreamParser();

  constructor(response: IncomingMessage, headers: Record<string, string>) {
    this.#response = response;
    this.headers = headers;
    response.setEncoding("utf8");
    response.on("data", (text: string) => this.#read(text));
    response.on("close", () => this.#inbox.push({ kind: "closed", code: 0, reason: "" }));
    response.on("error", () => undefined);
  }

  send(): void {
    throw new Error("Cannot send on a stream of server-sent events.");
  }

  sendBinary(): void {
    this.send();
  }

  next(withinMs: number): Promise<Incoming | undefined> {
    return this.#inbox.next(withinMs);
  }

  pause(): void {
    this.#response.pause();
  }

  resume(): void {
    this.#response.resume();
  }

  close(): void {
    this.cut();
  }

  cut(): void {
    this.#response.destroy();
  }

  #read(text: string): void {
    for (const { frame, bytes } of this.#blocks.read(text)) this.#inbox.push({ kind: "frame", frame, bytes });
  }
}

/** Parses server-sent events from a stream of text. Skips comments (keep-alives) and blocks that have only an `id`: clients receive no event for these. */
export class EventStreamParser {
  #text = "";

  /** Returns the events completed by this chunk, each as `{id, event, retry, data}` with the fields that it has. */
  read(text: string): { frame: JsonObject; bytes: number }[] {
    this.#text += text;
    const blocks = this.#text.split("\n\n");
    this.#text = blocks.pop() ?? "";
    return blocks.flatMap((block) => {
      const frame = parseEventBlock(block);
      return frame === null ? [] : [{ frame, bytes: Buffer.byteLength(block) }];
    });
  }
}

function parseEventBlock(block: string): JsonObject | null {
  const fields = new Map<string, string>();
  for (const line of block.split("\n")) {
    const [, name = "", value = ""] = /^(\w+): ?(.*)$/.exec(line) ?? [];
    if (name !== "") fields.set(name, fields.has(name) ? `${fields.get(name)}\n${value}` : value);
  }
  if (fields.size === 0 || (fields.size === 1 && fields.has("id"))) return null;
  const data = fields.get("data");
  return Object.fromEntries([
    ...["id", "event", "retry"].flatMap((name) => (fields.has(name) ? [[name, fields.get(name) ?? ""]] : [])),
    ...(data === undefined ? [] : [["data", jsonOrText(Buffer.from(data))]]),
  ]);
}
