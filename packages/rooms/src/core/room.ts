import { notify } from "./audience.ts";
import type { Channel } from "./channel.ts";
import { isDroppable, type RoomDefinition } from "./definitions.ts";
import type { DraftEvent } from "./events.ts";
import { NAMED_PEOPLE } from "./limits.ts";
import type { RoomUser } from "./participant.ts";
import { People } from "./people.ts";
import { rightsIn } from "./restriction.ts";
import { RoomError } from "./room-error.ts";
import type { Notice, Participant, RoomClient } from "./wire.ts";

/** Result of sending an event. */
export interface Triggered {
  readonly seq: number;
  /** Whether the event was sent before, with the same `clientEventId`. */
  readonly duplicate: boolean;
  readonly epoch: string;
  /** Unix milliseconds. */
  readonly ts: number;
}

/** Receiver of the events that are sent to a room. */
export interface Intake {
  /** Whether no events wait to be appended. */
  readonly isIdle: boolean;
  /**
   * Sends an event. Resolves when it is committed and sent to the members.
   *
   * @param awaitsCommit false to resolve as soon as it has its number
   * @throws RoomError
   * @throws StorageError
   */
  send(draft: DraftEvent, awaitsCommit?: boolean): Promise<Triggered>;
  /** Like `send`, but throws synchronously if the event is rejected without waiting for an asynchronous schema or hook. */
  submit(draft: DraftEvent): Promise<Triggered>;
}

const INBOX = "inbox:";
/** Maximum length of the ID of an inbox. */
const INBOX_LENGTH = 300;

/** A room with the people in it. */
export class Room {
  /** For the core. */
  readonly channel: Channel;
  /** For the core. */
  readonly intake: Intake;
  #definition: RoomDefinition;
  readonly #people = new People((change) => this.announce({ type: "presence", roomId: this.id, ...change }));
  readonly #clients = new Set<RoomClient>();
  #residents: readonly Participant[] = [];
  #isDeleted = false;

  constructor(definition: RoomDefinition, channel: Channel, createIntake: (room: Room) => Intake) {
    this.#definition = definition;
    this.channel = channel;
    this.change(definition);
    this.intake = createIntake(this);
  }

  get id(): string {
    return this.#definition.id;
  }

  get definition(): RoomDefinition {
    return this.#definition;
  }

  /** Number of people in it. */
  get size(): number {
    return this.#people.size;
  }

  get isFull(): boolean {
    return this.size >= (this.#definition.maxSize ?? Number.POSITIVE_INFINITY);
  }

  /** Whether it is the inbox of a user, to which others send events without entering it. */
  get isInbox(): boolean {
    return isInbox(this.id);
  }

  /** Returns the people in it, each once, and then its residents. */
  participants(): Participant[] {
    return this.#people.list().concat(this.#residents);
  }

  /** Sets the participants that are there without a connection, such as agents, and announces a change. They do not count as people. */
  setResidents(residents: readonly Participant[]): void {
    const lacking = (others: readonly Participant[]) => (one: Participant) => !others.some(({ userId }) => userId === one.userId);
    const joined = residents.filter(lacking(this.#residents));
    const left = this.#residents.filter(lacking(residents));
    this.#residents = residents;
    const isNamed = joined.length + left.length > 0 && this.size <= NAMED_PEOPLE;
    if (isNamed) this.announce({ type: "presence", roomId: this.id, size: this.size, joined, left });
  }

  has(userId: string): boolean {
    return this.#people.has(userId);
  }

  /** Whether a user may see and enter it. */
  admits({ id, restriction }: RoomUser): boolean {
    if (restriction !== undefined) {
      return restriction.rooms.some(({ roomId, logPrefix = "" }) => roomId === this.id && this.channel.logId.startsWith(logPrefix));
    }
    if (this.isInbox) return id === userOf(this.id);
    const { visibility, members = [], createdBy, excludesCreator } = this.#definition;
    return visibility !== "private" || (createdBy === id && !excludesCreator) || members.includes(id);
  }

  /** Connections that are in it. For the core. */
  get clients(): Iterable<RoomClient> {
    return this.#clients;
  }

  /** For the core. */
  change(definition: RoomDefinition): void {
    this.#definition = definition;
    this.channel.isDroppable = definition.events.some(({ droppable }) => droppable) ? (name) => isDroppable(definition, name) : null;
  }

  /** Adds a connection. For the core. @throws RoomError */
  enter(client: RoomClient): void {
    const { id, name } = client.user;
    this.assertExists();
    if (!this.has(id) && this.isFull) throw new RoomError("ROOM_FULL", `Room '${this.id}' is full. It holds ${this.size} people.`);
    this.#people.enter(name === undefined ? { userId: id } : { userId: id, name });
    this.#clients.add(client);
  }

  /** Removes a connection. For the core. @param isLost whether the person may reconnect soon */
  leave(client: RoomClient, isLost: boolean): void {
    if (this.#clients.delete(client)) this.#people.leave(client.user.id, isLost);
  }

  /** Sends a notice to all connections in it that may receive it. For the core. */
  announce(notice: Notice): void {
    const informed = [...this.#clients].filter(({ user }) => notice.type !== "presence" || rightsIn(user, this.id).presence);
    notify(
      notice,
      informed.map(({ transport }) => transport),
    );
  }

  /** Prevents that anybody enters or sends events. For the core. */
  end(): void {
    this.#isDeleted = true;
    this.#clients.clear();
    this.#people.clear();
  }

  /** @throws RoomError ROOM_NOT_FOUND if it was deleted */
  assertExists(): void {
    if (this.#isDeleted) throw roomNotFound(this.id);
  }
}

/** Whether an ID is that of the room in which a user receives direct messages. */
export function isInbox(roomId: string): boolean {
  return roomId.startsWith(INBOX) && roomId.length > INBOX.length && roomId.length <= INBOX_LENGTH;
}

/** Returns the ID of the user to whom an inbox belongs. */
export function userOf(inbox: string): string {
  return inbox.slice(INBOX.length);
}

export function roomNotFound(roomId: string): RoomError {
  return new RoomError("ROOM_NOT_FOUND", `Room '${roomId}' does not exist.`);
}
