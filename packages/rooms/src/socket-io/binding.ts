import { randomBytes } from "node:crypto";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import { type DisconnectReason, Server, type ServerOptions, type Socket } from "socket.io";
import { Client, type SuspendedClient } from "../core/client.ts";
import { NO_CURSOR } from "../core/cursor.ts";
import { HOOK_MS, MESSAGE_BYTES, RETENTION_MS } from "../core/limits.ts";
import type { RoomUser } from "../core/participant.ts";
import type { RoomChange, Rooms } from "../core/rooms.ts";
import { withTimeLimit } from "../core/time-limit.ts";
import { type Admission, Connection, type IncomingClient } from "./connection.ts";
import { dialectOf } from "./dialect.ts";
import { type ConnectionHost, ConnectionRejected, ConnectionTaken } from "./host.ts";
import { infoOf, packet } from "./packets.ts";

/** Maximum number of lost connections that are remembered. Beyond it, the oldest are forgotten. */
const MAX_LOST_CONNECTIONS = 100_000;

export type { Admission, Connection } from "./connection.ts";
export { ConnectionRejected } from "./host.ts";

/** Time within which a client has to be authenticated, in ms. */
const CONNECT_MS = 10_000;
/** Maximum length of a cursor. */
const CURSOR_LENGTH = 2048;
/** Reasons of an end on purpose, after which nothing is resumed. */
const DELIBERATE = new Set<DisconnectReason>(["client namespace disconnect", "server namespace disconnect"]);
const NO_HANDSHAKE = Object.freeze({ headers: {}, query: {}, auth: {} });

type EngineRequest = Parameters<Server["engine"]["handleUpgrade"]>[0];

/** Options of `SocketIoBinding`: the part of the program that hosts it. */
export interface SocketIoHost extends ConnectionHost {
  /**
   * Decides who a client is. Called for each connection, also for those that resume another. Time limit: 5 s. If it is late or
   * throws an unexpected error, the client tries again.
   *
   * @param earlier user of the connection that the client resumes, of which it has shown the secret ID
   * @throws ConnectionRejected
   * @throws ConnectionTaken
   */
  authenticate(socket: Socket, earlier: RoomUser | undefined): Admission | Promise<Admission>;
  /** Another time limit of `authenticate`, in ms. After 10 s the connection is closed in any case, and its client tries again. */
  readonly authenticateMs?: number;
  /** Default: browsers can poll only from the same origin. */
  readonly cors?: ServerOptions["cors"];
  /** Default: that of Socket.IO. */
  readonly parser?: ServerOptions["parser"];
  /** Whether the `handshake` of a socket, with its credentials, stays after `onOpen`. Default: false. */
  readonly keepsHandshake?: boolean;
}

/** Serves rooms by Socket.IO, with the `dialogue:*` events. The host passes it the requests for which `isSocketIoPath` holds. */
export class SocketIoBinding {
  readonly io: Server;
  readonly #host: SocketIoHost;
  readonly #sessions = new Sessions();
  readonly #announcer = new RoomAnnouncer();
  readonly #arrivals = new WeakMap<Socket, IncomingClient>();
  /** Connections of Engine.IO whose client is being authenticated, or was rejected. */
  readonly #attempts = new WeakSet<object>();
  /** Whether the application has its own namespaces, which may use a connection after the rooms have left it. */
  #isShared = false;
  #isClosed = false;

  constructor(host: SocketIoHost) {
    this.#host = host;
    // Socket.IO takes over the requests and upgrades of the server that it is attached to, so it gets one that never listens.
    this.io = new Server(createServer(), {
      serveClient: false,
      connectTimeout: CONNECT_MS,
      maxHttpBufferSize: MESSAGE_BYTES,
      parser: host.parser,
      ...(host.cors !== undefined && { cors: host.cors }),
    });
    this.io.on("new_namespace", () => {
      this.#isShared = true;
    });
    this.io.use((socket, next) => void this.#authenticate(socket).then(() => next(), next));

    // All sockets share these listeners, to save memory.
    const connections = new WeakMap<Socket, Connection>();
    const end = (connection: Connection, reason: DisconnectReason) => this.#end(connection, reason);
    function onEvent(this: Socket, event: unknown, ...args: unknown[]): void {
      connections.get(this)?.receive(event, args);
    }
    function onDisconnect(this: Socket, reason: DisconnectReason): void {
      const connection = connections.get(this);
      connections.delete(this);
      if (connection === undefined) return;
      // Events that a client has sent before it left still reach their rooms.
      const checking = reason === "client namespace disconnect" ? connection.checking : undefined;
      if (checking === undefined) end(connection, reason);
      else void Promise.allSettled([checking]).then(() => end(connection, reason));
    }
    this.io.on("connection", (socket) => {
      const arrival = this.#arrivals.get(socket) as IncomingClient;
      const connection = new Connection(socket, arrival, host);
      connections.set(socket, connection);
      socket.onAny(onEvent).on("disconnect", onDisconnect);
      this.#open(connection, arrival);
    });
  }

  /** Handles a request of a polling client. Its body must be unread. */
  handleRequest(request: IncomingMessage, response: ServerResponse): void {
    if (this.#isClosed) response.writeHead(503, { connection: "close" }).end();
    else this.io.engine.handleRequest(request as EngineRequest, response);
  }

  handleUpgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    if (this.#isClosed) socket.destroy();
    else this.io.engine.handleUpgrade(request as EngineRequest, socket, head);
  }

  /** Ends all connections, and accepts no more. Clients try to reconnect. */
  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    const connections = [...this.#sessions.connections()];
    await this.io.close();
    // Clients that do not read would delay the end of the process.
    for (const connection of connections) connection.drop();
    this.#sessions.clear();
  }

  /** @throws ConnectionRejected */
  async #authenticate(socket: Socket): Promise<void> {
    if (this.#attempts.has(socket.conn)) throw new ConnectionRejected("UNAUTHENTICATED", "Authenticate on a new connection.");
    this.#attempts.add(socket.conn);
    const { auth, query } = socket.handshake;
    // The client library adds these when it reconnects. They are not the application's.
    const { pid, offset, ...credentials } = auth;
    socket.handshake.auth = credentials;
    const earlierId = typeof pid === "string" ? pid : "";
    try {
      const dialect = dialectOf(query);
      const admitting = this.#host.authenticate(socket, this.#sessions.ownerOf(earlierId)?.user);
      const admission = await withTimeLimit(admitting, this.#host.authenticateMs ?? HOOK_MS.authenticate);
      const owner = this.#sessions.ownerOf(earlierId);
      const recovered = owner?.rooms === admission.rooms && owner.user.id === admission.user.id;
      const sessionId = recovered ? earlierId : randomBytes(18).toString("base64url");
      // Socket.IO sends `pid` to the client. Its own recovery would choose it before the user is known, and store every packet.
      Object.assign(socket, { pid: sessionId, recovered });
      const cursor = typeof offset === "string" && offset.length <= CURSOR_LENGTH ? offset : NO_CURSOR;
      this.#arrivals.set(socket, { admission, sessionId, cursor, ...dialect });
    } catch (error) {
      if (error instanceof ConnectionTaken) {
        // Removes the listeners and the time limit of Socket.IO, which forgets the socket when this method has ended.
        (socket.client as unknown as { destroy(): void }).destroy();
        await error.serve(auth);
        throw error;
      }
      if (this.#isShared) this.#attempts.delete(socket.conn);
      if (error instanceof ConnectionRejected) throw error;
      this.#host.onError(error, "authenticate");
      // A client that is rejected never reconnects by itself. One that loses its connection does.
      socket.conn.close();
      throw new ConnectionRejected("INTERNAL", "Authentication failed");
    }
  }

  #open(connection: Connection, { sessionId, cursor }: IncomingClient): void {
    const { socket, admission } = connection;
    this.#arrivals.delete(socket);
    this.#attempts.delete(socket.conn);
    const suspended = this.#sessions.take(sessionId);
    this.#sessions.add(connection);
    this.#announcer.add(connection);
    // The greeting precedes whatever the application sends when it learns of the client.
    Client.connect(admission.rooms, connection, admission.user, (client) => {
      connection.open(client, suspended, cursor);
      this.#call("onOpen", connection);
    });
    // The first request takes 2.5 KiB, a fifth of a connection's memory. Namespaces of the application may still need it.
    if (!this.#isShared) Object.assign(socket.conn, { request: null });
    if (!this.#host.keepsHandshake) Object.assign(socket, { handshake: NO_HANDSHAKE });
  }

  #end(connection: Connection, reason: DisconnectReason): void {
    const isLost = !DELIBERATE.has(reason);
    this.#announcer.remove(connection);
    const suspended = connection.client.close({ isLost });
    this.#sessions.end(connection, isLost ? suspended : null);
    this.#call("onClose", connection);
    if (reason === "client namespace disconnect" && !this.#isShared) connection.socket.conn.close();
  }

  #call(name: "onOpen" | "onClose", connection: Connection): void {
    try {
      connection.admission[name]?.(connection);
    } catch (error) {
      this.#host.onError(error, name);
      connection.close({ code: "INTERNAL", message: "The connection has failed on the server." });
    }
  }
}

/** Owner of a session. */
interface SessionOwner {
  readonly rooms: Rooms;
  readonly user: RoomUser;
}

interface LostConnection extends SessionOwner {
  readonly suspended: SuspendedClient;
  /** On the clock of `performance.now()`. */
  readonly expiresAt: number;
}

/** Connections by the secret ID with which Socket.IO clients reconnect. Lost ones are remembered as long as the events they miss. */
class Sessions {
  readonly #open = new Map<string, Connection>();
  /** In the order of expiry. */
  readonly #lost = new Map<string, LostConnection>();
  #timer: NodeJS.Timeout | undefined;

  ownerOf(id: string): SessionOwner | undefined {
    const open = this.#open.get(id);
    return open === undefined ? this.#lost.get(id) : { rooms: open.rooms, user: open.client.user };
  }

  /** Removes a session, and returns its rooms. Clients often notice a break first, so its connection is ended if it is still open. */
  take(id: string): SuspendedClient | undefined {
    this.#open.get(id)?.drop();
    const lost = this.#lost.get(id);
    this.#lost.delete(id);
    return lost?.suspended;
  }

  add(connection: Connection): void {
    this.#open.set(connection.sessionId, connection);
  }

  /** @param suspended null if the client cannot resume it */
  end({ sessionId, rooms, client: { user } }: Connection, suspended: SuspendedClient | null): void {
    this.#open.delete(sessionId);
    if (suspended === null) return;
    this.#lost.set(sessionId, { rooms, user, suspended, expiresAt: performance.now() + RETENTION_MS });
    this.#expire();
  }

  connections(): Iterable<Connection> {
    return this.#open.values();
  }

  clear(): void {
    this.#lost.clear();
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #expire(): void {
    for (const [id, { expiresAt }] of this.#lost) {
      const wait = expiresAt - performance.now();
      if (wait > 0 && this.#lost.size <= MAX_LOST_CONNECTIONS) {
        this.#timer ??= setTimeout(() => {
          this.#timer = undefined;
          this.#expire();
        }, wait).unref();
        return;
      }
      this.#lost.delete(id);
    }
  }
}

/** Sends `dialogue:roomCreated` and `dialogue:roomDeleted` to the connections that may see the room. */
class RoomAnnouncer {
  readonly #audiences = new Map<Rooms, { readonly connections: Set<Connection>; readonly stop: () => void }>();

  add(connection: Connection): void {
    const { rooms } = connection;
    const known = this.#audiences.get(rooms);
    const connections = known?.connections ?? new Set();
    connections.add(connection);
    if (known === undefined) this.#audiences.set(rooms, { connections, stop: rooms.watch((change) => announce(change, connections)) });
  }

  remove(connection: Connection): void {
    const audience = this.#audiences.get(connection.rooms);
    audience?.connections.delete(connection);
    if (audience?.connections.size !== 0) return;
    audience.stop();
    this.#audiences.delete(connection.rooms);
  }
}

function announce({ type, room }: RoomChange, connections: Iterable<Connection>): void {
  if (type === "updated") return;
  const frameFor = (user?: RoomUser): Buffer => {
    const { size: _, ...created } = infoOf(room, user);
    return type === "created" ? packet("dialogue:roomCreated", created) : packet("dialogue:roomDeleted", { roomId: room.id });
  };
  const frame = frameFor();
  for (const connection of connections) {
    const { rooms, client } = connection;
    // The room notifies its members of the deletion.
    if (client.isIn(room.id) || !rooms.sees(client.user, room)) continue;
    connection.write(client.user.restriction === undefined ? frame : frameFor(client.user));
    connection.flush();
  }
}
