import { readFile } from "node:fs/promises";
import type { Socket } from "node:net";
import { endianness } from "node:os";
import { canonicalAddress } from "./address-ranges.ts";
import { HAS_PROC, systemOutput } from "./system-programs.ts";

/** A TCP socket of this machine that a process has open. Addresses are canonical. */
export interface TcpSocket {
  /** The inode. In a table of `lsof`, the process and the address. */
  readonly id: string;
  readonly userId: number;
  /** Only `lsof` reports it. */
  readonly processId?: number;
  readonly address: string;
  readonly port: number;
  /** The other end; null if the socket listens. */
  readonly remote: { readonly address: string; readonly port: number } | null;
}

/** The text of `/proc/net/tcp` and `tcp6`, or the output of `lsof`, which lacks the sockets of other users. */
export type SocketTable = string;

/** The ends of a connection, as the accepted socket has them. */
export type Connection = Pick<Socket, "localAddress" | "localPort" | "remoteAddress" | "remotePort">;

/** With `-b`, `lsof` examines no file: that blocks on network drives, and wakes the synchronization of cloud folders. */
const LSOF = ["-b", "-w", "-n", "-P", "-iTCP", "-F", "puftnT"];
/** State of a listening socket in `/proc/net/tcp`. */
const LISTEN = "0A";
/** The addresses of listeners that a connection to `localhost` can reach. */
const LOCAL = ["127.0.0.1", "::1", "0.0.0.0", "::"];

/** Reads the sockets of this machine, which takes milliseconds, without blocking. The table is empty if that fails. */
export async function readSocketTable(): Promise<SocketTable> {
  if (!HAS_PROC) return systemOutput("lsof", LSOF);
  return (await Promise.all(["tcp", "tcp6"].map((name) => readFile(`/proc/net/${name}`, "utf8").catch(() => "")))).join("");
}

/** Returns the sockets that listen on `localhost`. Pure. */
export function localListeners(table: SocketTable): TcpSocket[] {
  return socketsIn(table, ` ${LISTEN} `).filter(({ remote, address, port }) => remote === null && port > 0 && LOCAL.includes(address));
}

/** Whether a port of `localhost` has listeners, and all belong to the user of this process. */
export function isOwnPort(table: SocketTable, port: number): boolean {
  const listeners = localListeners(table).filter((listener) => listener.port === port);
  return listeners.length > 0 && listeners.every(({ userId }) => userId === process.geteuid?.());
}

/** Returns the ID of the user whose program has made a connection; null if the table lacks its socket. Pure. */
export function userOfPeer(
  table: SocketTable,
  { localAddress = "", localPort, remoteAddress = "", remotePort = 0 }: Connection,
): number | null {
  const [own, peer] = [canonicalAddress(localAddress), canonicalAddress(remoteAddress)];
  // Compare both ends in full, because another user can bind the same port on another loopback address.
  const found = socketsIn(table, `:${remotePort.toString(16).toUpperCase().padStart(4, "0")} `).find(
    ({ address, port, remote }) => address === peer && port === remotePort && remote?.address === own && remote.port === localPort,
  );
  return found?.userId ?? null;
}

/** @param hint text without which a line of `/proc` is skipped, because a machine can have very many */
function socketsIn(table: SocketTable, hint: string): TcpSocket[] {
  if (table.startsWith("p")) return table.split(/^(?=p)/m).flatMap(socketsOfProcess);
  return table.split("\n").flatMap((line) => (line.includes(hint) ? socketOfLine(line) : []));
}

function socketOfLine(line: string): TcpSocket[] {
  const [, local = "", other = "", state, , , , userId, , id = "0"] = line.trim().split(/\s+/);
  const [own, remote] = [hexEndpoint(local), hexEndpoint(other)];
  // A socket that its process has closed has no inode, and may be listed as one of root.
  if (own === null || remote === null || id === "0") return [];
  return [{ id, userId: Number(userId), ...own, remote: state === LISTEN ? null : remote }];
}

/** An address is written as words of 32 bits in the byte order of the machine. */
function hexEndpoint(text: string): TcpSocket["remote"] {
  const [, digits, port = ""] = /^([\dA-F]{8}|[\dA-F]{32}):([\dA-F]{4})$/.exec(text) ?? [];
  if (digits === undefined) return null;
  const bytes = Buffer.from(digits, "hex");
  if (endianness() === "LE") bytes.swap32();
  const address = bytes.length === 4 ? bytes.join(".") : bytes.toString("hex").replace(/.{4}(?!$)/g, "$&:");
  return { address: canonicalAddress(address) ?? "", port: Number.parseInt(port, 16) };
}

/** Each line of `lsof` is a field that begins with its letter. `p` begins a process, and `f` one of its files. */
function socketsOfProcess(text: string): TcpSocket[] {
  const [head = "", ...files] = text.split(/^(?=f)/m);
  const [processId, userId] = [/^p(\d+)/m, /^u(\d+)/m].map((field) => Number(field.exec(head)?.[1])) as [number, number];
  return files.flatMap((file) => {
    const [local = "", other] = (/^n(\S+)/m.exec(file)?.[1] ?? "").split("->");
    const any = /^tIPv6/m.test(file) ? "::" : "0.0.0.0";
    const [own, remote] = [namedEndpoint(local, any), namedEndpoint(other ?? "", any)];
    if (own === null || (remote === null && !/^TST=LISTEN/m.test(file))) return [];
    return [{ id: `${processId} ${local}`, userId, processId, ...own, remote }];
  });
}

/** macOS writes an IPv4 address of an IPv6 socket without `ffff`. @param any the address that `*` stands for */
function namedEndpoint(text: string, any: string): TcpSocket["remote"] {
  const [, host, port] = /^\[?([^\]]+)\]?:(\d+)$/.exec(text) ?? [];
  const address = host === "*" ? any : canonicalAddress((host ?? "").replace(/^::(?=\d+\.)/, ""));
  return address === null ? null : { address, port: Number(port) };
}
