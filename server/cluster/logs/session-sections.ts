import { SECTION } from "../../../log/journal-format.ts";
import type { AcceptedTurn } from "../../storage/accepted-turn.ts";
import type { OpenDatabase } from "../../storage/database-pool.ts";
import { readEvents } from "../../storage/read-events.ts";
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
  const turns = database.statement("SELECT * FROM turns ORDER BY position").all() as TurnRow[];
  const ofTurn = (row: TurnRow) => {
    const payload = Buffer.from(JSON.stringify(acceptedTurn(row)));
    return { kind: SECTION.turn, tenantId, logId, number: ++number, firstSeq: 0, payload };
  };
  // The events give these their state.
  for (const turn of turns) if (turn.state !== "queued") yield ofTurn(turn);
  for (let afterSeq = 0; ; ) {
    const { frames, count, lastSeq } = readEvents(database, { afterSeq, untilSeq: ALL, maxBytes: SECTION_BYTES, maxCount: ALL });
    if (count === 0) break;
    const payload = Buffer.from(frames.buffer, frames.byteOffset, frames.length);
    yield { kind: SECTION.events, tenantId, logId, number: ++number, firstSeq: afterSeq + 1, payload };
    afterSeq = lastSeq;
  }
  // These have the text and the position that the events have led to.
  for (const turn of turns) if (turn.state === "queued") yield ofTurn(turn);
}

/** A turn that has ended has no body. */
function acceptedTurn({ turn_id: turnId, client_turn_id: clientTurnId, body, position }: TurnRow): AcceptedTurn {
  const turn = body === "" ? { turnId, text: "", userId: "" } : (JSON.parse(body) as AcceptedTurn);
  return { ...turn, position, ...(clientTurnId === null ? {} : { clientTurnId }) };
}
