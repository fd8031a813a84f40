/** The parts of a WebSocket of `ws` that pings need. */
export interface PingSocket {
  ping(data: string): void;
  pong(data: Buffer): void;
  on(event: "ping" | "pong", listener: (data: Buffer) => void): unknown;
  off(event: "pong", listener: (data: Buffer) => void): unknown;
}

let pings = 0;

/** Resolves when the peer has read all that was sent to it so far. Stays pending if the socket closes first. */
export function confirmByPing(socket: PingSocket): Promise<void> {
  const payload = String(++pings);
  let isRepeated = false;
  return new Promise((resolve) => {
    const onPong = (data: Buffer) => {
      if (String(data) === payload) {
        socket.off("pong", onPong);
        resolve();
      } else if (data.length === 0 && !isRepeated) {
        // A peer may answer only the latest of several pings, which was a heartbeat.
        isRepeated = true;
        socket.ping(payload);
      }
    };
    socket.on("pong", onPong);
    socket.ping(payload);
  });
}

/** Answers the pings on a relay's socket, which needs `autoPong: false`: heartbeats at once, `confirmByPing` once the client confirms. */
export function relayPings(socket: PingSocket, confirmRead: () => Promise<void> | void): void {
  socket.on("ping", async (data) => {
    if (data.length > 0) await confirmRead();
    socket.pong(data);
  });
}
