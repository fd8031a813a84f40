import type { NewRoom, Room, RoomEventDefinition } from "../../../generated/gateway/types.ts";
import { ANY_EVENT, type RoomDefinition } from "../../../packages/rooms/src/core/definitions.ts";
import type { Room as LiveRoom } from "../../../packages/rooms/src/core/room.ts";

/** Fields of a room that its creator chooses. */
export type RoomSettings = Omit<NewRoom, "id">;

/** A room as the configuration store or `ROOMS_FILE` has it. */
export interface RoomRecord extends RoomSettings, Pick<Room, "agentsSetBy" | "createdBy" | "excludesCreator" | "createdAt" | "updatedAt"> {
  /** Distinguishes the room from earlier ones with the same ID. Absent for a predefined room. */
  incarnation?: string;
}

/** Definition of a room of the gateway, with its source. */
export interface RecordedDefinition extends RoomDefinition {
  readonly logId: string;
  readonly record: RoomRecord;
  /** Version of the record. */
  readonly version: number;
}

/** Returns the definition of a room that is not an inbox. */
export function definitionOf({ definition }: LiveRoom): RecordedDefinition {
  return definition as RecordedDefinition;
}

/** Returns the events that a room accepts. */
export function eventsOf({ events }: RoomSettings): RoomEventDefinition[] {
  return events ?? [{ name: ANY_EVENT }];
}

/** Returns the users who need no `room:manage` to enter a room while it is private. */
export function admitted({
  members = [],
  createdBy,
  excludesCreator,
}: Pick<RoomRecord, "members" | "createdBy" | "excludesCreator">): string[] {
  return createdBy === undefined || excludesCreator ? [...members] : [createdBy, ...members];
}

/** Returns a room as REST shows it. */
export function toResource({ id, record }: RecordedDefinition): Room {
  const { incarnation: _, visibility = "public", members = [], syncHistoryOnJoin = 0, agents = [], ...fields } = record;
  const { defaultSubscriptions = [ANY_EVENT], createdBy } = record;
  const predefined = createdBy === undefined;
  return { ...fields, id, visibility, members, defaultSubscriptions, syncHistoryOnJoin, events: eventsOf(record), agents, predefined };
}
