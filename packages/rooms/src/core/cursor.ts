import { planReplay, type ReplayPlan } from "../../../event-log/replay.ts";
import type { Subscriptions } from "./audience.ts";
import type { OpenLog } from "./channel.ts";
import { ANY_EVENT, isDroppable, type RoomDefinition } from "./definitions.ts";

/** Last event that a client has received in a room. */
export interface RoomCursor {
  readonly afterSeq?: number;
  readonly epoch?: string;
}

/** A room that a client was in when its connection was lost. */
export interface SuspendedRoom {
  readonly roomId: string;
  /** Null for those of the room. */
  readonly names: Subscriptions | null;
  /** Null if the client had not entered the room yet. */
  readonly epoch: string | null;
  /** See `Membership`. */
  readonly fromSeq: number;
  readonly liveSince: number | null;
  /** Whether the server has put the client into the room. */
  readonly isGranted: boolean;
}

/** Progress of a client that keeps one cursor for all rooms. */
export interface CursorProgress {
  /** Last events of the rooms that the cursor names, by epoch. */
  readonly seqs: ReadonlyMap<string, number>;
  /** Of other rooms, the client has everything that was published up to this position; null if that is unknown. */
  readonly position: number | null;
}

/** Cursor of a client that has received nothing. */
export const NO_CURSOR = "0";
/** Begins a cursor that is a position. */
const POSITION = "@";

/**
 * Returns the cursor of a client that has received everything up to a position.
 *
 * @param events cursors of the last events that it has received since, one for each room
 */
export function cursorAt(position: number, events: Iterable<string> = []): string {
  return [`${POSITION}${position}`, ...events].join(" ");
}

/**
 * Reads a cursor: `0`, that of `cursorAt`, or the epoch and the number of an event. Returns null if the client has received nothing.
 *
 * @param opened finds the log with an epoch
 */
export function readCursor(cursor: string, opened: (epoch: string) => OpenLog | undefined): CursorProgress | null {
  if (cursor === NO_CURSOR) return null;
  if (cursor.startsWith(POSITION)) {
    const [position, ...events] = cursor.slice(1).split(" ");
    return { seqs: new Map(events.map(readEventCursor)), position: Number(position) || 0 };
  }
  const [epoch, seq] = readEventCursor(cursor);
  const position = opened(epoch)?.trail.positionOf(seq) ?? 0;
  return { seqs: new Map([[epoch, seq]]), position: position === 0 ? null : position - 1 };
}

function readEventCursor(cursor: string): [epoch: string, seq: number] {
  const dot = cursor.lastIndexOf(".");
  return [cursor.slice(0, dot), Number.parseInt(cursor.slice(dot + 1), 10) || 0];
}

/** Returns the event after which a client continues in a room. */
export function continueAfter(
  { fromSeq, liveSince }: SuspendedRoom,
  received: CursorProgress | null,
  { epoch, trail, log }: OpenLog,
): number {
  if (received === null) return fromSeq;
  const { position, seqs } = received;
  const seq = seqs.get(epoch);
  if (seq !== undefined) return Math.max(fromSeq, Math.min(seq, log.committedSeq));
  if (liveSince === null || (position !== null && position < liveSince)) return fromSeq;
  return Math.max(fromSeq, trail.seqAt(position ?? 0));
}

/** Decides where a client that joins a room starts. A cursor is valid unless an event after it was removed that the client would get. */
export function planJoin(
  cursor: RoomCursor,
  { log, epoch, removed }: OpenLog,
  names: Subscriptions,
  definition: RoomDefinition,
): ReplayPlan {
  const plan = planReplay(cursor, { epoch, lastSeq: log.committedSeq });
  if (plan.resume !== "continued") return plan;
  const defined = new Set(definition.events.map(({ name }) => name));
  const wanted = names.has(ANY_EVENT) ? Object.keys(removed) : Array.from(names, (name) => (defined.has(name) ? name : ANY_EVENT));
  const isComplete = wanted.every((name) => isDroppable(definition, name) || (removed[name] ?? 0) <= plan.afterSeq);
  return isComplete ? plan : { resume: "reset", afterSeq: 0 };
}
