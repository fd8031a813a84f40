import type { DiminuendoClient } from "../gateway/client.ts";
import { isMarkedDroppable } from "../generated/drop-gate.ts";
import type { NewRoomEvent, RoomJoined, RoomParticipant, Triggered } from "../generated/types.ts";
import { GatewayError, RoomEndedError } from "../shared/errors.ts";
import type { Listener } from "../shared/listeners.ts";
import { randomId } from "../shared/random-id.ts";
import type { Cursor } from "../shared/session-cursor.ts";
import { RoomMembership, type RoomReader } from "./room-membership.ts";
import type { RoomEventMap, RoomItem } from "./room-stream.ts";

/** Options of joining a room. With a cursor, the events after it are delivered first. */
export interface JoinRoomOptions extends Partial<Cursor> {
  /** Names of the events to receive; those of the room's `defaultSubscriptions` by default. */
  readonly events?: readonly string[];
}

/** Options of an event that is sent. `clientEventId` is random by default. */
export type TriggerOptions = Pick<NewRoomEvent, "meta" | "clientEventId">;

/** Number of times that a join is repeated after a temporary failure. Once joined, a room is rejoined without a limit. */
const JOIN_RETRIES = 5;

/** A room that a client has joined. It stays joined across reconnects, and delivers each event once and in order. */
export class JoinedRoom {
  readonly id: string;
  readonly #client: DiminuendoClient;
  readonly #membership: RoomMembership;
  readonly #reader: RoomReader;

  /**
   * Joins a room, or the caller's inbox. Joins may overlap: each has its own listeners, cursor and subscriptions.
   *
   * @throws GatewayError ROOM_NOT_FOUND, ROOM_FULL, JOIN_DENIED, FORBIDDEN
   */
  static async join(client: DiminuendoClient, roomId: string, { afterSeq, epoch, events }: JoinRoomOptions = {}): Promise<JoinedRoom> {
    const cursor = { ...(afterSeq === undefined ? {} : { afterSeq }), ...(epoch === undefined ? {} : { epoch }) };
    const fields = { roomId, ...cursor, ...(events === undefined ? {} : { events: [...events] }) };
    for (let retries = 0; ; retries++) {
      try {
        const membership = RoomMembership.of(client, roomId);
        return new JoinedRoom(client, membership, await membership.add(fields));
      } catch (error) {
        if (!(error instanceof GatewayError && error.retryable) || error.code === "ROOM_FULL" || retries === JOIN_RETRIES) throw error;
        const delay = Math.max(error.retryAfterMs ?? 0, client.forHandles.retryDelay(retries));
        await new Promise((resolve) => setTimeout(resolve, delay));
      }
    }
  }

  private constructor(client: DiminuendoClient, membership: RoomMembership, reader: RoomReader) {
    this.id = reader.joined.roomId;
    this.#client = client;
    this.#membership = membership;
    this.#reader = reader;
  }

  /** The reply to the latest join. Until a reset, it has the `history` of the first one, if the room sends it. */
  get joined(): RoomJoined {
    return this.#reader.joined;
  }

  /** Position after the last event that was read. Pass it to `join` to continue in another process. */
  get cursor(): Cursor {
    return this.#reader.stream.cursor;
  }

  /** Number of people in the room. */
  get size(): number {
    return this.#membership.people.size;
  }

  /** People and agents in the room. The list is not updated while the room holds more than `roomNamedPeople`. */
  get participants(): readonly RoomParticipant[] {
    return this.#membership.people.participants;
  }

  /** Adds a listener. The first one for events also receives those that have arrived since the join. Returns a function that removes it. */
  on<Type extends keyof RoomEventMap>(type: Type, listener: Listener<RoomEventMap[Type]>): () => void {
    return this.#reader.stream.on(type, listener);
  }

  /** Returns a loop over the events that are not read yet. It ends with the room, and throws the error that ended it. */
  events(): AsyncIterableIterator<RoomItem> {
    return this.#reader.stream.loop();
  }

  /**
   * Sends an event. Resolves when it is committed. It is sent again after a lost connection, and the room takes it once.
   * A droppable event is sent at once or never; `seq` is 0 if it is dropped.
   *
   * @throws GatewayError EVENT_NOT_ALLOWED, VALIDATION_FAILED, FORBIDDEN; INVALID_MESSAGE, without sending, for data that is too large or not JSON
   * @throws RoomEndedError
   */
  async trigger(event: string, data: unknown = null, { clientEventId = randomId(), meta }: TriggerOptions = {}): Promise<Triggered> {
    this.#assertOpen();
    const fields = { roomId: this.id, event, data, clientEventId, ...(meta === undefined ? {} : { meta }) };
    const { droppable, epoch } = this.joined;
    const ifDropped: Triggered = { type: "triggered", roomId: this.id, seq: 0, epoch, ts: Date.now(), duplicate: false };
    const delivery = isMarkedDroppable(event, droppable) ? { ifDropped } : { repeatable: true };
    return this.#client.forHandles.call("trigger", fields, { ...delivery, isHeld: () => this.#membership.holdsCalls });
  }

  /** Replaces the names of the events to receive; `*` for all. @throws RoomEndedError */
  async subscribe(events: readonly string[]): Promise<void> {
    this.#assertOpen();
    await this.#membership.subscribe(this.#reader, [...events]);
  }

  /** Ends this join, and leaves the room unless the client has others. Unread events are dropped. */
  leave(): Promise<void> {
    return this.#membership.remove(this.#reader);
  }

  #assertOpen(): void {
    if (!this.#membership.readers.has(this.#reader)) throw new RoomEndedError(`Room '${this.id}' was left or deleted.`);
  }
}
