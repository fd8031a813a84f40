import { LIMITS } from "../../../generated/gateway/limits.ts";
import type {
  ConversationStarted,
  DurableEvent,
  FilesLost,
  HistoryMessage,
  HistoryToolCall,
  Steered,
  TurnComplete,
  TurnError,
  TurnStarted,
  TurnStopped,
} from "../../../generated/gateway/types.ts";
import { parseExact } from "../../../packages/json/exact-json.ts";
import type { SqlValue } from "../../core/storage/requests.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { limitTurnText } from "../state/limit-event.ts";
import { SEPARATORS_SQL, separate, TEXT_COLUMNS } from "../state/turn-text.ts";

/** Runs a query on the session's database. */
export type Query = <Row>(sql: string, params: readonly SqlValue[]) => Promise<Row[]>;

/** An event that is part of the conversation. */
type ConversationEvent = TurnStarted | Steered | TurnEnd;
/** Final event of a turn. */
export type TurnEnd = TurnComplete | TurnStopped | TurnError;

/** The real end of the work of a prompt: the end of its last turn, with the usage of all. */
export type WorkEnd = TurnEnd & {
  /** Ends of the turns before it, after each of which the agent has continued by itself, or after a pause. */
  readonly earlier?: readonly TurnEnd[];
};

/** A part of the log, without the event `afterSeq`. */
export interface LogRange {
  readonly afterSeq: number;
  readonly untilSeq: number;
}

/** Joins the events that form the conversation. `CROSS` keeps SQLite from reading all events first. */
export const CONVERSATION = "said CROSS JOIN events USING (seq)";
/** Excludes the starts of conversations and of turns that the agent has started by itself, which have no text, and withdrawn turns. */
export const HAS_TEXT = `type <> 'conversation.started' AND NOT (type = 'turn_started' AND json ->> '$.startedBy' IS NOT NULL)
  AND NOT (type IN ('turn_started', 'turn_stopped') AND json ->> '$.withdrawn' IS NOT NULL)`;

/** Start of the turn that ends at an event. */
export const TURN_START = `coalesce((SELECT max(seq) FROM ${CONVERSATION} WHERE type = 'turn_started' AND seq < ?), 0)`;

/** Newest messages before an event, limited by count and by bytes. `found` is the number without the limit of bytes. */
const NEWEST = `
  WITH page AS MATERIALIZED (SELECT seq, octet_length(json) AS bytes FROM ${CONVERSATION} WHERE seq < ? AND ${HAS_TEXT} ORDER BY seq DESC LIMIT ?),
    sized AS (SELECT seq, sum(bytes) OVER (ORDER BY seq DESC) - bytes AS newer FROM page)
  SELECT json, (SELECT count(*) FROM page) AS found FROM sized JOIN events USING (seq) WHERE newer < ? ORDER BY seq DESC`;

/** Final event of a turn. Reads nothing for a turn that is queued or running, about which clients ask again and again. */
const TURN_END = `
  SELECT json FROM ${CONVERSATION}
  WHERE NOT EXISTS (SELECT 1 FROM turns WHERE turn_id = ? AND state <> 'ended')
    AND type IN ('turn_complete', 'turn_stopped', 'turn_error') AND json ->> '$.turnId' = ? ORDER BY seq DESC LIMIT 1`;

/** Final event of a turn that was rewound. Reads the whole log. */
const REWOUND_TURN_END = `
  SELECT json FROM events
  WHERE (SELECT state FROM turns WHERE turn_id = ?) = 'ended' AND type IN ('turn_complete', 'turn_stopped', 'turn_error')
    AND json ->> '$.turnId' = ? LIMIT 1`;

/** Has a row if the guidance at an event is among the last pieces of its turn, which the agent has not taken. */
const UNTAKEN = `
  SELECT 1 FROM (
    SELECT seq AS last, json ->> '$.untakenGuidance' AS untaken FROM ${CONVERSATION}
    WHERE seq > ? AND type IN ('turn_complete', 'turn_stopped', 'turn_error') ORDER BY seq LIMIT 1)
  WHERE untaken IS NOT NULL AND untaken >= (SELECT count(*) FROM ${CONVERSATION} WHERE seq >= ? AND seq < last AND type = 'steered')`;

/** Last start or end of a turn up to an event. */
const LAST_BOUNDARY = `
  SELECT seq, type FROM ${CONVERSATION}
  WHERE type IN ('turn_started', 'turn_complete', 'turn_stopped', 'turn_error') AND seq <= ? ORDER BY seq DESC LIMIT 1`;

/**
 * Tool calls of the turns that end in a range of the log, newest first, up to a number of bytes. A tool call takes more than 48 bytes
 * beside its texts. Its title is the last one that was reported.
 */
const TOOL_CALLS = `
  WITH calls AS (
      SELECT min(seq) AS first, json ->> '$.turnId' AS turnId, json ->> '$.toolCallId' AS toolCallId, json ->> '$.toolName' AS toolName,
        (json_group_array(json ->> '$.title' ORDER BY seq) FILTER (WHERE json ->> '$.title' IS NOT NULL)) ->> '$[#-1]' AS title,
        sum(type = 'tool_result') AS results, sum(type = 'tool_error' AND json ->> '$.interrupted' IS NULL) AS errors,
        sum(type = 'tool_result' AND json ->> '$.inBackground' IS TRUE) AS backgroundResults
      FROM events
      WHERE seq BETWEEN ${TURN_START} AND ? AND type IN ('tool_call_start', 'tool_call', 'tool_call_update', 'tool_result', 'tool_error')
      GROUP BY turnId, toolCallId),
    measured AS (SELECT *, 48 + octet_length(toolCallId) + octet_length(toolName) + coalesce(octet_length(title), 0) AS bytes FROM calls),
    sized AS (SELECT *, sum(bytes) OVER (ORDER BY first DESC) - bytes AS newer FROM measured)
  SELECT turnId, toolCallId, toolName, title, results, errors, backgroundResults FROM sized WHERE newer <= ? ORDER BY first DESC`;

/** Turns with a tool call or request, among those that end in a range of the log. */
export const SEPARATED_TURNS = `
  SELECT DISTINCT json ->> '$.turnId' AS turnId FROM events WHERE seq BETWEEN ${TURN_START} AND ? AND type IN (${SEPARATORS_SQL})`;

/** Texts between the tool calls and requests of the turn that ends at an event, up to a number of bytes from each end. None is empty. */
export const TURN_PARTS = `
  WITH pieces AS (SELECT seq, ${TEXT_COLUMNS} FROM events
      WHERE seq BETWEEN ${TURN_START} AND ? AND type IN ('text_delta', ${SEPARATORS_SQL})),
    deltas AS (SELECT seq, text FROM pieces
      WHERE toolCallId IS NULL OR toolCallId NOT IN (SELECT toolCallId FROM pieces WHERE parentToolCallId IS NOT NULL)),
    sized AS (SELECT seq, text, sum(text IS NULL) OVER running AS part, total(octet_length(text)) OVER running AS upTo,
        total(octet_length(text)) OVER () AS whole
      FROM deltas WINDOW running AS (ORDER BY seq))
  SELECT group_concat(text, '' ORDER BY seq) AS text FROM sized
  WHERE text <> '' AND min(upTo - octet_length(text), whole - upTo) <= ? GROUP BY part ORDER BY part`;

/** Returns the text of the first prompt in the conversation; empty if there is none. */
export async function readFirstPrompt(query: Query): Promise<string> {
  const sql = `SELECT json ->> '$.text' AS text FROM ${CONVERSATION} WHERE seq > 0 AND type = 'turn_started' ORDER BY seq LIMIT 1`;
  return (await query<{ text: string }>(sql, []))[0]?.text ?? "";
}

/** Returns the prompts of the last three turns. */
export async function readLatestPrompts(query: Query): Promise<string[]> {
  const sql = `SELECT json ->> '$.text' AS text FROM ${CONVERSATION} WHERE seq > 0 AND type = 'turn_started' ORDER BY seq DESC LIMIT 3`;
  return (await query<{ text: string }>(sql, [])).map(({ text }) => text);
}

/** Returns the start of the current conversation; null if it is the first one, or has not started after `afterSeq`. */
export async function readConversationStart(query: Query, afterSeq = 0): Promise<ConversationStarted | null> {
  const sql = `SELECT json FROM ${CONVERSATION} WHERE seq > ? AND type = 'conversation.started' ORDER BY seq DESC LIMIT 1`;
  return parse<ConversationStarted>(await query(sql, [afterSeq]))[0] ?? null;
}

/** Returns the starts of conversations in a part of the log that were not rewound, oldest first. */
export async function readConversationStarts(query: Query, { afterSeq, untilSeq }: LogRange): Promise<ConversationStarted[]> {
  const sql = `SELECT json FROM ${CONVERSATION} WHERE seq > ? AND seq <= ? AND type = 'conversation.started' ORDER BY seq`;
  return parse<ConversationStarted>(await query(sql, [afterSeq, untilSeq]));
}

/** Returns the last loss of files between two events; undefined if there is none. */
export async function readLastLoss(query: Query, afterSeq: number, beforeSeq = Number.MAX_SAFE_INTEGER): Promise<FilesLost | undefined> {
  const sql = "SELECT json FROM events WHERE seq BETWEEN ? AND ? AND type = 'files_lost' ORDER BY seq DESC LIMIT 1";
  return parse<FilesLost>(await query(sql, [afterSeq + 1, beforeSeq - 1]))[0];
}

/** Counts the messages before an event, and after `afterSeq`. */
export async function countMessagesBefore(query: Query, beforeSeq: number, afterSeq = 0): Promise<number> {
  const sql = `SELECT count(*) AS messages FROM ${CONVERSATION} WHERE seq > ? AND seq < ? AND ${HAS_TEXT}`;
  const [row] = await query<{ messages: number }>(sql, [afterSeq, beforeSeq]);
  return row?.messages ?? 0;
}

/** Returns the parts of the log that belong to turns that were rewound. Reads the whole log. */
export function readRewound(query: Query): Promise<LogRange[]> {
  return query<LogRange>("SELECT json ->> '$.afterSeq' AS afterSeq, seq AS untilSeq FROM events WHERE type = 'session_rewound'", []);
}

/** Returns the ID of the turn that was accepted with a `clientTurnId`; undefined if there is none. */
export async function readTurnId(query: Query, clientTurnId: string): Promise<string | undefined> {
  const [row] = await query<{ turn_id: string }>("SELECT turn_id FROM turns WHERE client_turn_id = ?", [clientTurnId]);
  return row?.turn_id;
}

/** Whether a turn was accepted. */
export async function hasTurn(query: Query, turnId: string): Promise<boolean> {
  return (await query("SELECT 1 FROM turns WHERE turn_id = ?", [turnId])).length > 0;
}

/** Whether a turn that has ended is no longer part of the conversation. */
export async function isRewound(query: Query, turnId: string): Promise<boolean> {
  return (await query(TURN_END, [turnId, turnId])).length === 0;
}

/** Returns the final event of a turn; null if the turn has not ended. */
export async function readTurnEnd(query: Query, turnId: string): Promise<TurnEnd | null> {
  const [found] = await query<{ json: string }>(TURN_END, [turnId, turnId]);
  const [row] = found === undefined ? await query<{ json: string }>(REWOUND_TURN_END, [turnId, turnId]) : [found];
  return row === undefined ? null : (JSON.parse(row.json) as TurnEnd);
}

/** Returns the `seq` at which the turn started that is running at an event; null if none is. */
export async function readTurnStartAt(query: Query, seq: number): Promise<number | null> {
  const [row] = await query<{ seq: number; type: string }>(LAST_BOUNDARY, [seq]);
  return row?.type === "turn_started" ? row.seq : null;
}

/** Returns the time from the start of work to its end, in ms. */
export async function readTurnDuration(query: Query, end: WorkEnd): Promise<number> {
  const { seq } = end.earlier?.[0] ?? end;
  const start = (await readTurnStartAt(query, seq - 1)) ?? seq;
  const [started = end] = await query<{ ts: number }>("SELECT json ->> '$.ts' AS ts FROM events WHERE seq = ?", [start]);
  return Math.max(0, end.ts - started.ts);
}

/** Returns the last messages before an event, in chronological order: at most `limit`, and no more than fit on a page. */
export async function readHistoryBefore(
  query: Query,
  beforeSeq: number | undefined,
  limit: number,
): Promise<{ messages: HistoryMessage[]; nextBeforeSeq: number | null }> {
  const before = beforeSeq ?? Number.MAX_SAFE_INTEGER;
  const rows = await query<{ json: string; found: number }>(NEWEST, [before, limit + 1, LIMITS.listBytes]);
  const found = rows[0]?.found ?? 0;
  const newest = parse<ConversationEvent>(rows.slice(0, limit));
  const steps = await readSteps(query, newest.toReversed(), LIMITS.listBytes);
  const messages: HistoryMessage[] = [];
  let bytes = 0;
  for (const event of newest) {
    const message = await toMessage(query, event, steps);
    bytes += Buffer.byteLength(JSON.stringify(message));
    if (bytes > LIMITS.listBytes && messages.length > 0) break;
    messages.push(message);
  }
  messages.reverse();
  return { messages, nextBeforeSeq: found > messages.length ? (messages[0]?.seq ?? null) : null };
}

/** Returns the first messages after an event, in chronological order, at most `limit`. */
export async function readHistoryAfter(query: Query, afterSeq: number, limit: number): Promise<HistoryMessage[]> {
  const page = parse<ConversationEvent>(
    await query(`SELECT json FROM ${CONVERSATION} WHERE seq > ? AND ${HAS_TEXT} ORDER BY seq LIMIT ?`, [afterSeq, limit]),
  );
  const steps = await readSteps(query, page, Number.MAX_SAFE_INTEGER);
  const messages: HistoryMessage[] = [];
  for (const event of page) messages.push(await toMessage(query, event, steps));
  return messages;
}

interface ToolCallRow {
  turnId: string;
  toolCallId: string;
  toolName: string;
  title: string | null;
  results: number;
  errors: number;
  backgroundResults: number;
}

/** Tool calls and requests of the turns that end on a page. */
interface PageSteps {
  /** By turn, in the order of their start. */
  readonly toolCalls: ReadonlyMap<string, HistoryToolCall[]>;
  /** IDs of the turns with a tool call or request. */
  readonly separated: ReadonlySet<string>;
}

async function readSteps(query: Query, page: readonly ConversationEvent[], maxBytes: number): Promise<PageSteps> {
  const ends = page.filter(isEnd);
  const [first, last] = [ends[0], ends.at(-1)];
  const byTurn = new Map<string, HistoryToolCall[]>();
  if (first === undefined || last === undefined) return { toolCalls: byTurn, separated: new Set() };
  const turns = await query<{ turnId: string }>(SEPARATED_TURNS, [first.seq, last.seq]);
  const rows = turns.length === 0 ? [] : await query<ToolCallRow>(TOOL_CALLS, [first.seq, last.seq, maxBytes]);
  for (const row of rows.reverse()) {
    const toolCalls = byTurn.get(row.turnId);
    if (toolCalls === undefined) byTurn.set(row.turnId, [toToolCall(row)]);
    else toolCalls.push(toToolCall(row));
  }
  return { toolCalls: byTurn, separated: new Set(turns.map(({ turnId }) => turnId)) };
}

function toToolCall({ toolCallId, toolName, title, results, errors, backgroundResults }: ToolCallRow): HistoryToolCall {
  const status = errors > 0 ? "failed" : results > 0 ? "completed" : "pending";
  const inBackground = status === "completed" && backgroundResults === results;
  return { toolCallId, toolName, status, ...(title === null ? {} : { title }), ...(inBackground && { inBackground }) };
}

async function toMessage(query: Query, event: ConversationEvent, { toolCalls, separated }: PageSteps): Promise<HistoryMessage> {
  const { seq, turnId, ts } = event;
  if (event.type === "turn_started") {
    const { text, attachments, writtenBy } = event;
    return { seq, turnId, role: "user", text, ts, ...omitUndefined({ attachments, writtenBy }) };
  }
  if (event.type === "steered") {
    const isUntaken = (await query(UNTAKEN, [seq, seq])).length > 0;
    return { seq, turnId, role: "user", text: event.content, ts, ...(isUntaken && { isUntaken }) };
  }
  const called = toolCalls.get(turnId);
  return {
    seq,
    turnId,
    role: "agent",
    ...(await turnText(query, event, separated.has(turnId))),
    ts,
    stopReason: event.type === "turn_complete" ? event.stopReason : event.type === "turn_stopped" ? "stopped" : "error",
    ...(event.type === "turn_complete" && event.emptyReason !== undefined && { emptyReason: event.emptyReason }),
    ...(event.type === "turn_error" && event.pause?.reason === "usageLimit" && event.pause.turnId !== undefined && { isPaused: true }),
    ...(called === undefined ? {} : { toolCalls: called }),
  };
}

/** Returns the text of the agent in a turn. The final event of a failed turn does not contain it. */
async function turnText(query: Query, end: TurnEnd, hasSeparators: boolean): Promise<Pick<HistoryMessage, "text" | "separatedText">> {
  const parts = hasSeparators || end.type === "turn_error" ? await readTextParts(query, end.seq) : [];
  const text = end.type === "turn_complete" ? end.finalText : end.type === "turn_stopped" ? end.partialText : limitTurnText(parts.join(""));
  return { text, ...omitUndefined({ separatedText: separate(parts) }) };
}

/** Returns the texts between the tool calls and requests of the turn that ends at an event, without empty ones. */
export async function readTextParts(query: Query, endSeq: number): Promise<string[]> {
  return (await query<{ text: string }>(TURN_PARTS, [endSeq, endSeq, LIMITS.eventBytes])).map(({ text }) => text);
}

function isEnd(event: ConversationEvent): event is TurnEnd {
  return event.type !== "turn_started" && event.type !== "steered";
}

function parse<Event extends DurableEvent>(rows: readonly { json: string }[]): Event[] {
  return rows.map(({ json }) => parseExact(json) as Event);
}

/** Returns a function that reads the database of a session, once it contains all committed events. */
export async function upToDateQuery(storage: Pick<Storage, "applyWal" | "query">, sessionId: string): Promise<Query> {
  await storage.applyWal({ sessionId });
  return (sql, params) => storage.query({ kind: "session", sessionId }, sql, params);
}

/** Whether a turn was sent whose `clientTurnId` lacks a prefix. */
export async function hasOtherTurns(query: Query, prefix: string): Promise<boolean> {
  return (await query("SELECT 1 FROM turns WHERE instr(coalesce(client_turn_id, ''), ?) <> 1 LIMIT 1", [prefix])).length > 0;
}
