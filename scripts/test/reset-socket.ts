import type { Socket } from "node:net";

/** Resets a connection, or closes it if it is already ending. Such a reset fails with EINVAL, and Node.js then never exits. */
export function resetSocket(socket: Socket): void {
  if (socket.writableEnded) socket.destroy();
  else socket.resetAndDestroy();
}
