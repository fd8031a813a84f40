import type { EventMessage } from "../protocol.ts";

export interface HistoryManagerConfig {
  /** Called with events that are removed, oldest first. */
  readonly onCleanup?: (roomId: string, eventName: string, events: EventMessage[]) => unknown;
}

/** Bounded lists of events in memory, for the application's own use. Rooms keep their history by themselves. */
export interface HistoryManager {
  /** Adds an event, and removes the oldest of its name beyond a limit. */
  push(roomId: string, eventName: string, event: EventMessage, limit: number): void;
  /** Returns events of a name. The newest has number 0; `end` is exclusive. */
  get(roomId: string, eventName: string, start: number, end: number): EventMessage[];
  /** Returns events of all names, newest first. */
  getAll(roomId: string, limit?: number): EventMessage[];
  count(roomId: string, eventName: string): number;
  clearRoom(roomId: string): void;
  getEventNames(roomId: string): string[];
}

export function createHistoryManager({ onCleanup }: HistoryManagerConfig = {}): HistoryManager {
  /** Newest first. */
  const rooms = new Map<string, Map<string, EventMessage[]>>();
  const listsOf = (roomId: string) => rooms.get(roomId) ?? new Map<string, EventMessage[]>();
  const listOf = (roomId: string, eventName: string) => listsOf(roomId).get(eventName) ?? [];
  return {
    push(roomId, eventName, event, limit) {
      const list = [event, ...listOf(roomId, eventName)];
      const removed = list.splice(limit);
      rooms.set(roomId, listsOf(roomId).set(eventName, list));
      if (removed.length > 0) onCleanup?.(roomId, eventName, removed.reverse());
    },
    get: (roomId, eventName, start, end) => listOf(roomId, eventName).slice(start, end),
    getAll: (roomId, limit) =>
      [...listsOf(roomId).values()]
        .flat()
        .sort((one, other) => other.timestamp - one.timestamp)
        .slice(0, limit),
    count: (roomId, eventName) => listOf(roomId, eventName).length,
    clearRoom(roomId) {
      const lists = listsOf(roomId);
      rooms.delete(roomId);
      for (const [eventName, list] of lists) onCleanup?.(roomId, eventName, list.reverse());
    },
    getEventNames: (roomId) => [...listsOf(roomId).keys()],
  };
}
