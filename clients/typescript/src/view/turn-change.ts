import type { DurableEvent } from "../generated/types.ts";
import { itemsOf } from "./event-items.ts";
import type { TurnView } from "./session-view.ts";

/** Fields that an event, or a later part of the same turn, adds to a turn. Absent fields do not change. */
export type TurnChange = Partial<Omit<TurnView, "id">>;

/** Returns what an event adds to its turn; null if nothing. Pure. */
export function turnChangeOf(event: DurableEvent): TurnChange | null {
  switch (event.type) {
    case "turn_started":
      return { start: event, startedAt: event.ts };
    case "turn_complete": {
      const { finalText: _, ...end } = event;
      return { end, usage: end.usage };
    }
    case "turn_stopped": {
      const { partialText: _, ...end } = event;
      return { end, usage: end.usage };
    }
    case "turn_error":
      return { end: event };
    case "agent.starting":
      return { starting: event };
    case "agent.retrying":
      return { retry: event };
    case "usage.updated": {
      const { type: _type, sessionId: _sessionId, seq: _seq, ts: _ts, turnId: _turnId, context: _context, ...usage } = event;
      return { usage };
    }
    case "file_changed":
      return { files: [{ path: event.path, first: event, last: event }] };
    default: {
      const items = itemsOf(event);
      return items.length === 0 ? null : { items };
    }
  }
}
