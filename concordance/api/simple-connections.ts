import type { Server } from "node:http";
import type { Socket } from "node:net";
import { errorResponse, JSON_TYPE, toKnownError } from "./http-errors.ts";
import type { HttpCall } from "./http-request.ts";
import { execute, findEndpoint, type HttpServerOptions, needsBody, type RequestedEndpoint, serializeResult } from "./request-steps.ts";
import { KEEP_ALIVE_MS } from "./server-options.ts";
import { type SimpleRequest, SimpleRequestReader } from "./simple-request.ts";

/** Operations whose response is not JSON. */
const STREAMS = new Set(["Snapshot.read", "Operations.metrics"]);
/** Size of requests before a response from which no more are read until it is sent. */
const MAX_EARLY_BYTES = 64 * 1024;

/** An `import` would also load the HTTP client of `fetch`. */
const { STATUS_CODES } = process.getBuiltinModule("node:http");

/** Headers of a connection that stays open. */
const KEEP_ALIVE_HEADERS = `Connection: keep-alive\r\nKeep-Alive: timeout=${KEEP_ALIVE_MS / 1000}\r\n`;
const SECOND_MS = 1000;

/**
 * Answers simple requests without Node's HTTP server, which would take half of the CPU time of a write. At the first request of
 * another form, a connection continues in that server.
 */
export class SimpleConnections {
  readonly #open = new Set<Connection>();
  #options: HttpServerOptions | null = null;
  #isClosing = false;

  /** Takes the new connections of a server. */
  constructor(server: Server) {
    const [serve] = server.listeners("connection") as ((this: Server, socket: Socket) => void)[];
    if (serve === undefined) throw new Error("The server does not handle connections.");
    server.off("connection", serve).on("connection", (socket: Socket) => {
      const connection: Connection = new Connection(socket, {
        options: () => this.#options,
        isClosing: () => this.#isClosing,
        onLeft: () => this.#open.delete(connection),
        handOver: () => serve.call(server, socket),
      });
      this.#open.add(connection);
    });
  }

  /** Begins to answer requests. Earlier ones are left to the server. */
  serve(options: HttpServerOptions): void {
    this.#options = options;
  }

  /** Closes idle connections now, and the others after their response. */
  closeIdle(): void {
    this.#isClosing = true;
    for (const connection of this.#open) connection.closeIfIdle();
  }

  closeAll(): void {
    for (const connection of this.#open) connection.close();
  }
}

interface ConnectionContext {
  /** Null until the node is ready. */
  readonly options: () => HttpServerOptions | null;
  readonly isClosing: () => boolean;
  /** Called when the connection is closed or handed over. */
  readonly onLeft: () => void;
  /** Lets Node's HTTP server continue. */
  readonly handOver: () => void;
}

class Connection implements HttpCall {
  readonly #socket: Socket;
  readonly #context: ConnectionContext;
  readonly #reader = new SimpleRequestReader();
  #isBusy = false;
  /** Received before the response to the current request. */
  #early: Buffer[] = [];
  #closing: AbortController | undefined;

  constructor(socket: Socket, context: ConnectionContext) {
    this.#socket = socket;
    this.#context = context;
    socket.setTimeout(KEEP_ALIVE_MS);
    socket.on("data", this.#onData).on("end", this.#onEnd).on("close", this.#onClose);
    socket.on("timeout", this.closeIfIdle).on("error", this.#onError);
  }

  get closed(): AbortSignal {
    this.#closing ??= new AbortController();
    if (this.#socket.destroyed) this.#closing.abort();
    return this.#closing.signal;
  }

  readonly closeIfIdle = (): void => {
    if (!this.#isBusy) this.close();
  };

  close(): void {
    this.#socket.destroy();
  }

  readonly #onData = (bytes: Buffer): void => {
    if (this.#isBusy) {
      this.#early.push(bytes);
      if (this.#early.reduce((sum, { length }) => sum + length, 0) > MAX_EARLY_BYTES) this.#socket.pause();
      return;
    }
    const options = this.#context.options();
    // A client that does not read its responses is left to the server, which then stops reading requests.
    const request = options === null || this.#socket.writableLength > 0 ? null : this.#reader.read(bytes);
    const endpoint = request === null ? null : jsonEndpoint(request);
    if (options === null || request === null || endpoint === null) this.#leave([bytes]);
    else void this.#answer(endpoint, request, options);
  };

  async #answer(endpoint: RequestedEndpoint, request: SimpleRequest, options: HttpServerOptions): Promise<void> {
    const began = performance.now();
    this.#isBusy = true;
    const { row, path } = endpoint;
    let status: number;
    let text: string;
    try {
      const body = needsBody(endpoint, request, options) ? request.body : null;
      const result = await execute(endpoint, request, body, this, options);
      status = result.status;
      text = encodeResponse(status, result.headers, serializeResult(row, result));
    } catch (error) {
      const response = errorResponse(toKnownError(error, options.logger, path), this.#socket, request.url);
      status = response.status;
      text = encodeResponse(status, response.headers, response.body);
    }
    this.#isBusy = false;
    this.#closing = undefined;
    // The client may have disconnected.
    if (!this.#socket.writable) return;
    this.#socket.write(text);
    options.onAnswered(row.operation, status, performance.now() - began);
    if (this.#early.length > 0) this.#leave(this.#early);
    else if (this.#context.isClosing()) this.#socket.end();
  }

  /** Lets the server continue with what was received. */
  #leave(received: readonly Buffer[]): void {
    const socket = this.#socket;
    socket.off("data", this.#onData).off("end", this.#onEnd).off("close", this.#onClose);
    socket.off("timeout", this.closeIfIdle).off("error", this.#onError).setTimeout(0);
    this.#context.onLeft();
    socket.pause();
    socket.unshift(Buffer.concat(received));
    this.#context.handOver();
    socket.resume();
  }

  readonly #onEnd = (): void => {
    this.#socket.end();
  };

  readonly #onClose = (): void => {
    this.#context.onLeft();
    this.#closing?.abort();
  };

  /** The socket is closed after an error, for example if the client has disconnected. */
  readonly #onError = (): void => {
    this.#socket.destroy();
  };
}

/** Returns the endpoint of a request if it answers with JSON. */
function jsonEndpoint(request: SimpleRequest): RequestedEndpoint | null {
  try {
    const endpoint = findEndpoint(request);
    return STREAMS.has(endpoint.row.operation) ? null : endpoint;
  } catch {
    // The server answers with the error.
    return null;
  }
}

let currentSecond = 0;
let currentDate = "";

/** Returns the header `Date` with its value, which changes once a second. */
function dateLine(): string {
  const now = Date.now();
  if (now - currentSecond >= SECOND_MS || now < currentSecond) {
    currentSecond = now - (now % SECOND_MS);
    currentDate = `Date: ${new Date(now).toUTCString()}\r\n`;
  }
  return currentDate;
}

/**
 * Encodes a response like Node's HTTP server.
 *
 * @param headers valid names and values, without those that describe a JSON body
 * @param json the body, or undefined if there is none
 */
function encodeResponse(status: number, headers: Readonly<Record<string, string>> | undefined, json: string | undefined): string {
  let lines = `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\n`;
  for (const name in headers) lines += `${name}: ${headers[name]}\r\n`;
  if (json === undefined) return `${lines}${dateLine()}${KEEP_ALIVE_HEADERS}\r\n`;
  return `${lines}content-type: ${JSON_TYPE}\r\ncontent-length: ${Buffer.byteLength(json)}\r\n${dateLine()}${KEEP_ALIVE_HEADERS}\r\n${json}`;
}
