import type * as Spec from "./generated/types.ts";

/* Messages of the Socket.IO protocol, which server and client share. Browsers load this file. */

export type { ExtendedJoinReply, JoinReply, Presence, RoomInfo, TriggerReply } from "./generated/types.ts";

/** An event of a room. */
export interface EventMessage<Data = unknown, Name extends string = string> extends Readonly<Spec.EventMessage> {
  readonly event: Name;
  readonly data: Data;
}

/** A committed event, with its number in the room. */
export interface NumberedMessage<Data = unknown, Name extends string = string> extends EventMessage<Data, Name> {
  readonly seq: number;
}

/** Reason for which a request or connection has failed. */
export interface Failure extends Readonly<Spec.Failure> {
  readonly code: Spec.RoomErrorCode | "UNAUTHENTICATED" | "INTERNAL" | (string & {});
}

/** Acknowledgement of a request. */
export type Acknowledgement<Reply = object> = ({ readonly ok: true } & Reply) | ({ readonly ok: false } & Failure);

/**
 * Query parameter with which a client asks for extensions: it resumes its rooms by itself, receives `dialogue:presence`, and gets replies
 * only as acknowledgements.
 */
export const EXTENSIONS = "extensions";

/** Query parameter that states whether `dialogue:event` has its cursor as a second argument: `1` or `0`. */
export const CURSORS = "cursors";
