import type { DiminuendoClient } from "../gateway/client.ts";
import type { Fields } from "../generated/calls.ts";
import type { EventMap } from "../generated/events.ts";
import type { RoomEvent, RoomJoined, RoomParticipant, RoomPresence, RoomSynced } from "../generated/types.ts";
import { ClosedError, ConnectionLostError, GatewayError } from "../shared/errors.ts";
import type { StateChange } from "../shared/link.ts";
import type { Listener } from "../shared/listeners.ts";
import { type RoomEventMap, RoomStream } from "./room-stream.ts";

/** One join of a room, with its own position and subscriptions. */
export interface RoomReader {
  readonly stream: RoomStream;
  joined: RoomJoined;
  names: string[];
  /** `seq` up to which all events were received; the cursor may be behind it. */
  received: number;
  /** Whether it ignores events until the unread ones are read. The next join repeats them. */
  isBehind: boolean;
}

const MEMBERSHIPS = new WeakMap<DiminuendoClient, Map<string, RoomMembership>>();

/** Keeps a client in a room while that has readers. A connection has one position in a room, so it resumes at that of the slowest. */
export class RoomMembership {
  readonly readers = new Set<RoomReader>();
  people: RoomPeople = { size: 0, participants: [] };
  /** Whether calls wait for the next join, before which the gateway would reject them. Events are ignored, as it repeats them. */
  holdsCalls = false;
  readonly #roomId: string;
  readonly #client: DiminuendoClient;
  readonly #listeners: readonly (() => void)[];
  /** Whether the gateway may regard the client as in the room. */
  #isEntered = false;
  /** Whether joins have overlapped, so that the gateway may send events that a reader has not asked for. */
  #isShared = false;
  /** Number of new readers that wait for their reply. */
  #adding = 0;
  /** Number of the current join request. Responses to older ones are ignored. */
  #attempt = 0;
  #failures = 0;
  #retry: ReturnType<typeof setTimeout> | undefined;

  static of(client: DiminuendoClient, roomId: string): RoomMembership {
    const rooms = MEMBERSHIPS.get(client) ?? new Map<string, RoomMembership>();
    const membership = rooms.get(roomId) ?? new RoomMembership(client, roomId);
    MEMBERSHIPS.set(client, rooms.set(roomId, membership));
    return membership;
  }

  private constructor(client: DiminuendoClient, roomId: string) {
    this.#roomId = roomId;
    this.#client = client;
    const on = <Type extends Extract<keyof RoomEventMap, keyof EventMap> | "error">(type: Type, listener: Listener<EventMap[Type]>) =>
      client.on(type, (event) => event.roomId === roomId && listener(event));
    this.#listeners = [
      client.on("state", (change) => this.#onState(change)),
      on("room_event", (event) => this.#receive(event)),
      on("room_synced", (event) => this.#receive(event)),
      on("room_presence", (event) => this.#onPresence(event)),
      on("room_deleted", (event) => {
        for (const { stream } of this.readers) stream.notify(event);
        this.#end(null);
      }),
      // The gateway could not read the missed events, and has left the room.
      on("error", (event) => event.messageType === undefined && this.#retryLater(0)),
    ];
  }

  /** Joins the room for a further reader. @throws GatewayError */
  async add(fields: Fields<"join_room">): Promise<RoomReader> {
    let reader: RoomReader | undefined;
    this.#isShared ||= this.#isEntered || this.#adding > 0;
    this.#adding++;
    this.#pause();
    const onReply = (joined: RoomJoined) => {
      const received = fields.afterSeq ?? joined.lastSeq;
      const stream = new RoomStream({ afterSeq: received, epoch: joined.epoch }, () => reader?.isBehind && this.#join());
      if (this.readers.size === 0) this.people = { size: joined.room.size, participants: joined.participants };
      reader = { stream, joined, names: joined.events, received, isBehind: false };
      this.readers.add(reader);
      this.#isEntered = true;
      this.#adding--;
      if (joined.resume === "reset") reset(reader);
      if (this.#isShared) this.#join();
      else this.#resume();
    };
    try {
      await this.#client.forHandles.call("join_room", fields, { repeatable: true, onReply });
    } catch (error) {
      this.#adding--;
      this.#join();
      void this.#leaveIfUnused();
      throw error;
    }
    return reader as RoomReader;
  }

  async subscribe(reader: RoomReader, names: string[]): Promise<void> {
    const events = namesOf([{ names }, ...[...this.readers].filter((other) => other !== reader)]);
    const onReply = () => {
      reader.names = names;
      // Another reader may have changed its names in the meantime.
      if (this.#isShared) this.#join();
    };
    await this.#client.forHandles.call("subscribe_room", { roomId: this.#roomId, events }, { isHeld: () => this.holdsCalls, onReply });
  }

  /** Ends a reader, and leaves the room after the last one. */
  async remove(reader: RoomReader): Promise<void> {
    if (!this.readers.delete(reader)) return;
    // Requested first, so that it precedes a new join by a listener.
    const left = this.#leaveIfUnused();
    reader.stream.end(null, true);
    await left;
  }

  async #leaveIfUnused(): Promise<void> {
    if (this.readers.size + this.#adding > 0) return;
    this.#pause();
    this.#resume();
    for (const remove of this.#listeners) remove();
    const rooms = MEMBERSHIPS.get(this.#client);
    if (rooms?.get(this.#roomId) === this) rooms.delete(this.#roomId);
    if (!this.#isEntered) return;
    // A failure is ignored: a lost connection has left all rooms.
    await this.#client.forHandles.call("leave_room", { roomId: this.#roomId }, { repeatable: false }).catch(() => undefined);
  }

  #receive(event: RoomEvent | RoomSynced): void {
    if (this.holdsCalls) return;
    if (event.type === "room_synced") this.#failures = 0;
    for (const reader of this.readers) {
      reader.isBehind ||= reader.stream.isFull;
      if (reader.isBehind || (event.type === "room_event" && event.seq <= reader.received)) continue;
      reader.received = event.seq;
      const isWanted = !this.#isShared || event.type === "room_synced" || reader.names.some((name) => name === "*" || name === event.event);
      if (isWanted) reader.stream.push(event);
    }
  }

  #onPresence(change: RoomPresence): void {
    this.people = afterPresence(this.people, change);
    for (const { stream } of this.readers) stream.notify(change);
  }

  #onState({ state, error }: StateChange): void {
    if (state === "closed") this.#end(error === null ? null : new ClosedError(error.message, { cause: error }));
    else if (state === "open") this.#join();
    else this.#pause();
  }

  /** Ignores events and earlier join requests, and holds calls. */
  #pause(): void {
    this.holdsCalls = true;
    this.#attempt++;
    clearTimeout(this.#retry);
  }

  #resume(): void {
    this.holdsCalls = false;
    this.#client.forHandles.sendWaiting();
  }

  /** Joins again for all readers. While some are being added, the reply to the last one does so. */
  #join(): void {
    const readers = [...this.readers];
    const [oldest] = readers;
    if (oldest === undefined || this.#adding > 0) return;
    this.#pause();
    for (const reader of readers) reader.isBehind = false;
    const attempt = this.#attempt;
    const afterSeq = Math.min(...readers.map(({ received }) => received));
    const fields = { roomId: this.#roomId, afterSeq, epoch: oldest.joined.epoch, events: namesOf(readers) };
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
    this.#resume();
    for (const reader of this.readers) {
      const { history } = reader.joined;
      reader.joined = history === undefined || joined.resume === "reset" ? joined : { ...joined, history };
      if (joined.resume === "reset") reset(reader);
    }
    const missed = missedPresence(this.people, joined);
    if (missed !== null) this.#onPresence(missed);
  }

  #retryLater(leastMs: number): void {
    this.#pause();
    this.#retry = setTimeout(() => this.#join(), Math.max(leastMs, this.#client.forHandles.retryDelay(this.#failures++)));
  }

  #end(error: Error | null): void {
    const readers = [...this.readers];
    this.readers.clear();
    this.#isEntered = false;
    void this.#leaveIfUnused();
    for (const { stream } of readers) stream.end(error, false);
  }
}

function reset(reader: RoomReader): void {
  reader.received = 0;
  reader.stream.push({ type: "reset", joined: reader.joined });
}

function namesOf(readers: readonly Pick<RoomReader, "names">[]): string[] {
  return [...new Set(readers.flatMap(({ names }) => names))];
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
