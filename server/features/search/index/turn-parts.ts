import type { OpenDatabase } from "../../../core/storage/sqlite/database-pool.ts";
import { TURN_START } from "../../../sessions/history/history.ts";
import { ACTIVITY_EVENTS, type ActivityEvent } from "./turn-activity.ts";

/** Consecutive events about the work of a turn. */
export interface TurnPart {
  readonly events: readonly ActivityEvent[];
  /** Length of their JSON. */
  readonly length: number;
  /** The event after which the next part begins; null if this is the last one. */
  readonly resumeSeq: number | null;
}

type ToolEvent = Extract<ActivityEvent, { type: `tool_${string}` }>;

/** Length of the events after which a part ends. All tenants share the thread, and a step cannot end within a part. */
export const PART_LENGTH = 1_000_000;
/** Length of the output of a terminal that the next part repeats, because an event may end within a word. */
const OVERLAP = 400;

// @reads events, said: the index thread has its own connections to the databases.
const NEXT = `
  SELECT json FROM events WHERE seq > max(${TURN_START}, ?) AND seq <= ? AND type IN ('${ACTIVITY_EVENTS.join("', '")}') ORDER BY seq`;
const EARLIER = `
  SELECT json FROM events WHERE seq BETWEEN ${TURN_START} AND ? AND type IN ('tool_call_start', 'tool_call', 'tool_call_update')
    AND json ->> '$.toolCallId' IN (SELECT value FROM json_each(?)) ORDER BY seq DESC`;
const PRINTED = `
  SELECT json_set(json, '$.data', substr(json ->> '$.data', -${OVERLAP})) FROM events WHERE seq = ? AND type = 'terminal.stream'`;

/** Reads a part of the turn that ends at an event. @param afterSeq `resumeSeq` of the previous part; null for the first */
export function readTurnPart(session: OpenDatabase, endSeq: number, afterSeq: number | null): TurnPart {
  const events: ActivityEvent[] = [];
  let length = 0;
  let resumeSeq: number | null = null;
  for (const json of select(session, NEXT, endSeq, afterSeq ?? 0, endSeq)) {
    const event = parse(json);
    events.push(event);
    length += json.length;
    if (length <= PART_LENGTH) continue;
    resumeSeq = event.seq;
    break;
  }
  if (afterSeq === null) return { events, length, resumeSeq };
  const printed = Array.from(select(session, PRINTED, afterSeq), parse);
  return { events: [...continuedCalls(session, afterSeq, events), ...printed, ...events], length, resumeSeq };
}

/** Returns the state of each tool call that has begun before a part. Its kind decides whether its result may be searched. */
function continuedCalls(session: OpenDatabase, afterSeq: number, events: readonly ActivityEvent[]): Iterable<ActivityEvent> {
  const missing = new Set<string>();
  for (const event of events.toReversed()) {
    if (event.type === "tool_call_start") missing.delete(event.toolCallId);
    else if (event.type.startsWith("tool_")) missing.add((event as ToolEvent).toolCallId);
  }
  if (missing.size === 0) return [];
  const calls = new Map<string, ToolEvent>();
  for (const json of select(session, EARLIER, afterSeq, afterSeq, JSON.stringify([...missing]))) {
    const event = parse(json) as ToolEvent;
    if (!missing.has(event.toolCallId)) continue;
    if (event.type === "tool_call_start") missing.delete(event.toolCallId);
    calls.set(event.toolCallId, Object.assign(event, calls.get(event.toolCallId)));
    if (missing.size === 0) break;
  }
  return calls.values();
}

function select(session: OpenDatabase, sql: string, ...params: (string | number)[]): Iterable<string> {
  return session.statement(sql).pluck().iterate(params) as Iterable<string>;
}

function parse(json: string): ActivityEvent {
  return JSON.parse(json) as ActivityEvent;
}
