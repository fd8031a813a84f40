import { HAS_PROC } from "../../../packages/network/system-programs.ts";
import { type Connection, readSocketTable, type SocketTable, userOfPeer } from "../../../packages/network/tcp-sockets.ts";
import { sharedRead } from "./shared-read.ts";

/**
 * The user at the other end of a connection. `unknown` also stands for root, which forwards the connections of others, as in WSL, and for
 * other users where the system hides their sockets.
 */
export type Peer = "own" | "other" | "unknown";

/** Time in ms for which the output of `lsof` is reused. A page of a preview can make hundreds of requests. */
const LSOF_MS = 500;

const machineSockets = sharedRead(readSocketTable);
const peers = new WeakMap<Connection, Promise<Peer>>();
let latest = { table: "", time: Number.NEGATIVE_INFINITY };

/** Returns the sockets of this machine. Concurrent callers share a read. */
export async function recentSockets(): Promise<SocketTable> {
  if (HAS_PROC) return machineSockets();
  if (performance.now() - latest.time > LSOF_MS) latest = { table: await machineSockets(), time: performance.now() };
  return latest.table;
}

/** Finds out whether a program of this process's user has made a connection to loopback. Looks once for each connection. */
export function peerOf(socket: Connection): Promise<Peer> {
  const peer = peers.get(socket) ?? findPeer(socket);
  peers.set(socket, peer);
  return peer;
}

async function findPeer(socket: Connection): Promise<Peer> {
  // The kernel can skip a socket if others close while it lists them.
  const userId = userOfPeer(await machineSockets(), socket) ?? userOfPeer(await machineSockets(), socket);
  if (userId === process.geteuid?.()) return "own";
  return userId === null || userId === 0 ? "unknown" : "other";
}
