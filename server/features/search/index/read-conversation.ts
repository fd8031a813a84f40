import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { FileSaved, SessionRewound } from "../../../../generated/gateway/types.ts";
import type { OpenDatabase } from "../../../core/storage/database-pool.ts";
import { CONVERSATION, HAS_TEXT, SEPARATED_TURNS, TURN_PARTS, TURN_START } from "../../../sessions/history/history.ts";
import { separate } from "../../../sessions/state/turn-text.ts";
import type { Document } from "./document.ts";
import { ACTIVITY_EVENTS, type ActivityEvent, activityOf } from "./turn-activity.ts";

type Message = Pick<Document, "type" | "seq" | "time" | "turnId" | "userId" | "role" | "text">;

/** The next part of a conversation. */
export interface Reading {
  /** The last indexed message that was not rewound; 0 if there is none. */
  readonly keptSeq: number;
  /** The last message that was read. Files that were saved after it are read again the next time. */
  readonly readSeq: number;
  readonly messages: readonly Message[];
  readonly hasMore: boolean;
  readonly lastSeq: number;
}

/** Length of the texts, and number of the messages, that are read at a time. */
const READ_LENGTH = 200_000;
const READ_MESSAGES = 500;

// @reads events, said: the index thread has its own connections to the databases.
const MESSAGES = `
  SELECT seq, type, json ->> '$.ts' AS time, json ->> '$.turnId' AS turnId, json ->> '$.userId' AS userId,
    coalesce(json ->> '$.text', json ->> '$.content', json ->> '$.finalText', json ->> '$.partialText', '') AS text
  FROM ${CONVERSATION} WHERE seq > ? AND ${HAS_TEXT} ORDER BY seq`;
/** A rewind removes the end of the conversation, so the messages up to this one are unchanged. */
const KEPT = "SELECT coalesce(max(seq), 0) FROM said WHERE seq <= ?";
const ACTIVITY = `SELECT json FROM events WHERE seq BETWEEN ${TURN_START} AND ? AND type IN (SELECT value FROM json_each(?)) ORDER BY seq`;
const SAVED = "SELECT json FROM events WHERE seq > ? AND seq <= ? AND type IN ('file_saved', 'session_rewound') ORDER BY seq";

/** Reads where the index continues in a conversation, without any messages. */
export function readPosition(session: OpenDatabase, afterSeq: number): Reading {
  const keptSeq = session.statement(KEPT).pluck().get(afterSeq) as number;
  const lastSeq = (session.statement("SELECT last_seq FROM session").pluck().get() as number | undefined) ?? 0;
  return { keptSeq, readSeq: keptSeq, messages: [], hasMore: true, lastSeq };
}

/** Reads the next messages, with the tool calls and changed files of the turns that end among them. */
export function readConversation(session: OpenDatabase, afterSeq: number): Reading {
  const { keptSeq, lastSeq } = readPosition(session, afterSeq);
  const messages: Message[] = [];
  let [length, readSeq, hasMore] = [0, keptSeq, false];
  const rows = session.statement(MESSAGES).iterate(keptSeq) as Iterable<Omit<Message, "type" | "role"> & { type: string }>;
  for (const row of rows) {
    hasMore = messages.length >= READ_MESSAGES || length > READ_LENGTH;
    if (hasMore) break;
    const message: Message = { ...row, type: "message", role: "user" };
    const isByUser = row.type === "turn_started" || row.type === "steered";
    for (const next of isByUser ? [message] : workOf(session, message, row.type === "turn_error")) {
      messages.push(next);
      length += next.text.length;
    }
    readSeq = row.seq;
  }
  const all = [...messages, ...savedFiles(session, keptSeq, hasMore ? readSeq : lastSeq)];
  return { keptSeq, readSeq, messages: all.filter(({ text }) => text !== ""), hasMore, lastSeq };
}

/** Returns what the agent has done and answered in the turn that ends at an event. */
function workOf(session: OpenDatabase, end: Message, hasFailed: boolean): Message[] {
  const answer: Message = { ...end, role: "agent", userId: null, text: answerOf(session, end, hasFailed) };
  const rows = session.statement(ACTIVITY).pluck().iterate(end.seq, end.seq, JSON.stringify(ACTIVITY_EVENTS));
  const events = Iterator.from(rows).map((json) => JSON.parse(json as string) as ActivityEvent);
  return [...activityOf(events).map((activity) => ({ ...answer, ...activity })), answer];
}

/** Returns the files that users have saved in a range of the log, unless that was rewound. */
function savedFiles(session: OpenDatabase, afterSeq: number, untilSeq: number): Message[] {
  let saved: FileSaved[] = [];
  for (const json of session.statement(SAVED).pluck().all(afterSeq, untilSeq) as string[]) {
    const event = JSON.parse(json) as FileSaved | SessionRewound;
    if (event.type === "file_saved") saved.push(event);
    else saved = saved.filter(({ seq }) => seq <= event.afterSeq);
  }
  return saved.map(({ seq, ts, userId, path }) => ({ type: "file_change", seq, time: ts, turnId: null, userId, role: "user", text: path }));
}

/** Returns the separated text of the turn that ends at an event. The final event of a failed turn does not contain its text. */
function answerOf(session: OpenDatabase, { seq, text }: Pick<Message, "seq" | "text">, hasFailed: boolean): string {
  if (!hasFailed && session.statement(SEPARATED_TURNS).get(seq, seq) === undefined) return text;
  const parts = session.statement(TURN_PARTS).pluck().all(seq, seq, LIMITS.eventBytes) as string[];
  return separate(parts) ?? (hasFailed ? parts.join("") : text);
}
