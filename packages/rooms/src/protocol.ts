import type { Participant } from "./core/participant.ts";
import type { RoomErrorCode } from "./core/room-error.ts";

/* Messages of the Socket.IO protocol, which server and client share. Browsers load this file. */

/** An event of a room. */
export interface EventMessage<Data = unknown, Name extends string = string> {
  readonly event: Name;
  readonly roomId: string;
  readonly data: Data;
  /** ID of the user who has sent it; `system` for the server. */
  readonly from: string;
  /** Unix milliseconds. */
  readonly timestamp: number;
  /** Additional data of the sender, which no schema checks. */
  readonly meta?: Record<string, unknown>;
  /** ID that the sender has given to it. */
  readonly clientEventId?: string;
}

/** A committed event, with its number in the room. */
export interface NumberedMessage<Data = unknown, Name extends string = string> extends EventMessage<Data, Name> {
  readonly seq: number;
}

/** A room as clients see it. */
export interface RoomInfo {
  readonly id: string;
  readonly name: string;
  readonly description?: string;
  /** Number of people in it. */
  readonly size: number;
  readonly maxSize?: number;
  readonly createdById?: string;
}

/** Reason for which a request or connection has failed. */
export interface Failure {
  /** Servers may add codes. */
  readonly code: RoomErrorCode | "UNAUTHENTICATED" | "INTERNAL" | (string & {});
  readonly message: string;
  /** Time after which the request may succeed, in ms. */
  readonly retryAfterMs?: number;
}

/** Acknowledgement of a request. */
export type Acknowledgement<Reply = object> = ({ readonly ok: true } & Reply) | ({ readonly ok: false } & Failure);

/** Acknowledgement of `dialogue:join`. */
export interface JoinReply {
  /** Last event before the client has entered. */
  readonly seq: number;
  readonly epoch: string;
  /** Whether only new events follow, all that the client has missed, or all stored ones because its cursor is no longer valid. */
  readonly resume: "live" | "continued" | "reset";
}

/** Acknowledgement of `dialogue:join` for clients that have asked for extensions. */
export interface ExtendedJoinReply extends JoinReply {
  readonly roomId: string;
  readonly roomName: string;
  /** Names of the events that the client receives. */
  readonly events: string[];
  /** Number of people in the room. */
  readonly size: number;
  /** Absent in a large room. */
  readonly participants?: Participant[];
  /** Stored events, newest first, if the room sends them. */
  readonly history?: NumberedMessage[];
}

/** Acknowledgement of `dialogue:trigger`. */
export interface TriggerReply {
  readonly seq: number;
  /** Whether the event was sent before, with the same `clientEventId`. */
  readonly duplicate: boolean;
}

/** A change of the people in a room. */
export interface Presence {
  readonly roomId: string;
  readonly size: number;
  /** Absent in a large room. */
  readonly joined?: readonly Participant[];
  readonly left?: readonly Participant[];
}

/**
 * Query parameter with which a client asks for extensions: it resumes its rooms by itself, receives `dialogue:presence`, and gets replies
 * only as acknowledgements.
 */
export const EXTENSIONS = "extensions";

/** Query parameter that states whether `dialogue:event` has its cursor as a second argument: `1` or `0`. */
export const CURSORS = "cursors";
