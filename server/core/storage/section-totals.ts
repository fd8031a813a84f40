import { frameAt } from "../../../packages/event-log/text-frame.ts";
import type { Section } from "../../../packages/event-log/wal-format.ts";
import { eventTypeOf } from "../util/event-json.ts";
import { addEvent, type CountedEvent, isCounted, isUpdate, type SessionTotals } from "./session-totals.ts";

/** Receives an event of a section. `counted` is the parsed event if it changes more than `lastSeq` and `updatedAt`. */
export type SectionVisitor = (seq: number, type: string, json: string, counted: CountedEvent | undefined) => void;

/** Whether events are missing between the end of a log and a section of events. */
export function isGap(lastSeq: number, section: Section): boolean {
  return section.firstSeq > lastSeq + 1;
}

/**
 * Returns the totals after a section of events. Skips events that the totals already include.
 *
 * @param visit called with each of the other events, in order
 */
export function addSection(before: SessionTotals, { firstSeq, payload }: Section, visit?: SectionVisitor): SessionTotals {
  let totals = before;
  let seq = firstSeq;
  let lastUpdate: string | undefined;
  for (let offset = 0; offset < payload.length; seq++) {
    const { start, end } = frameAt(payload, offset);
    offset = end;
    if (seq <= before.lastSeq) continue;
    const json = payload.toString("utf8", start, end);
    const type = eventTypeOf(json);
    const counted = isCounted(type) ? (JSON.parse(json) as CountedEvent) : undefined;
    if (counted !== undefined) totals = addEvent(totals, counted);
    if (isUpdate(counted ?? { type })) lastUpdate = json;
    visit?.(seq, type, json, counted);
  }
  const updatedAt = lastUpdate === undefined ? before.updatedAt : (JSON.parse(lastUpdate) as { ts: number }).ts;
  return { ...totals, lastSeq: Math.max(before.lastSeq, seq - 1), updatedAt };
}
