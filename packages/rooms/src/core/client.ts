import { randomUUID } from "node:crypto";
import { RateWindow } from "../../../async/rate-window.ts";
import type { ReplayPlan } from "../../../event-log/replay.ts";
import { admit } from "./admit.ts";
import type { Subscriptions } from "./audience.ts";
import type { OpenLog } from "./channel.ts";
import type { Joined, JoinRequest, SuspendedClient, TriggerRequest } from "./client-types.ts";
import { continueAfter, planJoin, type SuspendedRoom } from "./cursor.ts";
import { ANY_EVENT, checkEventName, type NewRoom } from "./definitions.ts";
import type { RoomEvent } from "./events.ts";
import type { HistoryQuery } from "./history.ts";
import { HISTORY_EVENTS, HISTORY_RATE, JOINED_ROOMS, SUBSCRIPTIONS, TRIGGER_RATE, UNNOTICED_MS } from "./limits.ts";
import { Membership } from "./membership.ts";
import type { RoomUser } from "./participant.ts";
import { covers, narrow, rightsIn } from "./restriction.ts";
import { type Room, roomNotFound, type Triggered } from "./room.ts";
import { RoomError } from "./room-error.ts";
import type { Rooms } from "./rooms.ts";
import type { RoomClient, Transport } from "./wire.ts";

export type { Joined, JoinRequest, SuspendedClient, TriggerRequest } from "./client-types.ts";
export type { RoomEvent } from "./events.ts";

/** Request to enter a room, with a plan in place of the cursor if a connection is resumed. */
interface Entry extends Omit<JoinRequest, "roomId"> {
  readonly plan?: (open: OpenLog) => ReplayPlan;
}

/** A connection to a client, with the rooms that it is in. */
export class Client implements RoomClient {
  readonly id: string = randomUUID();
  readonly transport: Transport;
  readonly user: RoomUser;
  readonly #rooms: Rooms;
  readonly #joined = new Map<string, Membership>();
  /** Rooms that it is entering. Null while there are none, to save memory. */
  #entering: Map<string, { readonly room: SuspendedRoom; readonly end: Promise<void> }> | null = null;
  #triggers: RateWindow | null = null;
  #droppableTriggers: RateWindow | null = null;
  #historyRequests: RateWindow | null = null;
  /** Times at which the server has taken it out of rooms, oldest first. */
  #removals: Map<string, number> | null = null;
  /** Rooms that the server has put it into. It stays there even if its user may not see them. */
  #granted: Set<string> | null = null;
  #isClosed = false;

  private constructor(rooms: Rooms, transport: Transport, user: RoomUser) {
    this.#rooms = rooms;
    this.transport = transport;
    this.user = user;
  }

  /**
   * Adds a connection to the rooms. Call its `close` when it ends.
   *
   * @param greet called before the application learns of the client
   */
  static connect(rooms: Rooms, transport: Transport, user: RoomUser, greet?: (client: Client) => void): Client {
    const client = new Client(rooms, transport, user);
    rooms.connect(client, () => greet?.(client));
    return client;
  }

  /** Returns the IDs of the rooms that it is in. */
  rooms(): string[] {
    return [...this.#joined.keys()];
  }

  isIn(roomId: string): boolean {
    return this.#joined.has(roomId);
  }

  isGranted(roomId: string): boolean {
    return this.#granted?.has(roomId) ?? false;
  }

  /** Whether an event is droppable in a room that it is in. */
  isDroppable(roomId: string, event: string): boolean {
    return this.isIn(roomId) && this.#rooms.get(roomId)?.channel.isDroppable?.(event) === true;
  }

  /** Returns the names of the events that it receives in a room. */
  subscriptions(roomId: string): string[] {
    const { receive } = rightsIn(this.user, roomId);
    return [...(this.#joined.get(roomId)?.wanted ?? [])].filter((name) => name === ANY_EVENT || covers(receive, name));
  }

  /** Applies a changed restriction of its user to the rooms that it is in. */
  applyRestriction(): void {
    for (const [roomId, membership] of this.#joined) {
      this.#want(roomId, membership, membership.wanted);
      this.#rooms.expelIfHidden(this, this.#rooms.find(roomId, null));
    }
  }

  /**
   * Enters a room, or changes the membership if it is there already.
   *
   * @param options `trusted` for the server's own code: skips permissions and the hook of the application
   * @throws RoomError
   * @throws StorageError
   */
  async join(request: JoinRequest, { trusted = false } = {}): Promise<Joined> {
    const room = trusted ? this.#grant(request.roomId) : this.#find(request.roomId);
    if (!trusted) {
      this.#rooms.assertPermitted(this.user, "read");
      if (room.isInbox && !room.admits(this.user) && !this.isGranted(room.id))
        throw new RoomError("JOIN_DENIED", "Only its owner can join an inbox.");
    }
    const names = request.events === undefined ? null : subscriptions([], request.events);
    return this.#enterInTurn(
      room,
      { roomId: room.id, names, epoch: null, fromSeq: 0, liveSince: null, isGranted: trusted },
      request,
      !trusted,
    );
  }

  leave(roomId: string): void {
    const room = this.remove(roomId, false);
    if (room !== undefined) this.#rooms.hooks.notify("onLeft", this, room);
  }

  /** Adds names of events to receive; `*` for all. Returns all names. @throws RoomError */
  subscribe(roomId: string, names: readonly string[]): string[] {
    return this.#subscribe(roomId, (known) => subscriptions(known, names));
  }

  /** Removes names of events to receive. Returns the remaining ones. @throws RoomError */
  unsubscribe(roomId: string, names: readonly string[]): string[] {
    return this.#subscribe(roomId, (known) => new Set([...known].filter((name) => !names.includes(name))));
  }

  /** Replaces the names of events to receive. Returns them. @throws RoomError */
  setSubscriptions(roomId: string, names: readonly string[]): string[] {
    return this.#subscribe(roomId, () => subscriptions([], names));
  }

  /**
   * Sends an event to a room that it is in, or to the inbox of a user. Resolves when the event is committed and sent to the members.
   * A droppable event resolves before its commit, so that the next request of the connection does not wait.
   *
   * @throws RoomError
   * @throws StorageError
   */
  async trigger({ roomId, ...event }: TriggerRequest): Promise<Triggered> {
    const room = this.#find(roomId);
    this.#rooms.assertPermitted(this.user, "write");
    if (!room.isInbox) this.#membership(roomId);
    this.#rooms.admitEvent(this.user, room, event.event);
    const isDroppable = this.isDroppable(roomId, event.event);
    if (isDroppable) {
      this.#droppableTriggers ??= new RateWindow(TRIGGER_RATE);
      admit(this.#droppableTriggers, "droppable events");
    } else {
      this.#triggers ??= new RateWindow(TRIGGER_RATE);
      admit(this.#triggers, "events");
    }
    if (room.isInbox) await this.#rooms.assertUserOf(room);
    return room.intake.send({ ...event, from: this.user.id }, !isDroppable);
  }

  /** Reads stored events of a room that it is in, newest first. @throws RoomError */
  async history({ roomId, ...query }: HistoryQuery & { readonly roomId: string }): Promise<RoomEvent[]> {
    const room = this.#find(roomId);
    this.#membership(roomId);
    this.#historyRequests ??= new RateWindow(HISTORY_RATE);
    admit(this.#historyRequests, "history requests");
    return this.#read(room, query);
  }

  /** @throws RoomError */
  createRoom(room: NewRoom): Promise<Room> {
    return this.#rooms.create(room, this.user);
  }

  /** @throws RoomError */
  deleteRoom(roomId: string): Promise<void> {
    return this.#rooms.delete(roomId, this.user);
  }

  /** Returns the rooms that its user may see. @throws RoomError */
  listRooms(): Room[] {
    this.#rooms.assertPermitted(this.user, "read");
    return this.#rooms.list(this.user);
  }

  /**
   * Ends it. Returns what `resume` of a later connection needs.
   *
   * @param options `isLost` unless it was ended on purpose: its user then stays in the rooms for a short time
   */
  close({ isLost = true } = {}): SuspendedClient {
    this.#isClosed = true;
    const rooms = new Map(Array.from(this.#entering?.values() ?? [], ({ room }) => [room.roomId, room]));
    for (const [roomId, { wanted: names, fromSeq, liveSince }] of this.#joined) {
      const epoch = this.#rooms.get(roomId)?.channel.opened?.epoch ?? null;
      rooms.set(roomId, { roomId, names, epoch, fromSeq, liveSince, isGranted: this.isGranted(roomId) });
    }
    this.#rooms.disconnect(this);
    for (const roomId of this.#joined.keys()) this.remove(roomId, isLost);
    return { roomIds: [...new Set([...this.#recentRemovals().keys(), ...rooms.keys()])], rooms: [...rooms.values()] };
  }

  /**
   * Enters the rooms of an earlier connection, without asking the application again. For clients that keep one cursor for all rooms. Call
   * `start` of each result.
   *
   * @param cursor epoch and number of the last event that the client has received, separated by a dot; `0` if it has received none; or the
   * result of `cursorAt`
   * @returns the rooms that it may still enter
   */
  async resume({ rooms }: SuspendedClient, cursor: string): Promise<Joined[]> {
    const received = this.#rooms.received(cursor);
    const joined = rooms.map(async (suspended) => {
      try {
        const room = suspended.isGranted ? this.#grant(suspended.roomId) : this.#find(suspended.roomId);
        this.#rooms.assertPermitted(this.user, "read");
        const { epoch, names } = suspended;
        const request = names === null ? {} : { events: [...names] };
        if (epoch === null) return await this.#enterInTurn(room, suspended, request, true);
        const plan = (open: OpenLog): ReplayPlan => {
          if (open.epoch !== epoch) throw roomNotFound(room.id);
          // Also if missed events were removed: this client would take a reset for new events.
          return { resume: "continued", afterSeq: continueAfter(suspended, received, open) };
        };
        return await this.#enterInTurn(room, suspended, { ...request, plan }, false);
      } catch (error) {
        if (error instanceof RoomError) return [];
        throw error;
      }
    });
    return (await Promise.all(joined)).flat();
  }

  remove(roomId: string, isLost: boolean): Room | undefined {
    const membership = this.#joined.get(roomId);
    this.#granted?.delete(roomId);
    if (membership === undefined) return undefined;
    this.#joined.delete(roomId);
    membership.end();
    const room = this.#rooms.get(roomId);
    room?.leave(this, isLost);
    return room;
  }

  noteRemoval(roomId: string): void {
    this.#removals = this.#recentRemovals();
    this.#removals.delete(roomId);
    this.#removals.set(roomId, performance.now());
  }

  #recentRemovals(): Map<string, number> {
    const removals = this.#removals ?? new Map<string, number>();
    for (const [roomId, at] of removals) {
      if (performance.now() - at < UNNOTICED_MS) break;
      removals.delete(roomId);
    }
    return removals;
  }

  /** Enters a room once earlier requests for the same room have ended. */
  async #enterInTurn(room: Room, suspended: SuspendedRoom, request: Entry, asksHook: boolean): Promise<Joined> {
    this.#entering ??= new Map();
    const earlier = this.#entering.get(room.id)?.end;
    const { promise: end, resolve } = Promise.withResolvers<void>();
    this.#entering.set(room.id, { room: suspended, end });
    try {
      await earlier;
      return await this.#enter(room, request, asksHook);
    } catch (error) {
      if (!this.isIn(room.id)) this.#granted?.delete(room.id);
      throw error;
    } finally {
      if (this.#entering?.get(room.id)?.end === end) this.#entering.delete(room.id);
      if (this.#entering?.size === 0) this.#entering = null;
      resolve();
    }
  }

  async #enter(room: Room, { events, plan: planOf, afterSeq, epoch }: Entry, asksHook: boolean): Promise<Joined> {
    const { id, definition } = room;
    if (!this.#joined.has(id)) {
      if (this.#joined.size >= JOINED_ROOMS) throw new RoomError("INVALID_REQUEST", `A connection can be in ${JOINED_ROOMS} rooms.`);
      if (asksHook) await this.#rooms.hooks.beforeJoin(this, room);
    }
    const open = await room.channel.open();
    await room.channel.pruning;
    // The room and the log do not change until the membership exists.
    if (this.#isClosed) throw new RoomError("JOIN_DENIED", "The connection is closed.");
    // The user may have lost the invitation while the application decided.
    if (asksHook || this.user.restriction !== undefined) this.#find(id);
    this.#rooms.admitConnection(this, room);
    const known = this.#joined.get(id);
    const wanted =
      events === undefined ? (known?.wanted ?? new Set(definition.defaultSubscriptions ?? [ANY_EVENT])) : subscriptions([], events);
    const { receive, presence } = rightsIn(this.user, id);
    const names = narrow(wanted, receive);
    const cursor = afterSeq === undefined ? {} : { afterSeq, ...(epoch !== undefined && { epoch }) };
    const plan = planOf?.(open) ?? planJoin(cursor, open, names, definition);
    const seq = open.log.committedSeq;
    const isNew = known === undefined;
    if (isNew) room.enter(this);
    let membership = known;
    if (membership === undefined || plan.resume !== "live") {
      known?.end();
      membership = new Membership(room.channel, open.log, this.transport, names, plan.afterSeq);
      this.#joined.set(id, membership);
    } else {
      membership.subscribe(names);
    }
    membership.wanted = wanted;
    const userId = this.user.id;
    const history = plan.resume === "live" ? await this.#historyOf(room, seq, isNew) : null;
    if (isNew) this.#rooms.hooks.notify("onJoined", this, room);
    return {
      room,
      epoch: open.epoch,
      seq,
      resume: plan.resume,
      afterSeq: plan.afterSeq,
      get participants() {
        return presence ? room.participants() : [{ userId }];
      },
      events: this.subscriptions(id),
      history,
      start: () => this.#start(id, membership),
    };
  }

  async #start(roomId: string, membership: Membership): Promise<void> {
    await membership.start();
    if (membership.hasFailed && this.#joined.get(roomId) === membership) this.leave(roomId);
  }

  /** Reads the events that a room sends to those who join it. */
  async #historyOf(room: Room, untilSeq: number, isNew: boolean): Promise<RoomEvent[] | null> {
    const { syncHistoryOnJoin: count } = room.definition;
    if (!count) return null;
    try {
      return await this.#read(room, { end: count === true ? HISTORY_EVENTS : count }, untilSeq);
    } catch (error) {
      if (isNew) this.remove(room.id, false);
      throw error;
    }
  }

  /** Reads the stored events that its user may receive. */
  async #read(room: Room, query: HistoryQuery, untilSeq?: number): Promise<RoomEvent[]> {
    const { restriction } = this.user;
    const events = await this.#rooms.stored.read(room, query, untilSeq, rightsIn(this.user, room.id).receive);
    return restriction === undefined ? events : events.map(restriction.redact);
  }

  /** @throws RoomError ROOM_NOT_FOUND */
  #find(roomId: string): Room {
    return this.#rooms.find(roomId, this.isGranted(roomId) ? null : this.user);
  }

  /** @throws RoomError ROOM_NOT_FOUND */
  #grant(roomId: string): Room {
    const room = this.#rooms.find(roomId, null);
    this.#granted ??= new Set();
    this.#granted.add(roomId);
    return room;
  }

  #subscribe(roomId: string, change: (known: Subscriptions) => Subscriptions): string[] {
    this.#find(roomId);
    const membership = this.#membership(roomId);
    this.#want(roomId, membership, change(membership.wanted));
    return this.subscriptions(roomId);
  }

  #want(roomId: string, membership: Membership, wanted: Subscriptions): void {
    membership.wanted = wanted;
    membership.subscribe(narrow(wanted, rightsIn(this.user, roomId).receive));
  }

  /** @throws RoomError PERMISSION_DENIED if it is not in the room */
  #membership(roomId: string): Membership {
    const membership = this.#joined.get(roomId);
    if (membership === undefined) throw new RoomError("PERMISSION_DENIED", `Join room '${roomId}' first.`);
    return membership;
  }
}

/** Adds names of events. @throws RoomError INVALID_REQUEST */
function subscriptions(known: Iterable<string>, names: readonly string[]): Subscriptions {
  for (const name of names) if (name !== ANY_EVENT) checkEventName(name);
  const all = new Set([...known, ...names]);
  if (all.size > SUBSCRIPTIONS) throw new RoomError("INVALID_REQUEST", `A client can subscribe to ${SUBSCRIPTIONS} events of a room.`);
  return all;
}
