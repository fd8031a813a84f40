import { io, type Socket } from "socket.io-client";
import type { RoomConfigs, RoomId, RoomOf } from "../event-types.ts";
import { parseLossless } from "../generated/large-integers.ts";
import { TokenRenewal } from "../generated/token.ts";
import type { Connected, Left, TokenLifetime } from "../generated/types.ts";
import {
  type EventMessage,
  EXTENSIONS,
  type ExtendedJoinReply,
  type Failure,
  type NumberedMessage,
  type Presence,
  type RoomInfo,
} from "../protocol.ts";
import { DialogueError } from "./dialogue-error.ts";
import { Handlers } from "./handlers.ts";
import { Memberships } from "./memberships.ts";
import { disconnected, Requests } from "./requests.ts";
import { isTemporary, retryDelay } from "./retries.ts";
import type { RoomContext } from "./room-context.ts";

/** Time limit of `connect`, in ms. */
const CONNECT_MS = 10_000;

/** Options of `createDialogueClient`. */
export interface ClientConfig {
  /** Address of the server. A path is that below which a proxy serves it. */
  readonly url: string;
  /** Credentials, such as `{ token }`. A function is called for each connection, and before a room token expires. */
  readonly auth?: object | (() => object | Promise<object>);
  /** Default: true. */
  readonly autoConnect?: boolean;
  /** Default: true. */
  readonly reconnection?: boolean;
  /** Attempts after a break. After the last, `connect` resumes. Default: `Infinity`. */
  readonly reconnectionAttempts?: number;
  /** Time before the first retry of a connection or a request, in ms. It doubles up to 5 s. Default: 1000. */
  readonly reconnectionDelay?: number;
  /** In the order in which they are tried. Default: both, WebSocket first. */
  readonly transports?: readonly ("websocket" | "polling")[];
}

export type ConnectionState = "disconnected" | "connecting" | "connected";

export type CreateRoomOptions = Pick<RoomInfo, "id" | "name" | "description" | "maxSize">;

/** Type of a server: `typeof` the result of `createDialogue`. */
export interface DialogueTypes {
  readonly definitions: RoomConfigs;
}

/** Creates a client of rooms. With the type of the server, the compiler checks the names and data of events. */
export function createDialogueClient<Server extends DialogueTypes = DialogueTypes>(
  config: ClientConfig,
): DialogueClient<Server["definitions"]> {
  return new DialogueClient(config);
}

/** A client of rooms. After a break it reconnects, enters its rooms again and receives what it has missed. */
export class DialogueClient<Configs extends RoomConfigs = RoomConfigs> {
  /** The socket, for events of the application's own. */
  readonly socket: Socket;
  readonly #requests: Requests;
  readonly #rooms: Memberships;
  readonly #onConnect = new Handlers<[]>();
  readonly #onDisconnect = new Handlers<[string]>();
  readonly #onError = new Handlers<[DialogueError]>();
  /** Ends calls of `connect`. */
  readonly #onConnectFailure = new Handlers<[DialogueError]>();
  readonly #onRoomCreated = new Handlers<[RoomInfo]>();
  readonly #onRoomDeleted = new Handlers<[string]>();
  /** Null unless `auth` is a function. */
  readonly #renewal: TokenRenewal | null = null;
  /** Whether the server has rejected a token since the last connection. */
  #hasTokenFailed = false;
  readonly #maxRetries: number;
  readonly #firstDelayMs: number;
  /** Number of attempts since the last connection. */
  #retries = 0;
  /** Timer of the next attempt; undefined unless the client waits for it. */
  #retry: ReturnType<typeof setTimeout> | undefined;
  #userId = "";
  #state: ConnectionState = "disconnected";

  constructor({ url, auth = {}, autoConnect = true, transports = ["websocket", "polling"], ...options }: ClientConfig) {
    const { origin, pathname } = new URL(url.replace(/^ws/, "http"), globalThis.location?.href);
    const { reconnection = true, reconnectionAttempts = Number.POSITIVE_INFINITY, reconnectionDelay = 1000, ...others } = options;
    // biome-ignore lint/suspicious/noConsole: an error would stop the pages that pass such an option
    for (const name of Object.keys(others)) console.warn(`'${name}' is not an option of createDialogueClient, and has no effect.`);
    this.socket = io(origin, {
      path: `${pathname.replace(/\/$/, "")}/socket.io`,
      query: { [EXTENSIONS]: "1" },
      auth: typeof auth === "function" ? (send) => void this.#authenticate(auth as () => object, send) : auth,
      transports: [...transports],
      tryAllTransports: true,
      forceNew: true,
      autoConnect: false,
      // Socket.IO restarts its backoff whenever a transport opens, also if the authentication then fails.
      reconnection: false,
    });
    // The decoder's only option for parsing is a reviver, which would slow down every packet.
    Object.assign(Reflect.get(this.socket.io, "decoder"), { tryParse });
    this.#maxRetries = reconnection ? reconnectionAttempts : 0;
    this.#firstDelayMs = reconnectionDelay;
    this.#requests = new Requests(this.socket, reconnectionDelay);
    this.#rooms = new Memberships(this.#requests, (error) => this.#onError.call(error));
    if (typeof auth === "function") {
      this.#renewal = new TokenRenewal(
        async () => (await auth()).token,
        async (token) => {
          const { expiresInMs } = await this.#requests.send<TokenLifetime>("authenticate", { token }, { isRepeatable: false });
          this.#renewal?.authenticated(expiresInMs);
        },
      );
    }
    this.#followConnection();
    this.#followRooms();
    if (autoConnect) this.#open();
  }

  /** ID that the server has given to the user; empty before the first connection. */
  get userId(): string {
    return this.#userId;
  }

  get state(): ConnectionState {
    return this.#state;
  }

  get connected(): boolean {
    return this.#state === "connected";
  }

  /** Resolves when the server has accepted the client. Time limit: 10 s, after which the client still retries. @throws DialogueError */
  connect(): Promise<void> {
    if (this.connected) return Promise.resolve();
    return new Promise((resolve, reject) => {
      const settle = (error?: DialogueError) => {
        clearTimeout(timer);
        for (const stop of stops) stop();
        if (error === undefined) resolve();
        else reject(error);
      };
      const stops = [this.#onConnect.add(settle), this.#onConnectFailure.add(settle)];
      const timer = setTimeout(
        () => settle(new DialogueError({ code: "TIMEOUT", message: `No connection within ${CONNECT_MS} ms.` })),
        CONNECT_MS,
      );
      this.#open();
    });
  }

  /** Leaves all rooms and ends the connection. */
  disconnect(): void {
    this.#rooms.removeAll();
    this.socket.disconnect();
    this.#fail(disconnected());
  }

  /**
   * Enters a room. Each call returns a context with its own handlers, and the client stays until all have left.
   *
   * @param options `timeoutMs` includes retries and the time without a connection, and may be `Infinity`. Default: 5 s, as for all requests
   * @throws DialogueError
   */
  join<Id extends RoomId<Configs>>(roomId: Id, options?: { readonly timeoutMs?: number }): Promise<RoomContext<RoomOf<Configs, Id>>> {
    return this.#rooms.join(roomId, options?.timeoutMs) as Promise<never>;
  }

  /** Returns a room that the client is in: the context of its oldest join. */
  getRoom<Id extends RoomId<Configs>>(roomId: Id): RoomContext<RoomOf<Configs, Id>> | undefined {
    return this.#rooms.context(roomId) as never;
  }

  /** Sends an event to a user, who receives it in the room `inbox:<userId>`. */
  sendTo(userId: string, event: string, data: unknown, meta?: Record<string, unknown>): Promise<{ seq: number }> {
    return this.#rooms.trigger(`inbox:${userId}`, event, data, meta);
  }

  /** Returns the rooms that the user may see. @throws DialogueError */
  async listRooms(): Promise<RoomInfo[]> {
    return (await this.#requests.send<{ rooms: RoomInfo[] }>("listRooms", {})).rooms;
  }

  /** Creates a room that accepts any event. @throws DialogueError */
  async createRoom(options: CreateRoomOptions): Promise<RoomInfo> {
    return (await this.#requests.send<{ room: RoomInfo }>("createRoom", options, { isRepeatable: false })).room;
  }

  /** Deletes a room that the user has created. @throws DialogueError */
  async deleteRoom(roomId: string): Promise<void> {
    await this.#requests.send("deleteRoom", { roomId }, { isRepeatable: false });
  }

  /** Calls a function after each connection. Returns a function that ends it, as all of these do. */
  onConnect(handler: () => unknown): () => void {
    return this.#onConnect.add(handler);
  }

  onDisconnect(handler: (reason: string) => unknown): () => void {
    return this.#onDisconnect.add(handler);
  }

  /** Calls a function for errors of the connection, and of calls whose promises need not be awaited. */
  onError(handler: (error: DialogueError) => unknown): () => void {
    return this.#onError.add(handler);
  }

  /** Calls a function when the client has entered a room, also one that the server has put it into. Its `leave` ends all joins. */
  onJoined(handler: (room: RoomContext) => unknown): () => void {
    return this.#rooms.onJoined.add(handler);
  }

  /** Calls a function with the events that a room sends when the client enters it, newest first. */
  onHistory(handler: (roomId: string, events: NumberedMessage[]) => unknown): () => void {
    return this.#rooms.onHistory.add(handler);
  }

  onRoomCreated(handler: (room: RoomInfo) => unknown): () => void {
    return this.#onRoomCreated.add(handler);
  }

  onRoomDeleted(handler: (roomId: string) => unknown): () => void {
    return this.#onRoomDeleted.add(handler);
  }

  #open(): void {
    // While it connects, the socket would greet the server twice.
    if (this.#state !== "disconnected") return;
    this.#hasTokenFailed = false;
    this.#retries = 0;
    this.#state = "connecting";
    this.socket.connect();
  }

  async #authenticate(credentials: () => object | Promise<object>, send: (auth: object) => void): Promise<void> {
    const { engine } = this.socket.io;
    try {
      const auth = await credentials();
      if (this.socket.io.engine === engine) send(auth);
    } catch (error) {
      if (this.socket.io.engine !== engine) return;
      this.#lost(connectionFailed(`auth has failed: ${error instanceof Error ? error.message : error}`));
      engine.close();
    }
  }

  #followConnection(): void {
    const { socket } = this;
    socket.on("dialogue:connected", ({ userId, expiresInMs }: Connected) => {
      // Socket.IO may report the end of a connection before its last packets.
      if (socket.io.engine.readyState !== "open") return;
      this.#cancelRetry();
      this.#retries = 0;
      this.#hasTokenFailed = false;
      this.#renewal?.authenticated(expiresInMs);
      // Without the token, so that only one is renewed whose lifetime the server reports.
      this.#renewal?.start("");
      this.#userId = userId;
      this.#state = "connected";
      this.#rooms.rejoin();
      this.#requests.open();
      this.#onConnect.call();
    });
    socket.on("disconnect", (reason) => {
      const wasConnected = this.connected;
      this.#renewal?.stop();
      this.#requests.close();
      if (!socket.active) this.#fail(disconnected());
      else if (wasConnected) this.#retryLater(disconnected());
      else this.#lost(connectionFailed("The connection has ended before the server accepted it."));
      if (wasConnected) this.#onDisconnect.call(reason);
    });
    socket.on("connect_error", ({ message, data }: Error & { data?: Partial<Failure> }) => {
      const error = new DialogueError({ ...data, code: data?.code ?? "CONNECTION_FAILED", message });
      // A token may have expired on its way, so `auth` is asked once more.
      const needsToken = error.code === "AUTH_FAILED" && this.#renewal !== null && !this.#hasTokenFailed;
      this.#hasTokenFailed ||= needsToken;
      // A socket is no longer active once the server has rejected it.
      if (socket.active || needsToken || isTemporary(error, "connect")) return this.#lost(error);
      this.#fail(error);
      this.#onError.call(error);
    });
    socket.on("dialogue:error", (failure: Failure) => this.#onError.call(new DialogueError(failure)));
  }

  #followRooms(): void {
    const { socket } = this;
    const rooms = this.#rooms;
    socket.on("dialogue:event", (message: EventMessage, cursor: string) => rooms.state(message.roomId)?.receive(message, cursor));
    socket.on("dialogue:presence", (presence: Presence) => rooms.state(presence.roomId)?.changePeople(presence));
    socket.on("dialogue:joined", (reply: ExtendedJoinReply) => rooms.entered(reply));
    socket.on("dialogue:subscribed", ({ roomId, events }: { roomId: string; events: string[] }) => {
      const room = rooms.state(roomId);
      if (room !== undefined) room.subscriptions = events;
    });
    socket.on("dialogue:left", ({ roomId, retryable }: Left) => (retryable ? rooms.rejoinLater(roomId) : rooms.remove(roomId)));
    socket.on("dialogue:roomCreated", (room: Omit<RoomInfo, "size">) => this.#onRoomCreated.call({ ...room, size: 0 }));
    socket.on("dialogue:roomDeleted", ({ roomId }: { roomId: string }) => {
      rooms.remove(roomId);
      this.#onRoomDeleted.call(roomId);
    });
  }

  /** Handles the temporary failure of an attempt to connect, of which Socket.IO may report several. */
  #lost(error: DialogueError): void {
    if (this.#state === "disconnected" || this.#retry !== undefined) return;
    this.#retryLater(error);
    this.#onError.call(error);
  }

  #retryLater(error: DialogueError): void {
    if (this.#retries >= this.#maxRetries) {
      this.#fail(error);
      return;
    }
    this.#state = "connecting";
    const reconnect = () => {
      // Discards the last attempt, which may still be closing.
      this.socket.connected = false;
      this.socket.disconnect().connect();
      this.#retry = undefined;
    };
    this.#retry = setTimeout(reconnect, retryDelay(error, this.#retries++, this.#firstDelayMs));
  }

  #cancelRetry(): void {
    clearTimeout(this.#retry);
    this.#retry = undefined;
  }

  /** Ends everything that waits, as no connection follows by itself. */
  #fail(error: DialogueError): void {
    this.#cancelRetry();
    this.#state = "disconnected";
    this.#requests.failAll(error);
    this.#onConnectFailure.call(error);
  }
}

function connectionFailed(message: string): DialogueError {
  return new DialogueError({ code: "CONNECTION_FAILED", message });
}

/** Parses the payload of a packet. Returns false for invalid JSON, as the decoder of Socket.IO expects. */
function tryParse(text: string): unknown {
  try {
    return parseLossless(text);
  } catch {
    return false;
  }
}
