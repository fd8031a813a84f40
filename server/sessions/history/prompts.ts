import { CONVERSATION, HAS_TEXT, type Query, readConversationStarts } from "./history.ts";

/** Number of prompts that are read from each end of a conversation. */
const PROMPTS_PER_END = 20;

const PROMPTS = `
  SELECT seq, coalesce(json ->> '$.text', json ->> '$.content') AS text FROM ${CONVERSATION}
  WHERE type IN ('turn_started', 'steered') AND ${HAS_TEXT}`;

const ORIGIN = `
  SELECT CASE WHEN json ->> '$.startedBy' IS NULL THEN json ->> '$.userId' END AS userId,
    (SELECT client_turn_id FROM turns WHERE turn_id = ?) AS clientTurnId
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

/** Returns undefined if the turn was rewound. */
export async function readTurnOrigin(query: Query, turnId: string): Promise<TurnOrigin | undefined> {
  return (await query<TurnOrigin>(ORIGIN, [turnId, turnId]))[0];
}

/** Returns the agent that has changed files last, if a new conversation has replaced it since. */
export async function readFormerAuthor(query: Query): Promise<string | undefined> {
  const [last] = await query<{ seq: number }>("SELECT seq FROM events WHERE type = 'file_changed' ORDER BY seq DESC LIMIT 1", []);
  const starts = await readConversationStarts(query, { afterSeq: last?.seq ?? 0, untilSeq: Number.MAX_SAFE_INTEGER });
  return starts.find(({ previousAgentType }) => previousAgentType !== undefined)?.previousAgentType;
}
