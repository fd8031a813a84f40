import { ABSENCE_MS, NAMED_PEOPLE, PRESENCE_DELAY_MS } from "./limits.ts";
import type { Participant } from "./wire.ts";

/** A change of the people in a room. */
export interface PresenceChange {
  readonly size: number;
  /** Absent in a large room. */
  readonly joined?: readonly Participant[];
  readonly left?: readonly Participant[];
}

interface Presence {
  readonly participant: Participant;
  connections: number;
}

/**
 * The people in a room. Each counts once, whatever the number of connections. Somebody whose last connection is lost stays for a while, so
 * that a short break does not count as a change.
 */
export class People {
  readonly #onChange: (change: PresenceChange) => void;
  readonly #present = new Map<string, Presence>();
  /** Times at which people leave who have no connection any more, in this order. */
  readonly #leaving = new Map<string, number>();
  #leaveTimer: NodeJS.Timeout | undefined;
  readonly #joined = new Map<string, Participant>();
  readonly #left = new Map<string, Participant>();
  #changeTimer: NodeJS.Timeout | undefined;

  constructor(onChange: (change: PresenceChange) => void) {
    this.#onChange = onChange;
  }

  get size(): number {
    return this.#present.size;
  }

  has(userId: string): boolean {
    return this.#present.has(userId);
  }

  list(): Participant[] {
    return Array.from(this.#present.values(), ({ participant }) => participant);
  }

  /** Adds a connection of a person. */
  enter(participant: Participant): void {
    const { userId } = participant;
    const presence = this.#present.get(userId);
    if (presence !== undefined) {
      presence.connections++;
      this.#leaving.delete(userId);
      return;
    }
    this.#present.set(userId, { participant, connections: 1 });
    // Opposite changes do not cancel out: a client that has joined between them has seen the first.
    this.#left.delete(userId);
    this.#joined.set(userId, participant);
    this.#announce();
  }

  /** Removes a connection of a person. @param isLost whether the person may reconnect soon */
  leave(userId: string, isLost: boolean): void {
    const presence = this.#present.get(userId);
    if (presence === undefined || --presence.connections > 0) return;
    if (!isLost) {
      this.#remove(userId);
      return;
    }
    this.#leaving.set(userId, performance.now() + ABSENCE_MS);
    this.#leaveTimer ??= setTimeout(this.#removeAbsent, ABSENCE_MS).unref();
  }

  /** Removes everybody, without a notification. */
  clear(): void {
    clearTimeout(this.#leaveTimer);
    clearTimeout(this.#changeTimer);
    this.#leaveTimer = undefined;
    this.#changeTimer = undefined;
    for (const people of [this.#present, this.#leaving, this.#joined, this.#left]) people.clear();
  }

  #remove(userId: string): void {
    const presence = this.#present.get(userId);
    if (presence === undefined) return;
    this.#present.delete(userId);
    this.#leaving.delete(userId);
    this.#joined.delete(userId);
    this.#left.set(userId, presence.participant);
    this.#announce();
  }

  readonly #removeAbsent = (): void => {
    this.#leaveTimer = undefined;
    for (const [userId, at] of this.#leaving) {
      const wait = at - performance.now();
      if (wait > 0) {
        this.#leaveTimer = setTimeout(this.#removeAbsent, wait).unref();
        return;
      }
      this.#remove(userId);
    }
  };

  #announce(): void {
    this.#changeTimer ??= setTimeout(() => {
      this.#changeTimer = undefined;
      const joined = [...this.#joined.values()];
      const left = [...this.#left.values()];
      this.#joined.clear();
      this.#left.clear();
      if (joined.length + left.length === 0) return;
      this.#onChange(this.size > NAMED_PEOPLE ? { size: this.size } : { size: this.size, joined, left });
    }, PRESENCE_DELAY_MS).unref();
  }
}
