import { open } from "node:fs/promises";
import type { Server, Socket } from "node:net";
import { HAS_PROC } from "./system-programs.ts";
import { type Connection, readSocketTable, userOfPeer } from "./tcp-sockets.ts";

/**
 * The user at the other end of a connection. `unknown` also stands for root, which forwards the connections of others, as in WSL, and for
 * other users where the system hides their sockets.
 */
export type Peer = "own" | "other" | "unknown";

interface Lookup {
  readonly connection: Connection;
  readonly resolve: (userId: number | null) => void;
}

/** The kernel returns at most a page of its table for each read. */
const PAGE_BYTES = 64 * 1024;

const peers = new WeakMap<Connection, Promise<Peer>>();
/** Lookups for the next search; null while no search runs. */
let queued: Lookup[] | null = null;

/** Finds out whether a program of this process's user has made a connection to loopback. Looks once for each connection. */
export function peerOf(socket: Connection): Promise<Peer> {
  const peer = peers.get(socket) ?? findPeer(socket);
  peers.set(socket, peer);
  return peer;
}

/** Lets a server handle the connections of its own user. `onStranger` gets all others, and a function that admits one after all. */
export function admitOwnUser(server: Server, onStranger: (socket: Socket, admit: () => void) => void): void {
  const listeners = server.listeners("connection");
  server.removeAllListeners("connection").on("connection", async (socket) => {
    const admit = () => {
      // A server that has been closed meanwhile would never end the connection.
      if (!server.listening) socket.destroy();
      if (!socket.destroyed) for (const listener of listeners) listener.call(server, socket);
    };
    socket.on("error", () => socket.destroy());
    if ((await peerOf(socket)) === "own") admit();
    else onStranger(socket, admit);
  });
}

async function findPeer(connection: Connection): Promise<Peer> {
  // The kernel can skip a socket if others close while it lists them.
  const userId = (await lookUp(connection)) ?? (await lookUp(connection)) ?? (await lookUp(connection));
  if (userId === process.geteuid?.()) return "own";
  return userId === null || userId === 0 ? "unknown" : "other";
}

/** Concurrent callers share a search that begins after their call. */
function lookUp(connection: Connection): Promise<number | null> {
  return new Promise((resolve) => {
    if (queued === null) queueMicrotask(searchQueued);
    queued ??= [];
    queued.push({ connection, resolve });
  });
}

async function searchQueued(): Promise<void> {
  while (queued?.length) {
    const lookups = queued.splice(0);
    if (HAS_PROC) await searchProc(lookups);
    const table = HAS_PROC ? "" : await readSocketTable();
    // Has no effect on those that were found.
    for (const { connection, resolve } of lookups) resolve(userOfPeer(table, connection));
  }
  queued = null;
}

/** Reads only until all sockets are found, because the time grows with the number of sockets of the machine. */
async function searchProc(lookups: readonly Lookup[]): Promise<void> {
  const byPort = Map.groupBy(lookups, ({ connection }) => connection.remotePort);
  const missing = new Set(lookups);
  // An IPv6 socket can also connect to an IPv4 address, as those of Java do.
  for (const name of ["tcp", "tcp6"]) {
    for await (const line of linesWithPort(`/proc/net/${name}`, byPort)) {
      for (const lookup of byPort.get(line.port) ?? []) {
        const userId = userOfPeer(line.text, lookup.connection);
        if (userId !== null && missing.delete(lookup)) lookup.resolve(userId);
      }
      if (missing.size === 0) return;
    }
  }
}

/** Yields the lines of the sockets that have one of some local ports. Ends early if the file cannot be read. */
async function* linesWithPort(path: string, ports: { has(port: number): boolean }): AsyncGenerator<{ port: number; text: string }> {
  await using file = await open(path).catch(() => null);
  const page = Buffer.allocUnsafe(PAGE_BYTES);
  for (let rest = ""; ;) {
    const read = await file?.read(page).catch(() => null);
    if (!read?.bytesRead) return;
    const lines = (rest + page.toString("latin1", 0, read.bytesRead)).split("\n");
    rest = lines.pop() ?? "";
    for (const text of lines) {
      const colon = text.indexOf(":", text.indexOf(":") + 1);
      const port = Number.parseInt(text.slice(colon + 1, colon + 5), 16);
      if (ports.has(port)) yield { port, text };
    }
  }
}
