import type { WebSocket } from "ws";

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
