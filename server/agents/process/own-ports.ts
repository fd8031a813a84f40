import type { Duplex } from "node:stream";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import { localListeners, type SocketTable, type TcpSocket } from "../../../packages/network/tcp-sockets.ts";

/** Time in ms after which a search counts as fruitless. */
const SEARCH_MS = 5_000;

/** Access to the network in which some programs run. */
export interface PortSource {
  socketTable(): Promise<SocketTable>;
  /** Returns the IDs of those of some sockets that the programs have open. */
  ownSockets(sockets: readonly TcpSocket[]): Promise<readonly string[]>;
  /** Connects to a port of `localhost`. @param address that of the listener */
  connect(port: number, address: string): Promise<Duplex>;
}

export type SessionPorts = Pick<OwnPorts, "list" | "connect">;

let parsed: { readonly table: SocketTable; readonly listeners: readonly TcpSocket[] } | undefined;

/** Parses a table once for all sessions that share a network. They ask at the same moment, and no output passes meanwhile. */
function listenersIn(table: SocketTable): readonly TcpSocket[] {
  if (parsed?.table !== table) parsed = { table, listeners: localListeners(table) };
  return parsed.listeners;
}

/** The ports on which the programs of a session listen. Other programs may share their network; those are never reached. */
export class OwnPorts {
  readonly #source: PortSource;
  #own: ReadonlySet<string> = new Set();
  #known: ReadonlySet<string> = new Set();
  #searching: Promise<readonly TcpSocket[]> | undefined;

  constructor(source: PortSource) {
    this.#source = source;
  }

  /** Never rejects. */
  async list(): Promise<readonly number[]> {
    return [...new Set((await this.#listeners()).map(({ port }) => port))];
  }

  /** Returns null unless one of the programs listens on the port. */
  async connect(port: number): Promise<Duplex | null> {
    const listener = (await this.#listeners()).find((each) => each.port === port);
    return listener === undefined ? null : this.#source.connect(port, listener.address).catch(() => null);
  }

  async #listeners(): Promise<readonly TcpSocket[]> {
    this.#searching ??= this.#search()
      .catch(() => [])
      .finally(() => {
        this.#searching = undefined;
      });
    return (await waitAtMost(this.#searching, SEARCH_MS)) ?? [];
  }

  async #search(): Promise<readonly TcpSocket[]> {
    const listeners = listenersIn(await this.#source.socketTable());
    // Reading the descriptors of all processes is the expensive part.
    if (listeners.some(({ id }) => !this.#known.has(id))) this.#own = new Set(await this.#source.ownSockets(listeners));
    this.#known = new Set(listeners.map(({ id }) => id));
    // Omit a port on which another program listens with another address, because a connection might reach that one.
    const foreign = new Set(listeners.filter(({ id }) => !this.#own.has(id)).map(({ port }) => port));
    return listeners.filter(({ port }) => !foreign.has(port));
  }
}
