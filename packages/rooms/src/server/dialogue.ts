import type { AddressInfo } from "node:net";
import { Hono } from "hono";
import type { Server } from "socket.io";
import { ANY_EVENT } from "../core/definitions.ts";
import { roomNotFound } from "../core/room.ts";
import type { ErrorHandler } from "../core/room-error.ts";
import { Rooms } from "../core/rooms.ts";
import type { DefinitionStore, RoomStorage } from "../core/storage.ts";
import type {
  EventRef,
  IdentifiedRoomConfig,
  InputOf,
  PredefinedRooms,
  RoomConfig,
  RoomConfigs,
  RoomId,
  RoomOf,
  RoomsById,
} from "../event-types.ts";
import { folderStorage } from "../folder.ts";
import { memoryStorage } from "../memory.ts";
import type { NumberedMessage } from "../protocol.ts";
import { SocketIoBinding } from "../socket-io/binding.ts";
import { type CorsConfig, checkConfig, type DialogueConfig } from "./config.ts";
import type { ConnectedClient } from "./connected-client.ts";
import { Handles } from "./handles.ts";
import { authenticate, roomHooks } from "./hooks.ts";
import { type HostApp, HttpHost } from "./http.ts";
import { identityOf } from "./identity.ts";
import { createDefaultLogger, type Logger } from "./logger.ts";
import { checkRoomOptions, type EventHandler, type Room, rejected, roomsById, type TriggerResult, toRoomDefinition } from "./room.ts";

const DEFAULT_PORT = 3000;

/** The rooms that a user is in, on any connection. */
export interface ClientRooms {
  readonly ids: string[];
  forAll(callback: (roomId: string) => void): void;
  /** Takes the user out of all of them. @param callback called for each room before that */
  leaveAll(callback?: (roomId: string) => void): void;
}

/** Creates a server of rooms. Pass `typeof` the result to `createDialogueClient`, so that the compiler checks the events of clients. */
export function createDialogue<const Configs extends PredefinedRooms, App extends HostApp = Hono>(
  config: DialogueConfig<Configs, App>,
): Dialogue<RoomsById<Configs>, App> {
  return new Dialogue(config);
}

/** A server of rooms. */
export class Dialogue<Configs extends RoomConfigs = RoomConfigs, App extends HostApp = Hono> {
  /** The predefined rooms, by their ID. */
  readonly definitions: Configs;
  /** The app that answers all other requests. */
  readonly app: App;
  readonly io: Server;
  readonly #config: DialogueConfig<PredefinedRooms, App>;
  readonly #logger: Logger;
  readonly #binding: SocketIoBinding;
  readonly #handles: Handles;
  readonly #rooms: Rooms;
  readonly #stored: DefinitionStore | undefined;
  readonly #http: HttpHost;
  #stopped: Promise<void> | null = null;

  constructor(config: DialogueConfig<PredefinedRooms, App>) {
    checkConfig(config);
    const { hooks = {}, sendBufferBytes } = config;
    this.definitions = roomsById(config.rooms) as Configs;
    const predefined = Object.entries(this.definitions).map(([id, room]) => toRoomDefinition(id, room));
    const storage = config.folder === undefined ? memoryStorage() : folderStorage(config.folder);
    const cors = corsOf(config.cors);
    this.#config = config;
    this.#logger = config.logger ?? createDefaultLogger();
    this.app = config.app ?? (new Hono() as HostApp as App);
    this.#binding = new SocketIoBinding({
      authenticate: async (socket, earlier) => ({ rooms: this.#rooms, user: await authenticate(hooks, this.#handles, socket, earlier) }),
      onError: this.#onError,
      cors,
      keepsHandshake: true,
      ...(sendBufferBytes !== undefined && { sendBufferBytes }),
    });
    this.io = this.#binding.io;
    this.#handles = new Handles(this.io, this.#onError);
    this.#stored = storage.definitions;
    this.#rooms = this.#createRooms(storage);
    const stored = this.#stored?.all?.().filter(({ id }) => !Object.hasOwn(this.definitions, id)) ?? [];
    for (const definition of [...predefined, ...stored]) this.#rooms.define(definition);
    const allowsOrigin = (origin: string) => cors.origin === true || (cors.origin !== false && cors.origin.includes(origin));
    this.#http = new HttpHost(this.#binding, { app: this.app, server: config.server, allowsOrigin });
  }

  /** Port that the server listens on; null while it does not. */
  get port(): number | null {
    return (this.#http.server.address() as AddressInfo | null)?.port ?? null;
  }

  /** Sends an event to the clients of a room that have subscribed to it. @param from ID of the sender. Default: `system` */
  trigger<Id extends RoomId<Configs>, const Ref extends EventRef<RoomOf<Configs, Id>>>(
    roomId: Id,
    event: Ref,
    data: InputOf<RoomOf<Configs, Id>, Ref>,
    from?: string,
    meta?: Record<string, unknown>,
  ): TriggerResult {
    return this.room(roomId)?.trigger(event, data, from, meta) ?? rejected(roomNotFound(roomId).message);
  }

  /** Calls a function for each event of a name once it is stored; `*` for all. Returns a function that ends it. */
  on<Id extends RoomId<Configs>, const Ref extends EventRef<RoomOf<Configs, Id>>>(
    roomId: Id,
    event: Ref,
    handler: EventHandler<RoomOf<Configs, Id>, Ref>,
  ): () => void;
  on(roomId: RoomId<Configs>, event: "*", handler: (message: NumberedMessage) => unknown): () => void;
  on(roomId: string, event: EventRef<RoomConfig>, handler: (message: never) => unknown): () => void {
    const room = this.#handles.find(roomId);
    if (room === null) this.#logger.warn({ message: "room not found", atFunction: "on", data: { roomId } });
    return room?.on(event, handler as () => unknown) ?? (() => {});
  }

  room<Id extends RoomId<Configs>>(id: Id): Room<RoomOf<Configs, Id>> | null {
    return this.#handles.find(id) as Room<RoomOf<Configs, Id>> | null;
  }

  rooms(): Room[] {
    return this.#rooms.list().map((room) => this.#handles.room(room));
  }

  /** Adds a room. Returns null if the ID is taken. A folder keeps its events, but the application has to create it again after a restart. */
  createRoom<const Config extends RoomConfig>(id: string, config: Config): Room<Config> | null;
  createRoom<const Config extends IdentifiedRoomConfig>(config: Config): Room<Config> | null;
  createRoom(room: string | IdentifiedRoomConfig, options?: RoomConfig): Room | null {
    const [id, config] = typeof room === "string" ? [room, options as RoomConfig] : [room?.id, room];
    checkRoomOptions(id, config);
    if (this.#rooms.get(id) !== undefined) return null;
    return this.#handles.room(this.#rooms.define(toRoomDefinition(id, config)));
  }

  /** Changes a room until the process ends. Users who may not see it any longer leave it. Returns null if there is none. */
  updateRoom(id: string, changes: Partial<RoomConfig>): Room | null {
    const room = this.#rooms.get(id);
    if (room === undefined || room.isInbox) return null;
    checkRoomOptions(id, changes);
    return this.#handles.room(this.#rooms.define(toRoomDefinition(id, { ...room.definition, ...changes })));
  }

  /** Deletes a room with its events. Returns false if there is none. */
  deleteRoom(id: string): boolean {
    const room = this.#rooms.get(id);
    if (room === undefined || room.isInbox) return false;
    Promise.all([this.#stored?.delete(id, null), this.#rooms.forget(id)]).catch((error: unknown) => this.#onError(error, "deleteRoom"));
    return true;
  }

  /** Returns the connections of a user. */
  getClients(userId: string): ConnectedClient[] {
    return this.#handles.clientsOf(userId);
  }

  getAllClients(): ConnectedClient[] {
    return Array.from(this.#rooms.clients(), (client) => this.#handles.client(client));
  }

  getClientRooms(userId: string): ClientRooms {
    const clients = this.getClients(userId);
    const ids = [...new Set(clients.flatMap((client) => client.rooms()))];
    return {
      ids,
      forAll(callback) {
        for (const id of ids) callback(id);
      },
      leaveAll(callback) {
        for (const id of ids) {
          callback?.(id);
          for (const client of clients) client.leave(id);
        }
      },
    };
  }

  /** Whether any connection of a user is in a room. */
  isInRoom(userId: string, roomId: string): boolean {
    return this.#rooms.clientsOf(userId).some((client) => client.isIn(roomId));
  }

  /** Opens the port. Not needed if the application starts its server by itself. @throws Error if the address cannot be used */
  async start(): Promise<void> {
    if (this.#stopped !== null) throw new Error("The server has been stopped. Create a new one.");
    const { port = DEFAULT_PORT, host } = this.#config;
    const hasStarted = await this.#http.start({ port, ...(host !== undefined && { host }) });
    if (hasStarted) this.#logger.info({ message: "listening", atFunction: "start", data: { port: this.port } });
  }

  /** Ends all connections, stores all events, and closes the port if `start` has opened it. Clients try to reconnect. */
  stop(): Promise<void> {
    this.#stopped ??= this.#stop();
    return this.#stopped;
  }

  async #stop(): Promise<void> {
    await this.#binding.close();
    await this.#http.stop();
    await this.#rooms.close();
  }

  readonly #onError: ErrorHandler = (error, where) => this.#logger.error({ message: "call failed", atFunction: where, data: error });

  #createRooms(storage: RoomStorage): Rooms {
    const { hooks = {}, permits, hasUser, roomsPerHour } = this.#config;
    const stored = this.#stored;
    const rooms: Rooms = new Rooms({
      storage,
      hooks: roomHooks(this.#config, this.#handles),
      roomsPerHour,
      hasUser: hasUser ?? ((userId) => rooms.clientsOf(userId).length > 0),
      onError: this.#onError,
      // Without `all`: predefined rooms come first, and hooks need the finished object.
      ...(stored !== undefined && { definitions: { create: stored.create, delete: stored.delete } }),
      ...(permits !== undefined && {
        permits: (user, action) => {
          try {
            return permits(identityOf(user), action) === true;
          } catch (error) {
            this.#onError(error, "permits");
            return false;
          }
        },
      }),
    });
    this.#handles.rooms = rooms;
    const onTriggered = hooks.events?.onTriggered;
    if (onTriggered === undefined) return rooms;
    rooms.watch(({ type, room }) => {
      if (type === "created") this.#handles.room(room).on(ANY_EVENT, (message) => onTriggered(room.id, message));
    });
    return rooms;
  }
}

/** Returns the options of the package `cors`. */
function corsOf(cors: CorsConfig | boolean = true): { origin: string[] | boolean; methods: string[]; credentials: boolean } {
  const { origin, methods = ["GET", "POST"], credentials = true }: CorsConfig = typeof cors === "boolean" ? { origin: cors } : cors;
  const origins = typeof origin === "boolean" ? origin : [origin].flat();
  return { origin: (Array.isArray(origins) && origins.includes("*")) || origins, methods: [...methods], credentials };
}
