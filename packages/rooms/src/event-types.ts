import type { StandardSchemaV1 } from "@standard-schema/spec";

/* Types from which the compiler knows the events of a room, on the server and in clients. */

/** Number of newest events of a name that a room stores. */
export interface EventHistoryConfig {
  readonly enabled: boolean;
  readonly limit: number;
}

/** An event that rooms can accept. Senders pass `In`; receivers get `Out`, which the schema makes of it. */
export interface EventDefinition<Name extends string = string, In = unknown, Out = In> {
  /** Name, or `*` for any that the room does not define. */
  readonly name: Name;
  readonly schema?: StandardSchemaV1<In, Out>;
  readonly description?: string;
  /** Without it, events are kept for two minutes, for clients that reconnect. */
  readonly history?: EventHistoryConfig;
  /** Whether only the server, and users who may `manage` rooms, can send it. */
  readonly backendOnly?: boolean;
  /** Whether it may be lost so that it does not delay others: slow clients skip it, and it is not replayed. Excludes `history`. */
  readonly droppable?: boolean;
}

/** A room and the events that it accepts. */
export interface RoomConfig {
  readonly name: string;
  readonly description?: string;
  /** An empty list rejects every event. */
  readonly events: readonly EventDefinition[];
  /** Maximum number of people. Further connections of somebody who is in the room do not count. */
  readonly maxSize?: number;
  /** Events that clients receive until they choose others. Default: all. */
  readonly defaultSubscriptions?: readonly string[];
  /** Number of stored events that clients receive when they join; true for all, up to 1,000. */
  readonly syncHistoryOnJoin?: boolean | number;
  /** ID of the user who may delete it. Clients cannot delete rooms without one. */
  readonly createdById?: string;
  /** Only its creator and `members` see a private room. Default: `public`. */
  readonly visibility?: "public" | "private";
  /** IDs of the users who may enter a private room. */
  readonly members?: readonly string[];
}

/** Rooms by their ID. */
export type RoomConfigs = Readonly<Record<string, RoomConfig>>;

/** A room with its ID. */
export interface IdentifiedRoomConfig extends RoomConfig {
  readonly id: string;
}

/** Predefined rooms: by their ID, or as a list. */
export type PredefinedRooms = RoomConfigs | readonly IdentifiedRoomConfig[];

/** Predefined rooms by their ID, whichever form they were given in. */
export type RoomsById<Rooms extends PredefinedRooms> = Rooms extends readonly (infer Room extends IdentifiedRoomConfig)[]
  ? { readonly [Id in Room["id"]]: string extends Id ? RoomConfig : Extract<Room, { readonly id: Id }> }
  : Extract<Rooms, RoomConfigs>;

/** A room by its ID. Any other ID may be that of a room made at run time, of whose events nothing is known. */
export type RoomOf<Rooms extends RoomConfigs, Id extends string> = Id extends keyof Rooms ? Rooms[Id] : RoomConfig;

/** Any ID. Editors suggest those of the predefined rooms. */
export type RoomId<Rooms extends RoomConfigs> = (keyof Rooms & string) | (string & {});

type EventsOf<Room extends RoomConfig> = Room["events"][number];

/** Names of the events that a room accepts. */
export type NameOf<Room extends RoomConfig> = "*" extends EventsOf<Room>["name"] ? string : EventsOf<Room>["name"];

/** An event of a room, by its name or definition. */
export type EventRef<Room extends RoomConfig> = NameOf<Room> | EventDefinition<NameOf<Room>>;

/** Name of an event that is given by name or definition. */
export type NameIn<Ref> = Ref extends EventDefinition ? Ref["name"] : Ref & string;

type Named<Room extends RoomConfig, Name> = Extract<EventsOf<Room>, { readonly name: Name }>;
type Or<First, Second> = [First] extends [never] ? Second : First;
type DefinitionOf<Room extends RoomConfig, Ref> = Or<
  string extends NameIn<Ref> ? never : Named<Room, NameIn<Ref>>,
  Ref extends EventDefinition ? Ref : Or<Named<Room, "*">, EventDefinition>
>;

/** Data that senders pass with an event. */
export type InputOf<Room extends RoomConfig, Ref> = StandardSchemaV1.InferInput<NonNullable<DefinitionOf<Room, Ref>["schema"]>>;

/** Data that receivers get with an event. */
export type OutputOf<Room extends RoomConfig, Ref> = StandardSchemaV1.InferOutput<NonNullable<DefinitionOf<Room, Ref>["schema"]>>;

export function eventNameOf(event: string | EventDefinition): string {
  return typeof event === "string" ? event : event.name;
}
