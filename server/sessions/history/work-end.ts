import type { TurnComplete, TurnStarted } from "../../../generated/gateway/types.ts";
import { CONVERSATION, type Query, type TurnEnd } from "./history.ts";

/* The real end of the work that a prompt has started: the first end of a turn after which nothing is pending in the background. */

const BOUNDARIES = `SELECT json_remove(json, '$.text', '$.attachments', '$.frontEnd') AS json FROM ${CONVERSATION}
  WHERE seq > ? AND seq < ? AND type IN ('turn_started', 'turn_complete', 'turn_stopped', 'turn_error') AND json ->> '$.withdrawn' IS NULL ORDER BY seq`;

/** Whether the work continues after the end of a turn. Pure. */
export function isContinued(end: TurnEnd): end is TurnComplete & Required<Pick<TurnComplete, "background">> {
  return end.type === "turn_complete" && end.background !== undefined;
}

/**
 * Returns the ends of the turns in which the agent has continued by itself after a turn, and whether the real end is reached. The turns of
 * other prompts are left out.
 */
export async function readContinuations(query: Query, { seq }: TurnEnd): Promise<{ ends: TurnEnd[]; isOver: boolean }> {
  const ends: TurnEnd[] = [];
  let isOfAgent = false;
  for (const { json } of await query<{ json: string }>(BOUNDARIES, [seq, Number.MAX_SAFE_INTEGER])) {
    const event = JSON.parse(json) as Pick<TurnStarted, "type" | "startedBy"> | TurnEnd;
    if (event.type === "turn_started") {
      isOfAgent = event.startedBy === "agent";
      continue;
    }
    if (isOfAgent) ends.push(event);
    if (!isContinued(event)) return { ends, isOver: true };
  }
  return { ends, isOver: false };
}

/** Returns the end of the last turn before an event if the work continues after it; otherwise null. */
export async function readContinuedEnd(query: Query, beforeSeq: number = Number.MAX_SAFE_INTEGER): Promise<TurnComplete | null> {
  const [row] = await query<{ json: string }>(`${BOUNDARIES} DESC LIMIT 1`, [0, beforeSeq]);
  const end = row === undefined ? null : (JSON.parse(row.json) as TurnEnd);
  return end !== null && isContinued(end) ? end : null;
}
