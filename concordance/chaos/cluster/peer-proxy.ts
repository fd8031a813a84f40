import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { resetSocket } from "../../../scripts/test/reset-socket.ts";
import type { LinkState, Links } from "./links.ts";

/** Maximum length of a request head. */
const MAX_HEAD_BYTES = 16_384;
const END_OF_HEAD = "\r\n\r\n";
/** User agent by which a node identifies itself to others. */
const CALLER = /^user-agent: *concordance\/(\S+) *$/im;

/** Maximum number of buffered bytes before the source is paused. */
const MAX_BUFFERED_BYTES = 1_048_576;

/** Proxy in front of a node. Forwards connections of other nodes, subject to the links between them. */
export class PeerProxy {
  readonly #owner: string;
  readonly #links: Links;
  #server: Server;
  readonly #connections = new Set<Connection>();
  readonly #ignoreChanges: () => void;
  /** Port of the node. */
  target = 0;

  private constructor(owner: string, links: Links, server: Server) {
    this.#owner = owner;
    this.#links = links;
    this.#server = server;
    this.#serve(server);
    this.#ignoreChanges = links.onChange(() => {
      for (const connection of this.#connections) connection.changed();
    });
  }

  /** @param owner node behind the proxy */
  static async open(owner: string, links: Links): Promise<PeerProxy> {
    return new PeerProxy(owner, links, await newServer());
  }

  /** Moves to another address. Nothing responds at the former one. */
  async move(): Promise<void> {
    const server = await newServer();
    this.#server.close();
    for (const connection of this.#connections) connection.end();
    this.#server = server;
    this.#serve(server);
  }

  /** `host:port` that the node must advertise. */
  get address(): string {
    return `127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.#ignoreChanges();
    this.#server.close();
    for (const connection of this.#connections) connection.end();
  }

  #serve(server: Server): void {
    server.on("connection", (socket) => void this.#accept(socket));
  }

  async #accept(socket: Socket): Promise<void> {
    socket.on("error", () => socket.destroy());
    const head = await readRequestHead(socket);
    if (head === null) {
      socket.destroy();
      return;
    }
    const caller = CALLER.exec(head.toString("latin1"))?.[1] ?? "";
    const connection = new Connection({ socket, head, target: this.target, links: this.#links, caller, owner: this.#owner });
    this.#connections.add(connection);
    connection.over.then(() => this.#connections.delete(connection));
  }
}

async function newServer(): Promise<Server> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  return server;
}

interface ConnectionOptions {
  readonly socket: Socket;
  readonly head: Buffer;
  readonly target: number;
  readonly links: Links;
  /** Node that opened the connection. Empty if unknown. */
  readonly caller: string;
  readonly owner: string;
}

/** A proxied connection between two nodes. */
class Connection {
  readonly #options: ConnectionOptions;
  readonly #inner: Socket;
  readonly #lanes: readonly Pipe[];
  readonly over: Promise<unknown>;

  constructor(options: ConnectionOptions) {
    this.#options = options;
    const { socket, head, target, links, caller, owner } = options;
    this.#inner = connect({ host: "127.0.0.1", port: target, noDelay: true });
    socket.setNoDelay(true);
    this.#inner.on("error", () => this.#inner.destroy());
    this.#lanes = [
      new Pipe(socket, this.#inner, () => links.stateOf(caller, owner), head),
      new Pipe(this.#inner, socket, () => links.stateOf(owner, caller)),
    ];
    this.over = Promise.all([closed(socket), closed(this.#inner)]);
    this.changed();
  }

  changed(): void {
    const { links, caller, owner } = this.#options;
    if (links.stateOf(caller, owner).isRejected) this.end();
    else for (const lane of this.#lanes) lane.pump();
  }

  /** Resets both sides, like a router that reports an unreachable host. */
  end(): void {
    resetSocket(this.#options.socket);
    resetSocket(this.#inner);
  }
}

async function closed(socket: Socket): Promise<void> {
  if (!socket.closed) await new Promise((resolve) => socket.once("close", resolve));
}

/** Reads the start of a connection, at least up to the end of the request head. Returns null if it is not a request. */
function readRequestHead(socket: Socket): Promise<Buffer | null> {
  return new Promise((resolve) => {
    let head = Buffer.alloc(0);
    const end = (result: Buffer | null) => {
      socket.off("data", onData);
      socket.off("close", onClose);
      socket.pause();
      resolve(result);
    };
    const onData = (bytes: Buffer) => {
      head = Buffer.concat([head, bytes]);
      if (head.includes(END_OF_HEAD)) end(head);
      else if (head.length > MAX_HEAD_BYTES) end(null);
    };
    const onClose = () => end(null);
    socket.on("data", onData);
    socket.once("close", onClose);
  });
}

/** Forwards one direction of a connection, in order, subject to the state of the link. */
class Pipe {
  readonly #source: Socket;
  readonly #sink: Socket;
  readonly #state: () => LinkState;
  #waiting: { readonly bytes: Buffer; readonly due: number }[] = [];
  #timer: NodeJS.Timeout | undefined;
  #sourceIsOver = false;

  /** @param first bytes already read from the source */
  constructor(source: Socket, sink: Socket, state: () => LinkState, first?: Buffer) {
    this.#source = source;
    this.#sink = sink;
    this.#state = state;
    if (first !== undefined) this.#take(first);
    source.on("data", (bytes: Buffer) => this.#take(bytes));
    sink.on("drain", () => this.pump());
    source.on("close", () => {
      this.#sourceIsOver = true;
      this.pump();
    });
    sink.on("close", () => clearTimeout(this.#timer));
    this.pump();
  }

  /** Forwards all bytes that are due. Call it when the state of the link has changed. */
  pump(): void {
    clearTimeout(this.#timer);
    if (this.#state().isSilent) {
      // The sender eventually notices that nothing is received, as with an unplugged cable.
      this.#source.pause();
      return;
    }
    while (this.#sink.writableLength < MAX_BUFFERED_BYTES) {
      const [next] = this.#waiting;
      if (next === undefined) {
        // Forward the end of the connection only after all bytes.
        if (this.#sourceIsOver) this.#sink.destroy();
        else this.#source.resume();
        return;
      }
      const early = next.due - performance.now();
      if (early > 0) {
        this.#timer = setTimeout(() => this.pump(), Math.ceil(early));
        this.#source.resume();
        return;
      }
      this.#waiting.shift();
      this.#sink.write(next.bytes);
    }
    this.#source.pause();
  }

  #take(bytes: Buffer): void {
    this.#waiting.push({ bytes, due: performance.now() + this.#state().delayMs });
    this.pump();
  }
}
