import { once } from "node:events";
import { connect, type Socket } from "node:net";
import type { PortSource } from "./own-ports.ts";
import { openFiles, readProcAsync } from "./process-table.ts";
import { sharedRead } from "./shared-read.ts";

/** Returns the lines of listening sockets. The kernel takes milliseconds to list its sockets. */
const readListeners = sharedRead(async () => {
  const tables = await Promise.all(["tcp", "tcp6"].map((name) => readProcAsync(`net/${name}`)));
  return tables.flatMap((table) => table.split("\n").filter((line) => line.includes(" 0A "))).join("\n");
});

/**
 * Returns the network of the gateway's machine. It has no ports on systems without `/proc`.
 *
 * @param processes returns the IDs of the processes whose ports count
 */
export function machinePorts(hasProcesses: () => boolean, processes: () => Promise<number[]>): PortSource {
  return {
    socketTable: async () => (hasProcesses() ? readListeners() : ""),
    async ownSockets(inodes) {
      const open = new Set((await Promise.all((await processes()).map(openFiles))).flat());
      return inodes.filter((inode) => open.has(`socket:[${inode}]`));
    },
    connect: (port) => connectToPort("127.0.0.1", port).catch(() => connectToPort("::1", port)),
  };
}

async function connectToPort(host: string, port: number): Promise<Socket> {
  const socket = connect({ host, port, allowHalfOpen: true, noDelay: true });
  await once(socket, "connect");
  return socket.on("error", () => undefined);
}
