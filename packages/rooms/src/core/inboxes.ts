import { ANY_EVENT, type RoomDefinition } from "./definitions.ts";
import type { Room } from "./room.ts";

/** Events that are stored in an inbox. */
const INBOX_EVENTS = [{ name: ANY_EVENT, history: { enabled: true, limit: 100 } }];
/** Time for which an inbox is kept after it was asked for, in ms. Longer than any request takes to open its log. */
const INBOX_KEPT_MS = 30_000;

/** Rooms in which users receive direct messages. Clients can name any, so those that are not in use are dropped. */
export class Inboxes {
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
