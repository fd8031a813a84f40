import { SECTION } from "../../../packages/event-log/wal-format.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import type { OpenDatabase } from "../../core/storage/database-pool.ts";
import { readEvents } from "../../core/storage/read-events.ts";
import type { NumberedSection } from "./log-table.ts";

/** Maximum size of a section with several events, in bytes. */
const SECTION_BYTES = 256 * 1024;
const ALL = Number.MAX_SAFE_INTEGER;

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
  // @reads turns: converts a whole database while no gateway runs.
  const turns = database.statement("SELECT * FROM turns ORDER BY position").all() as TurnRow[];
  const ofTurn = (row: TurnRow) => {
    const payload = Buffer.from(JSON.stringify(acceptedTurn(row)));
    return { kind: SECTION.turn, tenantId, logId, number: ++number, firstSeq: 0, payload };
  };
  // The events give these their state.
  for (const turn of turns) if (turn.state !== "queued") yield ofTurn(turn);
  for (let afterSeq = 0; ; ) {
    const run = eventsAfter(database, afterSeq);
    if (run === null) break;
    yield { ...run.section, tenantId, logId, number: ++number };
    afterSeq = run.lastSeq;
  }
  // These have the text and the position that the events have led to.
  for (const turn of turns) if (turn.state === "queued") yield ofTurn(turn);
}

/** Returns the next section of the events of a session, and the last event in it; null if there are no further events. */
export function eventsAfter(
  database: OpenDatabase,
  afterSeq: number,
  untilSeq = ALL,
): { section: Pick<NumberedSection, "kind" | "firstSeq" | "payload">; lastSeq: number } | null {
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
