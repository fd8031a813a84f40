import type { Duplex } from "node:stream";
import { waitAtMost } from "../../../packages/async/timeout.ts";

/** Time in ms after which a search counts as fruitless. */
const SEARCH_MS = 5_000;
/** State of a listening socket in `/proc/net/tcp`. */
const LISTEN = "0A";
/** The addresses that a connection to `localhost` reaches, as that file writes them: any, 127.0.0.1 (also mapped to IPv6) and ::1. */
const LOCAL = /^(?:0+|(?:0{16}FFFF0000)?0100007F|0{24}01000000)$/;

/** A listening TCP socket. */
interface Listener {
  readonly address: string;
  readonly port: number;
  readonly inode: string;
}

/** Access to the network in which some programs run. */
export interface PortSource {
  /** Returns the lines of `/proc/net/tcp` and `tcp6`. */
  socketTable(): Promise<string>;
  /** Returns those of some sockets that the programs have open. */
  ownSockets(inodes: readonly string[]): Promise<readonly string[]>;
  /** Connects to a port of `localhost`. */
  connect(port: number): Promise<Duplex>;
}

export type SessionPorts = Pick<OwnPorts, "list" | "connect">;

/** The ports on which the programs of a session listen. Other programs may share their network; those are never reached. */
export class OwnPorts {
  readonly #source: PortSource;
  #own: ReadonlySet<string> = new Set();
  #known = { table: "", inodes: new Set<string>(), ports: [] as readonly number[] };
  #searching: Promise<readonly number[]> | undefined;

  constructor(source: PortSource) {
    this.#source = source;
  }

  /** Never rejects. */
  async list(): Promise<readonly number[]> {
    this.#searching ??= this.#search()
      .catch(() => [])
      .finally(() => {
        this.#searching = undefined;
      });
    return (await waitAtMost(this.#searching, SEARCH_MS)) ?? [];
  }

  /** Returns null unless one of the programs listens on the port. */
  async connect(port: number): Promise<Duplex | null> {
    return (await this.list()).includes(port) ? this.#source.connect(port).catch(() => null) : null;
  }

  async #search(): Promise<readonly number[]> {
    const table = await this.#source.socketTable();
    if (table === this.#known.table) return this.#known.ports;
    const listeners = listenersOf(table);
    const inodes = listeners.map(({ inode }) => inode);
    // Reading the descriptors of all processes is the expensive part.
    if (inodes.some((inode) => !this.#known.inodes.has(inode))) this.#own = new Set(await this.#source.ownSockets(inodes));
    const ports = ownPortsOf(listeners, this.#own);
    this.#known = { table, inodes: new Set(inodes), ports };
    return ports;
  }
}

function listenersOf(table: string): Listener[] {
  return table.split("\n").flatMap((line) => {
    const [, local = "", , state, , , , , , inode] = line.trim().split(/\s+/);
    const [, address, port = ""] = /^(\w+):(?!0000)([\dA-F]{4})$/.exec(local) ?? [];
    return state === LISTEN && address !== undefined && inode !== undefined ? [{ address, port: Number.parseInt(port, 16), inode }] : [];
  });
}

/** Omits a port on which another program listens with another address, because a connection might reach that one. */
function ownPortsOf(listeners: readonly Listener[], own: ReadonlySet<string>): number[] {
  const local = listeners.filter(({ address }) => LOCAL.test(address));
  const foreign = new Set(local.filter(({ inode }) => !own.has(inode)).map(({ port }) => port));
  return [...new Set(local.map(({ port }) => port))].filter((port) => !foreign.has(port));
}
