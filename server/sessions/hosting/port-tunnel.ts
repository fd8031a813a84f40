import { connect, createServer, type Server, type Socket } from "node:net";
import type { Duplex } from "node:stream";
import { joinStreams } from "../../core/util/streams.ts";

/*
 * Connections to the ports of sessions, through a socket of their agent host. The gateway sends the session's ID and the port. The host
 * closes the connection, or sends one byte and then passes everything on.
 */

const ID_LENGTH = 36;
const PORT_LENGTH = 5;
const CONNECTED = "+";

/** Creates the side of the agent host. @param open returns null if the session has no such port, and never rejects */
export function createTunnelServer(open: (sessionId: string, port: number) => Promise<Duplex | null>): Server {
  return createServer(async (socket) => {
    const request = await readExactly(socket, ID_LENGTH + PORT_LENGTH);
    const target = request === null ? null : await open(request.slice(0, ID_LENGTH), Number(request.slice(ID_LENGTH)));
    if (target === null) return void socket.destroy();
    socket.write(CONNECTED);
    joinStreams(socket, target);
  });
}

/** Connects to a port of a session. Returns null if none of its programs in this agent host listens there. */
export async function openTunnel(path: string, sessionId: string, port: number): Promise<Socket | null> {
  const socket = connect(path);
  socket.write(`${sessionId}${String(port).padStart(PORT_LENGTH)}`);
  if ((await readExactly(socket, CONNECTED.length)) === CONNECTED) return socket;
  socket.destroy();
  return null;
}

/** Returns null if the connection ends first. */
function readExactly(socket: Socket, length: number): Promise<string | null> {
  return new Promise((resolve) => {
    const read = () => {
      const bytes: Buffer | null = socket.read(length);
      if (bytes === null) return;
      socket.off("readable", read);
      resolve(bytes.length === length ? bytes.toString() : null);
    };
    const fail = () => resolve(null);
    socket.on("readable", read).on("error", fail).once("close", fail);
  });
}
