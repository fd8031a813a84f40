import { WebSocket } from "ws";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ClientConnection } from "./client-connection.ts";

/** Close codes that the library uses when a frame violates RFC 6455. */
const PROTOCOL_ERRORS = new Set([1002, 1003, 1007]);

/** Close codes of a client that does not intend to reconnect: normal closure, and none. */
const DELIBERATE_CLOSES = new Set([1000, 1005]);

/** Whether a client that has closed its connection with a code may reconnect. */
export function isLost(code: number): boolean {
  return !DELIBERATE_CLOSES.has(code);
}

/** Receives the events of a socket. */
export interface SocketOwner {
  received(socket: GatewaySocket, connection: ClientConnection, frame: Buffer, isBinary: boolean): void;
  /** A frame exceeded the size limit; the socket is about to close. */
  receivedTooMuch(connection: ClientConnection): void;
  /** @param code close code of the client */
  closed(connection: ClientConnection, code: number): void;
}

/**
 * A WebSocket that belongs to a connection and closes with the codes of the spec. All sockets share their listeners to save memory.
 */
export class GatewaySocket extends WebSocket {
  connection: ClientConnection | undefined;
  owner: SocketOwner | undefined;

  /** Starts to report events to an owner. */
  attach(connection: ClientConnection, owner: SocketOwner): void {
    this.connection = connection;
    this.owner = owner;
    this.on("message", onMessage);
    this.on("pong", onPong);
    this.on("close", onClose);
    this.on("error", onError);
  }

  override close(code?: number, reason?: string | Buffer): void {
    if (code === CLOSE_CODES.TOO_LARGE && this.connection !== undefined) this.owner?.receivedTooMuch(this.connection);
    const stated = code !== undefined && PROTOCOL_ERRORS.has(code) ? CLOSE_CODES.PROTOCOL_ERROR : code;
    super.close(stated, reason);
  }
}

/** Options of the WebSockets of all protocols. */
export const COMMON_SOCKET_OPTIONS = {
  clientTracking: false,
  perMessageDeflate: false,
  // The protocols check UTF-8, so that invalid text fails its message and not the connection.
  skipUTF8Validation: true,
};

/** Options of a `WebSocketServer` whose sockets carry the gateway's protocol. */
export const SOCKET_OPTIONS = { ...COMMON_SOCKET_OPTIONS, maxPayload: LIMITS.frameBytes, WebSocket: GatewaySocket };

function onMessage(this: WebSocket, frame: unknown, isBinary: boolean): void {
  const socket = this as GatewaySocket;
  if (socket.connection !== undefined) socket.owner?.received(socket, socket.connection, frame as Buffer, isBinary);
}

function onPong(this: WebSocket): void {
  const { connection } = this as GatewaySocket;
  if (connection !== undefined) connection.lastReceivedAt = performance.now();
}

function onClose(this: WebSocket, code: number): void {
  const { connection, owner } = this as GatewaySocket;
  if (connection !== undefined) owner?.closed(connection, code);
}

/** Ignores errors: all are caused by the client, and the library closes the socket. */
function onError(): void {}

/** Internal field in which the library keeps the maximum message size. It reads the field at the head of each frame. */
interface ReadingSocket {
  readonly _receiver: { _maxPayload: number };
}

/**
 * Sets a message size limit that can change while the socket is open.
 *
 * @param limit returns the maximum size in bytes
 */
export function limitPayload(webSocket: WebSocket, limit: () => number): void {
  Object.defineProperty((webSocket as unknown as ReadingSocket)._receiver, "_maxPayload", { get: limit });
}
