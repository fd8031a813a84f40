import { createHash, randomUUID } from "node:crypto";
import type { RateLimit, RateWindow } from "../../../async/rate-window.ts";
import { Topics } from "../../../event-log/topics.ts";
import { admit, windowOf } from "./admit.ts";
import { notify } from "./audience.ts";
import { Channel, type OpenLog, type PublicationClock } from "./channel.ts";
import { type CursorProgress, readCursor } from "./cursor.ts";
import { ANY_EVENT, checkEventName, checkEvents, definitionOf, type NewRoom, newDefinition, type RoomDefinition } from "./definitions.ts";
import { EventIntake, type IntakeParts } from "./event-intake.ts";
import type { DraftEvent, RoomEvent } from "./events.ts";
import { History, type HistoryQuery } from "./history.ts";
import { HookRunner, type RoomHooks } from "./hooks.ts";
import { ABSENCE_MS, CREATION_RATE, TRIGGER_RATE } from "./limits.ts";
import type { RoomUser } from "./participant.ts";
import { covers, rightsIn } from "./restriction.ts";
import { Retention } from "./retention.ts";
import { isInbox, Room, roomNotFound, type Triggered, userOf } from "./room.ts";
import { type ErrorHandler, RoomError } from "./room-error.ts";
import type { DefinitionStore, RoomStorage } from "./storage.ts";
import type { RoomClient } from "./wire.ts";

/** Events that are stored in an inbox. */
const INBOX_EVENTS = [{ name: ANY_EVENT, history: { enabled: true, limit: 100 } }];
/** Time for which an inbox is kept after it was asked for, in ms. Longer than any request takes to open its log. */
const INBOX_KEPT_MS = 30_000;

/** Kind of what a user does with rooms. */
export type RoomAction =
  /** Enter rooms, and read their events. */
  | "read"
  /** Send events. */
  | "write"
  /** Create rooms, and delete those that the user has created. */
  | "create"
  /** See all rooms, delete those of others, and send events that are reserved for the backend. */
  | "manage";

/** Options of `Rooms`. */
export interface RoomsOptions extends Pick<IntakeParts, "admitStored"> {
  readonly storage: RoomStorage;
  /** Distinguishes rooms with the same ID in one storage. */
  readonly namespace?: string;
  /** Stores rooms that are made at run time. Default: that of the storage, else they exist as long as the process. */
  readonly definitions?: DefinitionStore;
  readonly hooks?: RoomHooks;
  /** Whether a user may do something. Called for each request. Default: everything but `manage`. */
  readonly permits?: (user: RoomUser, action: RoomAction) => boolean;
  /** Whether users with `create` can change the rooms that they have created, and therefore send their reserved events. */
  readonly creatorsChangeRooms?: boolean;
  /** Events that a restricted user may send, on all connections together. */
  readonly restrictedRate?: RateLimit;
  /** Connections with which a restricted user may be in a room. Each receives its own copy of all events. */
  readonly restrictedConnections?: number;
  /** Whether there is a user, who has an inbox. Default: any. */
  readonly hasUser?: (userId: string) => boolean | Promise<boolean>;
  /** Number of rooms that a user may create within an hour. */
  readonly roomsPerHour?: number | undefined;
  /** Receives errors of hooks and of work in the background. */
  readonly onError?: ErrorHandler;
}

/** A change of the rooms that exist. */
export interface RoomChange {
  readonly type: "created" | "updated" | "deleted";
  readonly room: Room;
}

/** The rooms of an application or a tenant, and the clients that use them. */
export class Rooms {
  /** For the core. */
  readonly clock: PublicationClock = { position: 0 };
  /** For the core. */
  readonly hooks: HookRunner;
  /** For the core. */
  readonly stored: History;
  readonly #options: RoomsOptions;
  readonly #definitions: DefinitionStore | undefined;
  readonly #retention: Retention;
  readonly #rooms = new Map<string, Room>();
  readonly #inboxes = new Inboxes((definition) => this.#newRoom(definition, this.#logIdOf(definition.id)));
  readonly #clients = new Set<RoomClient>();
  readonly #clientsOf = new Topics<RoomClient>();
  readonly #watchers = new Set<(change: RoomChange) => void>();
  readonly #created = new Map<string, RateWindow>();
  /** Events of restricted users. */
  readonly #sent = new Map<string, RateWindow>();
  /** IDs of rooms that are being created. */
  readonly #creating = new Set<string>();

  constructor(options: RoomsOptions) {
    this.#options = options;
    this.#definitions = options.definitions ?? options.storage.definitions;
    this.hooks = new HookRunner(options.hooks ?? {}, this.#onError);
    this.stored = new History(options.storage, this.hooks);
    this.#retention = new Retention(options.storage, this.stored, () => this.#all(), this.#onError);
    for (const definition of this.#definitions?.all?.() ?? []) this.define(definition);
  }

  /**
   * Adds or changes a room without storing it. Clients leave a room that they may not see any longer.
   *
   * @throws RoomError INVALID_REQUEST
   */
  define(definition: RoomDefinition): Room {
    checkEvents(definition.events);
    const { id, logId = this.#logIdOf(id) } = definition;
    const known = this.#rooms.get(id);
    if (known === undefined) return this.#add(definition, logId);
    if (known.channel.logId !== logId) {
      // The room was deleted and created again.
      this.forget(id).catch((error: unknown) => this.#onError(error, "forget"));
      return this.#add(definition, logId);
    }
    known.change(definition);
    for (const client of known.clients) this.expelIfHidden(client, known);
    this.#notify({ type: "updated", room: known });
    this.hooks.notify("onUpdated", known);
    return known;
  }

  /** Removes a room and its events, but not its stored definition. Clients are notified first. */
  async forget(roomId: string, { keepsLog = false } = {}): Promise<void> {
    const room = this.#rooms.get(roomId);
    if (room === undefined) return;
    this.#notify({ type: "deleted", room });
    room.announce({ type: "deleted", roomId });
    for (const client of room.clients) {
      client.noteRemoval(roomId);
      client.remove(roomId, false);
    }
    room.end();
    this.#rooms.delete(roomId);
    await this.#retention.forget(room, keepsLog);
    this.hooks.notify("onDeleted", room);
  }

  /** Returns a room or inbox. */
  get(roomId: string): Room | undefined {
    return this.#rooms.get(roomId) ?? (isInbox(roomId) ? this.#inboxes.get(roomId) : undefined);
  }

  /** Returns the rooms that a user may see; all without a user. */
  list(user?: RoomUser): Room[] {
    return [...this.#rooms.values()].filter((room) => user === undefined || this.#isVisible(user, room));
  }

  /** Whether a user may know that a room exists. */
  sees(user: RoomUser, room: Room): boolean {
    return this.#permits(user, "read") && this.#isVisible(user, room);
  }

  /**
   * Creates a room, and stores its definition.
   *
   * @param by null if the server creates it
   * @throws RoomError
   */
  async create(room: NewRoom, by: RoomUser | null): Promise<Room> {
    const definition = newDefinition(by === null ? room : { ...room, createdBy: by.id });
    checkEvents(definition.events);
    const { id, logId = randomUUID() } = definition;
    if (by !== null) this.assertPermitted(by, "create");
    if (this.#rooms.has(id) || this.#creating.has(id)) throw new RoomError("ROOM_EXISTS", `Room '${id}' exists already.`);
    if (by !== null) this.#countCreation(by.id);
    this.#creating.add(id);
    try {
      await this.#definitions?.create({ ...definition, logId }, by);
    } finally {
      this.#creating.delete(id);
    }
    // The store may have announced the room to all processes.
    return this.#rooms.get(id) ?? this.define({ ...definition, logId });
  }

  /**
   * Deletes a room, its definition and its events.
   *
   * @param by null if the server deletes it
   * @throws RoomError
   */
  async delete(roomId: string, by: RoomUser | null): Promise<void> {
    const { createdBy } = this.find(roomId, by).definition;
    if (by !== null) {
      this.assertPermitted(by, "create");
      if (createdBy === undefined) throw new RoomError("PERMISSION_DENIED", `Room '${roomId}' is predefined. It cannot be deleted.`);
      if (createdBy !== by.id) this.assertPermitted(by, "manage");
    }
    await this.#definitions?.delete(roomId, by);
    await this.forget(roomId);
  }

  /**
   * Sends an event on behalf of the server, or of a user without a connection.
   *
   * @param from ID of the sender
   * @throws RoomError
   * @throws StorageError
   */
  trigger(roomId: string, event: Omit<DraftEvent, "from">, from = "system"): Promise<Triggered> {
    return this.find(roomId, null).intake.send({ ...event, from });
  }

  /** Removes the old events of a room now, for example those that an earlier process has left. Does nothing if it does not exist. */
  async prune(roomId: string): Promise<void> {
    const room = this.get(roomId);
    if (room !== undefined) await this.#retention.pruneNow(room);
  }

  /** Reads stored events, newest first. @throws RoomError */
  history(roomId: string, query: HistoryQuery = {}): Promise<RoomEvent[]> {
    return this.stored.read(this.find(roomId, null), query);
  }

  /**
   * Calls a function for each event of a room once it is committed.
   *
   * @param event name; `*` for all
   * @returns a function that ends it
   * @throws RoomError ROOM_NOT_FOUND
   */
  on(roomId: string, event: string, handler: (event: RoomEvent) => void): () => void {
    const { listeners } = this.find(roomId, null).channel;
    const listener = { event, handler };
    listeners.add(listener);
    return () => void listeners.delete(listener);
  }

  /** Calls a function when a room is created, changed or about to be deleted. Returns a function that ends it. */
  watch(watcher: (change: RoomChange) => void): () => void {
    this.#watchers.add(watcher);
    return () => void this.#watchers.delete(watcher);
  }

  /** Adds a connection. For the core. @param greet called before the application learns of the client */
  connect(client: RoomClient, greet: () => void): void {
    this.#clients.add(client);
    this.#clientsOf.add(client.user.id, client);
    greet();
    if (this.#clients.has(client)) this.hooks.notify("onConnected", client);
  }

  clients(): Iterable<RoomClient> {
    return this.#clients;
  }

  /** Returns the connections of a user. */
  clientsOf(userId: string): readonly RoomClient[] {
    return [...this.#clientsOf.of(userId)];
  }

  /** Ends work in the background. Resolves when all events are committed. */
  async close(): Promise<void> {
    this.#retention.stop();
    await Promise.all(Array.from(this.#openLogs(), ({ log }) => log.whenPersisted()));
    for (const { channel } of this.#all()) channel.close();
    await this.#options.storage.close?.();
  }

  /** Removes a connection that has ended. For the core. */
  disconnect(client: RoomClient): void {
    if (!this.#clients.delete(client)) return;
    // First, so that the application can still find the rooms of the user.
    this.hooks.notify("onDisconnected", client);
    this.#clientsOf.remove(client.user.id, client);
  }

  /** Finds a room. For the core. @param user null for the server @throws RoomError ROOM_NOT_FOUND if there is none that the user may see */
  find(roomId: string, user: RoomUser | null): Room {
    const room = this.get(roomId);
    const isOpenToAll = room?.isInbox && user?.restriction === undefined;
    if (room === undefined || (user !== null && !isOpenToAll && !this.#isVisible(user, room))) throw roomNotFound(roomId);
    return room;
  }

  /** For the core. @throws RoomError PERMISSION_DENIED */
  assertPermitted(user: RoomUser, action: RoomAction): void {
    if (!this.#permits(user, action)) throw new RoomError("PERMISSION_DENIED", DENIALS[action]);
  }

  /** @throws RoomError PERMISSION_DENIED if an event is reserved for the backend, and the user may not manage the room */
  #assertNotReserved(user: RoomUser, { definition }: Room, event: string): void {
    if (!definitionOf(definition, event)?.backendOnly || this.#permits(user, "manage")) return;
    if (this.#options.creatorsChangeRooms && definition.createdBy === user.id && this.#permits(user, "create")) return;
    checkEventName(event);
    throw new RoomError("PERMISSION_DENIED", `Event '${event}' of room '${definition.id}' is reserved for the backend.`);
  }

  /** Takes a client out of a room that its user may not see any longer. For the core. */
  expelIfHidden(client: RoomClient, room: Room): void {
    if (client.isGranted(room.id) || this.#isVisible(client.user, room)) return;
    notify({ type: "deleted", roomId: room.id }, [client.transport]);
    client.noteRemoval(room.id);
    client.leave(room.id);
  }

  /** @throws RoomError RATE_LIMITED if a restricted user has too many other connections in a room. For the core. */
  admitConnection(client: RoomClient, room: Room): void {
    const { restrictedConnections: limit } = this.#options;
    if (client.user.restriction === undefined || limit === undefined) return;
    if (this.clientsOf(client.user.id).filter((other) => other !== client && other.isIn(room.id)).length < limit) return;
    throw new RoomError("RATE_LIMITED", `You have ${limit} connections in room '${room.id}'. Close one.`, ABSENCE_MS);
  }

  /** Checks that a user may send an event, and counts it if they are restricted. @throws RoomError PERMISSION_DENIED, RATE_LIMITED */
  admitEvent(user: RoomUser, room: Room, event: string): void {
    this.#assertNotReserved(user, room, event);
    if (user.restriction === undefined) return;
    checkEventName(event);
    if (!covers(rightsIn(user, room.id).send, event)) {
      throw new RoomError("PERMISSION_DENIED", `You may not send '${event}' to room '${room.id}'.`);
    }
    // Droppable events count apart, so that they never displace others, and at the rate to which clients pace them.
    const isDroppable = room.channel.isDroppable?.(event) === true;
    const rate = isDroppable ? TRIGGER_RATE : (this.#options.restrictedRate ?? TRIGGER_RATE);
    admit(windowOf(this.#sent, `${isDroppable} ${user.id}`, rate), "events");
  }

  /** Reads the cursor of a client. For the core. */
  received(cursor: string): CursorProgress | null {
    return readCursor(cursor, (epoch) => this.#openLogs().find((log) => log.epoch === epoch));
  }

  /** For the core. @throws RoomError ROOM_NOT_FOUND if the user of an inbox does not exist */
  async assertUserOf(inbox: Room): Promise<void> {
    const { hasUser } = this.#options;
    if (hasUser !== undefined && !(await hasUser(userOf(inbox.id)))) throw roomNotFound(inbox.id);
  }

  readonly #onError: ErrorHandler = (error, where) => this.#options.onError?.(error, where);

  #permits(user: RoomUser, action: RoomAction): boolean {
    return this.#options.permits?.(user, action) ?? action !== "manage";
  }

  #isVisible(user: RoomUser, room: Room): boolean {
    return room.admits(user) || this.#permits(user, "manage");
  }

  #add(definition: RoomDefinition, logId: string): Room {
    const room = this.#newRoom(definition, logId);
    this.#rooms.set(room.id, room);
    this.#notify({ type: "created", room });
    this.hooks.notify("onCreated", room);
    return room;
  }

  #newRoom(definition: RoomDefinition, logId: string): Room {
    const { storage, admitStored } = this.#options;
    const { clock, hooks, stored } = this;
    const onError = this.#onError;
    const channel = new Channel(definition.id, logId, { storage, clock, onError, deletion: this.#retention.deletionOf(logId) });
    return new Room(definition, channel, (room) => new EventIntake(room, { hooks, stored, admitStored, onError }));
  }

  #notify(change: RoomChange): void {
    for (const watcher of this.#watchers) watcher(change);
  }

  /** @throws RoomError RATE_LIMITED */
  #countCreation(userId: string): void {
    const { roomsPerHour: count = CREATION_RATE.count } = this.#options;
    admit(windowOf(this.#created, userId, { ...CREATION_RATE, count }), "new rooms");
  }

  *#all(): Generator<Room> {
    yield* this.#rooms.values();
    yield* this.#inboxes.all();
  }

  *#openLogs(): Generator<OpenLog> {
    for (const { channel } of this.#all()) if (channel.opened !== null) yield channel.opened;
  }

  /** Derives the ID of a log, so that a predefined room has the same one after a restart. */
  #logIdOf(roomId: string): string {
    const digest = createHash("sha256").update(JSON.stringify([this.#options.namespace ?? "", roomId]));
    // Version 8 of RFC 9562: the content of the UUID is up to the application.
    const hex = digest
      .digest("hex")
      .slice(0, 32)
      .replace(/^(.{12})./, "$18")
      .replace(/^(.{16})./, "$1a");
    return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
  }
}

const DENIALS: Readonly<Record<RoomAction, string>> = {
  read: "You may not read rooms.",
  write: "You may not send events to rooms.",
  create: "You may not create or delete rooms.",
  manage: "You may only delete rooms that you have created.",
};

/** Rooms in which users receive direct messages. Clients can name any, so those that are not in use are dropped. */
class Inboxes {
  readonly #create: (definition: RoomDefinition) => Room;
  readonly #inboxes = new Map<string, { readonly room: Room; askedAt: number }>();

  constructor(create: (definition: RoomDefinition) => Room) {
    this.#create = create;
  }

  get(id: string): Room {
    const inbox = this.#inboxes.get(id) ?? { room: this.#create({ id, name: "Inbox", events: INBOX_EVENTS }), askedAt: 0 };
    this.#inboxes.set(id, inbox);
    inbox.askedAt = performance.now();
    return inbox.room;
  }

  /** Yields the inboxes that are in use, and drops the others. */
  *all(): Generator<Room> {
    const oldest = performance.now() - INBOX_KEPT_MS;
    for (const [id, { room, askedAt }] of this.#inboxes) {
      const { isClosed, listeners } = room.channel;
      if (askedAt < oldest && isClosed && listeners.size === 0) this.#inboxes.delete(id);
      else yield room;
    }
  }
}
