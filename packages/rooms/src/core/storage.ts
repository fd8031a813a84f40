import type { Log } from "../../../event-log/log.ts";
import type { LogBroadcaster } from "../../../event-log/log-broadcaster.ts";
import type { EventSource } from "../../../event-log/replay.ts";
import type { RoomDefinition } from "./definitions.ts";
import type { RoomUser } from "./participant.ts";

/** An event whose sender has given it an ID. */
export interface IdentifiedEvent {
  readonly from: string;
  readonly clientEventId: string;
  readonly seq: number;
  readonly ts: number;
}

/** Newest events that were removed from a log, by name. `*` stands for all names without their own definition. */
export type RemovedEvents = Readonly<Record<string, number>>;

/** The log of a room. */
export interface OpenedLog {
  readonly log: Log;
  /** Identifies the log: one that is deleted and created again has another. */
  readonly epoch: string;
  readonly removed: RemovedEvents;
  /** Identified events of the last two minutes, oldest first. */
  readonly recent: readonly IdentifiedEvent[];
}

/** Selects events, newest first. */
export interface HistorySelection {
  readonly logId: string;
  /** Name of the events. Default: any. */
  readonly event?: string;
  /** Names to leave out. */
  readonly except?: readonly string[];
  /** Newest event to return. */
  readonly untilSeq: number;
  /** Number of newest events to skip. */
  readonly start: number;
  /** Number of newest events after which to stop. */
  readonly end: number;
}

/** Selects events that need not be kept. */
export interface Pruning {
  readonly logId: string;
  /** Later events are kept in any case. Unix milliseconds. */
  readonly before: number;
  /** Number of newest events to keep, by name. */
  readonly limits: Readonly<Record<string, number>>;
  /** Number of newest events to keep of all other names together. */
  readonly otherwise: number;
}

/** Stores the events of rooms. */
export interface RoomStorage {
  /** Publishes the events of the logs that were opened. */
  readonly broadcaster: LogBroadcaster;
  readonly events: EventSource;
  /** Parses stored events. Default: `JSON.parse`. */
  readonly parseJson?: (text: string) => unknown;
  /** Stores rooms that are made at run time, if the storage can do that. */
  readonly definitions?: DefinitionStore;
  /** Returns how many of the first events, given as JSON, fit into a page of history. Default: all. */
  pageLength?(events: readonly string[]): number;
  /** Opens a log, and creates it if it is missing. */
  open(logId: string, roomId: string): Promise<OpenedLog>;
  /** Returns the JSON of committed events. */
  history(selection: HistorySelection): Promise<string[]>;
  /** Removes events. Returns the newest one that was removed, by name. */
  prune(pruning: Pruning): Promise<RemovedEvents>;
  /** Deletes a log with its events. */
  delete(logId: string): Promise<void>;
  close?(): Promise<void>;
}

/** Stores rooms that are made at run time. */
export interface DefinitionStore {
  /** Returns the rooms that exist already. They are defined at the start. */
  all?(): readonly RoomDefinition[];
  /**
   * Stores a new room.
   *
   * @param by null if the server creates it
   * @throws RoomError ROOM_EXISTS
   */
  create(definition: RoomDefinition, by: RoomUser | null): Promise<void>;
  delete(roomId: string, by: RoomUser | null): Promise<void>;
}
