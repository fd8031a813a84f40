import type { SuspendedClient } from "../core/client.ts";
import { RETENTION_MS } from "../core/limits.ts";
import type { RoomUser } from "../core/participant.ts";
import type { Rooms } from "../core/rooms.ts";
import type { Connection } from "./connection.ts";

/** Maximum number of lost connections that are remembered. Beyond it, the oldest are forgotten. */
const MAX_LOST_CONNECTIONS = 100_000;

/** Owner of a session. */
export interface SessionOwner {
  readonly rooms: Rooms;
  readonly user: RoomUser;
}

interface LostConnection extends SessionOwner {
  readonly suspended: SuspendedClient;
  /** On the clock of `performance.now()`. */
  readonly expiresAt: number;
}

/** Connections by the secret ID with which Socket.IO clients reconnect. Lost ones are remembered as long as the events they miss. */
export class Sessions {
  readonly #open = new Map<string, Connection>();
  /** In the order of expiry. */
  readonly #lost = new Map<string, LostConnection>();
  #timer: NodeJS.Timeout | undefined;

  ownerOf(id: string): SessionOwner | undefined {
    const open = this.#open.get(id);
    return open === undefined ? this.#lost.get(id) : { rooms: open.rooms, user: open.client.user };
  }

  /** Removes a session, and returns its rooms. Clients often notice a break first, so its connection is ended if it is still open. */
  take(id: string): SuspendedClient | undefined {
    this.#open.get(id)?.drop();
    const lost = this.#lost.get(id);
    this.#lost.delete(id);
    return lost?.suspended;
  }

  add(connection: Connection): void {
    this.#open.set(connection.sessionId, connection);
  }

  /** @param suspended null if the client cannot resume it */
  end({ sessionId, rooms, client: { user } }: Connection, suspended: SuspendedClient | null): void {
    this.#open.delete(sessionId);
    if (suspended === null) return;
    this.#lost.set(sessionId, { rooms, user, suspended, expiresAt: performance.now() + RETENTION_MS });
    this.#expire();
  }

  connections(): Iterable<Connection> {
    return this.#open.values();
  }

  clear(): void {
    this.#lost.clear();
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #expire(): void {
    for (const [id, { expiresAt }] of this.#lost) {
      const wait = expiresAt - performance.now();
      if (wait > 0 && this.#lost.size <= MAX_LOST_CONNECTIONS) {
        this.#timer ??= setTimeout(() => {
          this.#timer = undefined;
          this.#expire();
        }, wait).unref();
        return;
      }
      this.#lost.delete(id);
    }
  }
}
