import type { DurableEvent } from "../../generated/types.ts";

export const SESSION_ID = "0193f0a0-0000-7000-8000-000000000001";

/** An event without the fields that its place in the log determines. */
export type EventBody = DurableEvent extends infer Event
  ? Event extends DurableEvent
    ? Omit<Event, "sessionId" | "seq" | "ts" | "turnId"> & { turnId?: string }
    : never
  : never;

const WITHOUT_TURN: ReadonlySet<string> = new Set([
  "session_state",
  "commands.updated",
  "settings.updated",
  "file_restored",
  "file_saved",
  "session_rewound",
  "conversation.started",
]);

/** Returns a log with these events from 1 on. Events of a turn belong to `turn-1` unless they say otherwise. */
export function logOf(...bodies: readonly EventBody[]): DurableEvent[] {
  return bodies.map(({ turnId = "turn-1", ...body }, index) => {
    const seq = index + 1;
    const owner = WITHOUT_TURN.has(body.type) ? {} : { turnId };
    return { ...body, ...owner, sessionId: SESSION_ID, seq, ts: seq * 10 } as DurableEvent;
  });
}

/** Returns a log whose events follow others. */
export function logAfter(earlier: readonly DurableEvent[], ...bodies: readonly EventBody[]): DurableEvent[] {
  return logOf(...bodies).map((event) => ({ ...event, seq: event.seq + earlier.length }));
}
