import { subscribe } from "node:diagnostics_channel";
import type { Socket } from "node:net";
import { isOwnPort, readSocketTable } from "../../../packages/network/tcp-sockets.ts";

/**
 * Lets this process send nothing to a port of loopback unless a program of its own user listens there. After a crash or a restart of the
 * machine, another user may have taken the port of the gateway. Each connection is checked, because clients reconnect.
 */
export function expectOwnListener(port: number): void {
  subscribe("net.client.socket", (message) => {
    const { socket } = message as { socket: Socket };
    socket.prependOnceListener("connect", async () => {
      if (socket.remotePort !== port) return;
      socket.cork();
      if (isOwnPort(await readSocketTable(), port)) socket.uncork();
      else socket.destroy(Object.assign(new Error("The port belongs to another user."), { code: "ECONNREFUSED" }));
    });
  });
}
