import type { DraftEvent, RoomEvent } from "./events.ts";
import type { Room } from "./room.ts";
import type { RoomClient } from "./wire.ts";

type Notified = void | Promise<void>;

/** Change of an event by a hook. The schema of the event checks the new data. */
export interface EventChange {
  readonly data?: unknown;
  readonly meta?: object;
}

/**
 * Functions of the application that take part in what happens. Those that begin with `before` reject it by throwing: clients get the
 * message of a `RoomError`, while other errors are only reported to the application.
 */
export interface RoomHooks {
  /** Decides whether a client may enter a room. Time limit: 2 s. */
  beforeJoin?(client: RoomClient, room: Room): Notified;
  /** Decides whether an event is sent, or changes it. Later events of the room wait. Time limit: 200 ms. */
  beforeEach?(event: DraftEvent, room: Room): Notified | EventChange | Promise<EventChange | undefined>;
  /** @param recipients number of connections that the event was sent to */
  afterEach?(event: RoomEvent, room: Room, recipients: number): Notified;
  onConnected?(client: RoomClient): Notified;
  onDisconnected?(client: RoomClient): Notified;
  onJoined?(client: RoomClient, room: Room): Notified;
  onLeft?(client: RoomClient, room: Room): Notified;
  onCreated?(room: Room): Notified;
  onUpdated?(room: Room): Notified;
  onDeleted?(room: Room): Notified;
  /** Called with stored events of one name that have left the history, because there are newer ones or the room was deleted. Newest first. */
  onEvicted?(room: Room, eventName: string, events: RoomEvent[]): Notified;
  /** Returns events that are older than the stored ones, newest first. Both numbers count from the newest of them. */
  loadOlder?(room: Room, eventName: string, start: number, end: number): Promise<readonly RoomEvent[]>;
}
