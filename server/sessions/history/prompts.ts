import type { Steered, TurnStarted } from "../../../generated/gateway/types.ts";
import { CONVERSATION, HAS_TEXT, type Query, readConversationStarts } from "./history.ts";
import { readContinuedEnd } from "./work-end.ts";

/** Number of prompts that are read from each end of a conversation. */
const PROMPTS_PER_END = 20;

const PROMPTS = `
  SELECT seq, coalesce(json ->> '$.text', json ->> '$.content') AS text FROM ${CONVERSATION}
  WHERE type IN ('turn_started', 'steered') AND ${HAS_TEXT}`;

const ORIGIN = `
  SELECT CASE WHEN json ->> '$.startedBy' IS NULL THEN json ->> '$.userId' END AS userId,
    (SELECT client_turn_id FROM turns WHERE turn_id = json ->> '$.turnId') AS clientTurnId, seq
  FROM ${CONVERSATION} WHERE type = 'turn_started' AND json ->> '$.turnId' = ? ORDER BY seq DESC LIMIT 1`;

interface TurnOrigin {
  /** Null if the agent has started the turn. */
  readonly userId: string | null;
  readonly clientTurnId: string | null;
}

/** Returns the first and the last messages of users, oldest first. */
export async function readPrompts(query: Query): Promise<string[]> {
  const first = await query<{ seq: number; text: string }>(`${PROMPTS} ORDER BY seq LIMIT ?`, [PROMPTS_PER_END]);
  const last = await query<{ text: string }>(`${PROMPTS} AND seq > ? ORDER BY seq DESC LIMIT ?`, [first.at(-1)?.seq ?? 0, PROMPTS_PER_END]);
  return [...first, ...last.reverse()].map(({ text }) => text);
}

/** Returns the last starts of turns and the guidance between them, oldest first, without attachments and context. */
export async function readLastPrompts(query: Query, limit: number): Promise<(TurnStarted | Steered)[]> {
  const sql = `SELECT json_remove(json, '$.attachments', '$.frontEnd.context') AS json FROM ${CONVERSATION}
    WHERE seq > 0 AND type IN ('turn_started', 'steered') AND ${HAS_TEXT} ORDER BY seq DESC LIMIT ?`;
  return (await query<{ json: string }>(sql, [limit])).map(({ json }) => JSON.parse(json) as TurnStarted | Steered).reverse();
}

/** Returns the turns of a front end's message, including rewound ones, newest first. Reads the whole log. */
export async function readMessageVersions(query: Query, messageId: string, seq: number): Promise<(TurnStarted & { isRewound: boolean })[]> {
  const sql = `SELECT json, seq IN (SELECT seq FROM said) AS kept FROM events
    WHERE type = 'turn_started' AND (seq = ? OR coalesce(json ->> '$.frontEnd.messageId', json ->> '$.clientTurnId') = ?) ORDER BY seq DESC`;
  const rows = await query<{ json: string; kept: number }>(sql, [seq, messageId]);
  return rows.map(({ json, kept }) => ({ ...(JSON.parse(json) as TurnStarted), isRewound: kept === 0 }));
}

/** Whether the conversation has a prompt of another user from an event on, or a later one that has not come from a front end. */
export async function hasForeignPrompts(query: Query, fromSeq: number, userId: string): Promise<boolean> {
  const sql = `${PROMPTS} AND seq >= ? AND (json ->> '$.userId' <> ? OR (seq > ? AND json ->> '$.frontEnd' IS NULL)) ORDER BY seq LIMIT 1`;
  return (await query(sql, [fromSeq, userId, fromSeq])).length > 0;
}

/** Whether the log has a prompt or guidance of another user, including rewound ones. Reads the whole log. */
export async function hasOtherAuthors(query: Query, userId: string): Promise<boolean> {
  const sql = `SELECT seq FROM events
    WHERE type IN ('turn_started', 'steered') AND json ->> '$.startedBy' IS NULL AND json ->> '$.userId' <> ? LIMIT 1`;
  return (await query(sql, [userId])).length > 0;
}

/** Returns the origin of a turn, or of the one whose background work it continues. Undefined if the turn was rewound. */
export async function readTurnOrigin(query: Query, turnId: string): Promise<TurnOrigin | undefined> {
  const [found] = await query<TurnOrigin & { seq: number }>(ORIGIN, [turnId]);
  if (found === undefined) return undefined;
  const { seq, ...origin } = found;
  const continued = origin.userId === null ? await readContinuedEnd(query, seq) : null;
  return continued === null ? origin : readTurnOrigin(query, continued.turnId);
}

/** Returns the agent that has changed files last, if a new conversation has replaced it since. */
export async function readFormerAuthor(query: Query): Promise<string | undefined> {
  const [last] = await query<{ seq: number }>("SELECT seq FROM events WHERE type = 'file_changed' ORDER BY seq DESC LIMIT 1", []);
  const starts = await readConversationStarts(query, { afterSeq: last?.seq ?? 0, untilSeq: Number.MAX_SAFE_INTEGER });
  return starts.find(({ previousAgentType }) => previousAgentType !== undefined)?.previousAgentType;
}
