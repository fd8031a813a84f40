import type { RoomCursor, SuspendedRoom } from "./cursor.ts";
import type { RoomEvent } from "./events.ts";
import type { Participant } from "./participant.ts";
import type { Room } from "./room.ts";

/** Request to enter a room. With a cursor, events that the client has missed are sent first. */
export interface JoinRequest extends RoomCursor {
  readonly roomId: string;
  /** Names of the events to receive. Default: those of the room. */
  readonly events?: readonly string[];
}

/** Result of entering a room. */
export interface Joined {
  readonly room: Room;
  readonly epoch: string;
  /** Last event before the client has entered. */
  readonly seq: number;
  /** Whether the client gets only new events, all that it has missed, or all that are stored because its cursor is no longer valid. */
  readonly resume: "live" | "continued" | "reset";
  /** Events after this one follow. */
  readonly afterSeq: number;
  readonly participants: Participant[];
  /** Names of the events that the client receives. */
  readonly events: string[];
  /** Stored events, newest first; null if the room sends none. */
  readonly history: RoomEvent[] | null;
  /** Call it after the reply. Events wait until then. Resolves when they are live, or the client has left. */
  readonly start: () => Promise<void>;
}

/** An event that a client sends. */
export interface TriggerRequest {
  readonly roomId: string;
  readonly event: string;
  readonly data: unknown;
  readonly meta?: object;
  /** An event of the same sender with the same ID is not sent again. */
  readonly clientEventId?: string;
}

/** Rooms of a client whose connection was lost. */
export interface SuspendedClient {
  /** Rooms that the client may believe to be in: also those of whose end it was notified when the connection may have been lost already. */
  readonly roomIds: readonly string[];
  readonly rooms: readonly SuspendedRoom[];
}
