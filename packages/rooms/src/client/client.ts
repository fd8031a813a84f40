import { io, type Socket } from "socket.io-client";
import type { RoomConfigs, RoomId, RoomOf } from "../event-types.ts";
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
import type { RoomContext } from "./room-context.ts";

/** Time limit of `connect`, in ms. */
const CONNECT_MS = 10_000;

/** Options of `createDialogueClient`. */
export interface ClientConfig {
  /** Address of the server. A path is that below which a proxy serves it. */
  readonly url: string;
  /** Credentials, such as `{ token }`. A function is called for each connection, so that it can renew them. */
  readonly auth?: object | (() => object | Promise<object>);
  /** Default: true. */
  readonly autoConnect?: boolean;
  /** Default: true. */
  readonly reconnection?: boolean;
  /** Attempts after a break; may be `Infinity`. After the last, `connect` resumes. Default: 5. */
  readonly reconnectionAttempts?: number;
  /** Time before the first attempt, in ms. It doubles up to 5 s. Default: 1000. */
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
  #userId = "";
  #state: ConnectionState = "disconnected";

  constructor({ url, auth = {}, autoConnect = true, transports = ["websocket", "polling"], ...options }: ClientConfig) {
    const { origin, pathname } = new URL(url.replace(/^ws/, "http"), globalThis.location?.href);
    const { reconnection = true, reconnectionAttempts = 5, reconnectionDelay = 1000 } = options;
    this.socket = io(origin, {
      path: `${pathname.replace(/\/$/, "")}/socket.io`,
      query: { [EXTENSIONS]: "1" },
      auth: typeof auth === "function" ? (send) => void this.#authenticate(auth as () => object, send) : auth,
      transports: [...transports],
      tryAllTransports: true,
      forceNew: true,
      autoConnect: false,
      reconnection,
      reconnectionAttempts,
      reconnectionDelay,
    });
    this.#requests = new Requests(this.socket);
    this.#rooms = new Memberships(this.#requests, (error) => this.#onError.call(error));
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

  /** Resolves when the server has accepted the client. Time limit: 10 s. @throws DialogueError */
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

  /** Enters a room. Returns the same object while the client is in it. Time limit, as of all requests: 5 s. @throws DialogueError */
  join<Id extends RoomId<Configs>>(roomId: Id): Promise<RoomContext<RoomOf<Configs, Id>>> {
    return this.#rooms.join(roomId) as Promise<never>;
  }

  /** Returns a room that the client is in. */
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

  /** Calls a function when the client has entered a room, also one that the server has put it into. */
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
    this.#state = "connecting";
    this.socket.connect();
  }

  async #authenticate(credentials: () => object | Promise<object>, send: (auth: object) => void): Promise<void> {
    const { engine } = this.socket.io;
    try {
      const auth = await credentials();
      if (this.socket.io.engine === engine) send(auth);
    } catch (error) {
      this.#report({ code: "CONNECTION_FAILED", message: `auth has failed: ${error instanceof Error ? error.message : error}` });
      engine.close();
    }
  }

  #followConnection(): void {
    const { socket } = this;
    const isRetrying = () => socket.active && socket.io.reconnection();
    socket.on("dialogue:connected", ({ userId }: { userId: string }) => {
      this.#userId = userId;
      this.#state = "connected";
      this.#requests.open(() => this.#rooms.rejoin());
      this.#onConnect.call();
    });
    socket.on("disconnect", (reason) => {
      this.#state = "connecting";
      this.#requests.close();
      if (!isRetrying()) this.#fail(disconnected());
      this.#onDisconnect.call(reason);
    });
    socket.on("connect_error", ({ message, data }: Error & { data?: { code?: string } }) => {
      const failure = { code: data?.code ?? "CONNECTION_FAILED", message };
      if (!isRetrying()) this.#fail(new DialogueError(failure));
      this.#report(failure);
    });
    socket.io.on("reconnect_failed", () => this.#fail(disconnected()));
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
    socket.on("dialogue:left", ({ roomId }: { roomId: string }) => rooms.remove(roomId));
    socket.on("dialogue:roomCreated", (room: Omit<RoomInfo, "size">) => this.#onRoomCreated.call({ ...room, size: 0 }));
    socket.on("dialogue:roomDeleted", ({ roomId }: { roomId: string }) => {
      rooms.remove(roomId);
      this.#onRoomDeleted.call(roomId);
    });
  }

  #report(failure: Failure): void {
    const error = new DialogueError(failure);
    this.#onConnectFailure.call(error);
    this.#onError.call(error);
  }

  /** Ends everything that waits, as no connection follows by itself. */
  #fail(error: DialogueError): void {
    this.#state = "disconnected";
    this.#requests.failAll(error);
    this.#onConnectFailure.call(error);
  }
}
