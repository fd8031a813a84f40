import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";

const PAUSE_MS = 5;
const EVENT_STREAM = /^content-type: text\/event-stream/im;

/** Fields of Node.js that have no public equivalent: `pause` lets a socket read on into its buffer. */
interface SocketInternals {
  readonly _handle: { readStop(): void; readStart(): number };
  /** Null after an upgrade to a WebSocket. */
  readonly parser?: object | null;
}

/** Tracks which connections are between two requests, so that another process can continue them. */
export class IdleConnections {
  /** The unfinished response of each connection, or else the number of bytes that it had read at the end of the last one. */
  readonly #states = new Map<Socket, ServerResponse | number>();
  /** Null unless `park` is running. */
  #parked: Set<Socket> | null = null;

  add(socket: Socket): void {
    socket.on("close", () => this.#states.delete(socket));
    this.markIdle(socket);
  }

  markIdle(socket: Socket): void {
    if (socket.destroyed) return;
    this.#states.set(socket, socket.bytesRead);
    if (this.#parked === null || !socket.writable) return;
    const { _handle: handle } = socket as unknown as SocketInternals;
    handle.readStop();
    handle.readStart = () => 0;
    this.#parked.add(socket.setTimeout(0));
  }

  markBusy(request: IncomingMessage, response: ServerResponse): void {
    const { socket } = request;
    if (!this.#states.has(socket)) return;
    this.#states.set(socket, response);
    const finish = () => {
      if (!request.complete) request.once("end", finish);
      else if (this.#states.get(socket) === response) this.markIdle(socket);
    };
    response.on("finish", finish);
  }

  /**
   * Stops reading from each connection as soon as it is idle, so that its next request stays in the kernel. Waits for running requests,
   * except for event streams and WebSockets, whose clients resume.
   *
   * @param pass gets the idle connections. The others close after their response
   */
  async park<T>(timeoutMs: number, pass: (sockets: Socket[]) => T): Promise<T> {
    const parked = new Set<Socket>();
    this.#parked = parked;
    for (const [socket, state] of this.#states) if (state === socket.bytesRead) this.markIdle(socket);
    const deadline = performance.now() + timeoutMs;
    const isBusy = () => this.#states.entries().some(([socket, state]) => !parked.has(socket) && !isEndless(socket, state));
    while (isBusy() && performance.now() < deadline) await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    this.#parked = null;
    for (const state of this.#states.values()) if (typeof state !== "number") state.shouldKeepAlive = false;
    return pass([...parked].filter(({ destroyed }) => !destroyed));
  }
}

function isEndless(socket: Socket, state: ServerResponse | number): boolean {
  if (typeof state === "number") return (socket as unknown as SocketInternals).parser === null;
  return EVENT_STREAM.test((state as { _header?: string | null })._header ?? "");
}
