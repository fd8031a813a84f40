import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { addAbortSignal } from "node:stream";
import { WebSocket } from "ws";
import type { Json } from "../trace/format.ts";
import { headersOf, jsonOrText, readBody } from "./body.ts";
import type { HttpResponse, Incoming, OpenOptions, Peer } from "./peer.ts";
import { Inbox } from "./peer.ts";

/** Timeout for the upgrade, and for the body of a rejection. */
const HANDSHAKE_MS = 10_000;
/** Upper bound for the size of a frame, far above any that a server sends. */
export const MAX_FRAME_BYTES = 256 * 1024 * 1024;

/** Status reported if the upgrade failed without a valid HTTP response. */
const NO_ANSWER = 0;

/** Opens a WebSocket. Resolves with the HTTP response if the server rejects the upgrade. */
export async function openSocket({ url, headers, offer, localAddress }: OpenOptions): Promise<SocketPeer | HttpResponse> {
  const socket = new WebSocket(url.replace(/^http/, "ws"), offer, {
    headers,
    perMessageDeflate: true,
    maxPayload: MAX_FRAME_BYTES,
    handshakeTimeout: HANDSHAKE_MS,
    ...(localAddress === undefined ? {} : { localAddress }),
  });
  const peer = new SocketPeer(socket);
  const rejected = Promise.withResolvers<HttpResponse>();
  socket.on("unexpected-response", (_request, response) => {
    rejectionOf(response).then(rejected.resolve, rejected.reject);
  });
  const opened = once(socket, "open").then(
    () => peer,
    (error: Error): HttpResponse => ({ status: NO_ANSWER, headers: {}, body: error.message }),
  );
  return Promise.race([opened, rejected.promise]);
}

/** @throws Error if the body is not complete in time */
async function rejectionOf(response: IncomingMessage): Promise<HttpResponse> {
  addAbortSignal(AbortSignal.timeout(HANDSHAKE_MS), response);
  return { status: response.statusCode ?? 0, headers: headersOf(response), body: jsonOrText(await readBody(response)) };
}

/** Client side of a WebSocket. */
export class SocketPeer implements Peer {
  headers: Record<string, string> = {};
  readonly #socket: WebSocket;
  readonly #inbox = new Inbox<Incoming>();

  constructor(socket: WebSocket) {
    this.#socket = socket;
    socket.on("upgrade", (response) => {
      this.headers = headersOf(response);
    });
    socket.on("message", (data: Buffer, isBinary) => this.#inbox.push(isBinary ? { kind: "garbage", text: "(binary)" } : incoming(data)));
    socket.on("close", (code, reason) => this.#inbox.push({ kind: "closed", code, reason: String(reason) }));
    // Every error is followed by `close`, which the reader receives.
    socket.on("error", () => undefined);
  }

  get subprotocol(): string {
    return this.#socket.protocol;
  }

  /** Negotiated extensions, as in the response header. */
  get extensions(): string {
    return this.#socket.extensions;
  }

  send(text: string): void {
    this.#socket.send(text);
  }

  sendBinary(bytes: Uint8Array): void {
    this.#socket.send(bytes, { binary: true });
  }

  /** Sends bytes as a text frame, also if they are not valid UTF-8. */
  sendRawText(bytes: Buffer): void {
    this.#socket.send(bytes, { binary: false });
  }

  next(withinMs: number): Promise<Incoming | undefined> {
    return this.#inbox.next(withinMs);
  }

  pause(): void {
    this.#socket.pause();
  }

  resume(): void {
    this.#socket.resume();
  }

  close(code: number): void {
    this.#socket.close(code);
  }

  cut(): void {
    this.#socket.terminate();
  }

  /** Stops answering pings, as a machine that lost its network does. */
  stopAnsweringPings(): void {
    const { _socket: raw } = this.#socket as unknown as { _socket: Socket };
    raw.write = () => true;
  }
}

function incoming(data: Buffer): Incoming {
  const text = String(data);
  try {
    return { kind: "frame", frame: JSON.parse(text) as Json, bytes: data.byteLength };
  } catch {
    return { kind: "garbage", text };
  }
}
