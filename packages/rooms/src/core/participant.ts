export type { Participant } from "../generated/types.ts";

/** A person or program that uses rooms. */
export interface RoomUser {
  readonly id: string;
  /** Name shown to others. */
  readonly name?: string;
  /** Data of the application, such as claims. It is never sent. */
  readonly auth?: unknown;
  /** Confines the user to certain rooms and events. After a change, call `applyRestriction` of their client. */
  readonly restriction?: Restriction | undefined;
}

/** Rights of a restricted user in a room. In the lists of event names, `*` stands for all. */
export interface RoomRights {
  readonly roomId: string;
  /** Prefix of the ID of the room's log, which excludes other rooms that get the same `roomId`. Default: any log. */
  readonly logPrefix?: string;
  readonly send: readonly string[];
  readonly receive: readonly string[];
  /** Whether the user learns who else is in the room. */
  readonly presence?: boolean;
}

/** Limits of a user who is admitted only to certain rooms. */
export interface Restriction {
  /** The only rooms that exist for the user, whether public or private. */
  readonly rooms: readonly RoomRights[];
  /** Returns an event as the user may see it; the same object if nothing is hidden. Users with the same function share encoded events. */
  readonly redact: <Event extends { readonly event: string; readonly from: string; readonly meta?: object }>(event: Event) => Event;
  /** Parses the events that `redact` gets. Default: `JSON.parse`. */
  readonly parseJson?: (text: string) => unknown;
}
