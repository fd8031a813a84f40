import type { ChangesDiscarded, ChangesRestored, SessionRewound } from "../../../generated/gateway/types.ts";
import { CONVERSATION, HAS_TEXT, type Query } from "./history.ts";

type DiscardEvent = ChangesDiscarded | ChangesRestored;

/** Maximum number of discards that a note lists. */
const MAX_LISTED = 50;

/** The events since the last prompt that the agent remembers, or since the start of its conversation. A command has no note. */
const IS_UNREPORTED = `seq > coalesce((
      SELECT seq FROM ${CONVERSATION}
      WHERE type = 'conversation.started'
        OR (type = 'turn_started' AND ${HAS_TEXT} AND json ->> '$.turnId' <> ? AND substr(json ->> '$.text', 1, 1) <> '/')
      ORDER BY seq DESC LIMIT 1), 0)`;
const UNREPORTED = `SELECT json FROM events WHERE ${IS_UNREPORTED} AND type IN ('changes.discarded', 'changes.restored', 'session_rewound') ORDER BY seq`;
const UNREPORTED_LOSS = `SELECT seq FROM events WHERE ${IS_UNREPORTED} AND type = 'files_lost' LIMIT 1`;
const LOSS_NOTE =
  "[This session has lost its machine, and continues with the files that were stored last. Recent changes and commits may be missing, and no earlier process runs. Check the files before you rely on them.]";
const DISCARD_HEADING = "[Since your last turn, the user has changed the working files in the review:";

/** The first lines of the notes that can precede a prompt. */
export const NOTE_OPENINGS: readonly string[] = [LOSS_NOTE, DISCARD_HEADING];

const OF_DISCARD = `
  SELECT json FROM events
  WHERE type = 'session_rewound' OR (type IN ('changes.discarded', 'changes.restored') AND json ->> '$.discardId' = ?) ORDER BY seq`;

/** Returns the events of which the agent has not been informed before a turn. */
export async function unreportedDiscards(query: Query, turnId: string): Promise<DiscardEvent[]> {
  return withoutRewound(await query<{ json: string }>(UNREPORTED, [turnId]));
}

/** Returns the text that informs an agent of lost files before a turn; null if there is no need. */
export async function lossNote(query: Query, turnId: string): Promise<string | null> {
  return (await query(UNREPORTED_LOSS, [turnId])).length === 0 ? null : LOSS_NOTE;
}

/** Returns the event of a discard, and that of its undo if there is one. */
export async function eventsOfDiscard(query: Query, discardId: string): Promise<DiscardEvent[]> {
  return withoutRewound(await query<{ json: string }>(OF_DISCARD, [discardId]));
}

function withoutRewound(rows: readonly { json: string }[]): DiscardEvent[] {
  let kept: DiscardEvent[] = [];
  for (const { json } of rows) {
    const event = JSON.parse(json) as DiscardEvent | SessionRewound;
    if (event.type === "session_rewound") kept = kept.filter(({ seq }) => seq <= event.afterSeq);
    else kept.push(event);
  }
  return kept;
}

/** Returns the text that informs an agent of discards; null if all of them were undone. Pure. */
export function discardNote(events: readonly DiscardEvent[]): string | null {
  const lines = [...Map.groupBy(events, ({ discardId }) => discardId).values()].flatMap((same) =>
    same.length > 1 ? [] : same.map(lineOf),
  );
  if (lines.length === 0) return null;
  return [
    DISCARD_HEADING,
    ...lines.slice(0, MAX_LISTED),
    ...(lines.length > MAX_LISTED ? [`- and ${lines.length - MAX_LISTED} more; see git status`] : []),
    "Read these files again before you edit them. Do not repeat discarded changes unless the user asks for them.]",
  ].join("\n");
}

function lineOf(event: DiscardEvent): string {
  if (event.type === "changes.discarded" && event.landingId !== undefined)
    return "- discarded your repair for the landing, with its commits, in all files";
  const path = JSON.stringify(event.path);
  if (event.type === "changes.restored") return `- restored the discarded changes of ${path}`;
  if (event.hunk !== undefined) return `- discarded the change near line ${event.hunk.newStart} of ${path}`;
  return `- discarded the changes of ${path}${event.oldPath === undefined ? "" : `, which is ${JSON.stringify(event.oldPath)} again`}`;
}
