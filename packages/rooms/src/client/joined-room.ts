import type { Participant } from "../core/participant.ts";
import type { EventMessage, ExtendedJoinReply, Presence } from "../protocol.ts";
import type { RoomHandlers } from "./room-handlers.ts";

/** State of a room that the client is in: its cursor, subscriptions and people. It outlives connections. */
export class JoinedRoom {
  readonly id: string;
  name: string;
  /** Names of the events that the server sends. */
  subscriptions: readonly string[];
  droppable: ExtendedJoinReply["droppable"];
  size = 0;
  /** Null if the room is too large to know them. */
  people: Map<string, Participant> | null = null;
  readonly sendsHistory: boolean;
  /** Whether the server knows that the client is in it, on this connection. */
  isEntered = true;
  hasEnded = false;
  /** Handlers of all its contexts. */
  readonly handlers = new Set<RoomHandlers>();
  #epoch: string;
  #seq: number;

  constructor(reply: ExtendedJoinReply) {
    this.id = reply.roomId;
    this.name = reply.roomName;
    this.subscriptions = reply.events;
    this.droppable = reply.droppable;
    this.sendsHistory = reply.history !== undefined;
    this.#epoch = reply.epoch;
    this.#seq = reply.seq;
    this.#setPeople(reply);
  }

  /** Returns the request that enters it again, and continues after the last event. */
  rejoinRequest(): object {
    return { roomId: this.id, afterSeq: this.#seq, epoch: this.#epoch, events: this.subscriptions };
  }

  rejoined(reply: ExtendedJoinReply): void {
    const before = this.people;
    const size = this.size;
    this.isEntered = true;
    this.subscriptions = reply.events;
    this.droppable = reply.droppable;
    this.name = reply.roomName;
    if (reply.resume === "reset") this.#seq = 0;
    this.#epoch = reply.epoch;
    this.#setPeople(reply);
    if (reply.resume === "reset") for (const handlers of this.handlers) handlers.reset();
    const now = this.people;
    if (before === null || now === null) {
      if (size !== this.size) this.#announce({ roomId: this.id, size: this.size });
      return;
    }
    this.#report(before, now);
  }

  /** @param cursor `epoch.seq` */
  receive(message: EventMessage, cursor: string): void {
    const seq = Number(cursor.slice(cursor.lastIndexOf(".") + 1));
    // Events before the reply to `join` are repeated in the replay.
    if (!this.isEntered || seq <= this.#seq) return;
    this.#seq = seq;
    for (const handlers of [...this.handlers]) handlers.receive({ ...message, seq });
  }

  changePeople(presence: Presence): void {
    const { size, joined, left = [] } = presence;
    const before = this.people;
    this.size = size;
    if (before === null || joined === undefined) {
      this.people = null;
      this.#announce(presence);
      return;
    }
    const now = new Map(before);
    for (const { userId } of left) now.delete(userId);
    for (const person of joined) now.set(person.userId, person);
    this.people = now;
    this.#report(before, now);
  }

  end(): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    for (const handlers of this.handlers) handlers.end();
  }

  #announce(presence: Presence): void {
    for (const { onPresence } of this.handlers) onPresence.call(presence);
  }

  #setPeople({ size, participants }: ExtendedJoinReply): void {
    this.size = size;
    this.people = participants === undefined ? null : new Map(participants.map((person) => [person.userId, person]));
  }

  /** Reports the difference between two lists of people, if there is one. */
  #report(before: ReadonlyMap<string, Participant>, now: ReadonlyMap<string, Participant>): void {
    const joined = [...now.values()].filter(({ userId }) => !before.has(userId));
    const left = [...before.values()].filter(({ userId }) => !now.has(userId));
    if (joined.length + left.length > 0) this.#announce({ roomId: this.id, size: this.size, joined, left });
  }
}
