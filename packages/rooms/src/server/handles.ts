import type { Server } from "socket.io";
import type { Room as CoreRoom } from "../core/room.ts";
import type { ErrorHandler } from "../core/room-error.ts";
import type { Rooms } from "../core/rooms.ts";
import type { RoomClient } from "../core/wire.ts";
import type { DialogueContext } from "./config.ts";
import { ConnectedClient } from "./connected-client.ts";
import { Room } from "./room.ts";

/** The objects by which the application knows rooms and clients. Each is made when it is first needed. */
export class Handles {
  /** Set before any other use: the rooms need the hooks, which need this. */
  rooms!: Rooms;
  readonly onError: ErrorHandler;
  readonly context: DialogueContext;
  readonly #rooms = new WeakMap<CoreRoom, Room>();
  readonly #clients = new WeakMap<RoomClient, ConnectedClient>();

  constructor(io: Server, onError: ErrorHandler) {
    this.onError = onError;
    this.context = {
      io,
      clients: liveRecord(
        () => Array.from(this.rooms.clients(), ({ user }) => user.id),
        (userId) => this.clientsOf(userId).at(-1),
      ),
      rooms: liveRecord(
        () => this.rooms.list().map(({ id }) => id),
        (roomId) => this.find(roomId) ?? undefined,
      ),
    };
  }

  room(room: CoreRoom): Room {
    const handle = this.#rooms.get(room) ?? new Room(room, this);
    this.#rooms.set(room, handle);
    return handle;
  }

  find(roomId: string): Room | null {
    const room = this.rooms.get(roomId);
    return room === undefined ? null : this.room(room);
  }

  client(client: RoomClient): ConnectedClient {
    const handle = this.#clients.get(client) ?? new ConnectedClient(client, this.onError);
    this.#clients.set(client, handle);
    return handle;
  }

  clientsOf(userId: string): ConnectedClient[] {
    return this.rooms.clientsOf(userId).map((client) => this.client(client));
  }
}

/** Returns an object whose fields are looked up when they are read, so that a hook costs the same with any number of clients. */
function liveRecord<Value>(keys: () => string[], find: (key: string) => Value | undefined): Readonly<Record<string, Value>> {
  const get = (_target: object, key: string | symbol) => (typeof key === "string" ? find(key) : undefined);
  return new Proxy<Record<string, Value>>(Object.create(null), {
    get,
    has: (target, key) => get(target, key) !== undefined,
    ownKeys: () => [...new Set(keys())],
    getOwnPropertyDescriptor(target, key) {
      const value = get(target, key);
      return value === undefined ? undefined : { value, enumerable: true, configurable: true };
    },
  });
}
