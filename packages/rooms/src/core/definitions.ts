import type { StandardSchemaV1 } from "@standard-schema/spec";
import { RoomError } from "./room-error.ts";

/** An event that a room accepts. */
export interface EventDefinition {
  /** Name, or `*` for any that the room does not define. */
  readonly name: string;
  /** Checks the data. The room stores and sends what the schema returns. */
  readonly schema?: StandardSchemaV1;
  /** Whether an asynchronous schema limits its own time. Otherwise it has that of the hook `beforeEach`. */
  readonly hasOwnDeadline?: boolean;
  readonly description?: string;
  /** Number of newest events that the room stores. Without it, events are available for two minutes. */
  readonly history?: { readonly enabled: boolean; readonly limit: number };
  /** Whether only the server, and users who may `manage` rooms, can send it. */
  readonly backendOnly?: boolean;
  /** Whether it may be lost so that it does not delay others: slow clients skip it, and it is not replayed. Excludes `history`. */
  readonly droppable?: boolean;
}

/** A room as it is configured. */
export interface RoomDefinition {
  readonly id: string;
  readonly name: string;
  readonly description?: string;
  /** Maximum number of people. */
  readonly maxSize?: number;
  /** Only members see a private room. Default: `public`. */
  readonly visibility?: "public" | "private";
  /** IDs of the users who may enter a private room. */
  readonly members?: readonly string[];
  /** Events that clients receive if they do not choose any. Default: all. */
  readonly defaultSubscriptions?: readonly string[];
  /** Number of stored events that clients receive when they join; true for all. */
  readonly syncHistoryOnJoin?: boolean | number;
  /** Events that the room accepts. */
  readonly events: readonly EventDefinition[];
  /** ID of the user who has created it. Clients cannot delete rooms without a creator. */
  readonly createdBy?: string;
  /** Whether the creator needs to be among the `members` to enter it while it is private. */
  readonly excludesCreator?: boolean;
  /** UUID of its log. Default: derived from the ID of the room. */
  readonly logId?: string;
}

/** A room to be created. Without events, it accepts any. */
export type NewRoom = Omit<RoomDefinition, "events" | "createdBy"> & Partial<Pick<RoomDefinition, "events" | "createdBy">>;

/** Stands for all events. */
export const ANY_EVENT = "*";

const ROOM_ID = /^(?!\.{1,2}$)[a-z0-9._-]{1,64}$/;
const EVENT_NAME = /^[A-Za-z0-9._:/-]{1,64}$/;
const DESCRIBED_ISSUES = 20;
const NAME_LENGTH = 200;
const DESCRIPTION_LENGTH = 2000;

/**
 * Completes the definition of a room that somebody creates.
 *
 * @throws RoomError INVALID_REQUEST
 */
export function newDefinition(room: NewRoom): RoomDefinition {
  if (!ROOM_ID.test(room.id)) throw invalid("id must consist of 1 to 64 lowercase letters, digits, and the characters '.', '_' and '-'.");
  checkRoom(room);
  return { ...room, events: room.events ?? [{ name: ANY_EVENT }] };
}

/** @throws RoomError INVALID_REQUEST if name, description or size are invalid */
export function checkRoom(room: NewRoom): void {
  if (!isText(room.name, NAME_LENGTH) || room.name === "") throw invalid(`name must have 1 to ${NAME_LENGTH} characters.`);
  if (room.description !== undefined && !isText(room.description, DESCRIPTION_LENGTH)) {
    throw invalid(`description must have at most ${DESCRIPTION_LENGTH} characters.`);
  }
  const { maxSize } = room;
  if (maxSize !== undefined && !(Number.isSafeInteger(maxSize) && maxSize > 0)) throw invalid("maxSize must be a positive integer.");
}

/** @throws RoomError INVALID_REQUEST if an event has no valid name */
export function checkEvents(events: readonly EventDefinition[]): void {
  for (const { name } of events) if (name !== ANY_EVENT) checkEventName(name);
}

/** @throws RoomError INVALID_REQUEST if clients cannot send or subscribe to events with this name */
export function checkEventName(name: string): void {
  if (!EVENT_NAME.test(name)) {
    throw invalid("The name of an event must consist of 1 to 64 letters, digits, and the characters '.', '_', ':', '/' and '-'.");
  }
}

/** Returns the definition of an event in a room; undefined if the room does not accept it. */
export function definitionOf({ events }: RoomDefinition, name: string): EventDefinition | undefined {
  return events.find((event) => event.name === name) ?? events.find((event) => event.name === ANY_EVENT);
}

export function isDroppable(room: RoomDefinition, name: string): boolean {
  return definitionOf(room, name)?.droppable === true;
}

/** Returns for each name whether its events are droppable in a room; undefined if none is. */
export function droppableByName(room: RoomDefinition, names: readonly string[]): Record<string, boolean> | undefined {
  const entries = names.map((name) => [name, isDroppable(room, name)] as const);
  return entries.some(([, droppable]) => droppable) ? Object.fromEntries(entries) : undefined;
}

/** Returns the number of events that a definition stores. */
export function storedEvents({ history }: EventDefinition): number {
  return history?.enabled ? history.limit : 0;
}

/** Describes why data does not match the schema of an event. */
export function describeIssues(event: string, issues: readonly StandardSchemaV1.Issue[]): string {
  const described = issues.slice(0, DESCRIBED_ISSUES).map(({ path = [], message }) => {
    const keys = path.map((part) => String(typeof part === "object" ? part.key : part));
    return keys.length === 0 ? message : `${keys.join(".")}: ${message}`;
  });
  return `Event '${event}': ${described.join("; ")}`;
}

function invalid(message: string): RoomError {
  return new RoomError("INVALID_REQUEST", message);
}

function isText(value: unknown, length: number): value is string {
  return typeof value === "string" && value.length <= 2 * length && [...value].length <= length;
}
