import type { TurnComplete, TurnStarted } from "../../../generated/gateway/types.ts";
import { CONVERSATION, type Query, type TurnEnd } from "./history.ts";

/* The real end of the work that a prompt has started: the first end of a turn after which nothing is pending in the background. */

const BOUNDARIES = `SELECT json_remove(json, '$.text', '$.attachments', '$.frontEnd') AS json FROM ${CONVERSATION}
  WHERE seq > ? AND seq < ? AND type IN ('turn_started', 'turn_complete', 'turn_stopped', 'turn_error') AND json ->> '$.withdrawn' IS NULL`;
const LAST_END = `${BOUNDARIES} AND type <> 'turn_started' ORDER BY seq DESC LIMIT 1`;

/** Whether work is pending after the end of a turn. After a failure, it is that of an earlier prompt. Pure. */
function isContinued(end: TurnEnd): boolean {
  return end.type !== "turn_stopped" && end.background !== undefined;
}

/** Whether the work of a turn itself continues in the background. Pure. */
export function leavesWork(end: TurnEnd): end is TurnComplete & Required<Pick<TurnComplete, "background">> {
  return end.type === "turn_complete" && isContinued(end);
}

/** The course of the work that a turn has left in the background. */
interface Continuations {
  /** Ends of the turns in which the agent has continued by itself. */
  readonly ends: readonly TurnEnd[];
  /** The real end, which may belong to another prompt; null if it is not reached. */
  readonly realEnd: TurnEnd | null;
}

export async function readContinuations(query: Query, { seq }: TurnEnd): Promise<Continuations> {
  const ends: TurnEnd[] = [];
  let isOfAgent = false;
  for (const { json } of await query<{ json: string }>(`${BOUNDARIES} ORDER BY seq`, [seq, Number.MAX_SAFE_INTEGER])) {
    const event = JSON.parse(json) as Pick<TurnStarted, "type" | "startedBy"> | TurnEnd;
    if (event.type === "turn_started") {
      isOfAgent = event.startedBy === "agent";
      continue;
    }
    if (isOfAgent) ends.push(event);
    if (!isContinued(event)) return { ends, realEnd: event };
  }
  return { ends, realEnd: null };
}

/** Returns the end of the turn whose work is pending before an event; null if none is. */
export async function readContinuedEnd(query: Query, beforeSeq: number = Number.MAX_SAFE_INTEGER): Promise<TurnComplete | null> {
  const [row] = await query<{ json: string }>(LAST_END, [0, beforeSeq]);
  const end = row === undefined ? null : (JSON.parse(row.json) as TurnEnd);
  if (end === null || !isContinued(end)) return null;
  return leavesWork(end) ? end : readContinuedEnd(query, end.seq);
}
