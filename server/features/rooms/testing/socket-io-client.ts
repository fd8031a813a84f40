import { io, type ManagerOptions, type Socket, type SocketOptions } from "socket.io-client";
import { onTestFinished } from "vitest";

/** Opens a connection of Socket.IO that ends with the test. */
export function openSocket(url: string, options: Partial<ManagerOptions & SocketOptions> = {}): Socket {
  const socket = io(url, { forceNew: true, reconnectionDelay: 10, reconnectionDelayMax: 50, timeout: 60_000, ...options });
  onTestFinished(() => void socket.disconnect());
  return socket;
}

/** Resolves with the payload of the next event of a name. */
export function nextEvent<Payload = Record<string, unknown>>(socket: Socket, name: string): Promise<Payload> {
  return new Promise((resolve) => socket.once(name, resolve));
}

/** Collects the data of the events of rooms. `until` resolves once there are that many. */
export function collect(socket: Socket): { data: unknown[]; until(count: number): Promise<unknown[]> } {
  const data: unknown[] = [];
  socket.on("dialogue:event", (event: { data: unknown }) => data.push(event.data));
  return {
    data,
    async until(count) {
      while (data.length < count) await nextEvent(socket, "dialogue:event");
      return data;
    },
  };
}
