import { SECTION } from "../../../packages/event-log/wal-format.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import { readEvents } from "../../core/storage/projections/read-events.ts";
import type { OpenDatabase } from "../../core/storage/sqlite/database-pool.ts";
import type { NumberedSection } from "./log-table.ts";

/** Maximum size of a section with several events, in bytes. */
const SECTION_BYTES = 256 * 1024;
const ALL = Number.MAX_SAFE_INTEGER;

type SectionContent = Pick<NumberedSection, "kind" | "firstSeq" | "payload">;

interface TurnRow {
  turn_id: string;
  client_turn_id: string | null;
  state: string;
  body: string;
  position: number;
}

/** Yields sections from which `applySections` builds the same database of a session again. */
export function* sessionSections(database: OpenDatabase, tenantId: string, logId: string): Generator<NumberedSection> {
  let number = 0;
  const { before, after } = turnSections(database);
  for (const section of before) yield { ...section, tenantId, logId, number: ++number };
  for (let afterSeq = 0; ;) {
    const run = eventsAfter(database, afterSeq);
    if (run === null) break;
    yield { ...run.section, tenantId, logId, number: ++number };
    afterSeq = run.lastSeq;
  }
  for (const section of after) yield { ...section, tenantId, logId, number: ++number };
}

/**
 * Returns the sections of a session's turns. The events give those before them their state. Those after them are queued, with the text
 * and the position that the events have led to.
 */
export function turnSections(database: OpenDatabase): Record<"before" | "after", SectionContent[]> {
  // @reads turns: converts a whole database that no gateway has open.
  const turns = database.statement("SELECT * FROM turns ORDER BY position").all() as TurnRow[];
  const ofTurn = (row: TurnRow) => ({ kind: SECTION.turn, firstSeq: 0, payload: Buffer.from(JSON.stringify(acceptedTurn(row))) });
  const { before = [], after = [] } = Object.groupBy(turns, ({ state }) => (state === "queued" ? "after" : "before"));
  return { before: before.map(ofTurn), after: after.map(ofTurn) };
}

/** Returns the next section of the events of a session, and the last event in it; null if there are no further events. */
export function eventsAfter(database: OpenDatabase, afterSeq: number, untilSeq = ALL): { section: SectionContent; lastSeq: number } | null {
  const { frames, count, lastSeq } = readEvents(database, { afterSeq, untilSeq, maxBytes: SECTION_BYTES, maxCount: ALL });
  if (count === 0) return null;
  const payload = Buffer.from(frames.buffer, frames.byteOffset, frames.length);
  return { section: { kind: SECTION.events, firstSeq: afterSeq + 1, payload }, lastSeq };
}

/** A turn that has ended has no body. */
function acceptedTurn({ turn_id: turnId, client_turn_id: clientTurnId, body, position }: TurnRow): AcceptedTurn {
  const turn = body === "" ? { turnId, text: "", userId: "" } : (JSON.parse(body) as AcceptedTurn);
  return { ...turn, position, ...(clientTurnId === null ? {} : { clientTurnId }) };
}
