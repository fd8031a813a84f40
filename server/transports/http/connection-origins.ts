import type { Duplex } from "node:stream";

const HEADERS_END = "\r\n\r\n";

/** Origin of the page behind each connection. */
const origins = new WeakMap<Duplex, string>();

/**
 * Remembers the origin of a request. If a later packet makes its headers too large, the error response still needs CORS headers
 * for the page to read it.
 */
export function keepOrigin(socket: Duplex, origin: string | undefined): void {
  if (origin !== undefined) origins.set(socket, origin);
}

/** Remembers the origin in the first packet of a connection if its headers continue in another packet. */
export function keepPacketOrigin(socket: Duplex, packet: Buffer): void {
  if (!packet.includes(HEADERS_END)) keepOrigin(socket, originIn(packet));
}

/** Returns the origin of a request that could not be parsed. @param packet the last packet received */
export function originOfUnread(socket: Duplex, packet: unknown): string | undefined {
  return (Buffer.isBuffer(packet) ? originIn(packet) : undefined) ?? origins.get(socket);
}

function originIn(packet: Buffer): string | undefined {
  return /\r\norigin:[ \t]*([!-~]+)[ \t]*\r\n/i.exec(packet.toString("latin1"))?.[1];
}
