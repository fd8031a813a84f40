import { RETENTION_MS } from "./limits.ts";
import type { IdentifiedEvent } from "./storage.ts";

/** Events to which their senders have given an ID, so that an event that is sent again is recognized. */
export class RecentEvents {
  readonly #events = new Map<string, IdentifiedEvent>();

  /** @param events those of earlier processes, oldest first */
  constructor(events: readonly IdentifiedEvent[]) {
    for (const event of events) this.add(event);
  }

  find(from: string, clientEventId: string): IdentifiedEvent | undefined {
    return this.#events.get(senderEventKey(from, clientEventId));
  }

  /** Adds an event, and forgets those that are too old. */
  add(event: IdentifiedEvent): void {
    for (const [key, { ts }] of this.#events) {
      if (ts > event.ts - RETENTION_MS) break;
      this.#events.delete(key);
    }
    this.#events.set(senderEventKey(event.from, event.clientEventId), event);
  }
}

function senderEventKey(from: string, clientEventId: string): string {
  return JSON.stringify([from, clientEventId]);
}
