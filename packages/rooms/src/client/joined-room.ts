import type { Participant } from "../core/participant.ts";
import type { EventMessage, ExtendedJoinReply, NumberedMessage, Presence } from "../protocol.ts";
import { Handlers } from "./handlers.ts";

/** State of a room that the client is in: its cursor, subscriptions and people. It outlives connections. */
export class JoinedRoom {
  readonly id: string;
  name: string;
  /** Names of the events that the server sends. */
  subscriptions: readonly string[];
  size = 0;
  /** Null if the room is too large to know them. */
  people: Map<string, Participant> | null = null;
  readonly history: readonly NumberedMessage[];
  /** Whether the server knows that the client is in it, on this connection. */
  isEntered = true;
  hasEnded = false;
  readonly onEvent = new Handlers<[NumberedMessage]>();
  readonly onPresence = new Handlers<[Presence]>();
  readonly onReset = new Handlers<[]>();
  readonly onLeft = new Handlers<[]>();
  #epoch: string;
  #seq: number;
  /** Events that arrive before the application has had its turn to add handlers; null afterwards. */
  #early: NumberedMessage[] | null = [];

  constructor(reply: ExtendedJoinReply) {
    this.id = reply.roomId;
    this.name = reply.roomName;
    this.subscriptions = reply.events;
    this.history = reply.history ?? [];
    this.#epoch = reply.epoch;
    this.#seq = reply.seq;
    this.#setPeople(reply);
    setTimeout(() => {
      const early = this.#early ?? [];
      this.#early = null;
      for (const message of early) this.#deliver(message);
    });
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
    this.name = reply.roomName;
    if (reply.epoch !== this.#epoch || reply.seq < this.#seq) this.#seq = 0;
    this.#epoch = reply.epoch;
    this.#setPeople(reply);
    if (reply.resume === "reset") this.onReset.call();
    const now = this.people;
    if (before === null || now === null) {
      if (size !== this.size) this.onPresence.call({ roomId: this.id, size: this.size });
      return;
    }
    this.#report(before, now);
  }

  /** @param cursor `epoch.seq` */
  receive(message: EventMessage, cursor: string): void {
    const seq = Number(cursor.slice(cursor.lastIndexOf(".") + 1));
    // Events before the reply to `join` come again in the replay. After a reset, so do those that the client has.
    if (!this.isEntered || seq <= this.#seq) return;
    this.#seq = seq;
    if (this.#early === null) this.#deliver({ ...message, seq });
    else this.#early.push({ ...message, seq });
  }

  changePeople(presence: Presence): void {
    const { size, joined, left = [] } = presence;
    const before = this.people;
    this.size = size;
    if (before === null || joined === undefined) {
      this.people = null;
      this.onPresence.call(presence);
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
    this.onLeft.call();
  }

  #deliver(message: NumberedMessage): void {
    if (!this.hasEnded) this.onEvent.call(message);
  }

  #setPeople({ size, participants }: ExtendedJoinReply): void {
    this.size = size;
    this.people = participants === undefined ? null : new Map(participants.map((person) => [person.userId, person]));
  }

  /** Reports the difference between two lists of people, if there is one. */
  #report(before: ReadonlyMap<string, Participant>, now: ReadonlyMap<string, Participant>): void {
    const joined = [...now.values()].filter(({ userId }) => !before.has(userId));
    const left = [...before.values()].filter(({ userId }) => !now.has(userId));
    if (joined.length + left.length > 0) this.onPresence.call({ roomId: this.id, size: this.size, joined, left });
  }
}
