import type { DiminuendoClient } from "../gateway/client.ts";
import type { EventMap } from "../generated/events.ts";
import type { NewRoomEvent, RoomEvent, RoomJoined, RoomParticipant, RoomPresence, RoomSynced, Triggered } from "../generated/types.ts";
import { ClosedError, ConnectionLostError, GatewayError, RoomEndedError } from "../shared/errors.ts";
import type { StateChange } from "../shared/link.ts";
import type { Listener } from "../shared/listeners.ts";
import { randomId } from "../shared/random-id.ts";
import type { Cursor } from "../shared/session-cursor.ts";
import { type RoomEventMap, type RoomItem, RoomStream } from "./room-stream.ts";

/** Options of joining a room. With a cursor, the events after it are delivered first. */
export interface JoinRoomOptions extends Partial<Cursor> {
  /** Names of the events to receive; those of the room's `defaultSubscriptions` by default. */
  readonly events?: readonly string[];
}

/** Options of an event that is sent. `clientEventId` is random by default. */
export type TriggerOptions = Pick<NewRoomEvent, "meta" | "clientEventId">;

/** IDs of the rooms that each client has joined or is joining. A connection has one position in a room. */
const TAKEN = new WeakMap<DiminuendoClient, Set<string>>();

/** A room that a client has joined. It stays joined across reconnects, and delivers each event once and in order. */
export class JoinedRoom {
  readonly id: string;
  readonly #client: DiminuendoClient;
  readonly #stream: RoomStream;
  readonly #listeners: readonly (() => void)[];
  #joined: RoomJoined;
  #people: RoomPeople;
  #names: string[];
  /** `seq` up to which all events were received; the cursor may be behind it. */
  #received: number;
  /** `joining` and `behind` ignore events, which the next join repeats. `behind` waits until the unread events are read. */
  #stage: "live" | "joining" | "behind" | "ended" = "live";
  /** Whether calls wait for the next join, before which the gateway would reject them. */
  #holdsCalls = false;
  /** Number of the current join request. Responses to older ones are ignored. */
  #attempt = 0;
  #failures = 0;
  #retry: ReturnType<typeof setTimeout> | undefined;

  /**
   * Joins a room, or the caller's inbox.
   *
   * @throws GatewayError ROOM_NOT_FOUND, ROOM_FULL, JOIN_DENIED, FORBIDDEN
   * @throws TypeError if the client has joined the room already
   */
  static async join(client: DiminuendoClient, roomId: string, { afterSeq, epoch, events }: JoinRoomOptions = {}): Promise<JoinedRoom> {
    const taken = TAKEN.get(client) ?? new Set();
    if (taken.has(roomId)) throw new TypeError(`The client has joined room '${roomId}' already. Use that object, or leave it first.`);
    TAKEN.set(client, taken.add(roomId));
    const cursor = { ...(afterSeq === undefined ? {} : { afterSeq }), ...(epoch === undefined ? {} : { epoch }) };
    const fields = { roomId, ...cursor, ...(events === undefined ? {} : { events: [...events] }) };
    const rooms: JoinedRoom[] = [];
    try {
      await client.forHandles.call("join_room", fields, { onReply: (joined) => rooms.push(new JoinedRoom(client, joined, afterSeq)) });
    } catch (error) {
      taken.delete(roomId);
      throw error;
    }
    return rooms[0] as JoinedRoom;
  }

  private constructor(client: DiminuendoClient, joined: RoomJoined, afterSeq = joined.lastSeq) {
    this.id = joined.roomId;
    this.#client = client;
    this.#joined = joined;
    this.#people = { size: joined.room.size, participants: joined.participants };
    this.#names = joined.events;
    this.#received = afterSeq;
    this.#stream = new RoomStream({ afterSeq, epoch: joined.epoch }, () => this.#stage === "behind" && this.#join());
    if (joined.resume === "reset") this.#reset();
    const on = <Type extends Extract<keyof RoomEventMap, keyof EventMap> | "error">(type: Type, listener: Listener<EventMap[Type]>) =>
      client.on(type, (event) => event.roomId === this.id && listener(event));
    this.#listeners = [
      client.on("state", (change) => this.#onState(change)),
      on("room_event", (event) => this.#receive(event)),
      on("room_synced", (event) => this.#receive(event)),
      on("room_presence", (event) => this.#onPresence(event)),
      on("room_deleted", (event) => {
        this.#stream.notify(event);
        this.#end(null);
      }),
      // The gateway could not read the missed events, and has left the room.
      on("error", (event) => event.messageType === undefined && this.#retryLater(0)),
    ];
  }

  /** The reply to the latest join. That of the first one has the `history` of a room that sends it. */
  get joined(): RoomJoined {
    return this.#joined;
  }

  /** Position after the last event that was read. Pass it to `join` to continue in another process. */
  get cursor(): Cursor {
    return this.#stream.cursor;
  }

  /** Number of people in the room. */
  get size(): number {
    return this.#people.size;
  }

  /** People and agents in the room. The list is not updated while the room holds more than `roomNamedPeople`. */
  get participants(): readonly RoomParticipant[] {
    return this.#people.participants;
  }

  /** Adds a listener. The first one for events also receives those that have arrived since the join. Returns a function that removes it. */
  on<Type extends keyof RoomEventMap>(type: Type, listener: Listener<RoomEventMap[Type]>): () => void {
    return this.#stream.on(type, listener);
  }

  /** Returns a loop over the events that are not read yet. It ends with the room, and throws the error that ended it. */
  events(): AsyncIterableIterator<RoomItem> {
    return this.#stream.loop();
  }

  /**
   * Sends an event. Resolves when it is committed. It is sent again after a lost connection, and the room takes it once.
   *
   * @throws GatewayError EVENT_NOT_ALLOWED, VALIDATION_FAILED, FORBIDDEN
   * @throws RoomEndedError
   */
  async trigger(event: string, data: unknown = null, { clientEventId = randomId(), meta }: TriggerOptions = {}): Promise<Triggered> {
    this.#assertOpen();
    const fields = { roomId: this.id, event, data, clientEventId, ...(meta === undefined ? {} : { meta }) };
    return this.#client.forHandles.call("trigger", fields, { repeatable: true, isHeld: () => this.#holdsCalls });
  }

  /** Replaces the names of the events to receive; `*` for all. @throws RoomEndedError */
  async subscribe(events: readonly string[]): Promise<void> {
    this.#assertOpen();
    const names = [...events];
    const onReply = () => {
      this.#names = names;
    };
    await this.#client.forHandles.call("subscribe_room", { roomId: this.id, events: names }, { isHeld: () => this.#holdsCalls, onReply });
  }

  /** Leaves the room. Unread events are dropped. */
  async leave(): Promise<void> {
    if (this.#stage === "ended") return;
    this.#releaseCalls();
    // Requested first, so that it precedes a new join by a listener. A failure is ignored: a lost connection has left all rooms.
    const left = this.#client.forHandles.call("leave_room", { roomId: this.id }, { repeatable: false }).catch(() => undefined);
    this.#end(null, true);
    await left;
  }

  #receive(event: RoomEvent | RoomSynced): void {
    if (this.#stage !== "live") return;
    if (this.#stream.isFull) {
      this.#stage = "behind";
      return;
    }
    if (event.type === "room_synced") this.#failures = 0;
    this.#received = event.seq;
    this.#stream.push(event);
  }

  #onPresence(change: RoomPresence): void {
    this.#people = afterPresence(this.#people, change);
    this.#stream.notify(change);
  }

  #onState({ state, error }: StateChange): void {
    if (state === "closed") this.#end(error === null ? null : new ClosedError(error.message, { cause: error }));
    else if (state === "open") this.#join();
    else this.#pause();
  }

  /** Ignores events and earlier join requests, and holds calls. */
  #pause(): void {
    this.#holdsCalls = true;
    this.#attempt++;
    this.#stage = "joining";
    clearTimeout(this.#retry);
  }

  #releaseCalls(): void {
    this.#holdsCalls = false;
    this.#client.forHandles.sendWaiting();
  }

  #join(): void {
    this.#pause();
    const attempt = this.#attempt;
    const fields = { roomId: this.id, afterSeq: this.#received, epoch: this.#joined.epoch, events: this.#names };
    const onReply = (joined: RoomJoined) => attempt === this.#attempt && this.#onJoined(joined);
    // Urgent, so that it precedes the calls that wait to be sent.
    this.#client.forHandles.call("join_room", fields, { repeatable: false, urgent: true, onReply }).catch((error: Error) => {
      if (attempt !== this.#attempt || error instanceof ConnectionLostError) return;
      if (!(error instanceof GatewayError)) this.#retryLater(0);
      else if (error.retryable) this.#retryLater(error.retryAfterMs ?? 0);
      else this.#end(error);
    });
  }

  #onJoined(joined: RoomJoined): void {
    this.#stage = "live";
    this.#joined = joined;
    this.#releaseCalls();
    if (joined.resume === "reset") this.#reset();
    const missed = missedPresence(this.#people, joined);
    if (missed !== null) this.#onPresence(missed);
  }

  #reset(): void {
    this.#received = 0;
    this.#stream.push({ type: "reset", joined: this.#joined });
  }

  #retryLater(leastMs: number): void {
    this.#pause();
    this.#retry = setTimeout(() => this.#join(), Math.max(leastMs, this.#client.forHandles.retryDelay(this.#failures++)));
  }

  #end(error: Error | null, discards = false): void {
    if (this.#stage === "ended") return;
    this.#pause();
    this.#stage = "ended";
    this.#releaseCalls();
    for (const remove of this.#listeners) remove();
    TAKEN.get(this.#client)?.delete(this.id);
    this.#stream.end(error, discards);
  }

  #assertOpen(): void {
    if (this.#stage === "ended") throw new RoomEndedError(`Room '${this.id}' was left or deleted.`);
  }
}

/** The participants of a room, as far as the gateway names them. */
interface RoomPeople {
  readonly size: number;
  readonly participants: readonly RoomParticipant[];
}

/** Applies a change. Pure. */
function afterPresence({ participants }: RoomPeople, { size, joined = [], left = [] }: RoomPresence): RoomPeople {
  const stayed = withoutParticipants(participants, left);
  return { size, participants: [...stayed, ...withoutParticipants(joined, stayed)] };
}

/** Returns the change between the known people and those of a new join; null if there is none. Pure. */
function missedPresence(known: RoomPeople, { roomId, room: { size }, participants }: RoomJoined): RoomPresence | null {
  const joined = withoutParticipants(participants, known.participants);
  const left = withoutParticipants(known.participants, participants);
  return size === known.size && joined.length + left.length === 0 ? null : { type: "room_presence", roomId, size, joined, left };
}

function withoutParticipants(participants: readonly RoomParticipant[], others: readonly RoomParticipant[]): RoomParticipant[] {
  const ids = new Set(others.map(({ userId }) => userId));
  return participants.filter(({ userId }) => !ids.has(userId));
}
